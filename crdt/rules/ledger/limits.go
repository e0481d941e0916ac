package ledger

import (
	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/rules/member"
)

// MaxBalance returns the highest balance that payments may give a person, in minor units, or 0 if there is
// no maximum. The co-op's own accounts have none.
func (s *State) MaxBalance(people *member.State, k AccountKey) int64 {
	if !people.Has(member.Bookkeeping) || !people.Members.Has(k.Owner) {
		return 0
	}
	return perUnit(people, member.MaxBalance, k.Unit)
}

// CheckMaxBalance returns an error if receiving amount would take an account above its [State.MaxBalance].
// [State.Post] does not check this, because refunds and most derived payments are exempt.
func (s *State) CheckMaxBalance(people *member.State, k AccountKey, amount int64) error {
	limit := s.MaxBalance(people, k)
	if room := limit - s.Account(k).Balance; limit > 0 && amount > room {
		return reason.New("ledger/max-balance", in(amount, k.Unit), k.Owner, in(limit, k.Unit),
			in(max(room, 0), k.Unit))
	}
	return nil
}

// SetReceipts stores what an account received from people in the last closed period, in minor units. A
// member's credit limit grows with it.
func (s *State) SetReceipts(k AccountKey, received int64) {
	if received > 0 {
		s.Receipts.Put(k, received)
	} else {
		s.Receipts.Delete(k)
	}
}

// grownLimit returns the credit limit of a full member's class or of the bylaws, with the growth that their receipts
// have earned.
func (s *State) grownLimit(people *member.State, k AccountKey) int64 {
	limit := people.CreditLimitOf(k.Owner, k.Unit)
	received, ok := s.Receipts.Get(k)
	if !ok {
		return limit
	}
	growth, _ := arith.MulDiv(received, people.Bylaws.Number(member.LimitGrowth), 100, arith.Down)
	return max(limit, min(limit+growth, perUnit(people, member.LimitCap, k.Unit)))
}

// perUnit returns the value of a [member.ClausePerUnit] in minor units.
func perUnit(people *member.State, clause, unit string) int64 {
	u, _ := people.Unit(unit)
	return people.Bylaws.Number(clause+"/"+unit) * u.Minor()
}
