package allapi_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service/banking"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/ordersapi"
)

func TestWaitingRefundIsNotRepeated(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	t.Parallel()
	c, ana, bo := newSellers(t)
	x := c.do(c.ana, sellOne("oil"))
	c.do(c.ana, sales.PaySale{Sale: x})
	bo.confirmAll(ana)
	c.do(c.ana, sales.RepriceSale{Sale: x, Amount: "3"})
	half := sales.PaySale{Sale: x, Amount: "0.50", Refund: true}
	for _, want := range []string{"refund -0.50 -0.50 1 true", "paid 0.00 -1.00 0 false"} {
		c.do(c.ana, half)
		got, unpaid := ana.sale(x), askBank(ana, ordersapi.SalesRoute, ordersapi.SalesRequest{Unpaid: true}).Sales
		ana.shows(want, got.Payment, got.Due, got.Waiting, len(unpaid), ana.hasTask(sales.TaskRefundSale))
	}
	ana.Refuses(half, "sale/refund-waiting")
	bo.confirmAll(ana)
	ana.shows("3.00", ana.sale(x).Paid)
}

func TestLaterDiscountIsTaxedWhenRefunded(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, bo := newShopHost(t)
	order := h.openRyeOrder()
	x := h.do(h.ana, sellOne("Rye"))
	h.do(h.ana, orders.CloseOrder{Order: order})
	h.do(h.ana, orders.DeliverOrder{Order: order})
	h.do(h.ana, sales.PaySale{Sale: x, Date: "2020-12-29"})
	bo.confirmAll(ana)
	gross := func(year string) string {
		return askBank(ana, booksapi.TaxSalesRoute, booksapi.YearReportRequest{Year: year}).Rates[0].Gross
	}
	h.do(h.ana, sales.RepriceSale{Sale: x, Amount: "3"})
	ana.shows("1.50", gross("2020"))
	for _, step := range []struct{ total, want string }{{"1", "1.50 -0.50"}, {"0", "1.50 -1.50"}} {
		h.do(h.ana, sales.RepriceSale{Sale: x, Amount: step.total})
		h.do(h.ana, sales.PaySale{Sale: x, Refund: true})
		bo.confirmAll(ana)
		ana.shows(step.want, gross("2020"), gross(""))
	}
}

func TestUnconfirmedCashOfAnotherDayIsRefunded(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c, ana, bo := newSellers(t)
	x := c.do(c.ana, sellOne("oil"))
	c.do(c.ana, sales.PaySale{Sale: x, Date: "2020-12-29"})
	c.do(c.ana, sales.RepriceSale{Sale: x, Amount: "3"})
	ana.Refuses(sales.PaySale{Sale: x, Amount: "4.01", Refund: true}, "sale/refund")
	c.do(c.ana, sales.PaySale{Sale: x, Refund: true, Date: "2020-12-28"})
	bo.confirmAll(ana)
	ana.shows("3.00 0.00", ana.sale(x).Paid, ana.sale(x).Due)
}

func TestTransferThatMovesToASaleIsNotTakenInCash(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c, ana, bo := newSellers(t)
	wrong, right := c.do(c.ana, sellOne("oil")), c.do(c.ana, sellOne("oil"))
	row := "2020-12-29,5.00,,Zoe,," + ana.sale(wrong).Reference + "\n"
	wantSaid(t, ana.importStatement(bo, row, "new treasury").Lines[0].Doubt, "doubt/sale-excess")
	bo.confirmAll(ana)
	move := banking.CorrectBookEntry{Entry: ana.sale(wrong).Payments[0].ID.String()}
	move.Sale = right
	c.do(c.ana, move)
	ana.shows("-5.00 5.00", ana.sale(wrong).Waiting, ana.sale(right).Waiting)
}

func TestOneTransferPaysBothOrdersOfACustomer(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c, ana, bo := newSellers(t)
	var sales []string
	for _, name := range []string{"Zoë", "José", "Zoë"} {
		id := c.do(c.ana, sellOne("oil"))
		askBank(ana, ordersapi.SetCustomerRoute, ordersapi.SetCustomerRequest{Sale: id, Customer: ordersapi.Customer{Name: name}})
		sales = append(sales, id)
	}
	row := "2020-12-29,8.00,,Zoe,," + ana.sale(sales[2]).Reference + "\n"
	wantSaid(t, ana.importStatement(bo, row, "new treasury").Lines[0].Doubt, "doubt/several-sales")
	bo.importStatement(ana, row, "known treasury")
	bo.confirmAll(ana)
	ana.shows("0.00 4.00 0.00", ana.sale(sales[0]).Due, ana.sale(sales[1]).Due, ana.sale(sales[2]).Due)
}

func TestRemovingAnOrderedArticleIsQuestioned(t *testing.T) {
	tier.Long(t)
	h, ana, _ := newShopHost(t)
	h.openRyeOrder()
	remove := orders.RemoveCatalogueArticles{Supplier: "Mill", Articles: []string{"rye"}}
	doubts := func() (n int) {
		h.view(func(pr *api.Presenter) { n = len(remove.Doubts(pr.View)) })
		return n
	}
	ana.shows("0", doubts())
	h.do(h.ana, sellOne("Rye"))
	ana.shows("1", doubts())
}

func TestWaitingRefundIsNotShownAsPaid(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	nodetest.Decide([]string{"bylaw:spending-allowance/euro=1"}, k.ana.House, k.bo.House)
	id := k.do(orders.OpenOrder{SupplierFile: millList("4")})
	k.do(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "rye", Count: "2"}}})
	for _, cmd := range []command.Command{orders.CloseOrder{Order: id}, orders.DeliverOrder{Order: id}, orders.SettleOrder{Order: id},
		orders.RefundOrder{Order: id, Who: "Ana", Code: "rye", Count: "1"}} {
		k.ana.Does(cmd)
	}
	m := askBank(k.ana, ordersapi.OrderRoute, ordersapi.OrderRequest{ID: id, Members: true}).Members[0]
	k.wantBilled("paid and held", []string{m.Net, m.Held}, "[8.00 4.00]")
	undo := orders.AdjustOrder{Order: id, Charges: []orders.MemberAmount{{Who: "Ana", Amount: "4"}}}
	wantSaid(t, askBank(k.ana, ordersapi.AdjustmentPreviewRoute, undo).Doubt, "order/doubt-held")
}
