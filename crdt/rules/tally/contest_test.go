package tally_test

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/tally"
)

// contest returns a poll with the default clauses, ten voters and, if the type has options, the options A, B and C.
func contest(t tally.Type) tally.Contest {
	c := tally.Contest{Type: t, Clauses: t.Defaults(), Electorate: 10}
	if t.MaxOptions() > 0 {
		c.Options = []tally.Candidate{{Name: "A", From: 3}, {Name: "B", From: 2}, {Name: "C", From: 1}}
	}
	if t == tally.TypeScore || t == tally.TypeDot {
		c.Top = 5
	}
	return c
}

// parseVotes reads groups such as "3x021": three voters with the marks 0, 2 and 1.
func parseVotes(s string) (votes []tally.Vote) {
	for group := range strings.FieldsSeq(s) {
		var marks []int
		for _, digit := range group[2:] {
			marks = append(marks, int(digit-'0'))
		}
		for range group[0] - '0' {
			votes = append(votes, tally.Vote{Voter: person(len(votes)), Marks: marks, Position: uint64(len(votes))})
		}
	}
	return votes
}

func describe(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

func TestCheckBallotRefusesInvalidMarks(t *testing.T) {
	for _, test := range []struct {
		pollType tally.Type
		marks    []int
		want     string
	}{
		{"simple", []int{3}, "ballot/one-answer([no yes abstain])"},
		{"consent", nil, "ballot/one-answer([object consent stand-aside])"},
		{"consensus", []int{1, 1}, "ballot/one-answer([block agree abstain disagree])"},
		{"draw", []int{-1}, "ballot/one-answer([no yes])"},
		{"gradients", []int{7}, ""},
		{"approve", nil, ""},
		{"approve", []int{0, 2}, ""},
		{"approve", []int{2, 0}, "ballot/unsorted"},
		{"approve", []int{0, 1, 2}, "ballot/too-many(3, 2)"},
		{"approve", []int{1, 1}, "ballot/repeated(2)"},
		{"score", []int{2, 2}, "ballot/length(2, 3)"},
		{"score", []int{2, 3, 0}, "ballot/range(2, 3, 2)"},
		{"dot", []int{1, 1, 1}, "ballot/dots(3, 2)"},
		{"dot", []int{2, 1, -1}, "ballot/range(3, -1, 2)"},
		{"rank", []int{0, 0, 0}, "ballot/empty"},
		{"rank", []int{4, 1, 1}, "ballot/range(1, 4, 3)"},
		{"elect", nil, "ballot/empty"},
		{"elect", []int{0, 3}, "ballot/no-option(4, 3)"},
		{"elect", []int{-1}, "ballot/no-option(0, 3)"},
		{"elect", []int{0, 1, 0}, "ballot/repeated(1)"},
		{"time", []int{0, 1, 3}, "ballot/range(3, 3, 2)"},
	} {
		c := contest(test.pollType)
		c.Top = 2
		if got := describe(c.CheckBallot(test.marks)); got != test.want {
			t.Errorf("%s %v: got %q, want %q", test.pollType, test.marks, got, test.want)
		}
		if o := c.Count([]tally.Vote{{Marks: test.marks}}); (o.Invalid == 1) != (test.want != "") || o.Cast+o.Invalid != 1 {
			t.Errorf("%s %v: %d ballots are valid and %d invalid", test.pollType, test.marks, o.Cast, o.Invalid)
		}
	}
}

func TestCheckContestRefusesInvalidTerms(t *testing.T) {
	options := func(n int) []tally.Candidate { return make([]tally.Candidate, n) }
	for _, test := range []struct {
		contest tally.Contest
		want    string
	}{
		{tally.Contest{Type: "consent", Options: options(2)}, "tally/no-options(consent)"},
		{tally.Contest{Type: "consent", Seats: 2}, "tally/no-seats(consent)"},
		{tally.Contest{Type: "consent", Top: 1}, "tally/no-top(consent)"},
		{tally.Contest{Type: "rank", Options: options(20), Seats: 20}, ""},
		{tally.Contest{Type: "rank", Options: options(21)}, "tally/option-count(rank, 2, 20, 21)"},
		{tally.Contest{Type: "elect", Options: options(1)}, "tally/option-count(elect, 2, 30, 1)"},
		{tally.Contest{Type: "elect", Options: options(2), Seats: 3}, "tally/seats(3, 2)"},
		{tally.Contest{Type: "elect", Options: []tally.Candidate{{Person: person(1)}}, Seats: 3}, ""},
		{tally.Contest{Type: "score", Options: options(2)}, "tally/top(score, 1, 1000)"},
		{tally.Contest{Type: "dot", Options: options(2), Top: 1001}, "tally/top(dot, 1, 1000)"},
		{tally.Contest{Type: "draw", Seats: 9, Top: 1}, ""},
		{tally.Contest{Type: "optin", Seats: -1}, "tally/negative-seats"},
	} {
		if got := describe(test.contest.Check()); got != test.want {
			t.Errorf("%+v: got %q, want %q", test.contest, got, test.want)
		}
	}
	unknown := contest("borda")
	for _, err := range []error{unknown.Check(), unknown.CheckBallot(nil), unknown.Explain(unknown.Count(nil))} {
		if !reason.Is(err, "tally/type") {
			t.Errorf("an unknown type gives %v", err)
		}
	}
}

// TestTypesMatchSpecification checks the defaults and the opposing marks of every type against the specification.
func TestTypesMatchSpecification(t *testing.T) {
	var got []string
	for _, pollType := range tally.Types() {
		c := pollType.Defaults()
		row := fmt.Sprint(pollType, " ", pollType.Shape(), " ", c.Quorum, c.Share, c.Early, pollType.MaxOptions())
		for mark := range 9 {
			if pollType.Stance([]int{mark}).Opposes() {
				row += fmt.Sprint(" -", mark)
			}
		}
		got = append(got, row)
	}
	const want = "simple one 30 0 1 0 -0, consent one 50 0 0 0 -0, consensus one 50 50 0 0 -0 -3, " +
		"gradients one 50 75 0 0 -0 -1 -2, approve many 50 0 0 50, score numbers 50 0 0 50, dot numbers 50 0 0 50, " +
		"rank ranks 50 0 0 20, elect ranks 50 0 0 30, time numbers 0 0 0 50, check one 0 0 0 0, optin one 0 0 0 0, " +
		"draw one 50 0 0 0"
	if got := strings.Join(got, ", "); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestExplainSaysWhyWinnerWon(t *testing.T) {
	type change = func(*tally.Contest)
	twoSeats := func(c *tally.Contest) { c.Seats = 2 }
	seeded := func(c *tally.Contest) { c.Seed = &tally.Seed{} }
	for _, test := range []struct {
		pollType tally.Type
		change   change
		votes    string
		want     string
	}{
		{"simple", nil, "2x1", "no-quorum(2, 3)"},
		{"simple", nil, "2x1 1x0", "majority(2, 1)"},
		{"simple", nil, "2x1 2x0", "no-majority(2, 2)"},
		{"consent", nil, "4x1 1x2", "no-objection"},
		{"consent", nil, "1x0", "objected(1)"},
		{"consent", func(c *tally.Contest) { c.Clauses.Blocks = 2 }, "4x1 1x0", "few-objections(1, 2)"},
		{"consensus", nil, "9x1 1x0", "blocked(1)"},
		{"consensus", nil, "2x1 3x3 5x2", "too-little-support(2, 3)"},
		{"gradients", nil, "9x7 1x0", "vetoed(1)"},
		{"gradients", nil, "3x4 1x2 4x3", "enough-support(3, 3)"},
		{"check", nil, "3x1 2x0 1x2", "check(3, 2, 1)"},
		{"approve", nil, "3x01 2x1", "most-approvals([B], 5, 5)"},
		{"approve", twoSeats, "3x01 2x1", "most-approvals-several([B A])"},
		{"approve", func(c *tally.Contest) { c.Majority = tally.TwoThirds() }, "6x1", "too-few-approvals(6, 7)"},
		{"approve", nil, "5x", "no-winner"},
		{"approve", nil, "5x02", "lot-pending([A C])"},
		{"approve", func(c *tally.Contest) { c.Clauses.Tie = tally.TieNone }, "5x02", "tied([A C])"},
		{"approve", func(c *tally.Contest) { c.Clauses.Tie = tally.TieAgain }, "5x02", "run-off([A C])"},
		{"approve", seeded, "5x02", "won-by-lot([A], [A C])"},
		{"score", nil, "5x135", "most-points([C], 25)"},
		{"dot", twoSeats, "5x023", "most-points-several([C B])"},
		{"rank", nil, "5x210", "beats-all([B])"},
		{"rank", nil, "4x123 3x312 2x231", "strongest-paths([A])"},
		{"rank", twoSeats, "5x210", "ranked-several([B A])"},
		{"time", nil, "2x120 1x100", "best-time([A], 3, 3)"},
		{"time", nil, "2x211", "best-time-yes([A], 2, 2)"},
		{"time", nil, "2x220", "best-time-earliest([B], 2, 2)"},
		{"time", twoSeats, "2x220", "best-times([B A])"},
		{"elect", nil, "4x0 3x1 2x21", "reached-quota([B], 5)"},
		{"elect", nil, "4x0 3x1 2x2", "remained([A])"},
		{"elect", twoSeats, "6x0 2x1 1x2", "quota-and-remained([A], 4, [B])"},
		{"elect", func(c *tally.Contest) { c.Seats = 3 }, "5x1", "unopposed([B A C])"},
		{"elect", seeded, "3x0 3x2", "with-lots(count/remained([A]), 1)"},
		{"optin", nil, "2x0", "no-entrants"},
		{"optin", nil, "1x1", "all-entrants([P0])"},
		{"optin", func(c *tally.Contest) { c.Seats = 1 }, "3x1", "first-come([P0], 3)"},
		{"draw", nil, "5x1", "draw-pending(5)"},
		{"draw", seeded, "2x1 3x0", "drawn([P0], 2)"},
	} {
		c := contest(test.pollType)
		if test.change != nil {
			test.change(&c)
		}
		got := c.Explain(c.Count(parseVotes(test.votes))).Error()
		got = strings.NewReplacer(person(0).Short(), "P0", person(1).Short(), "P1").Replace(got)
		if got != "count/"+test.want {
			t.Errorf("%s %s: got %s, want %s", test.pollType, test.votes, got, test.want)
		}
	}
}

// TestExplainNamesOptionsWithoutText checks that options without text are named by their person or their time.
func TestExplainNamesOptionsWithoutText(t *testing.T) {
	c := contest(tally.TypeApprove)
	c.Options = []tally.Candidate{{Person: person(1)}, {Person: person(2)}, {From: 7}}
	for votes, want := range map[string]string{
		"5x01": fmt.Sprintf("[%s %s]", person(1).Short(), person(2).Short()),
		"5x02": fmt.Sprintf("[count/option(%s) count/option(7)]", person(1).Short()),
	} {
		if got := c.Explain(c.Count(parseVotes(votes))).Args[0].String(); got != want {
			t.Errorf("%s: got %s, want %s", votes, got, want)
		}
	}
}

func TestSeedHashesPollAndNonces(t *testing.T) {
	poll := record.ID{7}
	want := sha256.Sum256([]byte("coop/1 seed\x00" + string(poll[:]) + "firstsecond"))
	if got := tally.NewSeed(poll, []byte("first"), []byte("second")); got != want {
		t.Errorf("got %x, want %x", got, want)
	}
}
