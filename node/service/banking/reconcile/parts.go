package reconcile

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/node/service/debts"
)

// isDivisible reports whether the import is the first to sign a line, and so can sign parts in its place.
func (p *planner) isDivisible(l *Line) bool {
	return (l.Status == Unmatched || l.Status == New) && l.Sign && !l.divided && !p.isKnown(l.Key)
}

// part returns the nth part of a line, counted from 0.
func (l *Line) part(nth int, amount int64, other record.ID, purpose bank.Purpose) Line {
	return Line{Key: l.Key.Part(nth, amount), Version: bank.Version{Other: other}, purpose: &purpose,
		of: bank.Whole{Amount: l.Key.Amount, N: l.Key.N}}
}

// divide signs the parts of a line and reports true, if there are several and they add up to it.
func (p *planner) divide(l *Line, parts []Line) bool {
	rest := l.Key.Amount
	for _, part := range parts {
		rest -= part.Key.Amount
	}
	if len(parts) < 2 || rest != 0 {
		return false
	}
	p.parts, l.divided = append(p.parts, parts...), true
	l.Status = New
	l.Version = parts[0].Version
	l.Suspense = false
	l.purpose = nil
	l.Description = ""
	return true
}

// divideAmongDebts is [planner.divide] with a part for what is left of each debt.
func (p *planner) divideAmongDebts(l *Line, debts []debts.Unpaid) bool {
	var parts []Line
	for i, u := range debts {
		parts = append(parts, l.part(i, u.Left, u.Party, bank.Purpose{Pays: []bank.Paid{{Debt: u.ID, Amount: u.Left}}}))
	}
	return p.divide(l, parts)
}

// debtsOfSeveral returns the unpaid invoices whose numbers a line has, if they belong to several parties and add up to
// its amount. A property manager pays like that.
func (m *Matcher) debtsOfSeveral(l *Line) (all []debts.Unpaid) {
	if len(m.suppliers) < 2 || (!l.Suspense && !l.Guess && l.Evidence != BySender) {
		return nil
	}
	numbers, rest := numbersIn(l.Line), l.Key.Amount
	cited, parties := map[record.ID]bool{}, map[record.ID]bool{}
	for _, s := range m.suppliers {
		for _, v := range s.entered {
			if numbers[v.number] {
				cited[v.id], parties[s.id] = true, true
				whole, _ := m.state.Invoices.Invoices.Get(v.id)
				for _, part := range whole.Parts { // what is unpaid of it goes by these orders
					cited[part.Order] = true
				}
			}
		}
	}
	if len(parties) < 2 {
		return nil
	}
	for _, u := range m.unpaid() {
		if cited[u.ID] && (u.Left < 0) == (l.Key.Amount < 0) {
			all, rest = append(all, u), rest-u.Left
		}
	}
	if rest != 0 || !slices.ContainsFunc(all, func(u debts.Unpaid) bool { return u.Party != all[0].Party }) {
		return nil
	}
	return all
}

// divideAmongParties signs a part for each of the [Matcher.debtsOfSeveral] of a new line, as a guess.
func (p *planner) divideAmongParties(m *Matcher, l *Line) {
	owed := m.debtsOfSeveral(l)
	if len(owed) == 0 {
		return
	}
	other := owed[slices.IndexFunc(owed, func(u debts.Unpaid) bool { return u.Party != owed[0].Party })]
	if p.isDivisible(l) && p.divideAmongDebts(l, owed) {
		l.Evidence, l.Guess = byUnpaid, true
		l.Doubt = reason.New("doubt/several-parties", owed[0].Party, other.Party)
	}
}
