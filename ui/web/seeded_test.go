package web_test

import (
	"slices"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/ui/web/internal/webtest"
)

// TestSeededCoopsRepeat checks that the tests over random co-ops see the same records in every run.
func TestSeededCoopsRepeat(t *testing.T) {
	tier.Long(t)
	generate := func(seed uint64) []record.ID {
		busy := nodetest.FoundSeeded(t, seed, "Ana", "hour", "euro")
		ids := busy.Busy(2, 120)
		busy.Close()
		random := nodetest.FoundSeeded(t, seed, "Ana", "hour", "euro")
		defer random.Close()
		return append(ids, random.Anything(2, 40)...)
	}
	if !slices.Equal(generate(1), generate(1)) {
		t.Error("one seed gave two different co-ops")
	}
}

// TestMeetingLinksOnlyToExistingMinutes checks that a meeting links to its minutes only if they are a draft that exists.
func TestMeetingLinksOnlyToExistingMinutes(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, me, bo := webtest.OpenAsMember(t, ana), ana.See().Me.ID, others[0].See().Me.ID
	draft := ana.Does(decide.DraftProposal{Title: "Agenda", Text: "Nothing"})
	offer := ana.Does(market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: new("Bread")}})
	for _, doc := range []record.ID{draft, offer, me} {
		id := ana.Does(webtest.SignedAsIs{Kind: meeting.KindCall, Body: meeting.CallBody{
			Title: "Assembly", Doc: doc, Version: []record.ID{doc}, Start: ana.Now().UnixMilli(), Chair: me, Secretary: bo,
		}})
		page := a.Get("/meetings/" + id.String())
		if linked := strings.Contains(page, `href="/drafts/`+doc.String()); linked != (doc == draft) {
			t.Errorf("a meeting whose minutes are a draft: %t; it links to them: %t", doc == draft, linked)
		}
	}
}
