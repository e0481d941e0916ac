package blt_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/rules/tally"
	"coop/node/format/blt"
)

const (
	ballots = "3 1\n-2\n4 1 3 0\n2 3 1=2 0\n0\n"
	names   = "\"Apple\"\n\"Pear\"\n\"Plum\"\n\"Fruit\"\n"
)

// summary formats a file without its line numbers.
func summary(f blt.File) string {
	s := fmt.Sprintf("%s/%d:", f.Title, f.Seats)
	for _, c := range f.Candidates {
		s += fmt.Sprintf(" %s/%t", c.Name, c.Withdrawn)
	}
	for _, b := range f.Ballots {
		s += fmt.Sprintf(" %d%v", b.Copies, b.Ranks)
	}
	return s
}

var variations = map[string]string{
	"plain":              ballots + names,
	"CRLF":               strings.ReplaceAll(ballots+names, "\n", "\r\n") + "\x1a",
	"CR":                 strings.ReplaceAll(ballots+names, "\n", "\r"),
	"blank lines":        strings.ReplaceAll(ballots+names, "\n", " \t\n\n"),
	"comments":           "# export\n" + strings.ReplaceAll(ballots+names, "\n", " # note\n"),
	"IDs and skips":      "3 1\n-2\n(a) 4 1 - 3 0\n(b)\t2 3 1=2 0\n0\n" + names,
	"bare names":         ballots + "Apple\nPear\nPlum\nFruit",
	"names on one line":  ballots + `"Apple" "Pear" "Plum"` + "\n\"Fruit\"",
	"source and comment": ballots + names + "\"Counted by Eve\"\n\"Spring\"",
	"spaces in IDs":      "3 1\n-2\n(box #1) 4.0 1 3 0\n(box 2)2.00 3 1=2 0\n0\n" + names,
	"empty cells":        strings.ReplaceAll(ballots+names, "\n", ",,\n;;\n"),
	"cells":              strings.ReplaceAll(ballots, " ", ";") + names,
	"PrefLib":            ballots + "# ALTERNATIVE NAME 1: Apple\n# ALTERNATIVE NAME 2: Pear\nPlum\nFruit",
}

func TestParseReadsBallotsAndNames(t *testing.T) {
	const want = "Fruit/1: Apple/false Pear/true Plum/false 4[[0] [2]] 2[[2] [0 1]]"
	for name, text := range variations {
		if f, err := blt.Parse(text); err != nil || summary(f) != want {
			t.Errorf("%s: got %s, %v", name, summary(f), err)
		}
	}
	f, err := blt.Parse("2 1\n3 0\n0\n\"Ana\" \"Green\"\n\"Bo \"\"#2\"\"\"\nBoard #1")
	if got := summary(f); err != nil || got != `Board #1/1: Ana (Green)/false Bo "#2"/false 3[]` {
		t.Errorf("got %s, %v", got, err)
	}
}

func TestErrorsNameTheLine(t *testing.T) {
	for text, want := range map[string]string{
		"":                                    "1, blt/header",
		"\n\nname,votes":                      "3, blt/header",
		"3 1\n1.000 1 0":                      "2, blt/weight(1.000)",
		"3 1\n1,2 1 0":                        "2, blt/weight(1,2)",
		"3 1\n1,2;1;0":                        "2, blt/weight(1,2)",
		"# Coop seed: 12\n" + ballots + names: "1, blt/seed",
		"3 x":                                 "1, blt/header",
		"201 1":                               "1, blt/candidates(200)",
		"3 0":                                 "1, blt/seats(200)",
		"3 1\n-4":                             "2, blt/candidate(4, 3)",
		"3 1\n-1 2 0":                         "2, blt/withdrawn",
		"3 1\n1 1 0\n-1 2 0":                  "3, blt/weight(-1)",
		"3 1\n0.5 1 0":                        "2, blt/weight(0.5)",
		"3 1\n0 1 0":                          "2, blt/weight(0)",
		"3 1\n100000000 1 0\n1 2 0":           "3, blt/too-many(100000000)",
		"3 1\r\n1 1 0\r\n1 2 3\r\n":           "3, blt/unterminated",
		"3 1\n1":                              "2, blt/unterminated",
		"3 1\n1 1 0 1 2 0":                    "2, blt/candidate(0, 3)",
		"3 1\n1 4 0":                          "2, blt/candidate(4, 3)",
		"3 1\n1 1= 0":                         "2, blt/candidate(, 3)",
		"3 1\n1 1 2=1 0":                      "2, blt/repeated(1)",
		"3 1\n1 1 0\n":                        "2, blt/no-end",
		"3 1\n1 1 0\n" + names:                "3, blt/no-end",
		ballots + "\"Apple\n":                 "6, blt/quotes",
		ballots + "A\nB\nTitle\n":             "8, blt/names(3, 3)",
		ballots + "1 2 0\n0\n" + names:        "11, blt/names(3, 6)",
	} {
		if _, err := blt.Parse(text); err == nil || err.Error() != "blt/line("+want+")" {
			t.Errorf("%q: got %v, want line %s", text, err, want)
		}
	}
	f, _ := blt.Parse(ballots + names)
	if _, _, err := f.Contest(tally.TypeElect); err == nil || err.Error() != "blt/line(4, blt/equal-ranks)" {
		t.Errorf("equal ranks in an election: got %v", err)
	}
}

func TestWriteGivesBallotsAndQuotedNames(t *testing.T) {
	c := tally.Contest{Type: tally.TypeRank, Options: []tally.Candidate{
		{Name: "two\nlines"}, {Name: `a "b"`, Withdrawn: true}, {Name: "# 0"},
	}}
	votes := []tally.Vote{
		{Marks: []int{3, 3, 1}}, {Marks: []int{9}}, {Marks: []int{1, 0, 2}, Copies: 4}, {Marks: []int{2, 2, 1}},
	}
	want := ballots + "\"two lines\"\n\"a \"\"b\"\"\"\n\"# 0\"\n\"Title\"\n"
	if got := string(blt.Write("Title", c, votes)); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSeedIgnoresTheLayout(t *testing.T) {
	seedOf := func(text string) tally.Seed {
		f, err := blt.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		return f.SeedForLots()
	}
	want := seedOf("3 1\n-2\n1 1 3 0\n2 3 2=1 0\n3 1 3 0\n0\n" + names)
	for name, text := range variations {
		if seedOf(text) != want {
			t.Errorf("%s: another seed", name)
		}
	}
	if seedOf(strings.Replace(ballots, "4", "5", 1)+names) == want {
		t.Error("other ballots have the same seed")
	}
	c := tally.Contest{Type: tally.TypeElect, Options: []tally.Candidate{{Name: "A"}}, Seed: &tally.Seed{9}}
	if seedOf(string(blt.Write("Title", c, nil))) != *c.Seed {
		t.Error("the poll's seed is lost")
	}
}

// FuzzParse checks that an error names a line of the file, and that writing and reading a file keeps its outcome.
func FuzzParse(f *testing.F) {
	for _, text := range variations {
		f.Add(text)
	}
	f.Add("3 2\n7 1 2 0\n2 2 0\n2 3 0\n1 0\n0\n" + names)
	f.Fuzz(func(t *testing.T, text string) {
		file, err := blt.Parse(text)
		if err != nil {
			r, lines := reason.Of(err), 1+strings.Count(text, "\n")+strings.Count(text, "\r")
			if r.Code != "blt/line" || r.Args[0].Number() < 1 || r.Args[0].Number() > int64(lines) {
				t.Fatalf("got %v in a file of %d lines", err, lines)
			}
			return
		}
		for _, pollType := range []tally.Type{tally.TypeRank, tally.TypeElect} {
			c, votes, err := file.Contest(pollType)
			if err != nil {
				continue
			}
			again, err := blt.Parse(string(blt.Write(file.Title, c, votes)))
			if err != nil || again.Title != file.Title || !reflect.DeepEqual(again.Candidates, file.Candidates) {
				t.Fatalf("%s became %s, %v", summary(file), summary(again), err)
			}
			c.Seed = &tally.Seed{}
			want := c.Count(votes)
			want.Invalid = 0 // blank ballots are not written
			if _, votes, err = again.Contest(pollType); err != nil || !reflect.DeepEqual(c.Count(votes), want) {
				t.Fatalf("%s: the outcome of %s changed, %v", pollType, summary(file), err)
			}
		}
	})
}
