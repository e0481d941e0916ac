package service_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/internal/input"
)

// FuzzRoomCount checks that a count does not depend on the order of its lines, and has one vote for each paper.
func FuzzRoomCount(f *testing.F) {
	for _, seed := range []string{"1 2\n\n3, 1\n1 2", "1=1 2=1\nCy", "yes=3\nno=1", "Ana=2\n#3=1", "="} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, typed string) {
		for _, kind := range []tally.Type{tally.TypeSimple, tally.TypeApprove, tally.TypeElect, tally.TypeRank} {
			lines := strings.Split(typed, "\n")
			first, err := readRoomCount(kind, lines)
			slices.Reverse(lines)
			second, other := readRoomCount(kind, lines)
			if (err == nil) != (other == nil) || err == nil && !reflect.DeepEqual(first, second) {
				t.Errorf("%s: got %v (%v), and in reverse %v (%v)", kind, first, err, second, other)
			}
			blank := func(line string) bool { return strings.TrimSpace(strings.ReplaceAll(line, ",", "")) == "" }
			if papers := slices.DeleteFunc(lines, blank); err == nil && first.OnPaper && int(first.Cast()) != len(papers) {
				t.Errorf("%s: %d papers give %d votes", kind, len(papers), first.Cast())
			}
		}
	})
}

func readRoomCount(kind tally.Type, lines []string) (proposal.CountBody, error) {
	r := input.BallotReader{Poll: proposal.Poll{Type: kind, Choices: make([]proposal.Choice, 3)}, Names: []string{"Ana", "Bo", "Cy"}}
	switch kind {
	case tally.TypeSimple:
		return input.BallotReader{Poll: proposal.Poll{Type: kind}}.Count(input.Figures{Totals: lines})
	case tally.TypeApprove:
		return r.Count(input.Figures{Totals: lines, Voters: 9})
	}
	return r.Count(input.Figures{Papers: strings.Join(lines, "\n")})
}
