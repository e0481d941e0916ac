package wish_test

import (
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/internal/lab/nodetest"
	"coop/node/desk"
	"coop/node/wish"
)

func TestOnlyDatesThatDependOnNowNeedATrustedClock(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo, day := others[0], func(n int) string { return ana.Now().AddDate(0, 0, n).Format(time.DateOnly) }
	weekly := ana.Does(weeklyOrder(ana)).String()
	offer := wish.AddListing{Listing: wish.Listing{Kind: new("offer"), Title: new("Repair"), Price: new("1 hour")}}
	own, other := ana.Does(offer).String(), bo.Does(offer).String()
	nodetest.AwaitSame(ana, bo)
	deal := bo.Does(wish.RequestDeal{Listing: own}).String()
	nodetest.AwaitSame(ana, bo)
	doubt := reason.New("clock/set-back")
	for _, c := range []struct {
		wish.Command
		want error
	}{
		{wish.AddHours{Hours: "1"}, doubt},
		{wish.AddHours{Hours: "1", Day: day(2)}, doubt},
		{wish.AddHours{Hours: "1", Day: day(-2)}, nil},
		{wish.DeliverDeal{Deal: deal}, doubt},
		{wish.DeliverDeal{Deal: deal, Day: day(-2)}, nil},
		{wish.RequestDeal{Listing: other, Until: day(3)}, doubt},
		{wish.RequestDeal{Listing: other, From: day(2), Until: day(3)}, nil},
		{wish.OpenNextOrder{Order: weekly}, doubt},
		{wish.EditOrder{Order: weekly, Closes: new(day(3))}, nil},
	} {
		got := nodetest.Ask(ana, func(v *desk.View) error {
			v.Clock, v.ClockBlocked = doubt, true
			_, err := c.Records(wish.NewAuthor(v))
			return err
		})
		if got != c.want {
			t.Errorf("%#v: got %v, want %v", c.Command, got, c.want)
		}
	}
}
