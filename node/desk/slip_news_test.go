package desk_test

import (
	"slices"
	"testing"
	"time"

	"coop/crdt/proposal"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/wish"
)

func TestHelperHearsOfADeclinedSlip(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	admit := ana.Does(wish.ProposeWithoutDevice{Names: []string{"Edith"}, Helpers: []string{"Ana"}})
	ana.Votes(admit, proposal.Yes)
	nodetest.AwaitSame(ana, bo)
	bo.Votes(admit, proposal.Yes)
	nodetest.AwaitSame(ana, bo)
	day := ana.Now().AddDate(0, 0, -2).Format(time.DateOnly)
	ana.Does(wish.EnterSlips{Slips: []wish.Slip{{Day: day, From: "Bo", To: "Edith", Amount: "1"}}})
	nodetest.AwaitSame(ana, bo)
	bo.Does(wish.Decline{Payment: nodetest.Ask(bo, (*desk.Desk).WaitingSlips)[0].ID.String()})
	nodetest.AwaitSame(ana, bo)
	all := nodetest.Ask(ana, func(d *desk.Desk) []desk.News { all, _ := d.News(); return all })
	if !slices.ContainsFunc(all, func(n desk.News) bool { return n.What.Code == "news/declined-slip" }) {
		t.Errorf("Ana has the notifications %v", all)
	}
}
