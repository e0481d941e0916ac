package reconcile

import (
	"cmp"
	"maps"
	"slices"

	"coop/crdt/bank"
	"coop/crdt/ledger"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/reconcile/internal/names"
)

// suggestWage gives a line to the account of pay whose transfer has its amount. It is a guess unless the line has one
// worker's full name or reference, or a payee whom the user has confirmed for that account.
func (p *planner) suggestWage(m *Matcher, l *Line) bool {
	if l.Evidence == ByPayout || l.Evidence == ByInvoice && !l.Guess {
		return false
	}
	var sure, likely []record.ID
	for _, u := range m.wages() {
		if u.Left != l.Key.Amount || u.Unit != m.unit || l.Key.Day < u.PayableFrom() {
			continue
		}
		debt, _ := p.State.Wages.Debts.Get(u.ID)
		worker, isWorker := p.State.People.Members.Get(debt.Worker)
		switch person, _ := m.referenced(l.Line); {
		case l.Other == u.Party && !l.Guess, isWorker && (person == worker.ID || names.Same(l.Name, worker.Name)):
			sure = append(sure, u.Party)
		case l.Other == u.Party, isWorker && names.ShareWord(cmp.Or(l.Name, l.Text), worker.Name),
			!isWorker && (l.Evidence == "" || p.State.Ledger.IsFund(p.State.People, l.Other)):
			likely = append(likely, u.Party)
		}
	}
	if sure = slices.Compact(sure); len(sure)+len(likely) == 0 {
		return false
	}
	l.Version, l.Evidence, l.Guess = bank.Version{Other: append(sure, likely...)[0]}, byUnpaid, len(sure) != 1
	return true
}

func (m *Matcher) isPay(account record.ID) bool {
	return m.state.Ledger.KindOf(account) == ledger.OwnerPay
}

// doubtWage makes a remembered account of pay a guess, for a line that fits none of its transfers.
func (m *Matcher) doubtWage(l *Line) {
	if l.Evidence != BySender || !m.isPay(l.Other) {
		return
	}
	if l.Guess = true; -l.Key.Amount > desk.OwedTo(m.state, m.unit, l.Other) {
		l.Doubt = reason.New("doubt/nothing-owed", l.Other)
	}
}

// divideAmongWages signs a part for each transfer of a pay list, if a new line pays exactly all that are left, with or
// without the deductions. A payroll provider takes them in one debit.
func (p *planner) divideAmongWages(m *Matcher, l *Line) {
	if len(m.wages()) < 2 || !p.isDivisible(l) || l.Evidence != "" && !l.Guess && !m.isPay(l.Other) {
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
func (p *planner) payRuns(m *Matcher) (runs [][]desk.Unpaid) {
	byList := map[bank.Day][]desk.Unpaid{}
	for _, u := range m.wages() {
		if u.Unit == m.unit && u.Left < 0 && !slices.Contains(p.paidLists, u.Day) {
			byList[u.Day] = append(byList[u.Day], u)
		}
	}
	isDeductions := func(u desk.Unpaid) bool {
		debt, _ := p.State.Wages.Debts.Get(u.ID)
		return debt.Worker == record.ID{}
	}
	for _, day := range slices.Sorted(maps.Keys(byList)) {
		runs = append(runs, byList[day], slices.DeleteFunc(slices.Clone(byList[day]), isDeductions))
	}
	return runs
}
