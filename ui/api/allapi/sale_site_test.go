package allapi_test

import (
	"testing"

	"coop/internal/lab/tier"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
)

func TestPublicSiteShowsWhatWasDecided(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	t.Parallel()
	c, ana, bo := newSellers(t)
	site := func() ordersapi.PublicSiteResponse { return askBank(ana, ordersapi.PublicSiteRoute, api.Nothing{}) }
	row := "2020-01-02,4.00,,Zelda," + senderIBAN + "," + ana.sale(c.do(c.ana, sellOne("oil"))).Reference + "\n"
	ana.importStatement(bo, row, "new treasury")
	bo.importStatement(ana, row, "confirming treasury")
	ana.shows("€4.00 5 <nil>", site().Products[0].Label, *site().Products[0].Stock, site().About)
	c.decide("storefront:about=yes")
	ana.shows("[] [] []", site().About.Bylaws, site().About.Years, site().About.Decisions)
	c.decide("storefront:totals=yes")
	years := site().About.Years
	ana.shows("{2020 false €4.00 €0.00 €4.00}", years[len(years)-1])
	c.do(c.ana, sales.EditStorefront{Language: new("de")})
	ana.shows("4,00", site().Products[0].Label[:4])
}

func TestPublicSiteAnnouncesSkippedPickups(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	t.Parallel()
	c, ana, _ := newSellers(t)
	day := func(n int) string { return c.ana.Now().AddDate(0, 0, n).Format("2006-01-02") }
	id := c.do(c.ana, orders.OpenOrder{SupplierFile: millList("1.50"), Title: "Flour", Repeat: true,
		Closes: day(2) + " 12:00", Pickup: day(3) + " 12:00"})
	c.decide("storefront:supplier=Mill")
	c.do(c.ana, orders.SkipOrderDates{Order: id, First: day(1), Last: day(12)})
	skipped := askBank(ana, ordersapi.PublicSiteRoute, api.Nothing{}).Skipped
	if len(skipped) != 1 || skipped[0].Local().Format("2006-01-02") != day(10) {
		t.Errorf("skipped %v, want only %s", skipped, day(10))
	}
}

func TestSkippedPickupsFollowTheSchedule(t *testing.T) {
	t.Parallel()
	c, ana, _ := newSellers(t)
	today := c.ana.Now()
	day := func(n int) string { return today.AddDate(0, 0, n).Format("2006-01-02") }
	id := c.do(c.ana, orders.OpenOrder{SupplierFile: millList("1.50"), Title: "Flour", Every: "2",
		Closes: day(2) + " 12:00", Pickup: day(3) + " 12:00"})
	c.decide("storefront:supplier=Mill")
	c.do(c.ana, orders.SkipOrderDates{Order: id, First: day(8), Last: day(26)})
	skipped := askBank(ana, ordersapi.PublicSiteRoute, api.Nothing{}).Skipped
	if len(skipped) != 1 || skipped[0].Local().Format("2006-01-02") != day(17) {
		t.Errorf("skipped %v, want only %s", skipped, day(17))
	}
}
