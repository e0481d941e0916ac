package api_test

import (
	"testing"

	"coop/internal/lab/tier"
	"coop/node/desk"
	"coop/node/wish"
)

func TestFeesOutlastCorrectionsAndArchiving(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	for _, p := range [][2]string{{"10", "2024-01"}, {"0", "2024-03"}, {"20", "2024-01"}} {
		k.do(wish.SetClientPrice{Client: "Elm", Text: "Supplies", Per: "month", Amount: p[0], From: p[1]})
	}
	k.wantBilled("two months", k.draftTotal(""), "47.60")
	id := k.do(wish.IssueInvoice{Client: "Elm", Through: "2024-01"})
	k.do(wish.SaveClient{Client: "Elm", Archived: new(true)})
	elm, _ := desk.FindClientIn(k.ana.See().State, "Elm")
	k.wantBilled("the warning", k.ana.See().FeeWarning(elm.ID).Code, "billing/fees-dropped")
	k.do(wish.CreditInvoice{Invoice: id, Rebill: true})
	k.wantBilled("the cancelled month", k.draftTotal(""), "23.80")
}

func TestDraftQuestionsWhatItCannotKnow(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	cmd := wish.IssueInvoice{Client: "Elm"}
	warnsAfter := func(change wish.Command, code string) {
		t.Helper()
		before := k.draftWarns(cmd, code)
		k.do(change)
		k.wantBilled(code, []bool{before, k.draftWarns(cmd, code)}, "[false true]")
	}
	work := k.workForElm("2", "2024-02-05")
	k.do(wish.SetBillingTerms{Client: "Elm", Tax: new("7")})
	k.ana.Refuses(wish.SetTax{Rates: []string{"19", "9"}, From: "2025-01-01"}, "tax/later-start")
	warnsAfter(wish.SetTax{Rates: []string{"19", "9"}}, "billing/former-rate")

	id := k.do(cmd)
	k.do(wish.CorrectHours{Entry: work, Hours: "1"})
	warnsAfter(wish.CreditInvoice{Invoice: id, Amount: "10"}, "billing/reduced-before")

	k.do(wish.SetClientPrice{Client: "Elm", Text: "Supplies", Per: "month", Amount: "50", From: "2024-02"})
	later := k.workForElm("1", "2024-03-05")
	warnsAfter(wish.SaveClient{Client: "Elm", Rate: "0"}, "billing/only-fees")

	k.do(wish.SetClientPrice{Client: "Elm", Text: "Training", Amount: "400"})
	k.do(wish.SetClientPrice{Client: "Elm", Text: "Miles", Amount: "0.30"})
	cmd.Lines = []wish.InvoiceLine{{Text: "Miles", Quantity: "50"}}
	warnsAfter(wish.CorrectHours{Entry: later, BilledAs: new("Training")}, "billing/no-line")

	k.do(wish.CorrectHours{Entry: work, BilledAs: new("Training")})
	e, _ := desk.FindHours(k.ana.See().State, work)
	k.wantBilled("another rate", k.ana.See().RepricingWarning(e.ID).Code, "billing/rate-stays")
}

func TestWriteOffLeavesLaterInvoicesUnpaid(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	k.do(extraInvoice("200"))
	second := k.do(extraInvoice("100"))
	k.do(wish.EnterBankLine{Account: "Current", Amount: "338", Other: "Elm", Day: "2024-03-10"})
	k.do(extraInvoice("50"))
	k.do(wish.CreditInvoice{Invoice: second, WriteOff: true})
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
	k.ana.Refuses(wish.IssueInvoices{}, "billing/none-ready")
	k.do(wish.IssueInvoice{Client: "Elm", Lines: []wish.InvoiceLine{{Text: "Less deposit", Price: "-50"}}})
	k.workForElm("1", "2024-04-17")
	k.do(wish.IssueInvoices{})
}

func TestRetainerIsNotChargedBesideItsHours(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	cmd := wish.IssueInvoice{Client: "Elm", Through: "2024-02"}
	k.workForElm("2", "2024-02-05")
	hourly := k.do(cmd)
	k.do(wish.SetClientPrice{Client: "Elm", Text: "Care", Per: "retainer", Amount: "500", From: "2024-02"})
	k.wantBilled("an added fee", k.draftWarns(cmd, "billing/fee-and-hours"), "true")
	k.do(wish.CreditInvoice{Invoice: hourly, Rebill: true})
	k.wantBilled("after cancelling", k.draftWarns(cmd, "billing/fee-and-hours"), "false")
	k.do(cmd)
	k.do(wish.SetClientPrice{Client: "Elm", Text: "Care", Remove: true})
	k.workForElm("1", "2024-02-06")
	k.wantBilled("a removed fee", k.draftWarns(cmd, "billing/fee-and-hours"), "true")
}

func TestEarlierEditOfAJobKeepsItsHandover(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBilling(t)
	k.do(wish.PlanJob{Client: "Elm", From: "2090-01-02 09:00", Until: "11:00", Every: new(1), Workers: &[]string{"Ana"}})
	k.do(wish.PlanJob{Job: "Elm", Workers: &[]string{"Bo"}, Since: "2090-03-01"})
	k.do(wish.PlanJob{Job: "Elm", From: "10:00", Since: "2090-02-01"})
	v := k.ana.See()
	j, _ := v.FindJob("Elm")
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
	k.do(wish.SetClientPrice{Client: "Elm", Text: "Care", Per: "month", Amount: "50", From: "2024-02"})
	k.do(wish.SetClientPrice{Client: "Elm", Text: "Care", Amount: "70", From: "2024-03"})
	k.do(wish.SetClientPrice{Client: "Elm", Text: "Care", From: "2024-03", Remove: true})
	k.wantBilled("two months", k.draftTotal("2024-03"), "119.00")
}

func TestDepositOnTheFirstDayOfWorkIsRemembered(t *testing.T) {
	t.Parallel()
	k := newBilling(t)
	k.do(wish.IssueInvoice{Client: "Elm", Extra: true, Day: "2024-02-05", Lines: []wish.InvoiceLine{{Text: "Deposit", Price: "50"}}})
	k.workForElm("8", "2024-02-12")
	k.wantBilled("reminded", k.draftWarns(wish.IssueInvoice{Client: "Elm"}, "billing/deposit"), "true")
}
