package ledger

import (
	"cmp"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// BudgetLine is a budget line as a decision makes it: leave for the treasury to pay
// somebody so much. With it the treasury may go so much further below zero: the
// co-op owes what it decided to spend and does not have.
type BudgetLine struct {
	_           struct{} `cbor:",toarray"`
	Payee       record.ID
	Unit        string
	Total       int64  // minor units, 1 to MaxAmount
	Instalments uint32 // the total comes in so many parts, each paid by itself; 0: as it is needed
	PeriodDays  uint32 // how far apart they are meant to be; shown, and held by no rule: the fold reads no clock
}

// BudgetKey names a line of a decision.
type BudgetKey struct {
	_        struct{} `cbor:",toarray"`
	Proposal record.ID
	Line     uint32 // 0, 1, 2 … in the order in which they were added
}

// Compare orders lines by proposal, then by line.
func (k BudgetKey) Compare(o BudgetKey) int {
	return cmp.Or(k.Proposal.Compare(o.Proposal), cmp.Compare(k.Line, o.Line))
}

// Budget is a line and what was paid of it. What the payee gives back belongs
// to the treasury and does not fill the line again.
type Budget struct {
	_     struct{} `cbor:",toarray"`
	Line  BudgetLine
	Paid  int64  // minor units
	Made  uint32 // payments of it
	Ended bool   // by a decision: nothing more is paid
}

// Left is what may still be paid of the line, in minor units.
func (b Budget) Left() int64 {
	if b.Ended {
		return 0
	}
	return b.Line.Total - b.Paid
}

// Next is how much the next payment may be at most, in minor units: what is left,
// or where the line comes in parts, what is left of the part that is begun. So no
// payment takes two parts at once, and what is left can always be paid.
func (b Budget) Next() int64 {
	if left := b.Left(); b.Line.Instalments == 0 || left == 0 {
		return left
	}
	return b.upTo(b.Part()) - b.Paid
}

// Begun reports whether something of the part that comes next was paid already.
func (b Budget) Begun() bool { return b.Line.Instalments > 0 && b.Paid > b.upTo(b.Part()-1) }

// upTo is how much so many parts are together.
func (b Budget) upTo(parts int64) int64 {
	n := int64(b.Line.Instalments)
	return (b.Line.Total*parts + n - 1) / n
}

// Part is which part of the line comes next, counted from 1; the last where all is
// paid, 0 where it does not come in parts.
func (b Budget) Part() int64 {
	n := int64(b.Line.Instalments)
	if n == 0 {
		return 0
	}
	return min(b.Paid*n/b.Line.Total+1, n)
}

// AddBudget adds the next line of a proposal that was decided.
func (s *State) AddBudget(people *member.State, proposal record.ID, l BudgetLine) error {
	if err := checkAmount(l.Total); err != nil {
		return err
	}
	if l.Instalments > MaxInstalments || int64(l.Instalments) > l.Total {
		return reason.New("budget/many-instalments", in(l.Total, l.Unit), l.Instalments, MaxInstalments)
	}
	if err := checkUnit(people, l.Unit); err != nil {
		return err
	}
	if err := checkPerson(people, l.Payee); err != nil {
		return err
	}
	next := BudgetKey{Proposal: proposal}
	for s.Budgets.Has(next) {
		next.Line++
	}
	s.Budgets.Put(next, Budget{Line: l})
	return nil
}

// EndBudget ends a line that a decision made, for good: what was paid of it stays
// paid, and a new line takes a new decision.
func (s *State) EndBudget(k BudgetKey) error {
	b, ok := s.Budgets.Get(k)
	switch {
	case !ok:
		return reason.New("budget/none", k.Proposal, k.Line)
	case b.Ended:
		return reason.New("budget/ended", k.Proposal, k.Line)
	case b.Left() == 0:
		return reason.New("budget/paid-out", k.Proposal, k.Line)
	}
	b.Ended = true
	s.Budgets.Put(k, b)
	return nil
}

// instalment pays a part of a budget line. The payee need not accept it: the
// co-op decided, and whoever does not want it can reverse it.
func (a act) instalment() error {
	var b InstalmentBody
	if err := decodeBody(a.r, &b); err != nil {
		return err
	}
	if !a.by.Holds(member.Treasurer) {
		return reason.New("treasury/not-treasurer", a.by.ID)
	}
	k := BudgetKey{Proposal: b.Proposal, Line: b.Line}
	budget, ok := a.Budgets.Get(k)
	if !ok {
		return reason.New("budget/none", b.Proposal, b.Line)
	}
	if err := a.checkDue(budget, b); err != nil {
		return err
	}
	line := budget.Line
	if err := checkPerson(a.people, line.Payee); err != nil {
		return err
	}
	p := a.newPayment(line.Unit, b.Amount, b.Note)
	p.From, p.To, p.For = a.people.Coop, line.Payee, b.Proposal
	if err := a.pay(Posting{Payment: p, Overdraw: true}); err != nil {
		return err
	}
	budget.Paid, budget.Made = budget.Paid+b.Amount, budget.Made+1
	a.Budgets.Put(k, budget)
	return nil
}

// checkDue holds that an instalment is the next of its line and within it.
func (a act) checkDue(budget Budget, b InstalmentBody) error {
	u := budget.Line.Unit
	switch {
	case budget.Ended:
		return reason.New("budget/ended", b.Proposal, b.Line)
	case b.Number == 0:
		return reason.New("instalment/zero")
	case b.Number <= budget.Made:
		return reason.New("instalment/paid", b.Number, b.Line, budget.Made+1)
	case b.Number > budget.Made+1:
		return reason.New("instalment/early", b.Number, b.Line, budget.Made+1)
	case b.Amount > budget.Next():
		return reason.New("instalment/too-much", in(b.Amount, u), b.Number, b.Line, in(budget.Next(), u),
			in(budget.Left(), u))
	}
	return nil
}
