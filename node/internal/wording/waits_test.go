package wording

import (
	"testing"

	"coop/crdt/reason"
)

// TestWaitMessageCountsOnlyNeededTellers checks that the message counts the other tellers that are needed, not all
// tellers.
func TestWaitMessageCountsOnlyNeededTellers(t *testing.T) {
	others := func(n int) (all []*reason.Reason) {
		for range n {
			all = append(all, reason.New("teller/silent"))
		}
		return all
	}
	for _, c := range []struct {
		needs, tellers, others int
		want                   *reason.Reason
	}{
		{0, 1, 0, reason.New("waits/here")},
		{1, 1, 1, reason.New("waits/only", others(1))},
		{1, 2, 1, reason.New("waits/other", others(1))},
		{2, 2, 2, reason.New("waits/all", others(2))},
		{1, 3, 2, reason.New("waits/some", others(2), 1)},
		{2, 3, 3, reason.New("waits/some", others(3), 2)},
	} {
		if got := WaitsFor(c.needs, c.tellers, others(c.others)); !got.Equal(*c.want) {
			t.Errorf("%d of %d tellers: got %v, want %v", c.needs, c.tellers, got, c.want)
		}
	}
}
