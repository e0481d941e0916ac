package service_test

import (
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/market"
	"coop/node/service/orders"
	"coop/node/service/work"
	"coop/node/view"
)

func TestOnlyDatesThatDependOnNowNeedATrustedClock(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo, day := others[0], func(n int) string { return ana.Now().AddDate(0, 0, n).Format(time.DateOnly) }
	weekly := ana.Does(weeklyOrder(ana)).String()
	offer := market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: new("Repair"), Price: new("1 hour")}}
	own, other := ana.Does(offer).String(), bo.Does(offer).String()
	nodetest.AwaitSame(ana, bo)
	deal := bo.Does(market.RequestDeal{Listing: own}).String()
	nodetest.AwaitSame(ana, bo)
	doubt := reason.New("clock/set-back")
	for _, c := range []struct {
		command.Command
		want error
	}{
		{work.AddHours{Hours: "1"}, doubt},
		{work.AddHours{Hours: "1", Day: day(2)}, doubt},
		{work.AddHours{Hours: "1", Day: day(-2)}, nil},
		{market.DeliverDeal{Deal: deal}, doubt},
		{market.DeliverDeal{Deal: deal, Day: day(-2)}, nil},
		{market.RequestDeal{Listing: other, Until: day(3)}, doubt},
		{market.RequestDeal{Listing: other, From: day(2), Until: day(3)}, nil},
		{orders.OpenNextOrder{Order: weekly}, doubt},
		{orders.EditOrder{Order: weekly, Closes: new(day(3))}, nil},
	} {
		got := nodetest.Ask(ana, func(v *view.View) error {
			v.Clock, v.ClockBlocked = doubt, true
			_, err := c.Records(service.NewAuthor(v))
			return err
		})
		if got != c.want {
			t.Errorf("%#v: got %v, want %v", c.Command, got, c.want)
		}
	}
}
