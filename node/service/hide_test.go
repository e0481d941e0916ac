package service_test

import (
	"testing"

	"coop/crdt/record"
	"coop/node/service/market"
)

// TestModeratorHidesAndRestoresContent checks that a moderator can hide other people's content with a reason, and
// show it again.
func TestModeratorHidesAndRestoresContent(t *testing.T) {
	ana, others := willow(t, "Bo")
	bo := others[0]
	id := ana.mustRun(market.AddListing{ListingFields: offer("Watches", "")})
	bo.refused(market.Hide{ID: id.String(), Why: "stolen"}, "hide/no-moderator")
	ana.decides("office:Bo,moderator")
	bo.refused(market.Hide{ID: id.String()}, "hide/no-reason")
	bo.refused(market.Hide{ID: record.ID{7}.String(), Why: "stolen"}, "content/none")
	bo.refused(market.Show{ID: id.String()}, "hide/not-hidden")
	bo.mustRun(market.Hide{ID: id.String()[:8], Why: "stolen"})
	if h, hidden := ana.state().Hidden.Get(id); !hidden || h.By != bo.id() || h.Why != "stolen" {
		t.Errorf("hidden: %v, %+v", hidden, h)
	}
	bo.refused(market.Hide{ID: id.String(), Why: "again"}, "hide/hidden-before")
	bo.mustRun(market.Show{ID: id.String(), Why: "they are his"})
	if ana.state().Hidden.Has(id) {
		t.Error("what is shown again is hidden")
	}
}
