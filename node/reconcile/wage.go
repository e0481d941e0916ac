package reconcile

import (
	"cmp"
	"slices"

	"coop/crdt/bank"
	"coop/crdt/ledger"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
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
		case l.Other == u.Party && !l.Guess, isWorker && (person == worker.ID || sameName(l.Name, worker.Name)):
			sure = append(sure, u.Party)
		case l.Other == u.Party, isWorker && shareWord(cmp.Or(l.Name, l.Text), worker.Name),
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
