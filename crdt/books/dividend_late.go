package books

import (
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/record"
	"coop/crdt/table"
)

// An order can be settled after the period of its delivery has closed. That period's [Figures] never change, so the
// state keeps the differences that a dividend needs.

// Backdate makes a new purchase or refund count towards the dividend of the closed period that has its month. It does
// nothing once that period is audited or has had a dividend, or a buyer could change what the members have voted on.
func (e Env) Backdate(p ledger.Payment, month Month) {
	if !e.People.Has(member.SettledBooks) {
		return
	}
	in := e.Books.closedPeriodOf(month)
	if in == 0 || in <= e.LastAudited() || in <= e.Books.lastDistributed() {
		return
	}
	entries := []ledger.Entry{{Payment: p.ID, Change: -p.Amount}, {Payment: p.ID, Change: p.Amount}}
	for i, class := range e.classify(entries) {
		var f Figures
		if f.add(entries[i], class); f.Purchases != 0 {
			buyer := ledger.AccountKey{Unit: p.Unit, Owner: []record.ID{p.From, p.To}[i]}
			e.Books.backdated.Put(backdatedKey(buyer, in, p.ID), f.Purchases)
			e.Books.backdated.Put(backdatedKey(buyer, e.Books.Closed()+1, p.ID), -f.Purchases)
		}
	}
}

func backdatedKey(buyer ledger.AccountKey, n PeriodNumber, payment record.ID) table.Link {
	return table.Link{Under: ledger.PartyOf(buyer.Unit, buyer.Owner), Rank: int64(n), ID: payment}
}

// closedPeriodOf returns the closed period that has a month, or 0. The first has no beginning.
func (s *State) closedPeriodOf(month Month) (found PeriodNumber) {
	for n, p := range s.Periods.Down(s.Closed()) {
		if p.Until <= month {
			break
		}
		found = n
	}
	return found
}

// lastDistributed returns the latest period that has had a dividend, or 0.
func (s *State) lastDistributed() (last PeriodNumber) {
	for _, d := range s.Dividends.All() {
		last = max(last, d.Terms.To)
	}
	return last
}

// backdatedPurchases returns what [Env.Backdate] has added to an account's purchases in a period. It can be negative.
func (s *State) backdatedPurchases(k FiguresKey) (sum int64) {
	if s.backdated == (table.Table[table.Link, int64]{}) { // a state with only [State.Tables]
		return 0
	}
	first := backdatedKey(k.Account, k.Period, record.ID{})
	for l, n := range s.backdated.From(first) {
		if l.Under != first.Under || l.Rank != first.Rank {
			break
		}
		sum = addCapped(sum, n)
	}
	return sum
}

// IsBackdated reports whether [Env.Backdate] has moved a charge into a period or out of it.
func (s *State) IsBackdated(charge ledger.Payment, n PeriodNumber) bool {
	return s.backdated.Has(backdatedKey(ledger.AccountKey{Unit: charge.Unit, Owner: charge.From}, n, charge.ID))
}
