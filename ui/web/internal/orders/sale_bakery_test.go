package orders_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/rules/order"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/service/tax"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

func TestPickupPlacesHaveTheirOwnSalesAndFullPrices(t *testing.T) {
	c := newBakery(t)
	pickup := time.UnixMilli(c.ana.See().State.Orders.PlanOf(c.days()[0].ID).Pickup)
	c.bo.Does(orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Oven"}, Title: "Depot",
		Pickup: pickup.Format(time.RFC3339)})
	c.ana.Does(tax.SetTax{Name: "USt.", Rates: []string{"7"}, From: "2020-01-01"})
	taxed := orders.CatalogueFields{Tax: new("7"), Price: new("3.80"), WithTax: true} // the large loaf has no tax
	c.bo.Does(orders.EditCatalogueArticle{Supplier: "Oven", Article: "s", CatalogueFields: taxed})
	c.sync(c.bo, c.chi)
	c.depots = 1
	places := map[string]int{}
	for _, part := range c.order("Zoë", 1, 1) {
		places[c.receipt(part).Place] += len(part.Items)
		if c.receipt(part).Place == "Depot" {
			c.catchUp(c.bo)
			webtest.OpenAsMember(t, c.bo).Post("/requests/"+part.ID.String(), "do", "accept")
			reply := nodetest.Ask(c.bo, func(v *view.View) string {
				r, _ := ordersapi.RequestRoute.Answer(api.NewPresenter(v, words.Speaker{Language: words.English}), api.IDRequest{ID: part.ID.String()})
				return r.Message
			})
			if !strings.Contains(reply, "UTC · Depot") {
				t.Errorf("the reply has no place: %s", reply)
			}
		}
	}
	if got := fmt.Sprint(places); got != "map[Depot:2 Early bake:2 Late bake:2]" {
		t.Errorf("the items by place are %s", got)
	}
	c.view(func(pr *api.Presenter) {
		site, _ := ordersapi.PublicSiteRoute.Answer(pr, api.Nothing{})
		for _, p := range site.Products {
			want := map[string]string{"500 g": "7.60", "900 g": "7.22"}[p.Measure]
			if !strings.Contains(p.BasePrice, want) || p.Tax != map[string]string{"500 g": "VAT"}[p.Measure] {
				t.Errorf("%s costs %q with the tax %q, want %s", p.Measure, p.BasePrice, p.Tax, want)
			}
		}
	})
}

func TestInvoiceKeepsItsDayAndStoresNoAddress(t *testing.T) {
	c := newBakery(t)
	c.ana.Does(tax.SetTax{Rates: []string{"7"}, From: "2020-01-01"})
	loaf := sales.PublicProducts(c.ana.See().State, c.ana.Now())[0]
	id := c.bo.Does(sales.OpenSale{Items: []view.SaleItem{{Product: loaf.Key, Quantity: 1}}}).String()
	handOver := func(date string) string {
		c.bo.Does(sales.CloseSale{Sale: id, Date: date})
		c.sync(c.bo, c.chi)
		var x ordersapi.SaleResponse
		c.view(func(pr *api.Presenter) { x, _ = ordersapi.SaleRoute.Answer(pr, api.IDRequest{ID: id}) })
		return x.Receipt.Day
	}
	first := handOver("")
	c.wait(72 * time.Hour)
	c.sync(c.bo)
	stated := c.ana.Now().AddDate(0, 0, -1).Format(time.DateOnly)
	for _, step := range []struct{ typed, want string }{{"", first}, {stated, stated}} {
		c.bo.Does(sales.ReopenSale{Sale: id})
		c.bo.Refuses(sales.CloseSale{Sale: id, Date: "2020-01-01"}, "sale/handed-day")
		if got := handOver(step.typed); got != step.want {
			t.Errorf("with the date %q, the invoice is of %s, want %s", step.typed, got, step.want)
		}
	}
	bo := webtest.OpenAsMember(t, c.bo)
	printed := bo.Post("/sales/"+id, "do", "address", "address", "1 Mill Lane")
	if !strings.Contains(printed, "<bdi>1 Mill Lane") ||
		strings.Contains(bo.Get("/sales/"+id+"?show=receipt"), "Mill Lane") {
		t.Error("the address must be on that one printout only")
	}
}

func TestPickupPlaceKeepsItsName(t *testing.T) {
	const place = "Café Zoë, 12 Darby St"
	c := newBakery(t)
	first := c.days()[0].ID
	pickup := time.UnixMilli(c.ana.See().State.Orders.PlanOf(first).Pickup)
	c.bo.Does(orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Oven"}, Title: place, Series: "Café",
		Pickup: pickup.Format(time.RFC3339)})
	c.bo.Does(orders.CancelOrder{Order: first.String()})
	s := c.bo.See().State
	all := slices.Collect(s.Orders.Latest())
	o := all[slices.IndexFunc(all, func(o order.Order) bool { return o.Title == place })]
	if got := orders.PickupPlace(&s.Acts, o); got != place {
		t.Errorf("beside a cancelled order, the place is %q", got)
	}
	c.bo.Does(orders.EditOrder{Order: o.ID.String(), Title: new("Depot"), Pickup: new(pickup.AddDate(0, 0, 1).Format(time.RFC3339))})
	later := c.bo.See().State
	if moved, _ := later.Orders.Orders.Get(o.ID); orders.PickupPlace(&later.Acts, moved) != "Depot" {
		t.Error("a postponed pickup loses its place")
	}
	alone := o
	if alone.Supplier[0]++; orders.PickupPlace(&s.Acts, alone) != place {
		t.Error("the only place of a day has no name")
	}
	if got := s.Orders.Successor(o, order.CycleBody{Day: "2099-01-09"}).Title; got != place+", 2099-01-09" {
		t.Errorf("the next order is called %q", got)
	}
}

func TestBakingListAddsTheWeightsThatWereOrdered(t *testing.T) {
	tier.Long(t)
	c := newBakery(t)
	c.bo.Does(orders.AddCatalogueArticle{Supplier: "Oven",
		CatalogueFields: orders.CatalogueFields{Name: new("Cheese"), Price: new("20"), Weighed: new(true)}})
	c.sync(c.bo, c.chi)
	day := c.days()[0].ID
	c.bo.Does(orders.CancelOrder{Order: c.days()[1].ID.String()})
	c.sync(c.bo, c.chi)
	for range 2 {
		c.bo.Does(sales.OpenSale{Items: []view.SaleItem{{Product: "Cheese", Quantity: 250}}})
	}
	webtest.WantText(t, webtest.OpenAsMember(t, c.bo).Get("/sales/day/"+day.String()), "Cheese0.5\u00a0kg")
}
