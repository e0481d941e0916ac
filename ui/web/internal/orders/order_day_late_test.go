package orders_test

import (
	"net/url"
	"testing"
	"time"

	"coop/internal/lab/tier"
	"coop/node/service/orders"
	"coop/ui/web/internal/webtest"
)

func TestLateSupplierIsHandedOverAndChargedSeparately(t *testing.T) {
	tier.Long(t)
	c := newHub(t)
	c.fill(c.chi, c.farm, "1")
	c.fill(c.chi, c.bees, "1")
	c.sync(c.bo)
	b := c.atHome(c.bo)
	b.page = b.Get(c.day)
	b.press("close-all", nil)
	b.press("receive", url.Values{"order": {c.farm}})
	b.press("hand-over", nil, "member", webtest.IDOf(c.chi))
	webtest.WantText(t, b.page, "Chi · Handed over", "1 × Veg box", "From members’ accounts: €25.00")
	webtest.WantNoText(t, b.page, "1 × Honey")
	b.press("receive", url.Values{"order": {c.bees}})
	webtest.WantText(t, b.page, "1 × Honey", "From members’ accounts: €37.50")
	webtest.WantNoText(t, b.page, "1 × Veg box")
	c.bo.Does(orders.SettleOrder{Order: c.farm})
	webtest.WantText(t, b.Get(c.day), "From members’ accounts: €12.50")
}

func TestPagesFollowTheSuppliersInvoices(t *testing.T) {
	tier.Long(t)
	c := newHub(t)
	next := c.bo.Does(orders.OpenNextOrder{Order: c.farm}).String()
	for _, id := range []string{c.farm, next} {
		c.sync(c.bo, c.chi)
		c.fill(c.chi, id, "1")
		c.sync(c.bo)
		c.bo.Does(orders.CloseOrder{Order: id})
		c.bo.Does(orders.DeliverOrder{Order: id})
		c.bo.Does(orders.SettleOrder{Order: id})
	}
	typo := orders.EnterInvoice{Orders: []orders.InvoicedOrder{{Order: c.farm}}, Total: new("32")}
	id := c.bo.Does(typo)
	c.sync(c.bo)
	ana := c.atHome(c.ana)
	webtest.WantText(t, ana.page, "Pay €32.00")
	webtest.WantNoText(t, ana.Get("/books/bank"), "€52.00")
	webtest.WantNoText(t, ana.Get("/books/costs"), "changed since")

	c.wait(time.Second)
	typo.Corrects, typo.Total = id.String(), new("23")
	c.bo.Does(typo)
	c.sync(c.bo)
	webtest.WantText(t, ana.Get("/books/costs"), "No costs need a review") // the members paid 25.00
	c.wait(time.Second)
	typo.Total = new("27")
	c.bo.Does(typo)
	c.sync(c.bo)
	webtest.WantText(t, ana.Get("/books/costs"), "€2.00")
	webtest.WantNoText(t, ana.Get("/books/costs"), "€7.00", "€4.00")
}
