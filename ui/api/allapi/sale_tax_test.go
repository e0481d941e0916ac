package allapi_test

import (
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service/banking"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/service/tax"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/ordersapi"
)

func TestInvoiceAndReportFollowNamedCorrections(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, bo := newShopHost(t)
	order := h.openRyeOrder()
	h.do(h.ana, tax.SetTax{Rates: []string{"10"}, From: "2020-01-01"})
	x := h.do(h.ana, sellOne("Rye"))
	h.do(h.ana, sales.RepriceSale{Sale: x, Amount: "7", For: "10%"})
	h.do(h.ana, orders.CloseOrder{Order: order})
	h.do(h.ana, orders.DeliverOrder{Order: order})
	h.do(h.ana, sales.CloseSale{Sale: x})
	ana.Refuses(sales.RepriceSale{Sale: x, Amount: "6", For: "cake"}, "sale/correction")
	ana.Refuses(sales.RepriceSale{Sale: x, Amount: "1.50", For: "Rye"}, "sale/beyond-line")
	h.do(h.ana, sales.RepriceSale{Sale: x, Amount: "5.50", For: "Rye"})
	h.do(h.ana, sales.PaySale{Sale: x, Amount: "7"})
	bo.confirmAll(ana)
	nodetest.AwaitSame(h.ana, h.bo)
	for _, basis := range []string{"invoice", "payment"} {
		r := askBank(ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{Until: "2099-12-31", Basis: basis})
		ana.shows("0.50 0", r.Due, len(r.Unrated))
	}
	sold := askBank(ana, ordersapi.SaleRoute, api.IDRequest{ID: x})
	ana.shows("[{10 5.00 0.50 5.50}] [0] 2", sold.Receipt.Taxes, sold.Receipt.Rates, len(sold.Adjustments), sold.Other)

	h.do(h.ana, sales.CloseSale{Sale: x, Cancel: true})
	r := askBank(ana, ordersapi.SaleRoute, api.IDRequest{ID: x}).Receipt
	ana.shows("[{10 5.00 0.50 5.50}] true", r.Taxes, strings.Contains(strings.Join(r.Text, " "), "Credit note"))
}

func TestUndoneTickTakesBackItsRounding(t *testing.T) {
	c, ana, _ := newSellers(t)
	c.decide("outside:Till,cash")
	x := c.do(c.ana, sellOne("oil"))
	c.do(c.ana, sales.RepriceSale{Sale: x, Amount: "4.44"})
	c.do(c.ana, sales.HandOver{Sales: []string{x}, Cash: true, Coin: "0.05"})
	c.do(c.ana, sales.ReopenSale{Sale: x})
	ana.shows("4.44", ana.sale(x).Amount)
}

func TestPeriodWithOnlyARefundHasItsTax(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, bo := newShopHost(t)
	h.openRyeOrder()
	h.do(h.ana, tax.SetTax{Rates: []string{"10"}, From: "2020-01-01"})
	x := h.do(h.ana, sellOne("Rye"))
	h.do(h.ana, sales.RepriceSale{Sale: x, Amount: "7", For: "10%"})
	h.do(h.ana, sales.PaySale{Sale: x})
	bo.confirmAll(ana)
	ana.Sleep(25 * time.Hour)
	bo.Sleep(25 * time.Hour)
	day := ana.Now().Format(time.DateOnly)
	h.do(h.ana, sales.CloseSale{Sale: x, Cancel: true})
	h.do(h.ana, sales.PaySale{Sale: x, Refund: true})
	bo.confirmAll(ana)
	ana.shows("-0.50", askBank(ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{From: day, Until: day, Basis: "payment"}).Due)
}

func TestOverpaymentCanPayTheNextSale(t *testing.T) {
	c, ana, bo := newSellers(t)
	c.decide("outside:Till,cash")
	k, first, next := bookkeeping{ana, bo}, c.do(c.ana, sellOne("oil")), c.do(c.ana, sellOne("oil"))
	entry := func() string {
		return askBank(ana, booksapi.BankEntriesRoute, booksapi.BankEntriesRequest{Account: "Current"}).Posted[0].ID.String()
	}
	k.do(sales.PaySale{Sale: first, Amount: "8", Account: "Current"})
	k.do(banking.CorrectBookEntry{Entry: entry(), Other: "suspense"})
	k.do(banking.AssignBankEntry{Entry: entry(), Part: "4", EntryPurpose: banking.EntryPurpose{Sale: next}})
	ana.shows("4.00", ana.sale(next).Paid)
}

func TestPriceByWeightWarnsOfAnotherMeasure(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, _ := newShopHost(t)
	h.openRyeOrder()
	cheddar := orders.CatalogueFields{Name: new("Cheddar"), Weighed: new(true), Measure: new("lb"), Price: new("16")}
	made, err := ana.client.Do(t.Context(), orders.AddCatalogueArticle{Supplier: "Mill", CatalogueFields: cheddar})
	if err != nil || len(made.Warnings) != 1 || made.Warnings[0].Code != "supplier/per-kilogram" {
		t.Errorf("the warnings are %v: %v", made.Warnings, err)
	}
}

func TestPaymentForACancelledSaleHasNoTax(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, bo := newShopHost(t)
	h.openRyeOrder()
	h.do(h.ana, tax.SetTax{Rates: []string{"10"}, From: "2020-01-01"})
	x := h.do(h.ana, sellOne("Rye"))
	h.do(h.ana, sales.RepriceSale{Sale: x, Amount: "7", For: "10%"})
	h.do(h.ana, sales.PaySale{Sale: x})
	h.do(h.ana, sales.CloseSale{Sale: x, Cancel: true})
	bo.confirmAll(ana)
	ana.shows("0.00", askBank(ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{Until: "2099-12-31"}).Due)
}

func TestDeliveryKeepsAPriceWithTaxExact(t *testing.T) {
	tier.Long(t)
	h, ana, _ := newShopHost(t)
	order := h.openRyeOrder()
	rye := orders.ArticleCorrection{Code: "rye", Net: new("4.20"), Tax: new("7"), WithTax: true}
	h.do(h.ana, orders.AmendOrder{Order: order, Articles: []orders.ArticleCorrection{rye}})
	x := h.do(h.ana, sellOne("Rye"))
	h.do(h.ana, orders.CloseOrder{Order: order})
	// No net price in cents gives 3.90.
	h.do(h.ana, orders.DeliverOrder{Order: order, Arrivals: []orders.ArticleArrival{{Code: "rye", Net: "3.90", WithTax: true}}})
	ana.shows("3.90", ana.sale(x).Due)
}

func TestCancelledDayLeavesTheTaxOfAPrepayment(t *testing.T) {
	tier.Long(t)
	h, ana, bo := newShopHost(t)
	order := h.openRyeOrder()
	h.do(h.ana, tax.SetTax{Rates: []string{"10"}, From: "2020-01-01"})
	h.do(h.ana, orders.EditCatalogueArticle{Supplier: "Mill", Article: "rye", CatalogueFields: orders.CatalogueFields{Tax: new("10")}})
	h.do(h.ana, sales.PaySale{Sale: h.do(h.ana, sellOne("Rye")), Date: "2020-12-29"})
	bo.confirmAll(ana)
	h.do(h.ana, orders.CancelOrder{Order: order})
	h.do(h.ana, orders.EditCatalogueArticle{Supplier: "Mill", Article: "rye", CatalogueFields: orders.CatalogueFields{Tax: new("0")}})
	ana.shows("0.15", askBank(ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{From: "2020-12-01", Until: "2020-12-31"}).Due)
}

func TestMistakenPaymentAfterARefundHasNoTax(t *testing.T) {
	tier.Long(t)
	h, ana, bo := newShopHost(t)
	h.openRyeOrder()
	h.do(h.ana, tax.SetTax{Rates: []string{"10"}, From: "2020-01-01"})
	x := h.do(h.ana, sellOne("Rye"))
	h.do(h.ana, sales.RepriceSale{Sale: x, Amount: "7", For: "10%"})
	for _, cmd := range []command.Command{
		sales.PaySale{Sale: x, Date: h.ana.Now().AddDate(0, 0, -2).Format("2006-01-02")},
		sales.CloseSale{Sale: x, Cancel: true}, sales.PaySale{Sale: x, Refund: true}, sales.PaySale{Sale: x, Amount: "7"},
	} {
		h.do(h.ana, cmd)
		if _, paid := cmd.(sales.PaySale); paid {
			bo.confirmAll(ana)
			nodetest.AwaitSame(h.ana, h.bo)
		}
	}
	ana.shows("0.00", askBank(ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{Until: "2099-12-31"}).Due)
}

func TestRefundOfAMembersGoodsLowersTheirRate(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	k.do(tax.SetTax{Rates: []string{"10", "0"}, From: "2020-01-01"})
	list := "code,name,gross price,tax\ncr,Croissant,2.20 euro,10\nloaf,Loaf,3 euro,0\n"
	k.do(orders.ImportCatalogue{SupplierFile: orders.SupplierFile{Supplier: "Mill", File: []byte(list)}})
	k.do(orders.SetOwnGoods{Supplier: "Mill", Own: true})
	id := k.do(orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Mill"}, Title: "Friday"})
	k.do(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "cr", Count: "2"}, {Code: "loaf", Count: "2"}}})
	k.do(orders.CloseOrder{Order: id})
	k.do(orders.DeliverOrder{Order: id})
	k.do(orders.SettleOrder{Order: id})
	report := func() []any {
		r := askBank(k.ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{From: "2020-01-01", Until: "2099-12-31"})
		return []any{r.Due, len(r.Unrated)}
	}
	k.wantBilled("before", report(), "[0.40 0]")
	k.do(orders.RefundOrder{Order: id, Who: "Ana", Code: "cr", Count: "1"})
	k.do(orders.RefundOrder{Order: id, Who: "Ana", Code: "loaf", Count: "1"})
	k.wantBilled("after the refunds", report(), "[0.20 0]")
	k.do(orders.RefundOrder{Order: id, Who: "Ana", Code: "cr", Undo: true})
	for debt := range k.ana.See().State.Orders.UnpaidDebts(k.ana.See().Me.ID) {
		k.do(orders.AcceptDebt{Debt: debt.ID.String()})
	}
	k.wantBilled("after one is taken back", report(), "[0.40 0]")
}

func TestShortBakeLeavesTheTaxOfAnEarlierPayment(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	k.do(tax.SetTax{Rates: []string{"10"}, From: "2020-01-01"})
	list := orders.SupplierFile{Supplier: "Mill", File: []byte("code,name,gross price,tax\nbun,Bun,2.20 euro,10\n")}
	k.do(orders.ImportCatalogue{SupplierFile: list})
	k.do(orders.SetOwnGoods{Supplier: "Mill", Own: true})
	nodetest.Decide([]string{"storefront:supplier=Mill"}, k.ana.House, k.bo.House)
	id := k.do(orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Mill"}, Title: "Friday"})
	cafe := k.do(sales.OpenSale{Items: []view.SaleItem{{Product: "Bun", Quantity: 20}}})
	k.do(banking.EnterBankLine{Account: "Current", Amount: "44", Other: cafe, Day: "2020-03-30"})
	k.countersign()
	k.do(orders.CloseOrder{Order: id})
	k.do(orders.DeliverOrder{Order: id, Arrivals: []orders.ArticleArrival{{Code: "bun", Quantity: "5"}}})
	k.do(sales.HandOver{Sales: []string{cafe}})
	k.do(sales.PaySale{Sale: cafe, Account: "Current", Refund: true})
	k.countersign()
	for _, basis := range []string{"invoice", "payment"} {
		filed := askBank(k.ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{From: "2020-01-01", Until: "2020-03-31", Basis: basis})
		later := askBank(k.ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{From: "2020-04-01", Until: "2099-12-31", Basis: basis})
		k.wantBilled("by "+basis, []string{filed.Due, later.Due}, "[4.00 -3.00]")
	}
}

func TestDiscountOnALineSurvivesTheDelivery(t *testing.T) {
	k, id := newBakery(t)
	sold := k.do(sellOne("Rye"))
	k.do(sales.RepriceSale{Sale: sold, Amount: "1", For: "Rye"})
	k.do(orders.CloseOrder{Order: id})
	k.do(orders.DeliverOrder{Order: id, Arrivals: []orders.ArticleArrival{{Code: "rye", Quantity: "1"}}})
	k.do(sales.CloseSale{Sale: sold})
	x, _ := view.FindSale(k.ana.See().State, sold)
	k.wantBilled("the amount", x.Amount, "100")
}
