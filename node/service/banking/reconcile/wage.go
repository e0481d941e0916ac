package reconcile

import (
	"maps"
	"slices"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/wage"
	"coop/node/service/debts"
)

// deductionsAccount returns the account of pay that is no worker's.
var deductionsAccount = lazy.Value(func() record.ID { return wage.AccountID(record.ID{}) })

func (m *Matcher) isPay(account record.ID) bool {
	return m.state.Ledger.KindOf(account) == ledger.OwnerPay
}

// doubtWage makes a remembered account of pay a guess, for a line that fits none of its transfers.
func (m *Matcher) doubtWage(l *Line) {
	if l.Evidence != BySender || !m.isPay(l.Other) {
		return
	}
	l.Guess = true
	if -l.Key.Amount > debts.OwedTo(m.state, m.unit, l.Other) {
		l.Doubt = reason.New("doubt/nothing-owed", l.Other)
	}
}

// doubtOverpayment asks about the guessed lines of an account of pay that together exceed what it is owed. One tax
// office receives both deductions and other taxes.
func (p *planner) doubtOverpayment(m *Matcher) {
	paid := map[record.ID]int64{}
	for _, l := range p.Lines {
		if l.Sign && m.isPay(l.Other) {
			paid[l.Other] -= l.Key.Amount
		}
	}
	for i, l := range p.Lines {
		if !l.Sign || !l.Guess || l.Evidence != BySender || l.Doubt != nil || !m.isPay(l.Other) {
			continue
		}
		if excess := paid[l.Other] - debts.OwedTo(m.state, m.unit, l.Other); excess > 0 {
			p.Lines[i].Doubt = reason.New("doubt/overpaid", l.Other, reason.Amount{N: excess, Unit: m.unit})
		}
	}
}

// divideAmongWages signs a part for each transfer of a pay list, if a new line pays exactly all that are left, with or
// without the deductions. A payroll provider takes them in one debit.
func (p *planner) divideAmongWages(m *Matcher, l *Line) {
	if len(m.wages()) < 2 || !p.isDivisible(l) || (l.Evidence != "" && !l.Guess && !m.isPay(l.Other)) {
		return
	}
	for _, transfers := range p.payRuns(m) {
		if len(transfers) == 0 || l.Key.Day < transfers[0].PayableFrom() || !p.divideAmongDebts(l, transfers) {
			continue
		}
		p.paidLists, l.Doubt = append(p.paidLists, transfers[0].Day), reason.New("doubt/whole-pay-list", len(transfers))
		if l.Evidence != ByChoice {
			l.Evidence, l.Guess = byUnpaid, true
		}
		return
	}
}

// payRuns returns the open transfers of each pay list, oldest first: all of them, and then those to workers.
func (p *planner) payRuns(m *Matcher) (runs [][]debts.Unpaid) {
	byList := map[bank.Day][]debts.Unpaid{}
	for _, u := range m.wages() {
		if u.Unit == m.unit && u.Left < 0 && !slices.Contains(p.paidLists, u.Day) {
			byList[u.Day] = append(byList[u.Day], u)
		}
	}
	isDeductions := func(u debts.Unpaid) bool {
		debt, _ := p.State.Wages.Debts.Get(u.ID)
		return debt.Worker == record.ID{}
	}
	for _, day := range slices.Sorted(maps.Keys(byList)) {
		runs = append(runs, byList[day], slices.DeleteFunc(slices.Clone(byList[day]), isDeductions))
	}
	return runs
}
