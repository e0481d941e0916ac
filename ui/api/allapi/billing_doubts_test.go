package allapi_test

import (
	"testing"

	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service/banking"
	"coop/node/service/billing"
	"coop/node/service/tax"
	"coop/node/service/work"
)

func TestFeesOutlastCorrectionsAndArchiving(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	for _, p := range [][2]string{{"10", "2024-01"}, {"0", "2024-03"}, {"20", "2024-01"}} {
		k.do(billing.SetClientPrice{Client: "Elm", Text: "Supplies", Per: "month", Amount: p[0], From: p[1]})
	}
	k.wantBilled("two months", k.draftTotal(""), "47.60")
	id := k.do(billing.IssueInvoice{Client: "Elm", Through: "2024-01"})
	k.do(work.SaveClient{Client: "Elm", Archived: new(true)})
	elm, _ := work.FindClientIn(k.ana.See().State, "Elm")
	k.wantBilled("the warning", billing.FeeWarning(k.ana.See(), elm.ID).Code, "billing/fees-dropped")
	k.do(billing.CreditInvoice{Invoice: id, Rebill: true})
	k.wantBilled("the cancelled month", k.draftTotal(""), "23.80")
}

func TestDraftQuestionsWhatItCannotKnow(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	cmd := billing.IssueInvoice{Client: "Elm"}
	warnsAfter := func(change command.Command, code string) {
		t.Helper()
		before := k.draftWarns(cmd, code)
		k.do(change)
		k.wantBilled(code, []bool{before, k.draftWarns(cmd, code)}, "[false true]")
	}
	job := k.workForElm("2", "2024-02-05")
	k.do(billing.SetBillingTerms{Client: "Elm", Tax: new("7")})
	k.ana.Refuses(tax.SetTax{Rates: []string{"19", "9"}, From: "2025-01-01"}, "tax/later-start")
	warnsAfter(tax.SetTax{Rates: []string{"19", "9"}}, "billing/former-rate")

	id := k.do(cmd)
	k.do(work.CorrectHours{Entry: job, Hours: "1"})
	warnsAfter(billing.CreditInvoice{Invoice: id, Amount: "10"}, "billing/reduced-before")

	k.do(billing.SetClientPrice{Client: "Elm", Text: "Supplies", Per: "month", Amount: "50", From: "2024-02"})
	later := k.workForElm("1", "2024-03-05")
	warnsAfter(work.SaveClient{Client: "Elm", Rate: "0"}, "billing/only-fees")

	k.do(billing.SetClientPrice{Client: "Elm", Text: "Training", Amount: "400"})
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Miles", Amount: "0.30"})
	cmd.Lines = []billing.InvoiceLine{{Text: "Miles", Quantity: "50"}}
	warnsAfter(work.CorrectHours{Entry: later, BilledAs: new("Training")}, "billing/no-line")

	k.do(work.CorrectHours{Entry: job, BilledAs: new("Training")})
	e, _ := work.FindHours(k.ana.See().State, job)
	k.wantBilled("another rate", billing.RepricingWarning(k.ana.See(), e.ID).Code, "billing/rate-stays")
}

func TestWriteOffLeavesLaterInvoicesUnpaid(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	k.do(extraInvoice("200"))
	second := k.do(extraInvoice("100"))
	k.do(banking.EnterBankLine{Account: "Current", Amount: "338", Other: "Elm", Day: "2024-03-10"})
	k.do(extraInvoice("50"))
	k.do(billing.CreditInvoice{Invoice: second, WriteOff: true})
	k.wantBilled("overdue", k.overdue(), "[R-10 59.50 assumed]")
}

func TestDepositHoldsBackItsDraft(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	deposit := extraInvoice("50")
	deposit.From = "2024-03-29" // the job then moves
	k.do(deposit)
	k.workForElm("4", "2024-04-16")
	k.ana.Refuses(billing.IssueInvoices{}, "billing/none-ready")
	k.do(billing.IssueInvoice{Client: "Elm", Lines: []billing.InvoiceLine{{Text: "Less deposit", Price: "-50"}}})
	k.workForElm("1", "2024-04-17")
	k.do(billing.IssueInvoices{})
}

func TestRetainerIsNotChargedBesideItsHours(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	cmd := billing.IssueInvoice{Client: "Elm", Through: "2024-02"}
	k.workForElm("2", "2024-02-05")
	hourly := k.do(cmd)
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Care", Per: "retainer", Amount: "500", From: "2024-02"})
	k.wantBilled("an added fee", k.draftWarns(cmd, "billing/fee-and-hours"), "true")
	k.do(billing.CreditInvoice{Invoice: hourly, Rebill: true})
	k.wantBilled("after cancelling", k.draftWarns(cmd, "billing/fee-and-hours"), "false")
	k.do(cmd)
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Care", Remove: true})
	k.workForElm("1", "2024-02-06")
	k.wantBilled("a removed fee", k.draftWarns(cmd, "billing/fee-and-hours"), "true")
}

func TestEarlierEditOfAJobKeepsItsHandover(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	k.do(work.PlanJob{Client: "Elm", From: "2090-01-02 09:00", Until: "11:00", Every: new(1), Workers: &[]string{"Ana"}})
	k.do(work.PlanJob{Job: "Elm", Workers: &[]string{"Bo"}, Since: "2090-03-01"})
	k.do(work.PlanJob{Job: "Elm", From: "10:00", Since: "2090-02-01"})
	v := k.ana.See()
	j, _ := work.FindJob(v, "Elm")
	var got []any
	for _, p := range j.Plans {
		got = append(got, p.Start/60, p.Workers[0] == v.Me.ID)
	}
	k.wantBilled("the hours, and whether Ana works", got, "[9 true 10 true 10 false]")
}

func TestRemovingARiseKeepsThePrice(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Care", Per: "month", Amount: "50", From: "2024-02"})
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Care", Amount: "70", From: "2024-03"})
	k.do(billing.SetClientPrice{Client: "Elm", Text: "Care", From: "2024-03", Remove: true})
	k.wantBilled("two months", k.draftTotal("2024-03"), "119.00")
}

func TestDepositOnTheFirstDayOfWorkIsRemembered(t *testing.T) {
	t.Parallel()
	k := newBilling(t)
	k.do(billing.IssueInvoice{Client: "Elm", Extra: true, Day: "2024-02-05", Lines: []billing.InvoiceLine{{Text: "Deposit", Price: "50"}}})
	k.workForElm("8", "2024-02-12")
	k.wantBilled("reminded", k.draftWarns(billing.IssueInvoice{Client: "Elm"}, "billing/deposit"), "true")
}
