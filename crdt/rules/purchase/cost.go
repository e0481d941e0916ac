package purchase

import (
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
)

// Cost is the amount that purchases take from a budget, in minor units. A refund makes it negative.
type Cost struct {
	Booked  int64
	Waiting int64 // what would be booked with an approval or a second signature
}

// Total returns the booked and the waiting part together.
func (c Cost) Total() int64 { return c.Booked + c.Waiting }

func (c Cost) plus(o Cost) Cost { return Cost{c.Booked + o.Booked, c.Waiting + o.Waiting} }

// Budget returns the state of a budget line. Its [ledger.Budget.Paid] includes its purchases, even those that wait, so
// that their money cannot be spent a second time in the meantime.
func (e Env) Budget(key ledger.BudgetKey) (ledger.Budget, bool) {
	b, ok := e.Ledger.Budgets.Get(key)
	b.Paid += e.Spent(key).Total()
	return b, ok
}

// AllBudgets iterates over all budget lines by key, as [Env.Budget] returns them.
func (e Env) AllBudgets(yield func(ledger.BudgetKey, ledger.Budget) bool) {
	for key := range e.Ledger.Budgets.All() {
		if b, _ := e.Budget(key); !yield(key, b) {
			return
		}
	}
}

// Spent returns what the purchases of a budget line cost. Refunds give back no more than the purchases have taken, so
// nobody can raise a budget by assigning income to it.
func (e Env) Spent(key ledger.BudgetKey) (sum Cost) {
	b, _ := e.Ledger.Budgets.Get(key)
	for p := range e.Purchases.Of(key) {
		if unit, _, _ := e.origin(p); unit == b.Line.Unit { // a correction can change an invoice's unit
			sum = sum.plus(e.CostOf(p))
		}
	}
	return Cost{max(sum.Booked, 0), max(sum.Waiting, 0)}
}

// CostOf returns what a purchase costs now.
func (e Env) CostOf(p Purchase) Cost {
	if p.IsLine() {
		return e.costOfWhole(p.Line)
	}
	if v, ok := e.Invoices.Invoices.Get(p.ID); ok {
		return e.costWithCredits(v)
	}
	c, _ := e.Funds.Claims.Get(p.ID)
	return e.costOfClaim(c)
}

// hasBudget reports whether a purchase is assigned to a budget line, and so is counted separately.
func (e Env) hasBudget(id record.ID) bool {
	a, _ := e.Purchases.Assignments.Get(id)
	return a.Budget != ledger.BudgetKey{}
}

func (e Env) costWithCredits(v invoice.Invoice) Cost {
	sum := e.costOfInvoice(v)
	for note := range e.Invoices.CreditsOf(v.ID) {
		if !e.hasBudget(note.ID) {
			sum = sum.plus(e.costOfInvoice(note))
		}
	}
	return sum
}

// costOfInvoice leaves out the costs that a review has declined.
func (e Env) costOfInvoice(v invoice.Invoice) Cost {
	held := e.Allowances.Held(v.ID, v.Supplier)
	sum := Cost{Booked: v.Owed() - held}
	if held == 0 {
		return sum
	}
	for c := range e.Allowances.Unreviewed() {
		if c.Cause == v.ID && c.Status == allowance.Waiting {
			sum.Waiting += c.Amount
		}
	}
	return sum
}

func (e Env) costOfClaim(c fund.Claim) Cost {
	if c.Status == fund.Open {
		return Cost{Waiting: c.Amount}
	}
	payment, paid := e.Ledger.Payments.Get(c.Payment())
	if booked, _ := e.Bank.Bookings.Get(payment.ID); !paid || booked.Cancelled() {
		return Cost{}
	}
	return Cost{Booked: max(e.Ledger.Unreturned(payment), 0)}
}

// costOfWhole returns the cost of a line or, once it is divided, that of its parts without an assignment of their own.
func (e Env) costOfWhole(k bank.Key) (sum Cost) {
	if l, ok := e.Bank.Line(k); ok {
		return e.costOfLine(l)
	}
	for _, part := range e.Bank.Parts(k) {
		if !e.Purchases.Assignments.Has(part.Payment()) {
			sum = sum.plus(e.costOfLine(part))
		}
	}
	return sum
}

// costOfLine returns what a line spends. If it pays invoices or claims that have a budget, those count in its place.
func (e Env) costOfLine(l bank.Line) Cost {
	first := l.Versions[0]
	purpose := e.Bank.PurposeOf(l.Key)
	if !l.Posted {
		purpose = e.Bank.SignedPurpose(l.Key, first.By)
	}
	var spent int64
	if len(purpose.Pays) == 0 && bank.TakesCategory(e.People.Coop, e.Ledger, first.Other) {
		spent = -l.Amount
	}
	for _, paid := range purpose.Pays {
		if !e.hasBudget(e.Invoices.DebtOf(paid.Debt)) {
			spent -= paid.Amount
		}
	}
	if l.Posted {
		return Cost{Booked: spent}
	}
	return Cost{Waiting: spent}
}
