package tally_test

import (
	"crypto/sha256"
	"fmt"
	"math/big"
	"slices"
	"sort"

	"coop/crdt/record"
	"coop/crdt/rules/tally"
)

// This file is a second, slow implementation of docs/protocol/counting.md. It calls nothing in package tally, and
// takes one valid ballot per voter.

// verdict is the part of an outcome that the models compute.
type verdict struct {
	Carried, Certain, Possible, EndsEarly, NeedsLot bool

	Winners, Tied []int
	Chosen        []record.ID
	Stages        [][]int64 // each candidate's votes, then the non-transferable votes
	Strengths     [][]int
}

func model(c tally.Contest, majority string, votes []tally.Vote) verdict {
	quorate := 100*len(votes) >= int(c.Clauses.Quorum)*c.Electorate
	var v verdict
	switch c.Type {
	case "simple", "consent", "consensus", "gradients":
		return modelMotion(c, majority, votes)
	case "check":
		return verdict{Carried: quorate && countMark(votes, 0, 1) > countMark(votes, 0, 0)}
	case "optin", "draw":
		v = modelEntries(c, votes)
		quorate = quorate || c.Top == 1
	case "elect":
		v = modelSTV(c, votes)
	case "rank":
		v = modelSchulze(c, votes)
	default:
		v = modelTotals(c, majority, votes)
	}
	v.Carried, v.NeedsLot = v.Carried && quorate, v.NeedsLot && quorate
	return v
}

// countMark returns how many ballots have one of the values at position i.
func countMark(votes []tally.Vote, i int, values ...int) (n int) {
	for _, v := range votes {
		if slices.Contains(values, v.Marks[i]) {
			n++
		}
	}
	return n
}

func modelLot(seed *tally.Seed, x []byte) string {
	return fmt.Sprintf("%x", sha256.Sum256(slices.Concat([]byte("coop/1 lot\x00"), seed[:], x)))
}

func optionLot(seed *tally.Seed, option int) string {
	return modelLot(seed, []byte{0, 0, 0, byte(option)})
}

func meetsMajority(majority string, inFavour, n int) bool {
	return majority == "" || majority == "half" && 2*inFavour > n || majority == "thirds" && 3*inFavour >= 2*n
}

// motionPasses decides a motion from the number of ballots with each mark.
func motionPasses(c tally.Contest, majority string, m [8]int) bool {
	cast := m[0] + m[1] + m[2] + m[3] + m[4] + m[5] + m[6] + m[7]
	quorate := 100*cast >= int(c.Clauses.Quorum)*c.Electorate
	inFavour, base := m[1], cast-m[2]
	switch c.Type {
	case "simple":
		return meetsMajority(majority, m[1], c.Electorate) && (majority != "" || quorate && m[1] > m[0])
	case "consent":
		return m[0] < c.Clauses.Blocks && (c.Clauses.Silence || quorate && cast > 0) &&
			meetsMajority(majority, m[1], c.Electorate)
	case "gradients":
		inFavour, base = m[4]+m[5]+m[6]+m[7], cast-m[3]
	}
	if c.Clauses.OfElectorate {
		base = c.Electorate
	}
	return quorate && m[0] < c.Clauses.Blocks && inFavour > 0 && 100*inFavour >= int(c.Clauses.Share)*base &&
		meetsMajority(majority, inFavour, c.Electorate)
}

var markCount = map[tally.Type]int{
	"simple": 3, "consent": 3, "consensus": 4, "gradients": 8, "check": 3, "optin": 2, "draw": 2,
}

// modelMotion tries every way in which the outstanding voters could vote or stay away.
func modelMotion(c tally.Contest, majority string, votes []tally.Vote) verdict {
	var marks [8]int
	for _, v := range votes {
		marks[v.Marks[0]]++
	}
	v := verdict{Carried: motionPasses(c, majority, marks), Certain: true}
	var try func(m [8]int, from, left int)
	try = func(m [8]int, from, left int) {
		passes := motionPasses(c, majority, m)
		v.Certain, v.Possible = v.Certain && passes, v.Possible || passes
		for mark := from; left > 0 && mark < markCount[c.Type]; mark++ {
			next := m
			next[mark]++
			try(next, mark, left-1)
		}
	}
	try(marks, 0, c.Outstanding)
	v.EndsEarly = c.Clauses.Early == 1 && v.Certain == v.Possible || c.Clauses.Early == 2 && c.Outstanding == 0
	return v
}

func modelEntries(c tally.Contest, votes []tally.Vote) (v verdict) {
	key := map[record.ID]string{}
	if c.Top == 1 {
		for _, p := range c.People {
			key[p] = ""
		}
	}
	for _, vote := range votes {
		if key[vote.Voter] = fmt.Sprintf("%09d", vote.Position); vote.Marks[0] == 0 {
			delete(key, vote.Voter)
		}
	}
	for _, p := range c.Excluded {
		delete(key, p)
	}
	seats := c.Seats
	if c.Type == "draw" {
		seats = max(seats, 1)
		if len(key) > seats && c.Seed == nil {
			return verdict{NeedsLot: true}
		}
		for p := range key {
			if key[p] = string(p[:]); len(key) > seats {
				key[p] = modelLot(c.Seed, p[:])
			}
		}
	}
	for p := range key {
		v.Chosen = append(v.Chosen, p)
	}
	sort.Slice(v.Chosen, func(i, j int) bool { return key[v.Chosen[i]] < key[v.Chosen[j]] })
	if seats > 0 && len(v.Chosen) > seats {
		v.Chosen = v.Chosen[:seats]
	}
	v.Carried = len(v.Chosen) > 0
	return v
}

func notWithdrawn(c tally.Contest) (options []int) {
	for i := range c.Options {
		if !c.Options[i].Withdrawn {
			options = append(options, i)
		}
	}
	return options
}

// unbeaten returns the options that no other of them beats.
func unbeaten(options []int, beats func(a, b int) bool) []int {
	return slices.DeleteFunc(slices.Clone(options), func(a int) bool {
		return slices.ContainsFunc(options, func(b int) bool { return beats(b, a) })
	})
}

func without(options []int, gone ...int) []int {
	return slices.DeleteFunc(slices.Clone(options), func(o int) bool { return slices.Contains(gone, o) })
}

func fillSeats(c tally.Contest, options []int, beats func(a, b int) bool) (v verdict) {
	for seats := max(1, c.Seats); len(options) > 0 && len(v.Winners) < seats; {
		best := unbeaten(options, beats)
		if free := seats - len(v.Winners); len(best) > free {
			if c.Clauses.Tie != "lot" || c.Seed == nil {
				v.Tied, v.NeedsLot = best, c.Clauses.Tie == "lot"
				return v
			}
			sort.Slice(best, func(i, j int) bool { return optionLot(c.Seed, best[i]) < optionLot(c.Seed, best[j]) })
			best = best[:free]
		}
		v.Winners, options = append(v.Winners, best...), without(options, best...)
	}
	v.Carried = len(v.Winners) > 0
	return v
}

func modelTotals(c tally.Contest, majority string, votes []tally.Vote) verdict {
	keys := make([][]int, len(c.Options))
	for option := range keys {
		keys[option] = []int{0}
		for _, v := range votes {
			if c.Type != "approve" {
				keys[option][0] += v.Marks[option]
			} else if slices.Contains(v.Marks, option) {
				keys[option][0]++
			}
		}
		if c.Type == "time" {
			keys[option] = []int{countMark(votes, option, 1, 2), countMark(votes, option, 2), -int(c.Options[option].From)}
		}
	}
	supported := slices.DeleteFunc(notWithdrawn(c), func(o int) bool { return keys[o][0] == 0 })
	v := fillSeats(c, supported, func(a, b int) bool { return slices.Compare(keys[a], keys[b]) > 0 })
	for _, option := range slices.Concat(v.Winners, v.Tied) {
		if c.Type == "approve" && !meetsMajority(majority, keys[option][0], c.Electorate) {
			v.Carried, v.NeedsLot = false, false
		}
	}
	return v
}

// modelSchulze finds the strongest paths by trying every path.
func modelSchulze(c tally.Contest, votes []tally.Vote) verdict {
	n, options := len(c.Options), notWithdrawn(c)
	var prefer [maxOptions][maxOptions]int
	for _, v := range votes {
		for pair := range n * n {
			// Subtracting one makes the unranked options the greatest unsigned numbers.
			if a, b := pair/n, pair%n; uint(v.Marks[a]-1) < uint(v.Marks[b]-1) {
				prefer[a][b]++
			}
		}
	}
	strengths := make([][]int, n)
	var walk func(from, at, weakest, visited int)
	walk = func(from, at, weakest, visited int) {
		for _, to := range options {
			if visited>>to&1 == 0 && prefer[at][to] > prefer[to][at] {
				strengths[from][to] = max(strengths[from][to], min(weakest, prefer[at][to]))
				walk(from, to, min(weakest, prefer[at][to]), visited|1<<to)
			}
		}
	}
	for from := range n {
		if strengths[from] = make([]int, n); !c.Options[from].Withdrawn {
			walk(from, from, len(votes), 1<<from)
		}
	}
	if len(votes) == 0 {
		options = nil
	}
	v := fillSeats(c, options, func(a, b int) bool { return strengths[a][b] > strengths[b][a] })
	v.Strengths = strengths
	return v
}

// modelSTV moves single ballots, adds them up afresh at each stage, and tracks lost value as it arises.
func modelSTV(c tally.Contest, votes []tally.Vote) (v verdict) {
	const one, nobody = 100_000, -1
	n, seats, continuing := len(c.Options), max(1, c.Seats), notWithdrawn(c)
	holder, value, kept := make([]int, len(votes)), make([]int64, len(votes)), make([]int64, n+1)
	move := func(i int) {
		holder[i] = nobody
		for _, candidate := range slices.Backward(votes[i].Marks) {
			if slices.Contains(continuing, candidate) {
				holder[i] = candidate
			}
		}
	}
	valid := 0
	for i := range votes {
		if move(i); holder[i] != nobody {
			value[i], valid = one, valid+1
		}
	}
	if valid == 0 {
		return v
	}
	quota := int64(valid/(seats+1)+1) * one
	higher := func(a, b int) bool {
		s := len(v.Stages) - 1
		for s > 0 && v.Stages[s][a] == v.Stages[s][b] {
			s--
		}
		return v.Stages[s][a] > v.Stages[s][b]
	}
	elect := func(candidates []int) {
		sort.SliceStable(candidates, func(i, j int) bool { return higher(candidates[i], candidates[j]) })
		v.Winners, continuing = append(v.Winners, candidates...), without(continuing, candidates...)
	}
	for {
		totals := slices.Clone(kept)
		for i := range votes {
			totals[(holder[i]+n+1)%(n+1)] += value[i]
		}
		v.Stages = append(v.Stages, totals)
		elect(slices.DeleteFunc(slices.Clone(continuing), func(o int) bool { return totals[o] < quota }))
		if len(v.Winners)+len(continuing) <= seats {
			elect(slices.Clone(continuing))
		}
		if len(v.Winners) == seats || len(continuing) == 0 {
			v.Carried = true
			return v
		}
		next := unbeaten(slices.DeleteFunc(notWithdrawn(c), func(o int) bool { return totals[o] <= quota }), higher)
		surplus := len(next) > 0
		if !surplus {
			next = unbeaten(continuing, func(a, b int) bool { return higher(b, a) })
		}
		if len(next) > 1 && c.Seed == nil {
			v.Tied, v.NeedsLot = next, true
			return v
		}
		from := next[0]
		for _, other := range next[1:] {
			if optionLot(c.Seed, other) < optionLot(c.Seed, from) == surplus {
				from = other
			}
		}
		if continuing = without(continuing, from); surplus {
			kept[from] = quota
			kept[n] += totals[from] - quota
		}
		for i := range votes {
			if holder[i] != from {
				continue
			}
			if move(i); surplus {
				exact := big.NewRat(totals[from]-quota, totals[from])
				exact.Mul(exact, big.NewRat(value[i], 1))
				value[i] = new(big.Int).Div(exact.Num(), exact.Denom()).Int64()
				kept[n] -= value[i]
			}
		}
	}
}
