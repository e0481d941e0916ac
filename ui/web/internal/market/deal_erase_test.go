package market_test

import (
	"bytes"
	"testing"

	"coop/crdt/history"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

func TestDealsTitleGoesWithItsListing(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo, a := others[0], webtest.OpenAsMember(t, ana)
	lift := ana.Does(market.AddListing{ListingFields: webtest.ListingCalled("Lift to dialysis")}).String()
	nodetest.AwaitSame(ana, bo)
	id := bo.Does(market.RequestDeal{Listing: lift, Amount: "1 hour"})
	nodetest.AwaitSame(ana, bo)
	ana.Does(market.EditListing{ID: lift, ListingFields: market.ListingFields{Title: new("Lift to the dialysis unit")}})
	page := "/deals/" + id.String()
	webtest.CheckPageTexts(t, a, page, "Lift to dialysis", "Lift to the dialysis unit")

	ana.Does(decide.OpenProposal{Title: nodetest.Ask(ana, func(v *view.View) string {
		settle := proposal.NewEffect(proposal.EffectSettle, proposal.SettleBody{Deal: id, Unit: "hour", Amount: 1})
		return api.NewPresenter(v, words.Speaker{Language: words.English}).AutomaticTitle([]proposal.Effect{settle})
	})})
	ana.Does(market.Erase{ID: lift})
	ana.Await("the erasure", func(v *view.View) bool { return v.State.Erased.Len() == 1 })
	webtest.CheckPageTexts(t, a, page, "Erased listing", "!dialysis")
	kinds := nodetest.Ask(ana, func(v *view.View) (kinds []string) {
		for ref := range history.Ref(v.Coop.History().Len()) {
			if r := v.Coop.Record(ref); bytes.Contains(r.Body, []byte("dialysis")) {
				kinds = append(kinds, r.Kind)
			}
		}
		return kinds
	})
	if kinds != nil {
		t.Errorf("records of these kinds keep the title: %v", kinds)
	}
}
