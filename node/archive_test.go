package node_test

import (
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
	"coop/node/view"
)

// TestArchivesAcknowledgeSparingly checks that archives acknowledge members' records at long
// intervals, and do not acknowledge each other's receipts.
func TestArchivesAcknowledgeSparingly(t *testing.T) {
	_, ana, rest := nodetest.Willow(t, false, "Shop", "Attic")
	shop, attic := rest[0], rest[1]
	nodetest.Decide([]string{"archive:Shop", "archive:Attic"}, ana)
	records := func(after time.Duration) int {
		nodetest.AwaitSame(ana, shop, attic)
		for _, h := range []*nodetest.House{ana, shop, attic} {
			h.Sleep(after)
			h.See()
		}
		nodetest.AwaitSame(ana, shop, attic)
		return nodetest.Ask(ana, func(v *view.View) int { return v.State.Records })
	}
	before := records(0)
	for range 3 {
		ana.Does(decide.DraftProposal{Title: "Rota"})
	}
	for _, step := range []struct {
		after time.Duration
		more  int
	}{{time.Minute, 3}, {10 * time.Minute, 5}, {11 * time.Minute, 5}} {
		if got := records(step.after) - before; got != step.more {
			t.Errorf("%v later there are %d records more, want %d", step.after, got, step.more)
		}
	}
}
