package service_test

import (
	"fmt"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/orders"
)

func TestWeightsSurviveCorrections(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	ana.Does(orders.OpenOrder{SupplierFile: euroList("name,price,unit,case\nPumpkin,4.80,1 kg,\nCarrots,1.00,kg,5\n")})
	id := newestOrder(ana).ID.String()
	check := func(code string, delivered, charged int64) {
		t.Helper()
		orders := &ana.See().State.Orders
		offer, _ := orders.FindOffer(newestOrder(ana), code)
		lot := orders.Allocate(newestOrder(ana)).Lots[offer.Number]
		if c, _ := lot.ClaimOf(ana.See().Me.ID); lot.Delivered != delivered || c.Charge != charged {
			t.Errorf("%s: %d arrived and Ana pays %d, want %d and %d", code, lot.Delivered, c.Charge, delivered, charged)
		}
	}
	ana.Does(orders.FillBasket{Order: id,
		Lines: []orders.BasketLine{{Code: "pumpkin", Count: "1"}, {Code: "carrots", Count: "2", Tolerance: "1"}}})
	ana.Does(orders.CloseOrder{Order: id})
	ana.Does(orders.EnterBasket{Order: id, Who: "Bo",
		Lines: []orders.EnteredLine{{Code: "pumpkin", Count: "1"}, {Code: "carrots", Count: "2.5"}}})
	for _, quantity := range []string{"", "5.1"} {
		ana.Does(orders.DeliverOrder{Order: id, Arrivals: []orders.ArticleArrival{{Code: "carrots", Quantity: quantity}},
			Weights: []orders.PortionWeight{{Code: "carrots", Who: "Bo", Weight: "2.6"}}})
		check("carrots", 5100, 250)
	}

	weigh := orders.DeliverOrder{Order: id,
		Weights: []orders.PortionWeight{{Code: "pumpkin", Who: "Bo", Weight: "1.35"}, {Code: "pumpkin", Who: "Ana", Weight: "1.8"}}}
	if got := nodetest.Ask(ana, weigh.Doubts); len(got) != 1 {
		t.Errorf("dropping the carrots' weights raises %v", got)
	}
	ana.Does(weigh)
	move := func(toBo, toAna string) orders.HandOut {
		return orders.HandOut{Order: id,
			Portions: []orders.HandedPortion{{Code: "pumpkin", Who: "Bo", Quantity: toBo}, {Code: "pumpkin", Who: "Ana", Quantity: toAna}}}
	}
	ana.Does(move("0", "2"))
	check("pumpkin", 2, 1512)
	if got := nodetest.Ask(ana, move("1", "1").Doubts); len(got) != 1 {
		t.Errorf("splitting a weighed portion raises %v", got)
	}
}

func TestPoundsAndOuncesAreChargedExactly(t *testing.T) {
	for _, c := range []struct {
		row, count, weight string
		charge             int64
	}{
		{"1.58,1 oz", "16", "16 oz", 2528}, {"12.60,1 lb", "2", "2 lb", 2520}, {"12.60,1 lb", "2", "2.2lb", 2772},
		{"10.00,oz", "4", "4.3", 4300}, {"10.00,oz", "4", "4.25", 4250}, {"10.00,0.25 lb", "1", "0.27", 1080},
		{"10.00,kg", "1", "2.2 lb", 998}, {"16.00,per lb", "1", "0.85", 1360}, {"16.00,lb", "1", "1 lb 2 oz", 1800},
	} {
		_, ana, _ := nodetest.Willow(t, true)
		ana.Does(orders.OpenOrder{SupplierFile: euroList("name,price,unit\nCheese," + c.row + "\n")})
		id := newestOrder(ana).ID.String()
		ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "cheese", Count: c.count}}})
		ana.Does(orders.CloseOrder{Order: id})
		ana.Does(orders.DeliverOrder{Order: id, Weights: []orders.PortionWeight{{Code: "cheese", Who: "Ana", Weight: c.weight}}})
		if got := ana.See().State.Orders.Allocate(newestOrder(ana)).Lots[0].Claims[0].Charge; got != c.charge {
			t.Errorf("%s at %s costs %d, want %d", c.weight, c.row, got, c.charge)
		}
	}
}

func TestStandingOrderIsPlacedLater(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	ana.Does(orders.OpenOrder{SupplierFile: euroList("name,price,unit\nCheese,10,kg\n"), Series: "Weekly"})
	id := newestOrder(ana).ID.String()
	ana.Refuses(orders.RepeatBasket{Order: id, Now: true}, "order/nothing-standing")
	ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "cheese", Count: "0.5"}}})
	ana.Does(orders.RepeatBasket{Order: id})
	ana.Does(orders.FillBasket{Order: id})
	ana.Does(orders.RepeatBasket{Order: id, Now: true})
	if got := ana.See().State.Orders.Demand(newestOrder(ana)).Lots[0].Count; got != 500 {
		t.Errorf("%d g are ordered, want 500", got)
	}

	ana.Does(orders.RepeatBasket{Order: id, Max: "5"})
	ana.Does(orders.OpenOrder{SupplierFile: euroList("name,price,unit\nCheese,11,kg\n"), Series: "Weekly"})
	ana.Refuses(orders.RepeatBasket{Order: newestOrder(ana).ID.String(), Now: true}, "order/nothing-standing")
}

func TestExtraPoundsAreNotAlsoLeftOver(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	for _, arrivedFirst := range []bool{false, true} {
		ana.Does(orders.OpenOrder{SupplierFile: euroList("name,price,unit\nHen,2,lb\n")})
		id := newestOrder(ana).ID.String()
		ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "hen", Count: "4"}}})
		ana.Does(orders.CloseOrder{Order: id})
		first := orders.DeliverOrder{Order: id, Add: true, Weights: []orders.PortionWeight{{Code: "hen", Who: "Ana", Weight: "5.25"}}}
		second := orders.DeliverOrder{Order: id, Add: true, Arrivals: []orders.ArticleArrival{{Code: "hen", Quantity: "5.25"}}}
		if arrivedFirst {
			first, second = second, first
		}
		if got := nodetest.Ask(ana, first.Doubts); len(got) == 1 != arrivedFirst {
			t.Errorf("the doubts about %+v are %v", first, got)
		}
		ana.Does(first)
		ana.Does(second)
		if a := ana.See().State.Orders.Allocate(newestOrder(ana)); a.Gross != 1050 || a.Lots[0].Surplus != 0 {
			t.Errorf("the supplier gets %d and %d are left over, want 1050 and 0", a.Gross, a.Lots[0].Surplus)
		}
	}
}

func TestLightPortionsCanBeAllThatArrived(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	ana.Does(orders.OpenOrder{SupplierFile: euroList("name,price,unit\nHen,10,kg\n")})
	id := newestOrder(ana).ID.String()
	ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "hen", Count: "1.8"}}})
	ana.Does(orders.CloseOrder{Order: id})
	for _, grams := range []int64{1450, 1540} {
		weights := []orders.PortionWeight{{Code: "hen", Who: "Ana", Weight: fmt.Sprint(grams, " g")}}
		ana.Does(orders.DeliverOrder{Order: id, Add: true, Portioned: true, Weights: weights})
		if got := ana.See().State.Orders.Allocate(newestOrder(ana)).Gross; got != grams {
			t.Errorf("the supplier gets %d for %d g", got, grams)
		}
	}
}

func TestApproximateSizeCanBeReworded(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	for i, size := range []string{"ca. 250 gr", "± 250 gr"} {
		list := euroList(fmt.Sprintf("code,name,price,unit\n1,Cheese,%d,%s\n", 4+i, size))
		list.Supplier = "Dairy"
		ana.Does(orders.ImportCatalogue{SupplierFile: list})
	}
	s := ana.See().State
	dairy, _ := orders.FindSupplierIn(s, "Dairy")
	if a, _ := s.Orders.CatalogueArticle(dairy.ID, "1"); a.Measure != "ca. 250 gr" || a.Net != 500 {
		t.Errorf("the article is %+v, which baskets would lose", a)
	}
}

func TestUndoneTickNamesWhatIsSharedAgain(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	ana.Does(orders.OpenOrder{SupplierFile: euroList("name,price\nEggs,4\n")})
	id := newestOrder(ana).ID.String()
	ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "eggs", Count: "2"}}})
	ana.Does(orders.CloseOrder{Order: id})
	ana.Does(orders.EnterBasket{Order: id, Who: "Bo", Lines: []orders.EnteredLine{{Code: "eggs", Count: "2"}}})
	ana.Does(orders.CollectOrder{Order: id, Who: []string{"Ana"}})
	for want, arrived := range []string{"4", "2"} {
		ana.Does(orders.DeliverOrder{Order: id, Arrivals: []orders.ArticleArrival{{Code: "eggs", Quantity: arrived}}})
		undo := orders.CollectOrder{Order: id, Who: []string{"Ana"}, Undo: true}
		if got := nodetest.Ask(ana, undo.Doubts); len(got) != want {
			t.Errorf("with %s boxes, the doubts are %v", arrived, got)
		}
	}
}
