package period

import (
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// An order can be settled after the period of its delivery has closed, and a period can stay open beyond its end.
// [Figures] go by the log, so the state keeps the differences that a dividend needs.

// Redate makes a new purchase or refund count towards the dividend of the period that has its month. It does
// nothing once that period is audited or has had a dividend, or a buyer could change what the members have voted on.
func (e Env) Redate(p ledger.Payment, month Month) {
	if !e.People.Has(member.SettledBooks) {
		return
	}
	in := e.Books.closedPeriodOf(month)
	if open, ok := e.Books.openMonths(e.People); ok && month >= open.Until {
		in = open.Number + PeriodNumber((month-open.First)/(open.Until-open.First))
	}
	if in == 0 || in <= e.LastAudited() || in <= e.Books.lastDistributed() {
		return
	}
	entries := []ledger.Entry{{Payment: p.ID, Change: -p.Amount}, {Payment: p.ID, Change: p.Amount}}
	for i, class := range e.classify(entries) {
		var f Figures
		f.add(entries[i], class)
		if f.Purchases != 0 {
			buyer := ledger.AccountKey{Unit: p.Unit, Owner: []record.ID{p.From, p.To}[i]}
			e.Books.redated.Put(redatedKey(buyer, in, p.ID), f.Purchases)
			e.Books.redated.Put(redatedKey(buyer, e.Books.Closed()+1, p.ID), -f.Purchases)
		}
	}
}

func redatedKey(buyer ledger.AccountKey, n PeriodNumber, payment record.ID) table.Link {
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

// redatedPurchases returns what [Env.Redate] has added to an account's purchases in a period. It can be negative.
func (s *State) redatedPurchases(k FiguresKey) (sum int64) {
	if s.redated == nil { // a state with only [State.Tables]
		return 0
	}
	first := redatedKey(k.Account, k.Period, record.ID{})
	for l, n := range s.redated.From(first) {
		if l.Under != first.Under || l.Rank != first.Rank {
			break
		}
		sum = addCapped(sum, n)
	}
	return sum
}

// IsRedated reports whether [Env.Redate] has moved a charge into a period or out of it.
func (s *State) IsRedated(charge ledger.Payment, n PeriodNumber) bool {
	return s.redated.Has(redatedKey(ledger.AccountKey{Unit: charge.Unit, Owner: charge.From}, n, charge.ID))
}
