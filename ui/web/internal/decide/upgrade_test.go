package decide_test

import (
	"context"
	"testing"

	"coop/node/nodetest"
	"coop/node/start"
	"coop/node/wish"
	"coop/ui/web/internal/webtest"
)

// quarterlyCoop returns the founder of a co-op on rules 2, whose shares have a notice of 12 quarters.
func quarterlyCoop(t *testing.T) *nodetest.House {
	return nodetest.FoundWith(t, nodetest.NewStreet(), start.FoundAs{
		Name: "Mill", As: "Ana", Units: []string{"euro:2"}, Rules: 2, Bylaws: []string{"period-months=3"},
	})
}

func proposeRules(h *nodetest.House, version string) (id string) {
	return h.Does(wish.OpenProposal{Title: "Upgrade", Effects: []string{"rules:" + version}}).String()
}

func upgradePages(t *testing.T, ctx context.Context) {
	ana := quarterlyCoop(t)
	pages := map[string]string{"decision-upgrade": "/decisions/" + proposeRules(ana, "4")}
	webtest.CheckPages(t, ctx, webtest.OpenTab(t, ctx, ana).User, pages)
}

func TestUpgradeKeepsTheNoticeForSharesOrSaysThatItChanges(t *testing.T) {
	const warning = "(share-notice) changes from 12 to 4"
	for version, want := range map[string]int64{"3": 4, "4": 12} {
		ana := quarterlyCoop(t)
		id := proposeRules(ana, version)
		page := webtest.OpenAsMember(t, ana).Get("/decisions/" + id)
		if webtest.WantText(t, page, "spending allowance"); want == 12 {
			webtest.WantNoText(t, page, warning)
		} else {
			webtest.WantText(t, page, warning)
		}
		ana.Does(wish.Vote{Proposal: id, Option: "yes"})
		if got := ana.See().State.People.NoticePeriods(); got != want {
			t.Errorf("under rules %s the notice is %d periods, want %d", version, got, want)
		}
	}
}

func TestUpgradeSaysThatStandingOrdersStop(t *testing.T) {
	ana := quarterlyCoop(t)
	a := webtest.OpenAsMember(t, ana)
	webtest.WantNoText(t, a.Get("/decisions/"+proposeRules(ana, "4")), "Standing orders stop")
	order := webtest.OpenMillOrder("supplier,name,price,unit\nMill,Flour,1.50,piece\n", ana)
	ana.Does(wish.FillBasket{Order: order, Lines: []wish.BasketLine{{Code: "Flour", Count: "2"}}})
	ana.Does(wish.RepeatBasket{Order: order})
	webtest.WantText(t, a.Get("/decisions/"+proposeRules(ana, "4")), "Standing orders stop")
}
