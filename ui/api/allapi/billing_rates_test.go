package allapi_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/billing"
	"coop/node/service/tax"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/api/booksapi"
)

func TestUnansweredCorrectionTakesNothingBack(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	entry := k.workForElm("2", "2024-02-05")
	k.do(billing.IssueInvoice{Client: "Elm"})
	k.bo.Does(work.CorrectHours{Entry: entry, Hours: "2:45"})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.workForElm("1", "2024-03-05")
	k.wantBilled("while it waits", k.draftTotal(""), "35.70")
	k.do(work.ReviewHours{Entries: []string{entry}, Decline: true})
	k.wantBilled("after it was declined", k.draftTotal(""), "35.70")
	k.do(work.ReviewHours{Entries: []string{entry}, Decline: true})
	k.wantBilled("after the hours were declined", askBank(k.ana, booksapi.InvoiceDraftRoute, billing.IssueInvoice{Client: "Elm"}).Net, "-30.00")
}

func (k bookkeeping) draftLines() (all []string) {
	for _, l := range askBank(k.ana, booksapi.InvoiceDraftRoute, billing.IssueInvoice{Client: "Elm"}).Lines {
		all = append(all, l.Text+" "+l.Quantity+"×"+l.Price+"="+l.Amount)
	}
	return all
}

func TestHoursTakeTheirChosenRateOrTheirWorkers(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	k.ana.Refuses(tax.SetTax{Rates: []string{"0", "6.25"}}, "tax/usual-zero")
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Night", Amount: "45", Per: "hour"})
	k.ana.Refuses(work.AddHours{Hours: "1", Client: "Elm", BilledAs: "Nihgt"}, "hours/no-price")
	var entries []string
	for _, x := range [][2]string{{"05", ""}, {"06", "night"}, {"07", ""}} {
		entries = append(entries, k.do(work.AddHours{Hours: "2", Day: "2024-02-" + x[0], Note: "Night", BilledAs: x[1], Who: "Bo", Client: "Elm"}))
	}
	k.wantBilled("by choice", k.draftLines(), "[ 4:00×30.00=120.00 Night 2:00×45.00=90.00]")
	k.do(billing.IssueInvoices{})
	k.do(work.CorrectHours{Entry: entries[1], Hours: "1"})
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Senior", Amount: "50", Per: "hour", Who: []string{"Bo"}, From: "2024-03"})
	k.workForElm("3", "2024-03-01")
	k.wantBilled("a correction, and by worker", k.draftLines(), "[Night -1:00×45.00=-45.00 Senior 3:00×50.00=150.00]")
	k.do(billing.IssueInvoices{})
}

func TestWordsAreBilledAgainWithoutTheirHours(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Words", Amount: "0.145"})
	k.workForElm("6:20", "2024-02-05")
	k.ana.Refuses(billing.IssueInvoice{Client: "Elm", Lines: []billing.InvoiceLine{{Text: "Words", Quantity: "1.250"}}}, "amount/unclear")
	id := k.do(billing.IssueInvoice{Client: "Elm", Replace: true, Lines: []billing.InvoiceLine{{Text: "Words", Quantity: "235"}}})
	k.do(billing.CreditInvoice{Invoice: id, Rebill: true})
	k.wantBilled("lines", k.draftLines(), "[Words 235×0.145=34.08]")
}

func TestBillingAgainCancelsOutWithALaterCorrection(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	entry := k.workForElm("2", "2024-02-05")
	first := k.do(billing.IssueInvoice{Client: "Elm"})
	k.do(work.CorrectHours{Entry: entry, Hours: "1:30"})
	k.workForElm("3", "2024-03-05")
	k.do(billing.IssueInvoice{Client: "Elm"})
	k.do(billing.CreditInvoice{Invoice: first, Rebill: true})
	k.do(work.SaveClient{Client: "Elm", Rate: "20"})
	k.wantBilled("lines", k.draftLines(), "[ 0:30×30.00=15.00  1:30×20.00=30.00]")
}

func TestDayRateCoversItsHours(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Training day", Amount: "45"})
	k.workForElm("0:30", "2024-02-05")
	entry := k.do(work.AddHours{Hours: "7", Day: "2024-02-05", BilledAs: "Training day", Who: "Bo", Client: "Elm"})
	k.wantBilled("without a quantity", k.draftWarns(billing.IssueInvoice{Client: "Elm"}, "billing/no-quantity"), "true")
	id := k.do(billing.IssueInvoice{Client: "Elm", Lines: []billing.InvoiceLine{{Text: "Training day"}}})
	k.do(work.CorrectHours{Entry: entry, Hours: "6"})
	k.wantBilled("corrected", k.draftLines(), "[]")
	k.do(billing.CreditInvoice{Invoice: id, Rebill: true})
	k.wantBilled("again", k.draftLines(), "[ 0:30×30.00=15.00 Training day 1×45.00=45.00]")
}

func TestQuantitiesFollowThePriceOfTheirWork(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	price := func(amount, from string) {
		k.do(billing.SetClientPrice{Client: "Elm", Text: "Words", Amount: amount, From: from})
	}
	price("0.10", "2024-01")
	price("0.20", "2024-02")
	k.workForElm("1", "2024-01-20")
	id := k.do(billing.IssueInvoice{Client: "Elm", Through: "2024-02", Replace: true, Lines: []billing.InvoiceLine{
		{Text: "Words", Quantity: "400"}, {Text: "Words", Quantity: "100", Price: "0.05", Tax: "7"}}})
	k.wantBilled("January's words", k.printed("R-8").Total, "52.95")

	k.do(billing.CreditInvoice{Invoice: id, Rebill: true})
	extra := billing.IssueInvoice{Client: "Elm", Extra: true, Lines: []billing.InvoiceLine{{Text: "Words", Quantity: "30"}}}
	k.wantBilled("a warning", k.draftWarns(extra, "billing/still-drafted"), "true")
	k.do(extra)
	k.wantBilled("the extra invoice and the draft", k.printed("R-10").Total+" "+k.draftTotal(""), "7.14 52.95")

	retyped := billing.IssueInvoice{Client: "Elm", Until: "2024-02-29", Lines: []billing.InvoiceLine{{Text: "Words", Quantity: "100"}}}
	k.wantBilled("with another quantity", askBank(k.ana, booksapi.InvoiceDraftRoute, retyped).Total, "11.90")

	price("0.15", "2024-01")
	k.do(billing.SetBillingTerms{Client: "Elm", Tax: new("0"), Exemption: new("Reverse charge")})
	k.wantBilled("with corrected terms", k.draftTotal(""), "65.35")
	k.do(billing.IssueInvoice{Client: "Elm"})
	k.wantBilled("once it is billed", k.draftTotal(""), "0.00")
}

func TestTimeIsTakenBackAsChargedWhenPricesComeToIncludeTax(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	for inclusive, want := range map[bool]string{false: "-35.70", true: "-30.00"} {
		k.do(billing.SetBillingTerms{Client: "Elm", Inclusive: &inclusive, Service: &want})
		id := k.workForElm("8", "2024-02-05")
		k.do(billing.IssueInvoice{Client: "Elm"})
		k.do(billing.SetBillingTerms{Client: "Elm", Inclusive: new(!inclusive)})
		k.do(work.CorrectHours{Entry: id, Hours: "7"})
		k.wantBilled("the credit", k.draftTotal(""), want)
		k.do(billing.IssueInvoice{Client: "Elm"})
	}
}

func TestBillingAgainKeepsWhatACreditNoteCharged(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	job := k.workForElm("2", "2024-02-05")
	id := k.do(billing.IssueInvoice{Client: "Elm"})
	k.do(work.CorrectHours{Entry: job, Hours: "1"})
	k.do(billing.IssueInvoice{Client: "Elm", Lines: []billing.InvoiceLine{{Text: "Plants", Price: "20"}}})
	k.do(billing.CreditInvoice{Invoice: id, Rebill: true})
	k.wantBilled("the draft", k.draftTotal(""), "59.50")
}

func TestTransferPaysTheRestOfTwoInvoices(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	for _, price := range []string{"100", "200", "300"} {
		k.do(extraInvoice(price))
	}
	k.importLine("2024-03-10,19.00,Elm,,", k.printed("R-8").ID.String())
	l := k.importLine("2024-03-20,457.00,Elm,R-8 R-10,", "")
	k.wantBilled("a guess, and what is overdue", []any{l.Guess, k.overdue()}, "[false [R-9 238.00]]")
}

func TestLateHourLeavesNewWordsTheirPrice(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	k.do(work.SaveClient{Client: "Oak", New: true, Address: new("1 Oak Road")})
	for from, price := range map[string]string{"2024-01": "0.20", "2024-03": "0.25"} {
		k.do(billing.SetClientPrice{Client: "Oak", Text: "Words", Amount: price, From: from})
	}
	work := work.AddHours{Hours: "7", Day: "2024-02-05", Who: "Bo", Client: "Oak"}
	bill := func(through string) string {
		cmd := billing.IssueInvoice{Client: "Oak", Through: through, Lines: []billing.InvoiceLine{{Text: "Words", Quantity: "1000"}}}
		return k.printed(k.do(cmd)).Total
	}
	k.do(work)
	k.wantBilled("February", bill("2024-02"), "238.00")
	work.Day = "2024-02-06"
	k.do(work)
	k.wantBilled("March", bill("2024-03"), "297.50")
}

func TestQuantitiesFollowRemovedAndNewEntries(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Night", Amount: "45", From: "2024-01"})
	night := func(day string) string {
		return k.do(work.AddHours{Hours: "10", Day: day, Who: "Bo", Client: "Elm", BilledAs: "Night"})
	}
	entry := night("2024-02-05")
	cmd := billing.IssueInvoice{Client: "Elm", Through: "2024-02", Lines: []billing.InvoiceLine{{Text: "Night", Quantity: "1"}}}
	k.do(billing.CreditInvoice{Invoice: k.do(cmd), Rebill: true})
	night("2024-03-04")
	again := billing.IssueInvoice{Client: "Elm", Through: "2024-03"}
	k.wantBilled("the new night is missed", k.draftWarns(again, "billing/no-quantity"), "true")
	again.Lines = []billing.InvoiceLine{{Text: "Night", Quantity: "2"}}
	k.wantBilled("once it is typed", k.draftWarns(again, "billing/no-quantity"), "false")
	k.do(again)

	k.do(work.CorrectHours{Entry: entry, Client: new(""), BilledAs: new("")})
	drafts := nodetest.Ask(k.ana.House, func(v *view.View) []billing.InvoiceDraft { return billing.InvoiceDrafts(v, v.Today()) })
	k.wantBilled("the removed night", drafts[0].Doubts[0].Code, "billing/removed-count")
}

func TestTypedHoursTakeThePriceOfTheirVisit(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Weekend", Amount: "40", Per: "hour", From: "2024-01"})
	k.do(work.PlanJob{Client: "Elm", Title: "Weekend", From: "2024-02-03 09:00", Until: "11:00", Workers: &[]string{"Bo"}})
	k.workForElm("2", "2024-02-03")
	k.workForElm("1", "2024-02-05")
	k.wantBilled("the total", k.draftTotal("2024-02"), "130.90")
}

func TestSecondJobOfAMonthKeepsItsPrice(t *testing.T) {
	t.Parallel()
	k := newBilling(t)
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Words", Amount: "1", From: "2024-01"})
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Words", Amount: "2", From: "2024-03"})
	cmd := billing.IssueInvoice{Client: "Elm", Through: "2024-03", Lines: []billing.InvoiceLine{{Text: "Words"}}}
	for _, day := range []string{"2024-02-05", "2024-02-20"} {
		k.do(work.AddHours{Hours: "1", Day: day, Who: "Bo", Client: "Elm", BilledAs: "Words"})
		cmd.Lines[0].Price = "2"
		k.wantBilled("warned of March's price", k.draftWarns(cmd, "billing/later-price"), "true")
		cmd.Lines[0].Price = ""
		k.wantBilled(day, k.printed(k.do(cmd)).Lines[0].Price, "1.00")
	}
}

func TestAgreedPriceOutlastsACorrectedDate(t *testing.T) {
	t.Parallel()
	k := newBilling(t)
	entry := k.workForElm("8", "2024-02-05")
	k.do(billing.IssueInvoice{Client: "Elm", Replace: true, Lines: []billing.InvoiceLine{{Quantity: "8:00", Price: "20"}}})
	k.do(work.CorrectHours{Entry: entry, Day: "2024-02-06"})
	k.wantBilled("the next draft", k.draftTotal(""), "0.00")
}
