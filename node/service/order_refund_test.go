package service_test

import (
	"slices"
	"strings"
	"testing"

	"coop/crdt/rules/order"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/orders"
	"coop/node/view"
)

const dairyList = "code,name,price,deposit\neggs,Eggs,3.15,\noats,Oats,4.95,\nmilk,Milk,1.24,0.16\n"

// settledBasket returns a buyer who has paid for a count of one article, and the order.
func settledBasket(t *testing.T, code, count string) (ana *nodetest.House, id string) {
	_, ana, _ = nodetest.Willow(t, true)
	id = ana.Does(orders.OpenOrder{SupplierFile: euroList(dairyList)}).String()
	ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: code, Count: count}}})
	ana.Does(orders.CloseOrder{Order: id})
	ana.Does(orders.DeliverOrder{Order: id})
	ana.Does(orders.SettleOrder{Order: id})
	return ana, id
}

func wantRefunded(t *testing.T, h *nodetest.House, want int64) {
	t.Helper()
	if v := h.See(); v.State.Orders.TabOf(newestOrder(h).ID, v.Me.ID).Refunded != want {
		t.Errorf("got %+v, want %d refunded", v.State.Orders.TabOf(newestOrder(h).ID, v.Me.ID), want)
	}
}

func TestRefundFollowsALaterPrice(t *testing.T) {
	ana, id := settledBasket(t, "eggs", "2")
	ana.Does(orders.AdjustOrder{Order: id, Reason: "Cheaper", Article: "eggs", RefundEach: "0.50"})
	ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "eggs", Count: "1"})
	wantRefunded(t, ana, 100+265)
	ana.Does(orders.AdjustOrder{Order: id, Reason: "Small", Article: "eggs",
		Refunds: []orders.MemberAmount{{Who: "Ana", Amount: "0.10"}}})
	ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "eggs", Count: "1"})
	wantRefunded(t, ana, 630)

	ana, id = settledBasket(t, "oats", "4")
	ana.Does(orders.AdjustOrder{Order: id, Reason: "Dearer", Article: "oats", ChargeEach: "0.30"})
	ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "oats", Count: "4"})
	wantRefunded(t, ana, 2100)
}

func TestRefundLeavesOutAnUnpaidCorrection(t *testing.T) {
	ana, id := settledBasket(t, "eggs", "2") // with room for 1.26 more
	ana.Does(orders.AdjustOrder{Order: id, Reason: "Dearer", Article: "eggs", ChargeEach: "2"})
	ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "eggs", Count: "1"})
	wantRefunded(t, ana, 315+63)
}

func TestRefundEndsTheRequestForAHigherPrice(t *testing.T) {
	ana, id := settledBasket(t, "eggs", "2") // with room for 1.26 more
	owed := func() []order.Debt { return slices.Collect(ana.See().State.Orders.UnpaidDebts(ana.See().Me.ID)) }
	refundOne := orders.RefundOrder{Order: id, Who: "Ana", Code: "eggs", Count: "1"}
	ana.Does(orders.AdjustOrder{Order: id, Reason: "Dearer", Article: "eggs", ChargeEach: "2"})
	ana.Does(refundOne)
	if debts := owed(); len(debts) != 1 || debts[0].Amount != 200-63 {
		t.Fatalf("for the egg that she keeps, Ana owes %+v", debts)
	}
	ana.Does(orders.AcceptDebt{Debt: owed()[0].ID.String()})
	ana.Does(refundOne)
	wantRefunded(t, ana, 630+126+137)

	ana, id = settledBasket(t, "eggs", "2")
	ana.Does(orders.AdjustOrder{Order: id, Reason: "Dearer", Article: "eggs", ChargeEach: "2"})
	ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "eggs", Count: "2"})
	if wantRefunded(t, ana, 630+126); owed() != nil {
		t.Errorf("without any eggs, Ana owes %+v", owed())
	}
}

// owingBasket returns a buyer who has paid 3.50 for eggs that cost 5.00 and 4.95 for oats, her order and her debt.
func owingBasket(t *testing.T) (ana *nodetest.House, id, debt string) {
	_, ana, _ = nodetest.Willow(t, true)
	id = ana.Does(orders.OpenOrder{SupplierFile: euroList(dairyList)}).String()
	ana.Does(orders.FillBasket{Order: id,
		Lines: []orders.BasketLine{{Code: "eggs", Count: "1", MaxPrice: "3.50"}, {Code: "oats", Count: "1"}}})
	ana.Does(orders.CloseOrder{Order: id})
	ana.Does(orders.DeliverOrder{Order: id, Arrivals: []orders.ArticleArrival{{Code: "eggs", Net: "5.00"}}})
	ana.Does(orders.SettleOrder{Order: id})
	for d := range ana.See().State.Orders.DebtsIn(newestOrder(ana).ID) {
		debt = d.ID.String()
	}
	return ana, id, debt
}

func TestRefundLeavesOutAWaivedAmount(t *testing.T) {
	tier.Long(t)
	ana, id, debt := owingBasket(t)
	ana.Does(orders.WaiveDebt{Debt: debt})
	ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "eggs", Count: "1"})
	wantRefunded(t, ana, 350)
	ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "oats", Count: "1"})
	wantRefunded(t, ana, 350+495)

	ana, id, debt = owingBasket(t)
	ana.Does(orders.WaiveDebt{Debt: debt})
	ana.Does(orders.AdjustOrder{Order: id, Reason: "Cheaper", Article: "eggs", RefundEach: "2"})
	wantRefunded(t, ana, 50)
	ana.Does(orders.AdjustOrder{Order: id, Reason: "Cheaper still", Article: "eggs", RefundEach: "0.10"})
	wantRefunded(t, ana, 60)

	ana, id, debt = owingBasket(t)
	ana.Does(orders.RenewDebt{Debt: debt, Amount: "1", Reason: "Meet halfway"})
	for d := range ana.See().State.Orders.UnpaidDebts(ana.See().Me.ID) {
		ana.Does(orders.AcceptDebt{Debt: d.ID.String()})
	}
	ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "eggs", Count: "1"})
	wantRefunded(t, ana, 450)
}

func TestRefundFirstLowersWhatAMemberOwes(t *testing.T) {
	want := func(h *nodetest.House, net int64, owed ...int64) {
		t.Helper()
		v := h.See()
		var got []int64
		for debt := range v.State.Orders.UnpaidDebts(v.Me.ID) {
			got = append(got, debt.Amount)
		}
		o := newestOrder(h)
		if paid := -v.State.Ledger.Account(o.Account(v.Me.ID)).Balance; paid != net || !slices.Equal(got, owed) {
			t.Errorf("Ana has paid %d and owes %v, want %d and %v", paid, got, net, owed)
		}
	}
	cheaper := func(id, code, each string) orders.AdjustOrder {
		return orders.AdjustOrder{Order: id, Reason: "Cheaper", Article: code, RefundEach: each}
	}
	ana, id, _ := owingBasket(t)
	ana.Does(cheaper(id, "oats", "0.45")) // the debt is for the eggs
	want(ana, 800, 150)
	ana.Does(cheaper(id, "eggs", "1"))
	want(ana, 800, 50)
	ana.Does(cheaper(id, "eggs", "0.85"))
	want(ana, 765)
	ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "eggs", Count: "1"})
	want(ana, 450)

	ana, id, _ = owingBasket(t)
	ana.Does(orders.AdjustOrder{Order: id, Reason: "Gift", Refunds: []orders.MemberAmount{{Who: "Ana", Amount: "9.95"}}})
	want(ana, 0)

	ana, id, debt := owingBasket(t)
	ana.Does(cheaper(id, "eggs", "1"))
	ana.Refuses(orders.AdjustOrder{Order: id, Reason: "Gift", Refunds: []orders.MemberAmount{{Who: "Ana", Amount: "8.96"}}},
		"order/refund-too-much")
	ana.Does(orders.WaiveDebt{Debt: debt})
	ana.Does(cheaper(id, "eggs", "1")) // to 3.00
	want(ana, 795)

	ana, id, debt = owingBasket(t)
	ana.Does(orders.RenewDebt{Debt: debt, Reason: "Please pay"})
	ana.Does(cheaper(id, "eggs", "1"))
	want(ana, 845, 50)

	ana, id = settledBasket(t, "eggs", "2") // with room for 1.26 more
	ana.Does(orders.AdjustOrder{Order: id, Reason: "Dearer", Article: "eggs", ChargeEach: "20"})
	ana.Does(cheaper(id, "eggs", "19.80"))
	want(ana, 670)
}

func TestRefundLeavesOutADiscount(t *testing.T) {
	for delivery, sharing := range map[string]string{"0": "value", "4": "equally"} {
		_, ana, _ := nodetest.Willow(t, true)
		id := ana.Does(orders.OpenOrder{SupplierFile: euroList(dairyList)}).String()
		ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "eggs", Count: "2"}, {Code: "oats", Count: "2"}}})
		ana.Does(orders.CloseOrder{Order: id})
		ana.Does(orders.DeliverOrder{Order: id})
		ana.Does(orders.EnterInvoice{Orders: []orders.InvoicedOrder{{Order: id}}, Discount: new("3.24"), // of 16.20
			Total: new(map[string]string{"0": "12.96", "4": "16.96"}[delivery]), Delivery: &delivery, DeliverySharing: sharing})
		ana.Does(orders.SettleOrder{Order: id})
		ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "eggs", Count: "1"})
		wantRefunded(t, ana, 252)
		ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "eggs", Count: "1"})
		ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "oats", Count: "2"})
		wantRefunded(t, ana, 1296)
	}
}

func TestDepositIsRefundedOnce(t *testing.T) {
	empties := func(count string) orders.ReturnEmpties {
		return orders.ReturnEmpties{Who: "Ana", Lines: []orders.EnteredLine{{Code: "milk", Count: count}}}
	}
	ana, id := settledBasket(t, "milk", "6")
	ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "milk", Count: "2"})
	ana.Refuses(empties("5"), "order/empties-count")
	ana.Refuses(orders.RefundOrder{Order: id, Who: "Ana", Code: "milk", Count: "5", Empties: true}, "order/refund-count")
	ana.Does(empties("4"))
	wantRefunded(t, ana, 344)

	ana, id = settledBasket(t, "milk", "6")
	ana.Does(empties("6"))
	ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "milk", Count: "2"})
	wantRefunded(t, ana, 344)
}

func TestDepositReturnsWithItsMarkup(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	list := euroList("code,name,price,deposit\njam,Jam,3.00,1.00\n")
	id := ana.Does(orders.OpenOrder{SupplierFile: list, Markup: "10"}).String()
	ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "jam", Count: "2"}}})
	ana.Does(orders.CloseOrder{Order: id})
	ana.Does(orders.DeliverOrder{Order: id})
	ana.Does(orders.SettleOrder{Order: id})
	ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "jam", Count: "2", Empties: true})
	wantRefunded(t, ana, 220)
	ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "jam", Count: "1"})
	wantRefunded(t, ana, 220+330)
}

func TestSavedBasketShowsTodaysPrices(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	id := ana.Does(orders.OpenOrder{SupplierFile: euroList(dairyList)}).String()
	ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "eggs", Count: "3"}}})
	ana.Does(orders.ChangeOrderPrices{Order: id, Prices: []orders.ArticlePrice{{Code: "eggs", Net: "3.20"}}})
	b := nodetest.Ask(ana, func(v *view.View) orders.BasketDraft {
		b, _ := orders.FillBasket{Order: id, Add: true}.Draft(v)
		return b
	})
	if b.Estimates["eggs"] != 960 || b.Estimate != 960 || b.Maximum != 1134 || b.Changed {
		t.Errorf("the basket is %+v", b)
	}
}

func TestEstimateLeavesOutALineAboveItsLimit(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	id := ana.Does(orders.OpenOrder{SupplierFile: euroList(dairyList)}).String()
	ana.Does(orders.FillBasket{Order: id,
		Lines: []orders.BasketLine{{Code: "eggs", Count: "1", MaxPrice: "3.50"}, {Code: "oats", Count: "1"}}})
	ana.Does(orders.ImportCatalogue{SupplierFile: euroList(strings.Replace(dairyList, "3.15", "9", 1))})
	if b, err := (orders.FillBasket{Order: id, Add: true}).Draft(ana.See()); err != nil || b.Estimate != 495 {
		t.Errorf("the estimate is %d, %v; want that of the oats", b.Estimate, err)
	}
}

func TestRefundThatIsTakenBackLeavesTheGoods(t *testing.T) {
	ana, id := settledBasket(t, "milk", "4")
	undo := orders.RefundOrder{Order: id, Who: "Ana", Code: "milk", Undo: true}
	ana.Refuses(undo, "order/other-refund")
	ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "milk", Count: "4"})
	ana.Does(undo)
	for debt := range ana.See().State.Orders.UnpaidDebts(ana.See().Me.ID) {
		ana.Does(orders.AcceptDebt{Debt: debt.ID.String()})
	}
	ana.Does(orders.AdjustOrder{Order: id, Reason: "Cheaper", Article: "milk", RefundEach: "0.20"})
	ana.Does(orders.ReturnEmpties{Who: "Ana", Lines: []orders.EnteredLine{{Code: "milk", Count: "4"}}})
	if tab := ana.See().State.Orders.TabOf(newestOrder(ana).ID, ana.See().Me.ID); tab.Paid-tab.Refunded != 560-80-64 {
		t.Errorf("got %+v, want 4.16 paid in all", tab)
	}
}

func TestEmptiesOfTwoSuppliersWithOneCode(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	for _, row := range []string{"Farm,7,Milk,1,0.80", "Depot,7,Oat milk,1,0.25"} {
		list := millFile("", "supplier,code,name,price,deposit\n"+row)
		list.Unit = "euro"
		ana.Does(orders.OpenOrder{SupplierFile: list})
		id := newestOrder(ana).ID.String()
		ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "7", Count: "1"}}})
		ana.Does(orders.CloseOrder{Order: id})
		ana.Does(orders.DeliverOrder{Order: id})
		ana.Does(orders.SettleOrder{Order: id})
	}
	ana.Refuses(orders.ReturnEmpties{Who: "Ana", Lines: []orders.EnteredLine{{Code: "7", Count: "1"}}}, "order/empties-code")
	ana.Does(orders.ReturnEmpties{Who: "Ana", Lines: []orders.EnteredLine{{Code: "Oat milk", Count: "1"}}})
	wantRefunded(t, ana, 25)
}

func TestRefundIsNotRepeatedWhileItsUndoingIsUnpaid(t *testing.T) {
	ana, id := settledBasket(t, "milk", "4") // with room for 1.12 more
	refund := orders.RefundOrder{Order: id, Who: "Ana", Code: "milk", Count: "4"}
	ana.Does(refund)
	ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "milk", Undo: true})
	ana.Does(refund)
	wantRefunded(t, ana, 560+112)
	v := ana.See()
	listed := v.State.Orders.TabOf(newestOrder(ana).ID, v.Me.ID).Adjustments
	if owed := slices.Collect(v.State.Orders.UnpaidDebts(v.Me.ID)); owed != nil || listed[0].Amount+listed[1].Amount != 0 {
		t.Errorf("she owes %v after the adjustments %v", owed, listed)
	}
}

func TestEmptiesOfARenamedArticleGoByTheirCode(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	for _, row := range []string{"Farm,milk,Milk,1,0.80", "Depot,milk,Whole milk,1,0.25"} {
		list := millFile("", "supplier,code,name,price,deposit\n"+row)
		list.Unit = "euro"
		ana.Does(orders.OpenOrder{SupplierFile: list})
		id := newestOrder(ana).ID.String()
		ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "milk", Count: "1"}}})
		ana.Does(orders.CloseOrder{Order: id})
		ana.Does(orders.DeliverOrder{Order: id})
		ana.Does(orders.SettleOrder{Order: id})
	}
	ana.Does(orders.ReturnEmpties{Who: "Ana", Lines: []orders.EnteredLine{{Code: "milk", Count: "2"}}})
	wantRefunded(t, ana, 25)
}

func TestShortWeighedGoodsAndALateDiscountAreShared(t *testing.T) {
	tier.Long(t)
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	id := ana.Does(orders.OpenOrder{SupplierFile: euroList("code,name,price,unit\no,Oranges,2,kg\n")}).String()
	nodetest.AwaitSame(ana, bo)
	for _, h := range []*nodetest.House{ana, bo} {
		h.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "o", Count: "2"}}})
	}
	nodetest.AwaitSame(ana, bo)
	ana.Does(orders.CloseOrder{Order: id})
	heavy := orders.DeliverOrder{Order: id, Add: true, Weights: []orders.PortionWeight{{Code: "o", Who: "Ana", Weight: "2.1"}}}
	for doubts, arrived := range []string{"4", "3"} {
		ana.Does(orders.DeliverOrder{Order: id, Arrivals: []orders.ArticleArrival{{Code: "o", Quantity: arrived}}})
		if got := nodetest.Ask(ana, heavy.Doubts); len(got) != doubts {
			t.Errorf("after %s kg, the doubts are %v", arrived, got)
		}
	}
	ana.Does(heavy)
	ana.Does(orders.SettleOrder{Order: id})
	ana.Does(orders.AdjustOrder{Order: id, Reason: "Discount", RefundAll: "1"})
	wantRefunded(t, ana, 70)
}

func TestRefundThatIsTakenBackFollowsALaterPrice(t *testing.T) {
	for want, change := range map[int64]orders.AdjustOrder{560 - 80: {RefundEach: "0.20"}, 560 + 40: {ChargeEach: "0.10"}} {
		ana, id := settledBasket(t, "milk", "4")
		refund := orders.RefundOrder{Order: id, Who: "Ana", Code: "milk", Count: "3"}
		ana.Does(refund)
		change.Order, change.Reason, change.Article = id, "Wrong price", "milk"
		ana.Does(change)
		for range 2 { // the correction counts once
			ana.Does(orders.RefundOrder{Order: id, Who: "Ana", Code: "milk", Undo: true})
			for debt := range ana.See().State.Orders.UnpaidDebts(ana.See().Me.ID) {
				ana.Does(orders.AcceptDebt{Debt: debt.ID.String()})
			}
			if tab := ana.See().State.Orders.TabOf(newestOrder(ana).ID, ana.See().Me.ID); tab.Paid-tab.Refunded != want {
				t.Errorf("got %+v, want %d paid in all", tab, want)
			}
			ana.Does(refund)
		}
	}
}
