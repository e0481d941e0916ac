package activity_test

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/wage"
	"coop/internal/lab/tier"
	"coop/internal/sim/activity"
	"coop/node/start"
)

var billingStory = []string{
	order.KindSupplier, invoice.KindTax, invoice.KindSetup, invoice.KindTerms, invoice.KindIssue, invoice.KindIssue,
	invoice.KindIssue, allowance.KindReview, invoice.KindWithdraw, invoice.KindReturn, invoice.KindReturn,
	invoice.KindWithdrawReturn,
}

// numberedInvoices cannot be corrected: a credit note is another invoice.
var numberedInvoices = settledFact{
	name: "the numbered invoice", since: member.ClientWork,
	list: func(a *coop.Acts, fact func(key, value any)) {
		for id, b := range a.Invoices.Bills.All() {
			if v, _ := a.Invoices.Invoices.Get(id); v.Number != "" {
				b.Freed = false
				fact(id, fmt.Sprint(v, b, a.Invoices.TaxesOf(v), a.Invoices.HoursOf(id)))
			}
		}
	},
}

func addBilledClient(name string) move {
	return func(*activity.Actor) (string, any) { return client.KindAdd, client.AddBody{Name: name, Unit: "euro"} }
}

func anyBilledClient(a *activity.Actor) hours.Purpose {
	return hours.Purpose{Client: order.SupplierID(a.People.Coop, []string{"Elm", "Oak"}[a.IntN(2)])}
}

func addBillableHours(a *activity.Actor) (string, any) {
	l := hours.Line{
		Worker: anyOf(a, a.People.Voters()), Day: bank.Day(20_000 + a.IntN(60)), Minutes: 1 + a.Int64N(400),
		Purpose: anyBilledClient(a),
	}
	return hours.KindAdd, hours.AddBody{Lines: []hours.Line{l}}
}

// changeBillableHours changes an entry's time and perhaps its client, be it billed or not.
func changeBillableHours(a *activity.Actor) (string, any) {
	all := slices.Collect(a.Hours.Of(record.ID{}))
	if len(all) == 0 {
		return "", nil
	}
	e := all[a.IntN(len(all))]
	b := hours.CorrectBody{Seen: e.Seen(), Day: e.Day, Minutes: 1 + a.Int64N(400), Purpose: anyBilledClient(a)}
	return hours.KindCorrect, b
}

// Everyone signs whatever the rules let them, including changes to invoices and hours that are settled. The guard judges
// each act, and compares the settled facts at each commit.
func TestTreasurersBillAndPayApart(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	month := episode{
		before: []move{addBillableHours, addBillableHours, addBillableHours, byKind(hours.KindReview)},
		apart: append(byKinds(invoice.KindIssue, wage.KindEnter, invoice.KindIssue, wage.KindReview, invoice.KindEnter),
			changeBillableHours, addBillableHours, byKind(invoice.KindIssue)),
		after: byKinds(invoice.KindIssue, allowance.KindReview, invoice.KindWithdraw, invoice.KindEnter, wage.KindReview),
	}
	worker, _ := start.FindTemplate("worker")
	reached := map[string]int{}
	for seed := *firstSeed; seed < *firstSeed+8; seed++ {
		g := &guard{world: emptyWorld(seed, member.Rules), judge: newJudge()}
		g.begin(member.Rules, worker)
		g.take(addBilledClient("Elm"), addBilledClient("Oak"), byKind(invoice.KindTax))
		for range 6 {
			g.play(month)
			g.commit()
			if err := cmp.Or(activity.CheckState(&g.State().Acts), checkForgiven(g.State())); err != nil {
				t.Fatalf("-seed %d: %v", seed, err)
			}
		}
		for fault, example := range g.faults {
			t.Errorf("-seed %d: %s: %s", seed, fault, example)
		}
		for _, p := range g.State().Acts.Problems.All() {
			reached[p.Reason.Code]++
		}
		for id, b := range g.State().Invoices.Bills.All() {
			reached[fmt.Sprint("hours freed: ", b.Freed)] += len(g.State().Invoices.HoursOf(id))
		}
		reached["paid"] += g.State().Wages.Booked.Len()
	}
	for _, want := range []string{
		"billing/billed-meanwhile", "hours/not-as-seen", "hours freed: true", "hours freed: false", "paid",
	} {
		if reached[want] == 0 {
			t.Errorf("no co-op reached %q: %v", want, reached)
		}
	}
}

// checkForgiven bounds what each treasurer has credited or written off without another person's approval.
func checkForgiven(s *coop.State) error {
	alone := map[record.ID]int64{}
	for _, p := range s.Ledger.Payments.All() {
		if s.Invoices.Bills.Has(p.For) && p.From == s.People.Coop {
			alone[p.By] += p.Amount
		}
	}
	for _, c := range s.Allowances.Costs.All() {
		if s.Invoices.Bills.Has(c.Cause) && c.Status == allowance.Approved && c.Reviewer != c.By {
			alone[c.By] -= c.Amount
		}
	}
	for by, n := range alone {
		if n > s.People.SpendingAllowance("euro") {
			return fmt.Errorf("%s has forgiven %d alone", by.Short(), n)
		}
	}
	return nil
}
