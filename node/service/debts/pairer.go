package debts

import (
	"maps"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/node/view"
)

// A Pairer chooses the debts that new lines name. It counts what waiting lines and its own earlier results pay.
type Pairer struct {
	state  *coop.State
	unit   string
	except bank.Key
	owed   OwedCache
	taken  map[record.ID]int64 // by debt; nil until it is needed
}

// NewPairer returns a pairer for lines in a unit. It ignores what the line except names so far.
func NewPairer(s *coop.State, unit string, except bank.Key) *Pairer {
	return &Pairer{state: s, unit: unit, except: except}
}

func (p *Pairer) take(pays []bank.Paid) {
	for _, paid := range pays {
		p.taken[paid.Debt] += paid.Amount
		v, _ := p.state.Invoices.Invoices.Get(paid.Debt)
		for _, part := range v.Parts {
			p.taken[part.Order] += Clamp(paid.Amount, -part.Amounts.Total)
		}
	}
}

// untaken returns the part of what is left of a debt that no line is about to pay.
func (p *Pairer) untaken(debt record.ID, left int64) int64 {
	books := &p.state.Bank
	if p.taken == nil {
		p.taken = map[record.ID]int64{}
		for k, versions := range books.Waiting.All() {
			if k != p.except {
				p.take(books.SignedPurpose(k, versions[0].By).Pays)
			}
		}
		for c := range books.OpenCorrections() {
			if c.Status == bank.StatusAsking && c.Change.Target != books.PaymentOf(p.except) {
				p.take(c.Change.Purpose.Pays)
			}
		}
	}
	return Clamp(left-p.taken[debt], left)
}

// open returns a party's debts that a line with this amount could pay or deduct, oldest first.
func (p *Pairer) open(party record.ID, amount int64) (all []Unpaid) {
	s, k := p.state, ledger.AccountKey{Unit: p.unit, Owner: party}
	switch isPerson := s.People.Members.Has(party); {
	case isPerson && amount > 0:
		all = unpaidDues(s, k)
	case isPerson || s.Ledger.KindOf(party) == ledger.OwnerSupplier || s.Ledger.KindOf(party) == ledger.OwnerPay:
		for _, o := range p.owed.In(s, k) {
			if o.Left != 0 {
				all = append(all, unpaidDebt(s, party, p.unit, o))
				all[len(all)-1].ID = o.Cause
			}
		}
	}
	for i, u := range all {
		all[i].Left = p.untaken(u.ID, u.Left)
	}
	return slices.DeleteFunc(all, func(u Unpaid) bool { return u.Left == 0 })
}

// Pair returns what the line k pays. chosen has the debts that its signer or its text names. Without any, the
// result is nil unless only one reading fits the debts up to its day, and unclear reports that several do.
func (p *Pairer) Pair(k bank.Key, party record.ID, chosen []Unpaid) (pays []bank.Paid, unclear bool) {
	amount := k.Amount
	all := p.open(party, amount)
	open := slices.DeleteFunc(slices.Clone(all), func(u Unpaid) bool { return u.PayableFrom() > k.Day })
	if len(open) == 0 && len(all) > 0 && isPaidAhead(p.state, all[0], k.Day) {
		open = all[:1]
	}
	chosen = slices.Clone(chosen)
	for i, u := range chosen {
		chosen[i].Left = p.untaken(u.ID, uncovered(p.state, u, p.except))
	}
	equal := slices.DeleteFunc(slices.Clone(open), func(u Unpaid) bool { return u.Left != amount })
	if len(chosen)+len(equal) == 0 {
		equal = p.creditedSince(k, party, all)
	}
	isInstalment := func(u Unpaid) bool { return Clamp(amount, u.Left) == amount }
	switch isPerson := p.state.People.Members.Has(party); {
	case len(chosen) > 0:
	case len(equal) == 1, len(equal) > 1 && equal[0].Kind == "wage": // a salary is the same every month
		chosen = equal[:1]
	case sumLeft(open) == amount && len(open) <= bank.MaxPays:
		chosen = open
	case isPerson: // they also move money for other reasons
		return nil, len(equal) > 1
	case len(open) == 1 && isInstalment(open[0]):
		chosen = open
	default:
		return nil, len(open) > 1
	}
	if pays = shareReturned(chosen, amount); pays == nil {
		pays = shareAmong(chosen, amount)
	}
	p.take(pays)
	return pays, false
}

// creditedSince returns a party's invoices with no payment that had a line's amount on its day, and were reduced later.
func (p *Pairer) creditedSince(k bank.Key, party record.ID, open []Unpaid) (all []Unpaid) {
	for v := range view.FirstOf(p.state.Invoices.From(party), MaxOwedInvoices) {
		credited := CreditedAfter(p.state, v.ID, k.Day)
		if credited == 0 || v.Day > k.Day || v.Unit != p.unit || p.untaken(v.ID, k.Amount) != k.Amount {
			continue
		}
		u, _ := Debt(p.state, v.ID)
		isWhole := func(o Unpaid) bool { return o.ID == u.ID && o.Left == u.Total }
		named := maps.Collect(linesPaying(p.state, party, v.ID))
		if u.Total+credited == k.Amount && len(named) == 0 && (u.Total == 0 || slices.ContainsFunc(open, isWhole)) {
			all = append(all, u)
		}
	}
	return all
}

func sumLeft(all []Unpaid) (sum int64) {
	for _, u := range all {
		sum += u.Left
	}
	return sum
}

// shareAmong deducts the credit notes among the debts, and pays the others in order. The last gets what remains.
func shareAmong(debts []Unpaid, amount int64) (pays []bank.Paid) {
	var credits, others []Unpaid
	for _, u := range debts {
		if (u.Total < 0) == (amount < 0) {
			others = append(others, u)
		} else {
			credits = append(credits, u)
		}
	}
	for i, u := range slices.Concat(credits, others) {
		switch {
		case i == len(debts)-1:
			u.Left = amount
		case i >= len(credits):
			u.Left = Clamp(u.Left, amount)
		}
		amount -= u.Left
		if u.Left != 0 {
			pays = append(pays, bank.Paid{Debt: u.ID, Amount: u.Left})
		}
	}
	return pays
}
