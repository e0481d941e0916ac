package allapi_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/banking"
	"coop/node/service/billing"
	"coop/node/service/debts"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/service/tax"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/ordersapi"
)

func (k bookkeeping) receiveAs(day, amount string, categories ...string) {
	k.do(banking.EnterBankLine{Account: "Current", Amount: strings.TrimPrefix(amount, "-"), Out: amount[0] == '-',
		Other: "treasury", Day: day,
		EntryPurpose: banking.EntryPurpose{Categories: &categories}})
}

func TestTaxPutsEachPartOnItsSide(t *testing.T) {
	k := newBilling(t)
	k.receiveAs("2024-02-05", "119", "equipment", "19%")
	k.receiveAs("2024-03-05", "214.20", "sales", "rent=-23.80", "19%")
	k.receiveAs("2024-04-05", "149.70", "sales", "equipment=20 +0%", "dues=10.70+7%", "19%")
	k.wantBilled("a sold asset", k.taxOf("2024-02", "payment"), "[{19 100.00 19.00 119.00}] []")
	k.wantBilled("less a fee", k.taxOf("2024-03", "payment"), "[{19 200.00 38.00 238.00}] [{19 20.00 3.80 23.80}]")
	k.wantBilled("own rates", k.taxOf("2024-04", "payment"), "[{7 10.00 0.70 10.70} {19 100.00 19.00 119.00}] []")
	r := askBank(k.ana, booksapi.TaxSalesRoute, booksapi.YearReportRequest{Year: "2024"})
	k.wantBilled("the year", []any{r.Rates, r.Other}, "[[{7 10.00 0.70 10.70} {19 300.00 57.00 357.00}] 0.00]")
}

func TestCorrectionKeepsTheTaxOrTheCategories(t *testing.T) {
	k := newBilling(t)
	k.receiveAs("2024-02-05", "4760", "sales", "19%")
	for _, c := range []struct {
		typed []string
		want  string
	}{
		{[]string{"dues"}, "[4000.00 760.00]"},
		{[]string{"sales", "dues=119"}, "[3900.00 100.00 760.00]"},
		{[]string{"0%"}, "[4641.00 119.00 0.00]"},
		{[]string{"dues"}, "[4760.00 0.00]"},
		{[]string{"%"}, "[4760.00]"},
		{[]string{"sales", "19%=19", "7%=7"}, "[4734.00 19.00 7.00]"},
		{[]string{"dues"}, "[4734.00 19.00 7.00]"},
		{[]string{"7%"}, "[4448.60 311.40]"},
	} {
		id := k.entryOn("2024-02-05")
		k.do(banking.CorrectBookEntry{Entry: id, EntryPurpose: banking.EntryPurpose{Categories: &c.typed}})
		var amounts []string
		for _, p := range askBank(k.ana, booksapi.BookEntryRoute, api.IDRequest{ID: id}).Categories {
			amounts = append(amounts, p.Amount)
		}
		k.wantBilled(c.typed[0], amounts, c.want)
	}
}

func TestTaxListsIncomeUntilItHasARate(t *testing.T) {
	k := newBilling(t)
	k.receiveAs("2024-02-05", "100", "dues")
	q := booksapi.TaxReportRequest{From: "2024-02-01", Until: "2024-02-29"}
	unrated := askBank(k.ana, booksapi.TaxReportRoute, q).Unrated
	if len(unrated) != 1 || unrated[0].Amount != "100.00" {
		t.Fatalf("without a rate: %v", unrated)
	}
	id := k.ana.Does(unrated[0].Offers[0].Entry)
	k.wantBilled("offers while it waits", askBank(k.ana, booksapi.TaxReportRoute, q).Unrated[0].Offers, "[]")
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.bo.Does(banking.ReviewBookEntry{ID: id.String()})
	k.countersign()
	k.wantBilled("the tax", k.taxOf("2024-02", "invoice"), "[{19 84.03 15.97 100.00}] []")
	k.wantBilled("what is left", askBank(k.ana, booksapi.TaxReportRoute, q).Unrated, "[]")
}

func TestTaxFollowsASaleOnCreditWithASurcharge(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, bo := newShopHost(t)
	order := h.openRyeOrder()
	h.do(h.ana, tax.SetTax{Rates: []string{"25"}, From: "2020-01-01"})
	h.do(h.ana, orders.EditCatalogueArticle{Supplier: "Mill", Article: "rye",
		CatalogueFields: orders.CatalogueFields{Tax: new("25")}})
	x := h.do(h.ana, sellOne("Rye"))
	h.do(h.ana, orders.CloseOrder{Order: order})
	h.do(h.ana, orders.DeliverOrder{Order: order})
	h.do(h.ana, sales.RepriceSale{Sale: x, Amount: "5"})
	h.do(h.ana, sales.CloseSale{Sale: x})
	due := func(basis string) string {
		nodetest.AwaitSame(h.ana, h.bo)
		r := askBank(ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{Until: "2099-12-31", Basis: basis})
		ana.shows("0", len(r.Unrated))
		return r.Due
	}
	ana.shows("1.00 0.00", due("invoice"), due("payment"))
	h.do(h.ana, sales.PaySale{Sale: x})
	bo.confirmAll(ana)
	ana.shows("1.00 1.00", due("invoice"), due("payment"))
	r := askBank(ana, ordersapi.SaleRoute, api.IDRequest{ID: x}).Receipt
	ana.shows("S-1 [{25 4.00 1.00 5.00}]", r.Number, r.Taxes)
}

func TestCashIsRoundedToTheSmallestCoin(t *testing.T) {
	c, ana, _ := newSellers(t)
	c.decide("outside:Till,cash")
	x := c.do(c.ana, sellOne("oil"))
	c.do(c.ana, sales.RepriceSale{Sale: x, Amount: "4.46"})
	ana.Refuses(sales.HandOver{Sales: []string{x}, Cash: true, Coin: "50"}, "sale/coin")
	c.do(c.ana, sales.HandOver{Sales: []string{x}, Cash: true, Coin: "0.50"})
	ana.shows("4.50 4.50", ana.sale(x).Amount, ana.sale(x).Waiting)
}

func TestTaxByPaymentDatesSpareMoney(t *testing.T) {
	k := newBilling(t)
	issue := func(day string) string {
		cmd := extraInvoice("100")
		cmd.Day = day
		return k.do(cmd)
	}
	first, once := issue("2024-03-01"), "[{19 100.00 19.00 119.00}] []"
	pay := func(day string) {
		k.do(banking.EnterBankLine{Account: "Current", Amount: "119", Other: first, Day: day})
	}
	pay("2024-03-10")
	pay("2024-04-29") // a standing order keeps its text
	r := askBank(k.ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{From: "2024-04-01", Basis: "payment"})
	k.wantBilled("the warning", r.Warnings[0].Code, "tax/prepaid")
	issue("2024-05-05")
	pay("2024-05-29")
	issue("2024-06-05")
	for month, want := range map[string]string{"03": once, "04": once, "05": once, "06": "[] []"} {
		k.wantBilled(month, k.taxOf("2024-"+month, "payment"), want)
	}
	issue("2024-07-30")
	k.do(billing.CreditInvoice{Invoice: first, Amount: "11.90", Day: "2024-08-05"})
	k.wantBilled("the month before a credit note", k.taxOf("2024-07", "payment"), "[] []")
}

func TestRefundForAnAssetIsNoSale(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	k.receiveAs("2024-02-05", "-119", "equipment", "19%")
	k.receiveAs("2024-03-05", "119", "equipment", "19%")
	k.receiveAs("2024-04-05", "119", "equipment", "19%")
	k.wantBilled("the refund", k.taxOf("2024-03", "payment"), "[] [{19 -100.00 -19.00 -119.00}]")
	k.wantBilled("a sale", k.taxOf("2024-04", "payment"), "[{19 100.00 19.00 119.00}] []")
}

func TestYearHasExactlyTheIncomeThatLacksItsTax(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	k.receiveAs("2024-02-05", "100", "dues")
	k.receiveAs("2024-05-05", "200", "dues")
	q := booksapi.TaxReportRequest{From: "2024-01-01", Until: "2024-03-31"}
	id := k.ana.Does(askBank(k.ana, booksapi.TaxReportRoute, q).Unrated[0].Offers[0].Entry)
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.bo.Does(banking.ReviewBookEntry{ID: id.String()})
	k.countersign()
	q.Until = "2024-12-31"
	k.wantBilled("what is left", askBank(k.ana, booksapi.TaxReportRoute, q).Unrated[0].Amount, "200.00")
	gaps := askBank(k.ana, booksapi.YearRoute, booksapi.YearRequest{Year: "2024"}).Missing
	k.wantBilled("a reminder", slices.ContainsFunc(gaps, func(g booksapi.YearGap) bool { return g.Kind == "tax" }), "true")
}

func TestTaxByPaymentFollowsASuppliersCreditNote(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	nodetest.Decide([]string{"bylaw:spending-allowance/euro=1000"}, k.ana.House, k.bo.House)
	cmd := orders.BookInvoice{Party: "Power", New: true, Unit: "euro", Number: new("R-2001"), Total: "119", Day: "2024-07-02",
		Category: new("rent"), Tax: new("19")}
	id := k.do(cmd)
	doubt := func(row string, choice booksapi.BankChoice) *api.Localized {
		choice.Line = 1
		return askBank(k.ana, booksapi.BankImportRoute, booksapi.BankImportRequest{DryRun: true, Account: "Current", Layout: keepSigns,
			Assign: []booksapi.BankChoice{choice}, File: []byte("Date,Amount,Name,Description\n" + row)}).Lines[0].Doubt
	}
	wantSaid(t, doubt("2024-07-03,-50.00,Power,R-2001 first part", booksapi.BankChoice{Category: "rent"}), "doubt/unpaid")
	cmd.Number, cmd.Total, cmd.Day = new("G-1"), "-23.80", "2024-07-09"
	k.do(cmd)
	k.do(banking.EnterBankLine{Account: "Current", Amount: "95.20", Out: true, Other: id, Day: "2024-10-05"})
	k.wantBilled("October", k.taxOf("2024-10", "payment"), "[] [{19 80.00 15.20 95.20}]")

	cmd.Party, cmd.Total = "Water", "119"
	k.do(banking.EnterBankLine{Account: "Current", Amount: "119", Out: true, Other: k.do(cmd), Day: "2024-11-05"})
	wantSaid(t, doubt("2024-12-03,3.00,Water,Back", booksapi.BankChoice{Other: "Water"}), "doubt/refund")
}

func TestTaxIgnoresAccrualsAndCountsAnInvoicedPayment(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	id := k.ana.Does(banking.AddBookEntry{Amount: "400", Unit: "euro", From: "accruals", To: "sales", Day: "2024-12-31"})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.bo.Does(banking.ReviewBookEntry{ID: id.String()})
	due := k.do(orders.BookInvoice{Party: "Revenue", New: true, Unit: "euro", Total: "190", Day: "2024-10-01",
		Category: new("tax.office")})
	k.do(banking.EnterBankLine{Account: "Current", Amount: "190", Out: true, Other: due, Day: "2024-10-05"})
	r := askBank(k.ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{From: "2024-10-01", Until: "2024-12-31"})
	k.wantBilled("without a rate, and paid", []any{r.Unrated, r.Paid}, "[[] 190.00]")
}

func TestCreditNoteFromElsewhereReducesItsInvoice(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	nodetest.Decide([]string{"bylaw:spending-allowance/euro=10000"}, k.ana.House, k.bo.House)
	for party, issued := range map[string]bool{"Store": true, "Mill": false} {
		enter := func(number, total, tax, reduces string) string {
			return k.do(orders.BookInvoice{Issued: issued, Party: party, New: true, Unit: "euro", Number: &number, Total: total,
				Day: "2024-07-02", Category: new(map[bool]string{true: "sales", false: "rent"}[issued]), Tax: &tax, Reduces: &reduces})
		}
		first, second := enter("A-1", "300", "", ""), enter("A-2", "595", "19", "")
		due := func() []string {
			show := func(id string) string {
				return askBank(k.ana, booksapi.InvoiceRoute, api.IDRequest{ID: id}).Payment.Due
			}
			return []string{show(first), show(second)}
		}
		note := enter("C-1", "-119", "19", "a-2")
		k.do(orders.BookInvoice{Corrects: note, Total: "-238"})
		k.wantBilled("with the note", due(), "[300.00 357.00]")
		r := askBank(k.ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{From: "2024-07-01", Until: "2024-07-31", Basis: "payment"})
		k.wantBilled("tax by payment", []any{r.Due, r.Unrated}, "[0.00 []]")
		k.ana.Refuses(orders.BookInvoice{Corrects: note, Reduces: new("C-1")}, "invoice/reduces")
		k.do(orders.BookInvoice{Corrects: note, Reduces: &first})
		k.wantBilled("for the other", due(), "[62.00 595.00]")
		k.do(orders.WithdrawInvoice{Invoice: note})
		k.wantBilled("without it", due(), "[300.00 595.00]")
		made, err := k.ana.client.Do(t.Context(), orders.BookInvoice{Issued: issued, Party: party, Number: new("C-2"), Total: "-5"})
		if err != nil || len(made.Warnings) != 1 || made.Warnings[0].Code != "invoice/unnamed" {
			t.Errorf("a note without its invoice gave %v, %v", made.Warnings, err)
		}
	}
}

func TestCreditNoteFollowsItsInvoice(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	nodetest.Decide([]string{"fund:Roof,2 euro,Tiles"}, k.ana.House, k.bo.House)
	id := k.do(orders.BookInvoice{Party: "Mill", New: true, Unit: "euro", Total: "59.50", Fund: "Roof", Category: new("rent"),
		Tax: new("19")})
	note := askBank(k.ana, booksapi.InvoiceRoute, api.IDRequest{ID: k.do(orders.BookInvoice{Party: "Mill", Total: "-11.90", Reduces: &id})})
	k.wantBilled("the note", []any{note.Fund.Name, note.Category.Code, note.Taxes}, "[Roof rent [{19 -10.00 -1.90 -11.90}]]")
}

func TestTaxLeavesTheFundThatEarnedIt(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	nodetest.Decide([]string{"fund:Seeder,2 euro,Repairs"}, k.ana.House, k.bo.House)
	k.do(banking.EnterBankLine{Account: "Current", Amount: "119", Other: "Seeder", Day: "2024-07-02",
		EntryPurpose: banking.EntryPurpose{Categories: &[]string{"services"}}})
	unrated := func() []booksapi.UnratedIncome {
		return askBank(k.ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{From: "2024-07-01", Until: "2024-07-31"}).Unrated
	}
	u := unrated()[0]
	entry := u.Offers[0].Entry
	k.wantBilled("the offer", []any{u.Fund.Name, entry.Amount, entry.Fund == u.Fund.ID.String()}, "[Seeder 19.00 true]")
	k.bo.Does(banking.ReviewBookEntry{ID: k.do(entry)})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.wantBilled("what is left", unrated(), "[]")
}

func TestRefundOfADoublePaymentLeavesTheFiledQuarter(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	issue := func(day string) {
		cmd := extraInvoice("100")
		cmd.Day = day
		k.do(cmd)
	}
	pay := func(day string, out bool) {
		k.do(banking.EnterBankLine{Account: "Current", Amount: "119", Out: out, Other: "Elm", Day: day})
	}
	quarters := func() (all []string) {
		for _, q := range [][2]string{{"2024-07-01", "2024-09-30"}, {"2024-10-01", "2024-12-31"}, {"2025-01-01", "2025-03-31"}} {
			all = append(all, askBank(k.ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{From: q[0], Until: q[1], Basis: "payment"}).Due)
		}
		return all
	}
	issue("2024-09-01")
	pay("2024-09-18", false)
	pay("2024-09-21", false)
	issue("2024-10-02")
	k.wantBilled("as filed", quarters(), "[38.00 0.00 0.00]")
	pay("2024-11-05", true)
	k.wantBilled("after the refund", quarters(), "[38.00 -19.00 0.00]")
	pay("2025-01-10", false)
	k.wantBilled("once it is paid", quarters(), "[38.00 -19.00 19.00]")
}

func TestInvoiceStaysBookedWhileItsNewFundIsReviewed(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	nodetest.Decide([]string{"fund:Seeder,2 euro,Repairs"}, k.ana.House, k.bo.House)
	id := k.do(orders.BookInvoice{Party: "Mill", New: true, Unit: "euro", Total: "400", Day: "2024-07-02", Category: new("repairs")})
	k.approveCosts()
	k.do(orders.BookInvoice{Corrects: id, Fund: "Seeder"})
	k.wantBilled("the surplus", askBank(k.ana, booksapi.YearReportRoute, booksapi.YearReportRequest{Year: "2024"}).Surplus.Amount, "-400.00")
	waiting := nodetest.Ask(k.bo.House, func(v *view.View) (sum int64) {
		for c := range v.State.Allowances.Unreviewed() {
			sum += c.Amount
		}
		return sum
	})
	k.wantBilled("what awaits a review", waiting, "40000")
}

func TestPaymentThatIsEnteredAfterALaterCreditNoteKeepsItsQuarter(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	for _, c := range []struct {
		credit, later string
		imported      bool
	}{{"1.19", "-0.19", false}, {"1.19", "-0.19", true}, {"11.90", "-1.90", false}, {"11.90", "-1.90", true}} {
		k := newBilling(t)
		cmd := extraInvoice("10")
		cmd.Day = "2024-09-10"
		id := k.do(cmd)
		k.do(billing.CreditInvoice{Invoice: id, Amount: c.credit, Day: "2024-10-05"})
		if c.imported {
			v, _ := debts.FindInvoice(k.ana.See().State, id)
			k.importLine("2024-09-29,11.90,Elm,"+v.Number+",", "")
		} else {
			k.do(banking.EnterBankLine{Account: "Current", Amount: "11.90", Other: "Elm", Day: "2024-09-29"})
		}
		due := func(from, until string) string {
			return askBank(k.ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{From: from, Until: until, Basis: "payment"}).Due
		}
		k.wantBilled(fmt.Sprint(c), []string{due("2024-07-01", "2024-09-30"), due("2024-10-01", "2024-12-31")},
			"[1.90 "+c.later+"]")
	}
}

func TestTaxTellsZeroRatedFromUnrated(t *testing.T) {
	k := newBilling(t)
	k.receiveAs("2024-02-05", "900", "sales", "0%")
	k.receiveAs("2024-02-06", "50", "sales", "%")
	for _, cmd := range []orders.BookInvoice{
		{Party: "Mill", Category: new("goods")}, {Party: "School", Category: new("sales"), Issued: true},
	} {
		cmd.New, cmd.Total, cmd.Day, cmd.Tax, cmd.Number = true, "30 euro", "2024-02-07", new("0"), new("1")
		k.do(cmd)
	}
	k.wantBilled("the month", k.taxOf("2024-02", "invoice"), "[{0 930.00 0.00 930.00}] [{0 30.00 0.00 30.00}]")
	r := askBank(k.ana, booksapi.TaxSalesRoute, booksapi.YearReportRequest{Year: "2024"})
	k.wantBilled("the year", []any{r.Rates, r.Other}, "[[{0 930.00 0.00 930.00}] 50.00]")
}

func TestFeeLowersNoTakingsOfMixedRates(t *testing.T) {
	k := newBilling(t)
	k.receiveAs("2024-02-05", "1099", "sales", "bank-fees=-20", "19%=19")
	k.wantBilled("the month", k.taxOf("2024-02", "invoice"),
		"[{0 1000.00 0.00 1000.00} {19 100.00 19.00 119.00}] [{0 20.00 0.00 20.00}]")
}

func TestPartialRefundForAnAssetIsNoSale(t *testing.T) {
	k := newBilling(t)
	k.receiveAs("2024-02-05", "-1190", "equipment", "19%")
	k.receiveAs("2024-02-10", "119", "equipment", "19%")
	k.wantBilled("the month", k.taxOf("2024-02", "invoice"), "[] [{19 900.00 171.00 1071.00}]")
	wantSaid(t, askBank(k.ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{From: "2024-02-01"}).Warnings[0], "tax/part-refund")
}

func TestTakingsStateTheirTaxInAnyWay(t *testing.T) {
	k := newBilling(t)
	for month, tax := range map[string][]string{
		"02": {"19%"}, "03": {"19%=19"}, "04": {"tax.19=19", "0%"}, "05": {"tax.19=19", "%"},
	} {
		k.receiveAs("2024-"+month+"-05", "117", append([]string{"sales", "bank-fees=-2"}, tax...)...)
		k.wantBilled(month, k.taxOf("2024-"+month, "invoice"), "[{19 100.00 19.00 119.00}] [{0 2.00 0.00 2.00}]")
	}
	gross := banking.EnterBankLine{Account: "Current", Amount: "200", Other: "treasury"}
	gross.Categories = &[]string{"sales", "tax.19=119"}
	k.ana.Refuses(gross, "tax/too-much")
}

func TestTaxedMoneyForAnAssetIsQuestioned(t *testing.T) {
	k := newBilling(t)
	sold := banking.EnterBankLine{Account: "Current", Amount: "119", Other: "treasury"}
	sold.Categories = &[]string{"equipment", "19%"}
	made, err := k.ana.client.Do(t.Context(), sold)
	if err != nil {
		t.Fatal(err)
	}
	wantSaid(t, made.Warnings[0], "tax/asset-sale")
}

func TestRecoveredDebtIsTaxedWhenItIsPaid(t *testing.T) {
	k := newBilling(t)
	lost := k.do(billing.CreditInvoice{Invoice: k.do(extraInvoice("10")), WriteOff: true, Day: "2024-05-02"})
	k.do(banking.EnterBankLine{Account: "Current", Amount: "11.90", Other: "Elm", Day: "2024-07-02"})
	k.do(orders.WithdrawInvoice{Invoice: lost})
	k.wantBilled("May", k.taxOf("2024-05", "invoice"), "[{19 -10.00 -1.90 -11.90}] []")
	k.wantBilled("July", k.taxOf("2024-07", "invoice"), "[{19 10.00 1.90 11.90}] []")
}

func TestImportTaxesSalesBeforeTheirFee(t *testing.T) {
	k := newBilling(t)
	q := booksapi.BankImportRequest{Account: "Current", Assign: []booksapi.BankChoice{{Line: 1, Category: "sales+19%"}, {Line: 2, Other: "Ana"}},
		File: []byte("Date,Name,Gross,Fee,Net\n2024-02-13,Market,119.00,-2.00,117.00\n2024-02-14,Ana,10.00,-1.00,9.00\n")}
	q.Layout.Signs = "keep"
	wantSaid(t, askBank(k.ana, booksapi.BankImportRoute, q).Lines[1].Doubt, "doubt/fee")
	k.countersign()
	k.wantBilled("the month", k.taxOf("2024-02", "invoice"), "[{19 100.00 19.00 119.00}] [{0 2.00 0.00 2.00}]")
}

func TestWithholdingsAndDepositsBearNoTax(t *testing.T) {
	k := newBilling(t)
	const want = "[] [{19 200.00 38.00 238.00}]"
	k.receiveAs("2024-02-05", "-192", "rent", "accruals=-46", "19%")
	k.receiveAs("2024-03-05", "-288", "rent", "deposits-paid=50", "19%")
	k.do(orders.BookInvoice{Party: "Hall", New: true, Unit: "euro", Total: "238", Day: "2024-04-05", Number: new("7"),
		Category: new("rent"), Tax: new("19")})
	k.do(orders.BookInvoice{Party: "Hall", Total: "-46", Day: "2024-04-06", Reduces: new("7"), Category: new("accruals")})
	k.approveCosts()
	for _, month := range []string{"2024-02", "2024-03", "2024-04"} {
		k.wantBilled(month, k.taxOf(month, "invoice"), want)
	}
}
