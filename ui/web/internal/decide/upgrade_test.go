package decide_test

import (
	"context"
	"slices"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// quarterlyCoop returns the founder of a co-op on rules 2, whose shares have a notice of 12 quarters.
func quarterlyCoop(t *testing.T) *nodetest.House {
	return nodetest.FoundWith(t, nodetest.NewStreet(), start.FoundAs{
		Name: "Mill", As: "Ana", Units: []string{"euro:2"}, Rules: 2, Bylaws: []string{"period-months=3"},
	})
}

func proposeRules(h *nodetest.House, version string) (id string) {
	return h.Does(decide.OpenProposal{Title: "Upgrade", Effects: []string{"rules:" + version}}).String()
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
		ana.Does(decide.Vote{Proposal: id, Option: "yes"})
		if got := ana.See().State.People.NoticePeriods(); got != want {
			t.Errorf("under rules %s the notice is %d periods, want %d", version, got, want)
		}
	}
}

func TestUpgradeSaysThatStandingOrdersStop(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro:2")
	isWarned := func(v *view.View) bool {
		older := *v.State
		older.People = older.People.Clone()
		older.People.Rules = 2
		v.State = &older
		return slices.ContainsFunc(computer.UpgradeWarnings(v, member.Rules), func(r *reason.Reason) bool {
			return r.Code == "adopt/standing-orders"
		})
	}
	if nodetest.Ask(ana, isWarned) {
		t.Error("a co-op without standing orders is warned")
	}
	order := webtest.OpenMillOrder("supplier,name,price,unit\nMill,Flour,1.50,piece\n", ana)
	ana.Does(orders.FillBasket{Order: order, Lines: []orders.BasketLine{{Code: "Flour", Count: "2"}}})
	ana.Does(orders.RepeatBasket{Order: order})
	if !nodetest.Ask(ana, isWarned) {
		t.Error("a co-op with a standing order is not warned")
	}
}

func TestSoleVoterUpgradesInOneClick(t *testing.T) {
	for rules := int64(1); rules < view.WorkingRules; rules++ {
		_, ana, _ := nodetest.OnRules(t, rules)
		a := webtest.OpenAsMember(t, ana)
		home := a.Get("/")
		webtest.WantText(t, home, "must upgrade its rules", "Upgrade now")
		webtest.WantNoText(t, home, "Send payment", "New proposal")
		webtest.WantText(t, a.Get("/money/pay"), "must wait until your co-op has upgraded")
		proposals := a.Get("/decisions/new")
		webtest.WantText(t, proposals, "Mark a member inactive")
		webtest.WantNoText(t, proposals, "Expel", "Preview")

		form, _ := webtest.FillForm(t, "/", home, "upgrade")
		webtest.WantText(t, a.Submit(form), "Decided", "Send payment")
		if got := ana.See().State.Committed.People.Rules; got != member.Rules {
			t.Errorf("one click leads from rules %d to %d", rules, got)
		}
		webtest.WantNoText(t, a.Get("/money/pay"), "must wait")
	}
}

func TestSecondTabStartsNoSecondUpgrade(t *testing.T) {
	_, ana, others := nodetest.OnRules(t, 4, "Bo")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	stale, _ := webtest.FillForm(t, "/", b.Get("/"), "upgrade")
	form, _ := webtest.FillForm(t, "/", a.Get("/"), "upgrade")
	a.Submit(form)
	nodetest.AwaitSame(ana, others[0])
	webtest.WantText(t, b.Submit(stale), "The upgrade is waiting for votes from", "Read and vote")
	if open := nodetest.Ask(others[0], func(v *view.View) int { return len(v.OpenProposals()) }); open != 1 {
		t.Errorf("%d proposals are open", open)
	}
}
