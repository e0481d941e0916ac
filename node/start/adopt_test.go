package start_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/service"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/start"
	"coop/node/view"
)

func TestNewCoopHasLatestRules(t *testing.T) {
	v := nodetest.Found(t, nodetest.NewStreet(), "Ana").See()
	if got := v.State.Committed.People.Rules; got != member.Rules {
		t.Errorf("the confirmed rules are version %d", got)
	}
	for _, p := range v.State.Proposals.Proposals.All() {
		if !view.PartOfFounding(v.State, p) {
			t.Errorf("%q is not recognized as part of the founding", p.Title)
		}
	}
}

func offersUpgrade(h *nodetest.House) bool {
	return nodetest.Ask(h, func(v *view.View) bool {
		return slices.ContainsFunc(service.Tasks(v), func(l view.TaskList) bool { return l.Kind == computer.TaskUpgrade })
	})
}

// TestUpgradeIsOfferedOnceTellerAnnouncesIt checks that an existing co-op is offered the upgrade once its teller has
// announced the version.
func TestUpgradeIsOfferedOnceTellerAnnouncesIt(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.FoundWith(t, street, start.FoundAs{Name: "Willow Street", As: "Ana", Rules: 1})
	v := ana.See()
	if v.State.Records != 1 || v.State.People.Rules != 1 || !offersUpgrade(ana) {
		t.Fatalf("%d records, rules %d, offered: %v", v.State.Records, v.State.People.Rules, offersUpgrade(ana))
	}
	ana.Refuses(decide.OpenProposal{Title: "A buyer", Effects: []string{"office:Ana,buyer"}}, "rules/upgrade-first")
	nodetest.Refuse(t, nodetest.Ask(ana, func(v *view.View) error {
		return (&view.View{Coop: v.Coop, State: v.State}).CheckUpgrade(2) // as another computer sees it
	}), "rules/tellers-behind")

	bo := nodetest.Join(t, street, ana.Code(0), "Bo")
	street.Meet(ana, bo)
	bo.Await("joined", nodetest.Joined)
	ana.Votes(ana.Does(nodetest.AsEarlierRelease(decide.OpenProposal{Title: "Bo", Effects: []string{"members:Bo"}})), "yes")
	bo.Await("is a member and has the announcement", func(v *view.View) bool { return v.Me.Full() })
	nodetest.AwaitSame(ana, bo)
	if !offersUpgrade(bo) {
		t.Error("Bo is not offered the upgrade")
	}
	nodetest.Decide([]string{"rules:7"}, bo, ana)
	nodetest.AwaitSame(ana, bo)
	nodetest.Decide([]string{"office:Ana,buyer"}, ana, bo)
	if nodetest.AwaitSame(ana, bo); !ana.See().Me.Holds(member.Buyer) || !offersUpgrade(bo) {
		t.Error("version 7 did not take effect, or the next one is not offered")
	}
	nodetest.Decide([]string{fmt.Sprint("rules:", member.Rules)}, bo, ana)
	if nodetest.AwaitSame(ana, bo); offersUpgrade(bo) {
		t.Error("the latest rules did not take effect")
	}
}
