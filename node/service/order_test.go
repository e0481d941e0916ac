package service_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"coop/crdt/rules/order"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/orders"
)

func millFile(supplier, list string) (f orders.SupplierFile) {
	f.File, f.Supplier = []byte(list), supplier
	return f
}

func catalogueOf(h *nodetest.House, supplier string) []order.Article {
	s := h.See().State
	return slices.Collect(s.Orders.Catalogue(order.SupplierID(s.People.Coop, supplier)))
}

func TestPriceListBecomesArticles(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana.Does(orders.ImportCatalogue{SupplierFile: millFile("Mill", `name;brand;price;unit;case;case_kg;step;tax;deposit
Juice;Orchard;1,20;1 l;6;;;19 %;0,15
Oats;;2,00;500 g;;3;;0,07;
Oats;;3,50;1 kg;;;;7;
Oats;;3,50;1 kg;;;;7;
Cheese;;14,00;kg;;2,25;250 g;5,5;
Nuts;;9,00;kg;;;;;
Wheel;;80,00;piece;;8;;;
Yeast;;sold out;;;;;;
`)})
	want := []order.Article{
		{Code: "cheese", Name: "Cheese", Net: 1400, Tax: 55_000, Per: 1000, Case: 2250, Step: 250},
		{Code: "juice", Name: "Juice", Measure: "1 l", Note: "Orchard", Net: 120, Deposit: 15, Tax: 190_000, Per: 1,
			Case: 6, Step: 1},
		{Code: "nuts", Name: "Nuts", Net: 900, Per: 1000, Case: 100, Step: 100},
		{Code: "oats-1-kg", Name: "Oats", Measure: "1 kg", Net: 350, Tax: 70_000, Per: 1, Case: 1, Step: 1},
		{Code: "oats-500-g", Name: "Oats", Measure: "500 g", Net: 200, Tax: 70_000, Per: 1, Case: 6, Step: 1},
		{Code: "wheel", Name: "Wheel", Net: 8000, Per: 1, Case: 1, Step: 1},
	}
	if got := catalogueOf(ana, "Mill"); !slices.Equal(got, want) {
		t.Errorf("got\n%+v\nwant\n%+v", got, want)
	}
}

func TestBadPriceListsSignNothing(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	for _, c := range []struct{ supplier, list, code string }{
		{"", "name,price\nOats,1.00", "supplier/unnamed"},
		{"Farm", "supplier,name,price\nMill,Oats,1.00\nDairy,Milk,1.00", "supplier/not-in-file"},
		{"Mill", "code,name,price\na,Oats,1.00\nA,Rye,1.00", "supplier/code-twice"},
		{"Mill", "name,price,case,step\nOats,1.00,6,4", "import/row"},
		{"Mill", "name,price,case\nOats,1.00,1.5", "import/cell"},
		{"Mill", "name,price,tax\nOats,1.00,700", "import/cell"},
		{"Mill", "name,price\nOats,0.00\nRye,0.001", "supplier/all-skipped"},
	} {
		ana.Refuses(orders.ImportCatalogue{SupplierFile: millFile(c.supplier, c.list)}, c.code)
	}
	if n := ana.See().State.Orders.Suppliers.Len(); n > 0 {
		t.Errorf("%d suppliers were added", n)
	}
}

// TestLongDeliverySpansRecords records more than fits one body, and then replaces all of it.
func TestLongDeliverySpansRecords(t *testing.T) {
	tier.Long(t)
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	all := append(others, ana)
	list, basket, delivery := "name,price,unit\n", orders.FillBasket{}, orders.DeliverOrder{}
	for i := range order.MaxArticles {
		code := fmt.Sprint("a", i)
		list += code + ",0.10 euro,kg\n"
		delivery.Arrivals = append(delivery.Arrivals,
			orders.ArticleArrival{Code: code, Quantity: "300000", Net: "900000"})
		if i < order.MaxLines {
			basket.Lines = append(basket.Lines, orders.BasketLine{Code: code, Count: "1"})
			for _, h := range all {
				delivery.Weights = append(delivery.Weights,
					orders.PortionWeight{Code: code, Who: h.Name, Weight: "100000"})
			}
		}
	}
	ana.Does(orders.OpenOrder{SupplierFile: millFile("", list), Title: "Bulk"})
	o := slices.Collect(ana.See().State.Orders.Latest())[0]
	basket.Order, delivery.Order = o.ID.String(), o.ID.String()
	nodetest.AwaitSame(all...)
	for _, h := range all {
		h.Does(basket)
	}
	nodetest.AwaitSame(all...)
	ana.Does(orders.CloseOrder{Order: basket.Order})
	ids, err := ana.Do(t.Context(), delivery)
	if err != nil || len(ids) < 2 {
		t.Fatalf("%d records: %v", len(ids), err)
	}
	nodetest.AwaitSame(all...)
	for i, lot := range ana.See().State.Orders.Allocate(o).Lots {
		if lot.Delivered != 300_000_000 || i < order.MaxLines && lot.Surplus != 0 {
			t.Fatalf("article %d is %+v", i, lot)
		}
	}
	ana.Does(orders.DeliverOrder{Order: basket.Order})
	nodetest.AwaitSame(all...)
	if got := ana.See().State.Orders.Allocate(o); got.Charged != 6000 || got.Gross != 6000 {
		t.Errorf("after replacing the delivery, members pay %d for goods worth %d", got.Charged, got.Gross)
	}
}

func FuzzReadQuantity(f *testing.F) {
	weighed := order.Article{Per: order.Kilogram}
	for typed, want := range map[string]int64{
		"": 0, "2": 2000, "1.5": 1500, "1,5 kg": 1500, "0.125KG": 125, "500g": 500, " 500 g ": 500,
		"-1": -1, "0.0001": -1, "1.5 g": -1, "kg": -1, "2 lb": 907, "2 st": -1, "1e3": -1, "1000001": -1,
	} {
		if got, err := orders.ReadQuantity(weighed, typed); (err != nil) != (want < 0) || err == nil && got != want {
			f.Errorf("%q is %d grams (%v), want %d", typed, got, err, want)
		}
		f.Add(typed)
	}
	f.Fuzz(func(t *testing.T, typed string) {
		for _, a := range []order.Article{weighed, {Per: 1}} {
			n, err := orders.ReadQuantity(a, typed)
			if n < 0 || n > order.MaxQuantity || err != nil && n != 0 || n > 0 && strings.HasPrefix(typed, "-") {
				t.Errorf("%q is %d (%v)", typed, n, err)
			}
		}
	})
}

func TestTwoFirstDeliveriesAreBothKept(t *testing.T) {
	street, ana, rest := nodetest.Willow(t, true, "Bo")
	bo := rest[0]
	nodetest.Decide([]string{"office:Ana,buyer", "office:Bo,buyer"}, ana, bo)
	list := millFile("Mill", "code,name,price\noats,Oats,1 euro\nrye,Rye,1 euro")
	ana.Does(orders.OpenOrder{SupplierFile: list, Title: "Week 20"})
	var o order.Order
	for o = range ana.See().State.Orders.Latest() {
	}
	id := o.ID.String()
	ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "oats", Count: "4"}, {Code: "rye", Count: "4"}}})
	ana.Does(orders.CloseOrder{Order: id})
	nodetest.AwaitSame(ana, bo)
	street.Part(bo)
	ana.Does(orders.DeliverOrder{Order: id, Arrivals: []orders.ArticleArrival{{Code: "oats", Quantity: "3"}}})
	bo.Does(orders.DeliverOrder{Order: id, Arrivals: []orders.ArticleArrival{{Code: "rye", Quantity: "2"}}})
	street.Meet(ana, bo)
	nodetest.AwaitSame(ana, bo)
	orders := &ana.See().State.Orders
	o, _ = orders.Orders.Get(o.ID)
	if lots := orders.Allocate(o).Lots; lots[0].Delivered != 3 || lots[1].Delivered != 2 {
		t.Errorf("%d oats and %d rye were delivered, want 3 and 2", lots[0].Delivered, lots[1].Delivered)
	}
}
