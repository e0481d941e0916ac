package allapi_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/banking"
	"coop/node/service/billing"
	"coop/node/service/orders"
	"coop/node/service/tax"
	"coop/node/service/work"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/api/ordersapi"
)

// newBilling returns a co-op with two treasurers, two tax rates and the client Elm, who pays 30 an hour.
func newBilling(t *testing.T) bookkeeping {
	ana, bo := newBankers(t)
	k := bookkeeping{ana, bo}
	nodetest.Decide([]string{"outside:Till,cash", "office:Bo,treasurer", "bylaw:spending-allowance/euro=100"},
		ana.House, bo.House)
	ana.Does(work.SaveClient{Client: "Elm", New: true, Rate: "30 euro", Address: new("2 Elm Road")})
	ana.Refuses(extraInvoice("1"), "billing/no-address")
	ana.Does(billing.SetUpBilling{Address: new("1 Mill Lane"), Next: new("R-8")})
	ana.Does(tax.SetTax{Rates: []string{"19", "7"}, From: "2024-01-01"})
	ana.Refuses(extraInvoice("1"), "billing/no-tax-number")
	k.do(billing.SetUpBilling{TaxNumber: new("DE123456789")})
	return k
}

func extraInvoice(price string) billing.IssueInvoice {
	return billing.IssueInvoice{Client: "Elm", Extra: true, Day: "2024-03-01", Lines: []billing.InvoiceLine{
		{Text: "Windows", Price: price},
	}}
}

func (k bookkeeping) workForElm(hours, day string) string {
	return k.do(work.AddHours{Hours: hours, Day: day, Who: "Bo", Client: "Elm"})
}

func (k bookkeeping) printed(invoice string) booksapi.ClientInvoice {
	k.ana.t.Helper()
	return askBank(k.ana, booksapi.ClientInvoiceRoute, api.IDRequest{ID: invoice})
}

func (k bookkeeping) wantBilled(what string, got any, want string) {
	if k.ana.t.Helper(); fmt.Sprint(got) != want {
		k.ana.t.Errorf("%s:\n got %v\nwant %s", what, got, want)
	}
}

func (k bookkeeping) draftTotal(through string) string {
	return askBank(k.ana, booksapi.InvoiceDraftRoute, billing.IssueInvoice{Client: "Elm", Through: through}).Total
}

func (k bookkeeping) taxOf(month, basis string) string {
	first, _ := time.Parse("2006-01", month)
	last := first.AddDate(0, 1, -1).Format(time.DateOnly)
	r := askBank(k.ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{From: month + "-01", Until: last, Basis: basis})
	return fmt.Sprint(r.Sales, r.Purchases)
}

func (k bookkeeping) approveCosts() {
	for c := range k.bo.See().State.Allowances.Unreviewed() {
		k.bo.Does(orders.ApproveCosts{Costs: []string{c.ID.String()}})
	}
	k.countersign()
}

func (k bookkeeping) overdue() (all []string) {
	for _, o := range askBank(k.ana, booksapi.OverdueRoute, api.Nothing{}).Invoices {
		if all = append(all, o.Number+" "+o.Left); o.Assumed {
			all = append(all, "assumed")
		}
	}
	return all
}

func TestBillingRoundsEachLineOnceAndTaxByRate(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	k := newBilling(t)
	k.do(work.SaveClient{Client: "Elm", Rate: "28.55", From: "2024-02-10"})
	for _, day := range []string{"2023-12-31", "2024-02-09", "2024-02-10", "2024-02-11"} {
		k.workForElm("0:10", day)
	}
	cent := billing.InvoiceLine{Text: "Bag", Quantity: "0.5", Price: "0.13", Tax: "7"}
	cmd := billing.IssueInvoice{Client: "Elm", Through: "2024-02", Lines: []billing.InvoiceLine{cent, cent}}
	draft := askBank(k.ana, booksapi.InvoiceDraftRoute, cmd)
	k.wantBilled("the warning", draft.Warnings[0].Code, "billing/two-years")
	k.wantBilled("the taxes", draft.Taxes, "[{0 5.00 0.00 5.00} {7 0.14 0.01 0.15} {19 14.52 2.76 17.28}]")
	k.do(billing.SetBillingTerms{Client: "Elm", Inclusive: new(true)})
	k.ana.Refuses(billing.IssueInvoice{Client: "Elm", Through: "2024-02", Seen: draft.Digest.String()}, "billing/draft-changed")
	in := k.printed(k.do(cmd))
	k.wantBilled("the included taxes", in.Taxes, "[{0 5.00 0.00 5.00} {7 0.13 0.01 0.14} {19 12.20 2.32 14.52}]")
	k.wantBilled("the end of the code", strings.Split(in.PayTo.Code, "\n")[7:], "[EUR19.66   R-8]")
}

func TestBillingNeverChangesANumberedInvoice(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	k := newBilling(t)
	entry := k.workForElm("3", "2024-02-05")
	id := k.do(billing.IssueInvoice{Client: "Elm"})
	was, _ := json.Marshal(k.printed("R-8"))
	k.ana.Refuses(billing.IssueInvoice{Client: "Elm"}, "billing/nothing")
	k.ana.Refuses(orders.WithdrawInvoice{Invoice: id}, "billing/final")
	k.ana.Refuses(orders.BookInvoice{Corrects: id, Total: "1"}, "billing/final")
	k.do(work.SaveClient{Client: "Elm", Rate: "50", Address: new("Elsewhere")})
	k.do(billing.SetUpBilling{Address: new("Moved")})
	k.do(tax.SetTax{Rates: []string{"20"}})
	k.do(work.CorrectHours{Entry: entry, Hours: "2"})
	is, _ := json.Marshal(k.printed(id))
	k.wantBilled("the invoice", string(is), string(was))
	credit := k.printed(k.do(billing.IssueInvoice{Client: "Elm"}))
	k.wantBilled("the hour, as it was charged", credit.Total+" "+credit.Corrects.Number, "-35.70 R-8")
	k.do(billing.CreditInvoice{Invoice: "R-8", Rebill: true})
	k.approveCosts()
	k.wantBilled("two hours at the new rates", k.draftTotal(""), "120.00")
}

func TestBillingApartLeavesNoGapAndBillsNothingTwice(t *testing.T) {
	k := newBilling(t)
	k.do(work.SaveClient{Client: "Oak", New: true, Rate: "10 euro"})
	k.do(work.AddHours{Hours: "1", Day: "2024-02-05", Who: "Bo", Client: "Oak"})
	k.bill("r 9", "5", "2024-01-01")
	k.ana.street.Part(k.bo.House)
	twice, other := k.bo.Does(extraInvoice("10")), k.bo.Does(billing.IssueInvoice{Client: "Oak"})
	k.wantBilled("an unconfirmed number", askBank(k.bo, booksapi.ClientInvoiceRoute, api.IDRequest{ID: other.String()}).Number, "")
	first := k.ana.Does(extraInvoice("10"))
	k.ana.Does(work.AddHours{Hours: "2", Day: "2024-02-05", Who: "Bo", Client: "Oak"})
	k.ana.street.Meet(k.ana.House, k.bo.House)
	k.countersign()
	k.wantBilled("the numbers", k.printed(first.String()).Number+" "+k.printed(other.String()).Number, "R-8 R-10")
	problem, _ := k.bo.See().State.Problem(twice)
	k.wantBilled("the second invoice", problem.Reason.Code, "billing/billed-meanwhile")
	k.wantBilled("the concurrent hours", k.printed(k.do(billing.IssueInvoice{Client: "Oak"})).Net, "20.00")
}

func TestBillingCreditWaitsForASecondPerson(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	k := newBilling(t)
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Cleaning", Amount: "500", Per: "retainer", From: "2024-02"})
	k.workForElm("3", "2024-02-05")
	k.do(billing.IssueInvoices{Through: "2024-02", Day: "2024-03-01"})
	k.wantBilled("its date among what is unpaid", k.unpaid()[0].Day, "2024-03-01")
	k.ana.Refuses(billing.SetClientPrice{Client: "Elm", Text: "Cleaning", Amount: "400", From: "2024-02"}, "billing/month-billed")
	k.ana.Refuses(billing.CreditInvoice{Invoice: "R-8", Amount: "595.01"}, "billing/credit-range")
	k.ana.Refuses(billing.CreditInvoice{Invoice: "R-8", Amount: "1", Rebill: true}, "billing/frees-part")
	k.do(orders.WithdrawInvoice{Invoice: k.do(billing.CreditInvoice{Invoice: "R-8"})})
	credit := k.do(billing.CreditInvoice{Invoice: "R-8", Rebill: true})
	state := func() []any { return []any{k.printed(credit).Number, k.overdue(), k.draftTotal("2024-02")} }
	k.wantBilled("while it waits", state(), "[ [R-8 595.00] 0.00]")
	k.approveCosts()
	k.wantBilled("once it is approved", state(), "[R-9 [] 595.00]")
	waiver := k.do(billing.IssueInvoice{Client: "Elm", Through: "2024-02", Waive: true})
	k.wantBilled("after a waiver", k.printed(waiver).Number+k.draftTotal("2024-02"), "0.00")
	k.do(orders.WithdrawInvoice{Invoice: waiver})
	k.do(billing.SetClientPrice{Client: "Elm", Text: "cleaning", Amount: "600", From: "2024-03"})
	k.do(billing.SetClientPrice{Client: "Elm", Text: "cleaning", Amount: "0", From: "2024-04"})
	k.wantBilled("a fee that rose and ended", k.draftTotal("2024-06"), "1309.00")
}

func TestBillingCreditReducesItsOwnInvoice(t *testing.T) {
	k := newBilling(t)
	k.do(extraInvoice("100"))
	k.do(extraInvoice("100"))
	k.do(billing.CreditInvoice{Invoice: "R-9", Amount: "19", Day: "2024-03-02"})
	k.wantBilled("overdue", k.overdue(), "[R-8 119.00 R-9 100.00]")
	k.importLine("2024-03-20,100.00,Elm Holdings Ltd,Invoice R-9,", "")
	k.wantBilled("after the payment", k.overdue(), "[R-8 119.00]")
}

func TestTaxOfInstalmentsAndBadDebts(t *testing.T) {
	k := newBilling(t)
	cmd := extraInvoice("100")
	cmd.Lines = append(cmd.Lines, billing.InvoiceLine{Text: "Flowers", Price: "100", Tax: "7"})
	id := k.do(cmd)
	k.do(banking.EnterBankLine{Account: "Current", Amount: "169.50", Other: id, Day: "2024-04-02"})
	lost := k.do(billing.CreditInvoice{Invoice: id, WriteOff: true, Day: "2024-05-02"})
	k.wantBilled("March", k.taxOf("2024-03", "invoice"), "[{7 100.00 7.00 107.00} {19 100.00 19.00 119.00}] []")
	k.wantBilled("May", k.taxOf("2024-05", "invoice"), "[{7 -25.00 -1.75 -26.75} {19 -25.00 -4.75 -29.75}] []")
	k.wantBilled("April by payment", k.taxOf("2024-04", "payment"), "[{7 75.00 5.25 80.25} {19 75.00 14.25 89.25}] []")
	k.wantBilled("other months by payment", k.taxOf("2024-03", "payment")+k.taxOf("2024-05", "payment"), "[] [][] []")
	k.wantBilled("the surplus", askBank(k.ana, booksapi.YearReportRoute, booksapi.YearReportRequest{Year: "2024"}).Surplus.Amount, "150.00")
	k.do(orders.WithdrawInvoice{Invoice: lost})
	k.wantBilled("after undoing it", k.overdue(), "[R-8 56.50]")
}

func TestTaxOfPurchasesCountsOnce(t *testing.T) {
	k := newBilling(t)
	spend := func(amount string, categories ...string) banking.EnterBankLine {
		return banking.EnterBankLine{Account: "Current", Amount: amount, Out: true, Other: "treasury", Day: "2024-03-05",
			EntryPurpose: banking.EntryPurpose{Categories: &categories}}
	}
	id := k.do(orders.BookInvoice{Party: "Soap Ltd", New: true, Unit: "euro", Total: "53.50", Day: "2024-02-20",
		Category: new("goods"), Tax: new("7")})
	k.do(orders.BookInvoice{Corrects: id, Tax: new("19 %")})
	k.do(orders.BookInvoice{Corrects: id, Total: "238"})
	k.approveCosts()
	k.do(banking.EnterBankLine{Account: "Current", Amount: "238", Out: true, Other: id, Day: "2024-04-02"})
	k.do(spend("39.50", "office", "19%=3.80", "7%=0.70"))
	k.importLines(k.ana, booksapi.BankImportRequest{Assign: []booksapi.BankChoice{{Line: 1, Category: "rent+19%"}}},
		"2024-03-06,-119.00,Hall,Rent,\n")
	k.do(spend("10", "VAT"))
	for code, categories := range map[string][]string{
		"tax/no-category": {"19%"}, "tax/unknown-rate": {"rent", "16%"}, "tax/too-much": {"rent", "19%=9"},
		"tax/which-amount": {"rent", "19%", "7%"}, "tax/twice": {"VAT", "19%"},
	} {
		k.ana.Refuses(spend("11", categories...), code)
	}
	k.wantBilled("February", k.taxOf("2024-02", "invoice"), "[] [{19 200.00 38.00 238.00}]")
	k.wantBilled("April by payment", k.taxOf("2024-04", "payment"), "[] [{19 200.00 38.00 238.00}]")
	k.wantBilled("March", k.taxOf("2024-03", "invoice"), "[] [{0 5.00 0.00 5.00} {7 10.00 0.70 10.70} {19 120.00 22.80 142.80}]")
	r := askBank(k.ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{From: "2024-01-01"})
	k.wantBilled("due, paid and owed", []string{r.Due, r.Paid, r.Owed}, "[-61.50 10.00 -71.50]")
	k.wantBilled("spending", askBank(k.ana, booksapi.YearReportRoute, booksapi.YearReportRequest{Year: "2024"}).Spending.Amount, "335.00")
}

func TestBillingAgainKeepsTypedLines(t *testing.T) {
	k := newBilling(t)
	k.do(work.SaveClient{Client: "Elm", Rate: "42"})
	k.workForElm("16", "2023-11-05")
	cmd := billing.IssueInvoice{Client: "Elm", Through: "2023-11"}
	cmd.Lines = []billing.InvoiceLine{{Text: "Less deposit", Price: "-300"}}
	id := k.do(cmd)
	k.do(banking.EnterBankLine{Account: "Current", Amount: "372", Other: id})
	k.do(billing.CreditInvoice{Invoice: id, Rebill: true})
	k.approveCosts()
	k.wantBilled("the draft", k.draftTotal("2023-11"), "372.00")
	k.wantBilled("with the line typed again", askBank(k.ana, booksapi.InvoiceDraftRoute, cmd).Total, "372.00")
	k.do(billing.IssueInvoices{Through: "2023-11"})
	k.wantBilled("the new invoice and the next draft", k.printed("R-10").Total+" "+k.draftTotal(""), "372.00 0.00")
	k.do(extraInvoice("10"))
	calendar := askBank(k.ana, allapi.ICalRoute, api.Nothing{}).Calendar
	k.wantBilled("due dates in the calendar", strings.Count(calendar, "to Elm is due"), "1")
}

func TestBillingDeductsADepositWithAHigherRate(t *testing.T) {
	k := newBilling(t)
	in := k.printed(k.do(billing.IssueInvoice{Client: "Elm", Day: "2024-03-01", Lines: []billing.InvoiceLine{
		{Text: "Plants", Price: "200", Tax: "7"}, {Text: "Less deposit", Price: "-100", Tax: "19"},
	}}))
	k.wantBilled("the invoice", []string{in.Number, in.Tax, in.Total}, "[R-8 -5.00 95.00]")
	k.do(billing.CreditInvoice{Invoice: "R-8"})
	k.approveCosts()
	in = k.printed("R-8")
	k.wantBilled("what it asks for when cancelled", []any{in.Left, in.PayTo == nil}, "[0.00 true]")
}

func TestBillingNumbersAnInvoiceThatADepositCovers(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	for _, c := range []struct{ price, rate, taxes, owed string }{
		{"-120", "19", "[] []", "0.00"},
		{"-142.80", "0", "[{0 -142.80 0.00 -142.80} {19 120.00 22.80 142.80}] []", "22.80"},
	} {
		k := newBilling(t)
		k.workForElm("4", "2024-02-05")
		deposit := []billing.InvoiceLine{{Text: "Less deposit", Price: c.price, Tax: c.rate}}
		in := k.printed(k.do(billing.IssueInvoice{Client: "Elm", Day: "2024-03-01", Lines: deposit}))
		k.wantBilled("the invoice", []string{in.Kind, in.Number, in.Total}, "[invoice R-8 0.00]")
		k.ana.Refuses(billing.IssueInvoice{Client: "Elm"}, "billing/nothing")
		k.wantBilled("what is overdue", k.overdue(), "[]")
		k.wantBilled("the tax by date", k.taxOf("2024-03", "invoice"), c.taxes)
		k.wantBilled("the tax by payment", k.taxOf("2024-03", "payment"), c.taxes)
		k.wantBilled("the tax in the books", askBank(k.ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{}).Owed, c.owed)

		k.ana.Refuses(billing.CreditInvoice{Invoice: "R-8", Amount: "1"}, "billing/zero-whole")
		note := k.printed(k.do(billing.CreditInvoice{Invoice: "R-8", Rebill: true, Day: "2024-03-02"}))
		k.wantBilled("the credit note", []string{note.Kind, note.Number, note.Total}, "[credit-note R-9 0.00]")
		k.wantBilled("the tax after it", askBank(k.ana, booksapi.TaxReportRoute, booksapi.TaxReportRequest{}).Owed, "0.00")
		k.ana.Refuses(billing.CreditInvoice{Invoice: "R-8"}, "billing/nothing-left")
		k.ana.Refuses(billing.CreditInvoice{Invoice: "R-9"}, "billing/not-creditable")
		again := k.printed(k.do(billing.IssueInvoice{Client: "Elm"}))
		k.wantBilled("the new invoice", []any{again.Number, again.Total, len(again.Lines)}, "[R-10 0.00 2]")
	}
}

func TestBillingADepositLeavesDayRatesToBill(t *testing.T) {
	k := newBilling(t)
	k.do(work.SaveClient{Client: "Elm", Rate: "0"})
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Day", Amount: "450"})
	periods := func(through string) (all []string) {
		for _, d := range askBank(k.ana, ordersapi.InvoiceDraftsRoute, booksapi.InvoiceDraftsRequest{Through: through}).Drafts {
			all = append(all, d.From, d.Until)
		}
		return all
	}
	deposit := extraInvoice("84")
	deposit.Extra, deposit.Through = false, "2024-02"
	k.wantBilled("a deposit on an empty draft", k.printed(k.do(deposit)).From, "2024-03-01")
	k.wantBilled("without hours", periods("2024-03"), "[2024-03-01 2024-03-31]")
	k.workForElm("8", "2024-03-05")
	k.do(extraInvoice("84"))
	k.wantBilled("with hours", periods("2024-03"), "[2024-03-01 2024-03-31]")
	k.wantBilled("a month later", periods("2024-04"), "[2024-03-01 2024-03-31]")
	k.do(billing.IssueInvoice{Client: "Elm", Through: "2024-03", Lines: []billing.InvoiceLine{{Text: "Day"}}})
	k.wantBilled("once billed", periods("2024-03"), "[]")
	k.workForElm("8", "2024-03-06")
	k.wantBilled("with late hours", periods("2024-03"), "[2024-03-01 2024-03-31]")
}

func TestBillingAllKeepsTheYearsApart(t *testing.T) {
	k := newBilling(t)
	k.workForElm("1", "2023-12-31")
	k.workForElm("1", "2024-01-02")
	k.ana.Refuses(billing.IssueInvoices{Through: "2024-01"}, "billing/none-ready")
	k.do(billing.IssueInvoices{Through: "2023-12"})
	k.wantBilled("January", k.draftTotal("2024-01"), "35.70")
}

func TestBillingCarriesAFreedDepositForward(t *testing.T) {
	k := newBilling(t)
	k.do(extraInvoice("10"))
	deposit := k.do(extraInvoice("50"))
	k.do(banking.EnterBankLine{Account: "Current", Amount: "59.50", Other: deposit})
	k.do(billing.CreditInvoice{Invoice: deposit})
	k.do(extraInvoice("150"))
	k.wantBilled("overdue", k.overdue(), "[R-8 11.90 R-11 119.00 assumed]")
	k.do(banking.EnterBankLine{Account: "Current", Amount: "59.50", Out: true, Other: "Elm"})
	k.wantBilled("after a refund", k.overdue(), "[R-8 11.90 R-11 178.50]")
}

func TestBillingDividesOnePaymentForTwoClients(t *testing.T) {
	k := newBilling(t)
	k.do(work.SaveClient{Client: "Oak", New: true, Rate: "10 euro"})
	other := extraInvoice("200")
	other.Client = "Oak"
	k.do(extraInvoice("100"))
	k.do(other)
	wantSaid(t, k.importLine("2024-03-20,357.00,Estates Ltd,R-8 and R-9,", "").Doubt, "doubt/several-parties")
	k.wantBilled("overdue", k.overdue(), "[]")
}

func TestBillingAgainWarnsOfALostDiscount(t *testing.T) {
	k := newBilling(t)
	k.workForElm("2", "2024-02-05")
	id := k.do(billing.IssueInvoice{Client: "Elm"})
	k.do(billing.CreditInvoice{Invoice: id, Amount: "11.90"})
	k.do(billing.CreditInvoice{Invoice: id, Rebill: true})
	k.ana.Refuses(billing.IssueInvoices{}, "billing/none-ready")
	cmd := billing.IssueInvoice{Client: "Elm"}
	k.wantBilled("a warning without the discount", k.draftWarns(cmd, "billing/again"), "true")
	cmd.Lines = []billing.InvoiceLine{{Text: "Goodwill", Price: "-10"}}
	k.wantBilled("a warning with it", k.draftWarns(cmd, "billing/again"), "false")
}

func (k bookkeeping) draftWarns(cmd billing.IssueInvoice, code string) bool {
	for _, warning := range askBank(k.ana, booksapi.InvoiceDraftRoute, cmd).Warnings {
		if warning.Code == code {
			return true
		}
	}
	return false
}

func TestBillingCreditsNoHoursThatAreWrittenOff(t *testing.T) {
	k := newBilling(t)
	entry, cmd := k.workForElm("1", "2024-02-05"), billing.IssueInvoice{Client: "Elm"}
	lost := k.do(billing.CreditInvoice{Invoice: k.do(cmd), WriteOff: true})
	k.do(work.CorrectHours{Entry: entry, Hours: "0:30"})
	k.ana.Refuses(cmd, "billing/written-off")
	k.do(orders.WithdrawInvoice{Invoice: lost})
	credit := k.printed(k.do(cmd))
	k.wantBilled("the credit", credit.Total+" "+credit.Corrects.Number, "-17.85 R-8")
}

func TestBillingCountsADepositInTheYearOfItsWork(t *testing.T) {
	k, cmd := newBilling(t), extraInvoice("1000")
	cmd.Day = "2024-12-03"
	k.wantBilled("a warning without a day of service", k.draftWarns(cmd, "billing/deposit-year"), "true")
	cmd.From = "2025-01-05"
	k.wantBilled("a warning with one", k.draftWarns(cmd, "billing/deposit-year"), "false")
	k.do(cmd)
	next := askBank(k.ana, booksapi.YearReportRoute, booksapi.YearReportRequest{Year: "2025"})
	k.wantBilled("next year's surplus", next.Surplus.Amount, "1000.00")
}

func TestInvoiceAcrossTwoYearsCountsOnceWhenBilledAgain(t *testing.T) {
	k := newBilling(t)
	cmd := extraInvoice("50")
	cmd.Day, cmd.From, cmd.Until = "2024-12-02", "2024-12-01", "2025-11-30"
	k.do(billing.CreditInvoice{Invoice: k.do(cmd), Rebill: true, Day: "2025-01-05"})
	k.do(billing.IssueInvoice{Client: "Elm", Through: "2024-12", Day: "2025-01-05"})
	for year, want := range map[string]string{"2024": "0.00", "2025": "50.00"} {
		k.wantBilled(year, askBank(k.ana, booksapi.YearReportRoute, booksapi.YearReportRequest{Year: year}).Surplus.Amount, want)
	}
}

func TestCorrectionOfARetypedLineIsQuestioned(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	entry := k.workForElm("0:25", "2024-02-05")
	minimum := []billing.InvoiceLine{{Quantity: "2:00", From: "2024-02-05"}}
	k.do(billing.IssueInvoice{Client: "Elm", Replace: true, Lines: minimum})
	for _, corrected := range []string{"0:45", "0:10"} {
		k.do(work.CorrectHours{Entry: entry, Hours: corrected})
		k.ana.Refuses(billing.IssueInvoices{}, "billing/none-ready")
		draft := askBank(k.ana, booksapi.InvoiceDraftRoute, billing.IssueInvoice{Client: "Elm"})
		k.wantBilled(corrected, draft.Warnings[0].Code, "billing/retyped")
	}
}

func TestBillingAgainKeepsTimeThatMovedToAnotherLine(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	k.workForElm("2", "2024-02-05")
	split := []billing.InvoiceLine{{Text: "Coding", Quantity: "1:30", From: "2024-02-05"}, {Text: "Review", Quantity: "0:30", Price: "40"}}
	k.do(billing.CreditInvoice{Invoice: k.do(billing.IssueInvoice{Client: "Elm", Replace: true, Lines: split}), Rebill: true})
	again := billing.IssueInvoice{Client: "Elm"}
	k.wantBilled("warnings of the edit and of another total",
		[]bool{k.draftWarns(again, "billing/kept-edit"), k.draftWarns(again, "billing/again")}, "[true false]")
}

func TestCorrectedDayDoesNotBillAgreedWorkAgain(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	entry := k.workForElm("5", "2024-02-05")
	k.do(billing.IssueInvoice{Client: "Elm", Replace: true, Lines: []billing.InvoiceLine{{Text: "Agreed fee", Price: "200"}}})
	k.do(work.CorrectHours{Entry: entry, Hours: "5", Day: "2024-02-06"})
	k.ana.Refuses(billing.IssueInvoice{Client: "Elm"}, "billing/nothing")
}

func TestPaymentFollowsTheInvoiceThatIsBilledAgain(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	k.do(billing.SetUpBilling{Next: new("41/2024")})
	first, april := k.do(extraInvoice("50")), extraInvoice("50")
	april.Day = "2024-04-01"
	k.do(april)
	k.importLine("2024-04-02,59.50,Elm,41/2024,", "")
	k.do(billing.CreditInvoice{Invoice: first, Rebill: true, Day: "2024-04-03"})
	k.do(billing.IssueInvoice{Client: "Elm", Day: "2024-04-03"})
	k.wantBilled("overdue", k.overdue(), "[42/2024 59.50]")
}

func TestAddedTimeHasThePriceThatWasCharged(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	entry := k.workForElm("8", "2024-02-05")
	k.do(billing.IssueInvoice{Client: "Elm", Replace: true, Lines: []billing.InvoiceLine{{Quantity: "8:00", Price: "45"}}})
	k.do(work.CorrectHours{Entry: entry, Hours: "9"})
	k.do(billing.SetUpBilling{Next: new("RE-26-118")})
	v := k.ana.See()
	k.wantBilled("the price, and the series of 2030",
		[]any{billing.InvoiceDrafts(v, v.Today())[0].Lines[0].Price, billing.InvoiceSeries(v, 22_000)}, "[4500 RE-30-001]")
}

func TestBillingRemembersTheRestOfADeposit(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k, deposit := newBilling(t), extraInvoice("600")
	deposit.From = "2024-03-21"
	k.do(deposit)
	bill := func(day, deduction string) (remembered bool) {
		k.workForElm("20", day)
		cmd := billing.IssueInvoice{Client: "Elm", Through: day[:7], Day: day[:8] + "28"}
		remembered = k.draftWarns(cmd, "billing/deposit") || k.draftWarns(cmd, "billing/deposit-left")
		if deduction != "" {
			cmd.Lines = []billing.InvoiceLine{{Text: "Less deposit", Price: deduction}}
		}
		k.do(cmd)
		return remembered
	}
	got := []bool{bill("2024-03-21", ""), bill("2024-04-04", "-120"), bill("2024-07-04", "-480"), bill("2024-08-05", "")}
	k.wantBilled("the reminders", got, "[true true true false]")
}
