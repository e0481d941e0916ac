package reconcile

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/node/service/debts"
)

// minLoneNumber is how many characters an invoice number needs to count in a line that pays only a part of it.
const minLoneNumber = 5

// pairLines has the new lines name the debts that they pay. The user's choices and the invoice numbers in the texts go
// first, so that no other line takes their debts.
func (p *planner) pairLines(m *Matcher) {
	var rest []*Line
	for i := range p.Lines {
		l := &p.Lines[i]
		switch chosen := p.chosen[i]; {
		case len(m.debtsOfSeveral(l)) > 0: // see [planner.divideAmongParties]
		case l.Suspense || p.State.Ledger.IsFund(p.State.People, l.Other) || !l.Purpose().TakesPays():
		case p.State.Bank.Posted.Has(l.Key) || (p.isReversed(l.Key) && !l.typed.Separate):
		case len(chosen) > 0 && p.isKnown(l.Key):
			l.pair(debts.NewPairer(p.State, m.unit, l.Key), chosen)
		case len(chosen) > 0:
			l.pair(p.pairer, chosen)
		case p.isKnown(l.Key): // it follows the first signer
		default:
			if cited := m.citedDebts(l); len(cited) > 0 {
				l.pair(p.pairer, cited)
				if p.isPaid(l, cited) {
					l.Doubt = reason.New("doubt/paid-before", cited[0].What)
				}
			} else if m.citesUnknown(l) {
				l.Doubt = reason.New("doubt/other-number", l.Other)
			} else {
				rest = append(rest, l)
			}
		}
	}
	for _, l := range rest {
		l.pair(p.pairer, nil)
	}
}

func (l *Line) pair(p *debts.Pairer, debts []debts.Unpaid) {
	if pays, unclear := p.Pair(l.Key, l.Other, debts); unclear {
		l.Doubt = reason.New("doubt/which-debt", l.Other)
	} else if len(pays) > 0 {
		l.purpose = new(l.Purpose())
		l.purpose.Pays = pays
	}
}

// citedDebts returns the invoices of a line's counter-account whose numbers it has, oldest first. They or their
// unpaid parts add up to its amount, or it pays a part of one. With the opposite sign, it returns their payment.
func (m *Matcher) citedDebts(l *Line) (all []debts.Unpaid) {
	s, _ := m.supplier(l.Other)
	if len(s.entered) == 0 {
		return nil
	}
	numbers := numbersIn(l.Line)
	sum := int64(0)
	distinct := false
	for _, v := range slices.Backward(s.entered) {
		if numbers[v.number] {
			u, _ := debts.Debt(m.state, v.id)
			all = append(all, u)
			sum = sum + u.Total
			distinct = len(v.number) >= minLoneNumber
		}
	}
	if n := l.Key.Amount; sum == n || (sum == -n && s.owed != -n) ||
		(len(all) == 1 && distinct && min(sum, 0) < n && n < max(sum+sum/100, 0)) { // a payer may round up
		return all
	}
	var owed debts.OwedCache
	rest := l.Key.Amount
	for _, u := range all {
		rest -= owed.Settlement(m.state, u, u.ID).Left
	}
	if rest == 0 && len(all) > 1 {
		return all
	}
	return nil
}

// citesUnknown reports whether a line has a number close to its party's latest invoice's, which no invoice has.
func (m *Matcher) citesUnknown(l *Line) bool {
	s, _ := m.supplier(l.Other)
	if len(s.entered) == 0 || len(s.entered[0].number) < minLoneNumber {
		return false
	}
	latest := s.entered[0].number
	for number := range numbersIn(l.Line) {
		alike := len(number) == len(latest) && number[:len(number)-2] == latest[:len(latest)-2]
		if alike && !m.hasNumber(l.Other, number) {
			return true
		}
	}
	return false
}

// isOwed reports whether the co-op owes a person exactly what a line pays them: their balance, a claim or all claims.
func (p *planner) isOwed(l *Line) bool {
	k, sum := ledger.AccountKey{Unit: p.Account.Unit, Owner: l.Other}, int64(0)
	for _, o := range p.owed.In(p.State, k) {
		if sum += o.Left; o.Left == -l.Key.Amount || sum == -l.Key.Amount {
			return true
		}
	}
	return -l.Key.Amount == bank.Withdrawable(p.State.Ledger, k)
}

// hasNumber reports whether one of a party's invoices or credit notes has a [plainNumber].
func (m *Matcher) hasNumber(party record.ID, number string) bool {
	for v := range m.state.Invoices.From(party) {
		if plainNumber(v.Number) == number && !m.isGone(v) {
			return true
		}
	}
	return false
}

// isPaid reports whether a line cites one debt, has its amount, and other lines have paid that by name.
func (p *planner) isPaid(l *Line, cited []debts.Unpaid) bool {
	var paid int64
	for _, n := range p.State.Bank.LinesNaming(cited[0].ID) {
		paid += n
	}
	return len(cited) == 1 && l.Key.Amount == cited[0].Total && paid == cited[0].Total
}
