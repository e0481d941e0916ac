package api_test

import (
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

func TestInvoiceAndReportFollowNamedCorrections(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, bo := newShopHost(t)
	order := h.openRyeOrder()
	h.do(h.ana, wish.SetTax{Rates: []string{"10"}, From: "2020-01-01"})
	x := h.do(h.ana, sellOne("Rye"))
	h.do(h.ana, wish.RepriceSale{Sale: x, Amount: "7", For: "10%"})
	h.do(h.ana, wish.CloseOrder{Order: order})
	h.do(h.ana, wish.DeliverOrder{Order: order})
	h.do(h.ana, wish.CloseSale{Sale: x})
	ana.Refuses(wish.RepriceSale{Sale: x, Amount: "6", For: "cake"}, "sale/correction")
	ana.Refuses(wish.RepriceSale{Sale: x, Amount: "1.50", For: "Rye"}, "sale/beyond-line")
	h.do(h.ana, wish.RepriceSale{Sale: x, Amount: "5.50", For: "Rye"})
	h.do(h.ana, wish.PaySale{Sale: x, Amount: "7"})
	bo.confirmAll(ana)
	nodetest.AwaitSame(h.ana, h.bo)
	for _, basis := range []string{"invoice", "payment"} {
		r := askBank(ana, api.TaxReportRoute, api.TaxReportRequest{Until: "2099-12-31", Basis: basis})
		ana.shows("0.50 0", r.Due, len(r.Unrated))
	}
	sold := askBank(ana, api.SaleRoute, api.IDRequest{ID: x})
	ana.shows("[{10 5.00 0.50 5.50}] [0] 2", sold.Receipt.Taxes, sold.Receipt.Rates, len(sold.Adjustments), sold.Other)

	h.do(h.ana, wish.CloseSale{Sale: x, Cancel: true})
	r := askBank(ana, api.SaleRoute, api.IDRequest{ID: x}).Receipt
	ana.shows("[{10 5.00 0.50 5.50}] true", r.Taxes, strings.Contains(strings.Join(r.Text, " "), "Credit note"))
}

func TestUndoneTickTakesBackItsRounding(t *testing.T) {
	c, ana, _ := newSellers(t)
	c.decide("outside:Till,cash")
	x := c.do(c.ana, sellOne("oil"))
	c.do(c.ana, wish.RepriceSale{Sale: x, Amount: "4.44"})
	c.do(c.ana, wish.HandOver{Sales: []string{x}, Cash: true, Coin: "0.05"})
	c.do(c.ana, wish.ReopenSale{Sale: x})
	ana.shows("4.44", ana.sale(x).Amount)
}

func TestPeriodWithOnlyARefundHasItsTax(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, bo := newShopHost(t)
	h.openRyeOrder()
	h.do(h.ana, wish.SetTax{Rates: []string{"10"}, From: "2020-01-01"})
	x := h.do(h.ana, sellOne("Rye"))
	h.do(h.ana, wish.RepriceSale{Sale: x, Amount: "7", For: "10%"})
	h.do(h.ana, wish.PaySale{Sale: x})
	bo.confirmAll(ana)
	ana.Sleep(25 * time.Hour)
	bo.Sleep(25 * time.Hour)
	day := ana.Now().Format(time.DateOnly)
	h.do(h.ana, wish.CloseSale{Sale: x, Cancel: true})
	h.do(h.ana, wish.PaySale{Sale: x, Refund: true})
	bo.confirmAll(ana)
	ana.shows("-0.50", askBank(ana, api.TaxReportRoute, api.TaxReportRequest{From: day, Until: day, Basis: "payment"}).Due)
}

func TestOverpaymentCanPayTheNextSale(t *testing.T) {
	c, ana, bo := newSellers(t)
	c.decide("outside:Till,cash")
	k, first, next := bookkeeping{ana, bo}, c.do(c.ana, sellOne("oil")), c.do(c.ana, sellOne("oil"))
	entry := func() string {
		return askBank(ana, api.BankEntriesRoute, api.BankEntriesRequest{Account: "Current"}).Posted[0].ID.String()
	}
	k.do(wish.PaySale{Sale: first, Amount: "8", Account: "Current"})
	k.do(wish.CorrectBookEntry{Entry: entry(), Other: "suspense"})
	k.do(wish.AssignBankEntry{Entry: entry(), Part: "4", EntryPurpose: wish.EntryPurpose{Sale: next}})
	ana.shows("4.00", ana.sale(next).Paid)
}

func TestPriceByWeightWarnsOfAnotherMeasure(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, _ := newShopHost(t)
	h.openRyeOrder()
	cheddar := wish.CatalogueFields{Name: new("Cheddar"), Weighed: new(true), Measure: new("lb"), Price: new("16")}
	made, err := ana.client.Do(t.Context(), wish.AddCatalogueArticle{Supplier: "Mill", CatalogueFields: cheddar})
	if err != nil || len(made.Warnings) != 1 || made.Warnings[0].Code != "supplier/per-kilogram" {
		t.Errorf("the warnings are %v: %v", made.Warnings, err)
	}
}

func TestPaymentForACancelledSaleHasNoTax(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, bo := newShopHost(t)
	h.openRyeOrder()
	h.do(h.ana, wish.SetTax{Rates: []string{"10"}, From: "2020-01-01"})
	x := h.do(h.ana, sellOne("Rye"))
	h.do(h.ana, wish.RepriceSale{Sale: x, Amount: "7", For: "10%"})
	h.do(h.ana, wish.PaySale{Sale: x})
	h.do(h.ana, wish.CloseSale{Sale: x, Cancel: true})
	bo.confirmAll(ana)
	ana.shows("0.00", askBank(ana, api.TaxReportRoute, api.TaxReportRequest{Until: "2099-12-31"}).Due)
}

func TestDeliveryKeepsAPriceWithTaxExact(t *testing.T) {
	tier.Long(t)
	h, ana, _ := newShopHost(t)
	order := h.openRyeOrder()
	rye := wish.ArticleCorrection{Code: "rye", Net: new("4.20"), Tax: new("7"), WithTax: true}
	h.do(h.ana, wish.AmendOrder{Order: order, Articles: []wish.ArticleCorrection{rye}})
	x := h.do(h.ana, sellOne("Rye"))
	h.do(h.ana, wish.CloseOrder{Order: order})
	// No net price in cents gives 3.90.
	h.do(h.ana, wish.DeliverOrder{Order: order, Arrivals: []wish.ArticleArrival{{Code: "rye", Net: "3.90", WithTax: true}}})
	ana.shows("3.90", ana.sale(x).Due)
}

func TestCancelledDayLeavesTheTaxOfAPrepayment(t *testing.T) {
	tier.Long(t)
	h, ana, bo := newShopHost(t)
	order := h.openRyeOrder()
	h.do(h.ana, wish.SetTax{Rates: []string{"10"}, From: "2020-01-01"})
	h.do(h.ana, wish.EditCatalogueArticle{Supplier: "Mill", Article: "rye", CatalogueFields: wish.CatalogueFields{Tax: new("10")}})
	h.do(h.ana, wish.PaySale{Sale: h.do(h.ana, sellOne("Rye")), Date: "2020-12-29"})
	bo.confirmAll(ana)
	h.do(h.ana, wish.CancelOrder{Order: order})
	h.do(h.ana, wish.EditCatalogueArticle{Supplier: "Mill", Article: "rye", CatalogueFields: wish.CatalogueFields{Tax: new("0")}})
	ana.shows("0.15", askBank(ana, api.TaxReportRoute, api.TaxReportRequest{From: "2020-12-01", Until: "2020-12-31"}).Due)
}

func TestMistakenPaymentAfterARefundHasNoTax(t *testing.T) {
	tier.Long(t)
	h, ana, bo := newShopHost(t)
	h.openRyeOrder()
	h.do(h.ana, wish.SetTax{Rates: []string{"10"}, From: "2020-01-01"})
	x := h.do(h.ana, sellOne("Rye"))
	h.do(h.ana, wish.RepriceSale{Sale: x, Amount: "7", For: "10%"})
	for _, cmd := range []wish.Command{
		wish.PaySale{Sale: x, Date: h.ana.Now().AddDate(0, 0, -2).Format("2006-01-02")},
		wish.CloseSale{Sale: x, Cancel: true}, wish.PaySale{Sale: x, Refund: true}, wish.PaySale{Sale: x, Amount: "7"},
	} {
		h.do(h.ana, cmd)
		if _, paid := cmd.(wish.PaySale); paid {
			bo.confirmAll(ana)
			nodetest.AwaitSame(h.ana, h.bo)
		}
	}
	ana.shows("0.00", askBank(ana, api.TaxReportRoute, api.TaxReportRequest{Until: "2099-12-31"}).Due)
}

func TestRefundOfAMembersGoodsLowersTheirRate(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	k.do(wish.SetTax{Rates: []string{"10", "0"}, From: "2020-01-01"})
	list := "code,name,gross price,tax\ncr,Croissant,2.20 euro,10\nloaf,Loaf,3 euro,0\n"
	k.do(wish.ImportCatalogue{SupplierFile: wish.SupplierFile{Supplier: "Mill", File: []byte(list)}})
	k.do(wish.SetOwnGoods{Supplier: "Mill", Own: true})
	id := k.do(wish.OpenOrder{SupplierFile: wish.SupplierFile{Supplier: "Mill"}, Title: "Friday"})
	k.do(wish.FillBasket{Order: id, Lines: []wish.BasketLine{{Code: "cr", Count: "2"}, {Code: "loaf", Count: "2"}}})
	k.do(wish.CloseOrder{Order: id})
	k.do(wish.DeliverOrder{Order: id})
	k.do(wish.SettleOrder{Order: id})
	report := func() []any {
		r := askBank(k.ana, api.TaxReportRoute, api.TaxReportRequest{From: "2020-01-01", Until: "2099-12-31"})
		return []any{r.Due, len(r.Unrated)}
	}
	k.wantBilled("before", report(), "[0.40 0]")
	k.do(wish.RefundOrder{Order: id, Who: "Ana", Code: "cr", Count: "1"})
	k.do(wish.RefundOrder{Order: id, Who: "Ana", Code: "loaf", Count: "1"})
	k.wantBilled("after the refunds", report(), "[0.20 0]")
	k.do(wish.RefundOrder{Order: id, Who: "Ana", Code: "cr", Undo: true})
	for debt := range k.ana.See().State.Orders.UnpaidDebts(k.ana.See().Me.ID) {
		k.do(wish.AcceptDebt{Debt: debt.ID.String()})
	}
	k.wantBilled("after one is taken back", report(), "[0.40 0]")
}

func TestShortBakeLeavesTheTaxOfAnEarlierPayment(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	k.do(wish.SetTax{Rates: []string{"10"}, From: "2020-01-01"})
	list := wish.SupplierFile{Supplier: "Mill", File: []byte("code,name,gross price,tax\nbun,Bun,2.20 euro,10\n")}
	k.do(wish.ImportCatalogue{SupplierFile: list})
	k.do(wish.SetOwnGoods{Supplier: "Mill", Own: true})
	nodetest.Decide([]string{"storefront:supplier=Mill"}, k.ana.House, k.bo.House)
	id := k.do(wish.OpenOrder{SupplierFile: wish.SupplierFile{Supplier: "Mill"}, Title: "Friday"})
	cafe := k.do(wish.OpenSale{Items: []desk.SaleItem{{Product: "Bun", Quantity: 20}}})
	k.do(wish.EnterBankLine{Account: "Current", Amount: "44", Other: cafe, Day: "2020-03-30"})
	k.countersign()
	k.do(wish.CloseOrder{Order: id})
	k.do(wish.DeliverOrder{Order: id, Arrivals: []wish.ArticleArrival{{Code: "bun", Quantity: "5"}}})
	k.do(wish.HandOver{Sales: []string{cafe}})
	k.do(wish.PaySale{Sale: cafe, Account: "Current", Refund: true})
	k.countersign()
	for _, basis := range []string{"invoice", "payment"} {
		filed := askBank(k.ana, api.TaxReportRoute, api.TaxReportRequest{From: "2020-01-01", Until: "2020-03-31", Basis: basis})
		later := askBank(k.ana, api.TaxReportRoute, api.TaxReportRequest{From: "2020-04-01", Until: "2099-12-31", Basis: basis})
		k.wantBilled("by "+basis, []string{filed.Due, later.Due}, "[4.00 -3.00]")
	}
}

func TestDiscountOnALineSurvivesTheDelivery(t *testing.T) {
	k, id := newBakery(t)
	sold := k.do(sellOne("Rye"))
	k.do(wish.RepriceSale{Sale: sold, Amount: "1", For: "Rye"})
	k.do(wish.CloseOrder{Order: id})
	k.do(wish.DeliverOrder{Order: id, Arrivals: []wish.ArticleArrival{{Code: "rye", Quantity: "1"}}})
	k.do(wish.CloseSale{Sale: sold})
	x, _ := desk.FindSale(k.ana.See().State, sold)
	k.wantBilled("the amount", x.Amount, "100")
}
