package bank

import (
	"iter"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// LinePaying returns a line that names an open payout and still needs its second signature. The
// money may have been handed over already, so such a payout must not be declined.
func (s *State) LinePaying(people *member.State, payout record.ID) (Key, bool) {
	if !people.Has(member.BoundPayouts) { // there is no index yet
		for id, k := range s.namedPayouts() {
			if id == payout {
				return k, true
			}
		}
		return Key{}, false
	}
	k, _ := s.paying.Get(payout)
	waiting, _ := s.Waiting.Get(k)
	reassigning, _ := s.Reassigning.Get(k)
	names := func(v Version) bool { return v.Payout == payout }
	return k, slices.ContainsFunc(waiting, names) || slices.ContainsFunc(reassigning, names)
}

// namedPayouts iterates over the open payouts that waiting lines and reassignments name, with those lines.
func (s *State) namedPayouts() iter.Seq2[record.ID, Key] {
	return func(yield func(record.ID, Key) bool) {
		for _, lines := range []table.Table[Key, []Version]{s.Waiting, s.Reassigning} {
			for k, versions := range lines.All() {
				for _, v := range versions {
					if s.Payouts.Has(v.Payout) && !yield(v.Payout, k) {
						return
					}
				}
			}
		}
	}
}

// BindPayouts fills [State.PayoutTables] from the lines that are waiting when a co-op adopts them.
func (s *State) BindPayouts() {
	for payout, k := range s.namedPayouts() {
		s.paying.Put(payout, k)
	}
}

// bindPayout notes that the line k pays a payout. It fails if the payout was paid or declined, or
// another waiting line names it.
func (b *booking) bindPayout(payout record.ID, k Key) error {
	if !b.people.Enforces(member.BoundPayouts) {
		return nil
	}
	if !b.Payouts.Has(payout) {
		return reason.New("bank/payout-over", k.Day.String())
	}
	if other, named := b.LinePaying(b.people, payout); named && other != k {
		return reason.New("bank/payout-in-line", other.Day.String())
	}
	if b.people.Has(member.BoundPayouts) {
		b.paying.Put(payout, k)
	}
	return nil
}
