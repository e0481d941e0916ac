package allapi_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/debts"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/service/tax"
	"coop/node/view"
	"coop/ui/api/ordersapi"
)

// newBakery returns a co-op with an open, repeating order of its own goods.
func newBakery(t *testing.T) (k bookkeeping, order string) {
	k = newBookkeeping(t)
	list := millList("1.50")
	k.do(orders.ImportCatalogue{SupplierFile: list})
	k.do(orders.SetOwnGoods{Supplier: "Mill", Own: true})
	nodetest.Decide([]string{"storefront:supplier=Mill"}, k.ana.House, k.bo.House)
	return k, k.do(orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Mill"}, Title: "Friday"})
}

func TestTakingsHaveWhatAMemberPaysLater(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k, id := newBakery(t)
	k.do(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "rye", Count: "1"}}})
	k.do(orders.CloseOrder{Order: id})
	k.do(orders.DeliverOrder{Order: id, Arrivals: []orders.ArticleArrival{{Code: "rye", Quantity: "3"}}})
	k.do(orders.HandOut{Order: id, Portions: []orders.HandedPortion{{Code: "rye", Who: "Ana", Quantity: "2"}}})
	takings := func() []string {
		x := askBank(k.ana, ordersapi.SaleDayRoute, ordersapi.SaleDayRequest{ID: id}).Takings
		return []string{x.Members, x.Unpaid, x.Total}
	}
	k.wantBilled("before the end", takings(), "[1.80 1.20 3.00]")
	k.do(orders.SettleOrder{Order: id})
	k.wantBilled("after it", takings(), "[1.80 1.20 3.00]")
	for debt := range k.ana.See().State.Orders.UnpaidDebts(k.ana.See().Me.ID) {
		k.do(orders.AcceptDebt{Debt: debt.ID.String()})
	}
	k.wantBilled("once she has paid", takings(), "[3.00 0.00 3.00]")
}

func TestRequestForAnotherSizeIsNotAccepted(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k, id := newBakery(t)
	k.do(orders.EditCatalogueArticle{Supplier: "Mill", Article: "rye", CatalogueFields: orders.CatalogueFields{Measure: new("600 g")}})
	o, _ := orders.FindOrder(k.ana.See().State, id)
	offer, _ := k.ana.See().State.Orders.FindOffer(o, "rye")
	request := func(size string) sales.OpenSale {
		seen := view.SeenItem{Title: offer.Name, Per: 1, Order: o.ID, Code: "rye", Size: size}
		return sales.OpenSale{Items: []view.SaleItem{{Quantity: 1, Seen: seen}}}
	}
	k.ana.Refuses(request("800 g"), "sale/other-size")
	k.do(request("0,6kg"))
}

func TestSellerLearnsOfAStandingOrderWithoutFunds(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k, id := newBakery(t)
	k.bo.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "rye", Count: "24"}}})
	k.bo.Does(orders.RepeatBasket{Order: id})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.wantBilled("the first day", k.ana.hasTask(sales.TaskSaleDay), "false")
	next := k.do(orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Mill"}, Title: "Next Friday"})
	k.wantBilled("the next", askBank(k.ana, ordersapi.SaleDayRoute, ordersapi.SaleDayRequest{ID: next}).Unplaced.Code, "task/unplaced-standing")
	k.wantBilled("its task", k.ana.hasTask(sales.TaskSaleDay), "true")
}

// openFarmOrder opens a public order of a supplier whose cider comes in cases of six.
func (k bookkeeping) openFarmOrder(title string) string {
	list := orders.SupplierFile{Supplier: "Farm", File: []byte("code,name,price,case,unit\nc,Cider,5 euro,6,\nh,Hen,20 euro,1,2 kg\n")}
	pickup := k.ana.Now().AddDate(0, 0, 3).Format("2006-01-02") + " 12:00"
	id := k.do(orders.OpenOrder{SupplierFile: list, Title: title, Pickup: pickup})
	nodetest.Decide([]string{"storefront:supplier=Farm"}, k.ana.House, k.bo.House)
	return id
}

func TestHandOverWaitsForAShortDeliveryAndKeepsItsInvoice(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	id := k.openFarmOrder("Saturday")
	cider := sales.OpenSale{Items: []view.SaleItem{{Product: "Cider", Quantity: 4}}}
	k.do(cider)
	second, hen := k.do(cider), k.do(sellOne("Hen"))
	k.do(orders.CloseOrder{Order: id})
	k.ana.Refuses(sales.CloseSale{Sale: second}, "sale/before-delivery")
	k.do(orders.DeliverOrder{Order: id})
	k.do(sales.HandOver{Sales: []string{second, hen}})
	weigh := orders.DeliverOrder{Order: id, Add: true, Weights: []orders.PortionWeight{{Code: "h", Who: hen, Weight: "2.5"}}}
	k.wantBilled("a late weight", nodetest.Ask(k.ana.House, weigh.Doubts)[0].Code, "order/doubt-handed")
}

func TestSuppliersOrdersOfOneDayNameTheirPlaces(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	sydney := k.openFarmOrder("Sydney")
	place := func(v *view.View) string {
		o, _ := orders.FindOrder(v.State, sydney)
		return orders.PickupPlace(&v.State.Acts, o)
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
	k.ana.Does(sales.PaySale{Sale: early})
	k.ana.Does(orders.CloseOrder{Order: id})
	k.ana.Does(orders.DeliverOrder{Order: id})
	k.ana.Does(sales.HandOver{Sales: []string{early, late}, Cash: true})
	for sale, want := range map[string]string{early: "0", late: "150"} {
		k.ana.Does(sales.ReopenSale{Sale: sale})
		x, _ := view.FindSale(k.ana.See().State, sale)
		k.wantBilled("what is due", debts.DueForSale(k.ana.See().State, x), want)
	}
}

func TestDiscountAfterAFeeShrinksWithTheGoods(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k, id := newBakery(t)
	k.do(tax.SetTax{Rates: []string{"8"}, From: "2020-01-01"})
	hotel := k.do(sales.OpenSale{Items: []view.SaleItem{{Product: "Rye", Quantity: 40}}})
	k.do(sales.RepriceSale{Sale: hotel, Amount: "68", For: "8%"})
	k.do(sales.RepriceSale{Sale: hotel, Amount: "62"})
	k.do(orders.CloseOrder{Order: id})
	k.do(orders.DeliverOrder{Order: id, Arrivals: []orders.ArticleArrival{{Code: "rye", Quantity: "20"}}})
	k.wantBilled("half the goods less a tenth, and the fee", k.ana.sale(hotel).Amount, "35.00")
}

func TestBurntLoafIsTakenFromThoseWhoHaveNotCollected(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k, id := newBakery(t)
	two := sales.OpenSale{Items: []view.SaleItem{{Product: "Rye", Quantity: 2}}}
	made := func(n string) {
		k.do(orders.DeliverOrder{Order: id, Add: true, Arrivals: []orders.ArticleArrival{{Code: "rye", Quantity: n}}})
	}
	anna := k.do(two)
	k.do(orders.CloseOrder{Order: id})
	made("4")
	passer := k.do(two)
	k.do(sales.HandOver{Sales: []string{passer}})
	made("3")
	k.wantBilled("the totals", []string{k.ana.sale(anna).Amount, k.ana.sale(passer).Amount}, "[1.50 3.00]")
}

func TestUndoneSecondTickTakesBackOnlyItsCash(t *testing.T) {
	k, id := newBakery(t)
	sold := k.do(sellOne("Rye"))
	k.ana.Does(orders.CloseOrder{Order: id})
	k.ana.Does(orders.DeliverOrder{Order: id})
	k.ana.Does(sales.HandOver{Sales: []string{sold}})
	k.ana.Does(sales.HandOver{Sales: []string{sold}, Cash: true})
	for _, want := range []string{"[150 true]", "[150 false]"} {
		k.ana.Does(sales.ReopenSale{Sale: sold})
		x, _ := view.FindSale(k.ana.See().State, sold)
		k.wantBilled("due and handed over", []any{debts.DueForSale(k.ana.See().State, x), x.Closed != 0}, want)
	}
}

func TestPickupPlacesOfADayShareTheOven(t *testing.T) {
	k, id := newBakery(t)
	k.do(orders.DescribeArticle{Supplier: "Mill", Article: "rye", Limit: new("4")})
	cafe := k.do(orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Mill"}, Title: "Café"})
	k.do(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "rye", Count: "3"}}})
	for count, want := range map[string]string{"1": "[1 false]", "2": "[2 true]"} {
		k.do(orders.FillBasket{Order: cafe, Lines: []orders.BasketLine{{Code: "rye", Count: count}}})
		rye := askBank(k.ana, ordersapi.SaleDayRoute, ordersapi.SaleDayRequest{ID: id}).Make[0]
		k.wantBilled("elsewhere, and whether that is too many", []any{rye.Elsewhere, rye.Warning != nil}, want)
	}
}

func TestReservedLeftoversYieldToEarlierOrders(t *testing.T) {
	k, id := newBakery(t)
	made := func(n string) {
		k.ana.Does(orders.DeliverOrder{Order: id, Add: true, Arrivals: []orders.ArticleArrival{{Code: "rye", Quantity: n}}})
	}
	sales := []string{k.do(sellOne("Rye"))}
	k.ana.Does(orders.CloseOrder{Order: id})
	made("3")
	sales = append(sales, k.do(sellOne("Rye")), k.do(sellOne("Rye")))
	made("2")
	var due []int64
	for _, sold := range sales {
		x, _ := view.FindSale(k.ana.See().State, sold)
		due = append(due, debts.DueForSale(k.ana.See().State, x))
	}
	k.wantBilled("due", due, "[150 150 0]")
}

func TestSoldLeftoversLeaveTheOrderedWeight(t *testing.T) {
	k, id := newBakery(t)
	cake := orders.CatalogueFields{Name: new("Cake"), Weighed: new(true), Price: new("30")}
	k.do(orders.AddCatalogueArticle{Supplier: "Mill", CatalogueFields: cake})
	o, _ := orders.FindOrder(k.ana.See().State, id)
	sell := func(grams int64) {
		seen := view.SeenItem{Title: "Cake", Per: 1000, Order: o.ID, Code: "cake"}
		k.do(sales.OpenSale{Items: []view.SaleItem{{Quantity: grams, Seen: seen}}})
	}
	sell(250)
	k.do(orders.CloseOrder{Order: id})
	k.do(orders.DeliverOrder{Order: id, Arrivals: []orders.ArticleArrival{{Code: "cake", Quantity: "2 kg"}}})
	sell(237)
	k.wantBilled("ordered", askBank(k.ana, ordersapi.SaleDayRoute, ordersapi.SaleDayRequest{ID: id}).Make[0].ToMake, "0.25")
}

func TestLeftoversOnOfferExcludeAConcurrentSale(t *testing.T) {
	k, id := newBakery(t)
	nodetest.Decide([]string{"office:Bo,treasurer"}, k.ana.House, k.bo.House)
	k.do(sellOne("Rye"))
	k.do(orders.CloseOrder{Order: id})
	k.do(orders.DeliverOrder{Order: id, Arrivals: []orders.ArticleArrival{{Code: "rye", Quantity: "4"}}})
	o, _ := orders.FindOrder(k.ana.See().State, id)
	onOffer := func() int64 {
		seen := view.SeenItem{Title: "Rye", Per: 1, Order: o.ID, Code: "rye"}
		q, err := sales.NewQuote(k.ana.See(), []view.SaleItem{{Quantity: 1, Seen: seen}})
		if err != nil {
			t.Fatal(err)
		}
		return q.Lines[0].Product.Stock
	}
	k.wantBilled("before the sales", onOffer(), "3")
	k.ana.street.Part(k.bo.House)
	for _, seller := range []banker{k.ana, k.bo} {
		seller.Does(sales.OpenSale{Items: []view.SaleItem{{Product: "Rye", Quantity: 2}}})
	}
	k.ana.street.Meet(k.ana.House, k.bo.House)
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.wantBilled("after both", onOffer(), "0")
}
