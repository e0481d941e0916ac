package blt

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/rules/tally"
)

// Write returns the valid ballots of a poll of type [tally.TypeElect] or [tally.TypeRank] as a BLT file. It merges
// identical ballots and sorts the lines, so the file says nothing about who voted or when. The options need a Name.
// If the poll has a seed, a last comment gives it.
func Write(title string, c tally.Contest, votes []tally.Vote) []byte {
	var b bytes.Buffer
	fmt.Fprintf(&b, "%d %d\n", len(c.Options), max(1, c.Seats))
	var withdrawn []string
	for i, option := range c.Options {
		if option.Withdrawn {
			withdrawn = append(withdrawn, strconv.Itoa(-i-1))
		}
	}
	if len(withdrawn) > 0 {
		fmt.Fprintln(&b, strings.Join(withdrawn, " "))
	}
	copies := map[string]int{}
	for _, v := range votes {
		if c.CheckBallot(v.Marks) == nil {
			copies[preferences(c.Type, v.Marks)] += max(1, v.Copies)
		}
	}
	for _, line := range slices.Sorted(maps.Keys(copies)) {
		fmt.Fprintf(&b, "%d %s 0\n", copies[line], line)
	}
	fmt.Fprintln(&b, "0")
	for _, option := range c.Options {
		fmt.Fprintln(&b, quote(option.Name))
	}
	fmt.Fprintln(&b, quote(title))
	if c.Seed != nil {
		fmt.Fprintf(&b, "# Coop seed: %x\n", c.Seed[:])
	}
	return b.Bytes()
}

// preferences formats the marks of a valid ballot.
func preferences(t tally.Type, marks []int) string {
	ranks := make([][]string, len(marks))
	for i, mark := range marks {
		if t != tally.TypeRank {
			ranks[i] = []string{strconv.Itoa(mark + 1)}
		} else if mark > 0 {
			ranks[mark-1] = append(ranks[mark-1], strconv.Itoa(i+1))
		}
	}
	var fields []string
	for _, equals := range ranks {
		if len(equals) > 0 {
			fields = append(fields, strings.Join(equals, "="))
		}
	}
	return strings.Join(fields, " ")
}

var escapes = strings.NewReplacer(`"`, `""`, "\n", " ", "\r", " ")

func quote(s string) string { return `"` + escapes.Replace(s) + `"` }
