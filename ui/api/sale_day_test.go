package api_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

// newBakery returns a co-op with an open, repeating order of its own goods.
func newBakery(t *testing.T) (k bookkeeping, order string) {
	k = newBookkeeping(t)
	list := millList("1.50")
	k.do(wish.ImportCatalogue{SupplierFile: list})
	k.do(wish.SetOwnGoods{Supplier: "Mill", Own: true})
	nodetest.Decide([]string{"storefront:supplier=Mill"}, k.ana.House, k.bo.House)
	return k, k.do(wish.OpenOrder{SupplierFile: wish.SupplierFile{Supplier: "Mill"}, Title: "Friday"})
}

func TestTakingsHaveWhatAMemberPaysLater(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k, id := newBakery(t)
	k.do(wish.FillBasket{Order: id, Lines: []wish.BasketLine{{Code: "rye", Count: "1"}}})
	k.do(wish.CloseOrder{Order: id})
	k.do(wish.DeliverOrder{Order: id, Arrivals: []wish.ArticleArrival{{Code: "rye", Quantity: "3"}}})
	k.do(wish.HandOut{Order: id, Portions: []wish.HandedPortion{{Code: "rye", Who: "Ana", Quantity: "2"}}})
	takings := func() []string {
		x := askBank(k.ana, api.SaleDayRoute, api.SaleDayRequest{ID: id}).Takings
		return []string{x.Members, x.Unpaid, x.Total}
	}
	k.wantBilled("before the end", takings(), "[1.80 1.20 3.00]")
	k.do(wish.SettleOrder{Order: id})
	k.wantBilled("after it", takings(), "[1.80 1.20 3.00]")
	for debt := range k.ana.See().State.Orders.UnpaidDebts(k.ana.See().Me.ID) {
		k.do(wish.AcceptDebt{Debt: debt.ID.String()})
	}
	k.wantBilled("once she has paid", takings(), "[3.00 0.00 3.00]")
}

func TestRequestForAnotherSizeIsNotAccepted(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k, id := newBakery(t)
	k.do(wish.EditCatalogueArticle{Supplier: "Mill", Article: "rye", CatalogueFields: wish.CatalogueFields{Measure: new("600 g")}})
	o, _ := desk.FindOrder(k.ana.See().State, id)
	offer, _ := k.ana.See().State.Orders.FindOffer(o, "rye")
	request := func(size string) wish.OpenSale {
		seen := desk.SeenItem{Title: offer.Name, Per: 1, Order: o.ID, Code: "rye", Size: size}
		return wish.OpenSale{Items: []desk.SaleItem{{Quantity: 1, Seen: seen}}}
	}
	k.ana.Refuses(request("800 g"), "sale/other-size")
	k.do(request("0,6kg"))
}

func TestSellerLearnsOfAStandingOrderWithoutFunds(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k, id := newBakery(t)
	k.bo.Does(wish.FillBasket{Order: id, Lines: []wish.BasketLine{{Code: "rye", Count: "24"}}})
	k.bo.Does(wish.RepeatBasket{Order: id})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.wantBilled("the first day", k.ana.hasTask(desk.TaskSaleDay), "false")
	next := k.do(wish.OpenOrder{SupplierFile: wish.SupplierFile{Supplier: "Mill"}, Title: "Next Friday"})
	k.wantBilled("the next", askBank(k.ana, api.SaleDayRoute, api.SaleDayRequest{ID: next}).Unplaced.Code, "task/unplaced-standing")
	k.wantBilled("its task", k.ana.hasTask(desk.TaskSaleDay), "true")
}

// openFarmOrder opens a public order of a supplier whose cider comes in cases of six.
func (k bookkeeping) openFarmOrder(title string) string {
	list := wish.SupplierFile{Supplier: "Farm", File: []byte("code,name,price,case,unit\nc,Cider,5 euro,6,\nh,Hen,20 euro,1,2 kg\n")}
	pickup := k.ana.Now().AddDate(0, 0, 3).Format("2006-01-02") + " 12:00"
	id := k.do(wish.OpenOrder{SupplierFile: list, Title: title, Pickup: pickup})
	nodetest.Decide([]string{"storefront:supplier=Farm"}, k.ana.House, k.bo.House)
	return id
}

func TestHandOverWaitsForAShortDeliveryAndKeepsItsInvoice(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	id := k.openFarmOrder("Saturday")
	cider := wish.OpenSale{Items: []desk.SaleItem{{Product: "Cider", Quantity: 4}}}
	k.do(cider)
	second, hen := k.do(cider), k.do(sellOne("Hen"))
	k.do(wish.CloseOrder{Order: id})
	k.ana.Refuses(wish.CloseSale{Sale: second}, "sale/before-delivery")
	k.do(wish.DeliverOrder{Order: id})
	k.do(wish.HandOver{Sales: []string{second, hen}})
	weigh := wish.DeliverOrder{Order: id, Add: true, Weights: []wish.PortionWeight{{Code: "h", Who: hen, Weight: "2.5"}}}
	k.wantBilled("a late weight", nodetest.Ask(k.ana.House, weigh.Doubts)[0].Code, "order/doubt-handed")
}

func TestSuppliersOrdersOfOneDayNameTheirPlaces(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	sydney := k.openFarmOrder("Sydney")
	place := func(v *desk.View) string {
		o, _ := desk.FindOrder(v.State, sydney)
		return desk.PickupPlace(&v.State.Acts, o)
	}
	k.wantBilled("alone", nodetest.Ask(k.ana.House, place), "")
	k.openFarmOrder("Baddeck")
	k.wantBilled("beside another", nodetest.Ask(k.ana.House, place), "Sydney")
}

func TestUndoneTickKeepsCashPaidInAdvance(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k, id := newBakery(t)
	early, late := k.do(sellOne("Rye")), k.do(sellOne("Rye"))
	k.ana.Does(wish.PaySale{Sale: early})
	k.ana.Does(wish.CloseOrder{Order: id})
	k.ana.Does(wish.DeliverOrder{Order: id})
	k.ana.Does(wish.HandOver{Sales: []string{early, late}, Cash: true})
	for sale, want := range map[string]string{early: "0", late: "150"} {
		k.ana.Does(wish.ReopenSale{Sale: sale})
		x, _ := desk.FindSale(k.ana.See().State, sale)
		k.wantBilled("what is due", desk.StillDue(k.ana.See().State, x), want)
	}
}

func TestDiscountAfterAFeeShrinksWithTheGoods(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k, id := newBakery(t)
	k.do(wish.SetTax{Rates: []string{"8"}, From: "2020-01-01"})
	hotel := k.do(wish.OpenSale{Items: []desk.SaleItem{{Product: "Rye", Quantity: 40}}})
	k.do(wish.RepriceSale{Sale: hotel, Amount: "68", For: "8%"})
	k.do(wish.RepriceSale{Sale: hotel, Amount: "62"})
	k.do(wish.CloseOrder{Order: id})
	k.do(wish.DeliverOrder{Order: id, Arrivals: []wish.ArticleArrival{{Code: "rye", Quantity: "20"}}})
	k.wantBilled("half the goods less a tenth, and the fee", k.ana.sale(hotel).Amount, "35.00")
}

func TestBurntLoafIsTakenFromThoseWhoHaveNotCollected(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k, id := newBakery(t)
	two := wish.OpenSale{Items: []desk.SaleItem{{Product: "Rye", Quantity: 2}}}
	made := func(n string) {
		k.do(wish.DeliverOrder{Order: id, Add: true, Arrivals: []wish.ArticleArrival{{Code: "rye", Quantity: n}}})
	}
	anna := k.do(two)
	k.do(wish.CloseOrder{Order: id})
	made("4")
	passer := k.do(two)
	k.do(wish.HandOver{Sales: []string{passer}})
	made("3")
	k.wantBilled("the totals", []string{k.ana.sale(anna).Amount, k.ana.sale(passer).Amount}, "[1.50 3.00]")
}

func TestUndoneSecondTickTakesBackOnlyItsCash(t *testing.T) {
	k, id := newBakery(t)
	sold := k.do(sellOne("Rye"))
	k.ana.Does(wish.CloseOrder{Order: id})
	k.ana.Does(wish.DeliverOrder{Order: id})
	k.ana.Does(wish.HandOver{Sales: []string{sold}})
	k.ana.Does(wish.HandOver{Sales: []string{sold}, Cash: true})
	for _, want := range []string{"[150 true]", "[150 false]"} {
		k.ana.Does(wish.ReopenSale{Sale: sold})
		x, _ := desk.FindSale(k.ana.See().State, sold)
		k.wantBilled("due and handed over", []any{desk.StillDue(k.ana.See().State, x), x.Closed != 0}, want)
	}
}

func TestPickupPlacesOfADayShareTheOven(t *testing.T) {
	k, id := newBakery(t)
	k.do(wish.DescribeArticle{Supplier: "Mill", Article: "rye", Limit: new("4")})
	cafe := k.do(wish.OpenOrder{SupplierFile: wish.SupplierFile{Supplier: "Mill"}, Title: "Café"})
	k.do(wish.FillBasket{Order: id, Lines: []wish.BasketLine{{Code: "rye", Count: "3"}}})
	for count, want := range map[string]string{"1": "[1 false]", "2": "[2 true]"} {
		k.do(wish.FillBasket{Order: cafe, Lines: []wish.BasketLine{{Code: "rye", Count: count}}})
		rye := askBank(k.ana, api.SaleDayRoute, api.SaleDayRequest{ID: id}).Make[0]
		k.wantBilled("elsewhere, and whether that is too many", []any{rye.Elsewhere, rye.Warning != nil}, want)
	}
}

func TestReservedLeftoversYieldToEarlierOrders(t *testing.T) {
	k, id := newBakery(t)
	made := func(n string) {
		k.ana.Does(wish.DeliverOrder{Order: id, Add: true, Arrivals: []wish.ArticleArrival{{Code: "rye", Quantity: n}}})
	}
	sales := []string{k.do(sellOne("Rye"))}
	k.ana.Does(wish.CloseOrder{Order: id})
	made("3")
	sales = append(sales, k.do(sellOne("Rye")), k.do(sellOne("Rye")))
	made("2")
	var due []int64
	for _, sold := range sales {
		x, _ := desk.FindSale(k.ana.See().State, sold)
		due = append(due, desk.StillDue(k.ana.See().State, x))
	}
	k.wantBilled("due", due, "[150 150 0]")
}

func TestSoldLeftoversLeaveTheOrderedWeight(t *testing.T) {
	k, id := newBakery(t)
	cake := wish.CatalogueFields{Name: new("Cake"), Weighed: new(true), Price: new("30")}
	k.do(wish.AddCatalogueArticle{Supplier: "Mill", CatalogueFields: cake})
	o, _ := desk.FindOrder(k.ana.See().State, id)
	sell := func(grams int64) {
		seen := desk.SeenItem{Title: "Cake", Per: 1000, Order: o.ID, Code: "cake"}
		k.do(wish.OpenSale{Items: []desk.SaleItem{{Quantity: grams, Seen: seen}}})
	}
	sell(250)
	k.do(wish.CloseOrder{Order: id})
	k.do(wish.DeliverOrder{Order: id, Arrivals: []wish.ArticleArrival{{Code: "cake", Quantity: "2 kg"}}})
	sell(237)
	k.wantBilled("ordered", askBank(k.ana, api.SaleDayRoute, api.SaleDayRequest{ID: id}).Make[0].ToMake, "0.25")
}

func TestLeftoversOnOfferExcludeAConcurrentSale(t *testing.T) {
	k, id := newBakery(t)
	nodetest.Decide([]string{"office:Bo,treasurer"}, k.ana.House, k.bo.House)
	k.do(sellOne("Rye"))
	k.do(wish.CloseOrder{Order: id})
	k.do(wish.DeliverOrder{Order: id, Arrivals: []wish.ArticleArrival{{Code: "rye", Quantity: "4"}}})
	o, _ := desk.FindOrder(k.ana.See().State, id)
	onOffer := func() int64 {
		seen := desk.SeenItem{Title: "Rye", Per: 1, Order: o.ID, Code: "rye"}
		q, err := k.ana.See().NewQuote([]desk.SaleItem{{Quantity: 1, Seen: seen}})
		if err != nil {
			t.Fatal(err)
		}
		return q.Lines[0].Product.Stock
	}
	k.wantBilled("before the sales", onOffer(), "3")
	k.ana.street.Part(k.bo.House)
	for _, seller := range []banker{k.ana, k.bo} {
		seller.Does(wish.OpenSale{Items: []desk.SaleItem{{Product: "Rye", Quantity: 2}}})
	}
	k.ana.street.Meet(k.ana.House, k.bo.House)
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.wantBilled("after both", onOffer(), "0")
}
