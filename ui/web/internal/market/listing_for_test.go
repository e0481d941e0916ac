package market_test

import (
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service/market"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

func TestListingForAMemberWithoutADevicePaysThem(t *testing.T) {
	t.Parallel()
	tr := newTraders(t)
	tr.do(tr.ana, people.ProposeWithoutDevice{Title: "Edith", Names: []string{"Edith"}, Helpers: []string{"Ana"}})
	webtest.PassOpen("Edith", tr.ana, tr.bo)
	edith, _ := view.FindMember(tr.ana.See().State, "Edith")
	a, b := webtest.OpenAsMember(t, tr.ana), webtest.OpenAsMember(t, tr.bo)
	webtest.WantText(t, a.Get("/offers/new"), "Post for", "Edith")
	a.Post("/offers/new", "kind", "offer", "title", "Sewing", "price", "1 hour", "who", edith.ID.String())
	nodetest.AwaitSame(tr.ana, tr.bo)
	var id string
	for listing := range tr.ana.See().State.Listings.All() {
		id = listing.String()
	}
	tr.do(tr.ana, market.EditListing{ID: id, ListingFields: market.ListingFields{Tags: &[]string{"mending"}}})
	webtest.CheckPageTexts(t, b, "/offers/"+id, "Edith", "Contact: Ana", "mending", "Pay for this offer", "!for:",
		"!Request this offer")
	webtest.CheckPageTexts(t, b, "/offers?owner=Edith", "Sewing")
	webtest.CheckPageTexts(t, b, "/offers?owner=Ana", "!Sewing")
	for _, u := range []*webtest.User{a, b} {
		if page := u.Get("/offers/" + id); !strings.Contains(page, "to="+edith.ID.String()) {
			t.Error("the payment is not addressed to Edith")
		}
	}
	for code, cmd := range map[string]command.Command{
		"deal/listed-for":    market.RequestDeal{Listing: id},
		"listing/not-helped": market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: new("Darning")}, For: "Edith"},
	} {
		if _, err := tr.bo.Do(t.Context(), cmd); !reason.Is(err, code) {
			t.Errorf("got %v, want %s", err, code)
		}
	}
}
