package ledger

import (
	"cmp"
	"errors"
	"fmt"

	"coop/crdt/record"
	"coop/node/store/format0/internal/member"
)

// Line is a budget line: permission for the treasury to pay someone up to a total.
type Line struct {
	_           struct{} `cbor:",toarray"`
	Payee       record.ID
	Unit        string
	Total       int64
	Instalments uint32
	PeriodDays  uint32
}

type BudgetKey struct {
	_        struct{} `cbor:",toarray"`
	Proposal record.ID
	Line     uint32
}

func (k BudgetKey) Compare(o BudgetKey) int {
	return cmp.Or(k.Proposal.Compare(o.Proposal), cmp.Compare(k.Line, o.Line))
}

type Budget struct {
	_    struct{} `cbor:",toarray"`
	Line Line
	Paid int64
	Made uint32
}

func (b Budget) Left() int64 { return b.Line.Total - b.Paid }

// Next returns the largest next instalment. It is zero once all instalments were made.
func (b Budget) Next() int64 {
	n, k := int64(b.Line.Instalments), int64(b.Made)+1
	switch {
	case n == 0:
		return b.Left()
	case k > n:
		return 0
	}
	return (b.Line.Total*k+n-1)/n - b.Paid
}

func (s *State) AddBudget(people *member.State, proposal record.ID, l Line) error {
	if err := checkAmount(l.Total); err != nil {
		return err
	}
	if l.Instalments > MaxInstalments || int64(l.Instalments) > l.Total {
		return fmt.Errorf("a budget line of %d minor units in %d instalments: at most %d, each of at least one "+
			"minor unit", l.Total, l.Instalments, MaxInstalments)
	}
	if _, err := unitOf(people, l.Unit); err != nil {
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

func (a act) instalment() error {
	var b InstalmentBody
	if err := read(a.r, &b); err != nil {
		return err
	}
	if !a.by.Holds(member.Treasurer) {
		return fmt.Errorf("%s is no treasurer: only treasurers pay from the treasury", a.by.Name)
	}
	k := BudgetKey{Proposal: b.Proposal, Line: b.Line}
	budget, ok := a.Budgets.Get(k)
	if !ok {
		return fmt.Errorf("no decision %s made a budget line %d", b.Proposal.Short(), b.Line)
	}
	if err := a.checkDue(budget, b); err != nil {
		return err
	}
	line := budget.Line
	if err := checkPerson(a.people, line.Payee); err != nil {
		return err
	}
	if err := a.checkRoom(a.people, Treasury(a.people, line.Unit), -b.Amount); err != nil {
		return err
	}
	p := a.payment(line.Unit, b.Amount, b.Note)
	p.From = a.people.Coop
	p.To = line.Payee
	p.For = b.Proposal
	if err := a.pay(p); err != nil {
		return err
	}
	budget.Paid, budget.Made = budget.Paid+b.Amount, budget.Made+1
	a.Budgets.Put(k, budget)
	return nil
}

func (a act) checkDue(budget Budget, b InstalmentBody) error {
	u := a.unit(budget.Line.Unit)
	switch {
	case b.Number == 0:
		return errors.New("instalments are counted from 1")
	case b.Number <= budget.Made:
		return fmt.Errorf("instalment %d of line %d was paid already; the next is %d", b.Number, b.Line, budget.Made+1)
	case b.Number > budget.Made+1:
		return fmt.Errorf("instalment %d of line %d cannot come before %d", b.Number, b.Line, budget.Made+1)
	case b.Amount > budget.Next():
		return fmt.Errorf("%s is more than instalment %d of line %d may be: %s, of %s left in the line",
			show(b.Amount, u), b.Number, b.Line, show(budget.Next(), u), show(budget.Left(), u))
	}
	return nil
}
