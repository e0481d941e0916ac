package ledger

import "coop/crdt/rules/member"

// levied holds the sum of the latest periodic levies on an account.
type levied struct {
	_       struct{} `cbor:",toarray"`
	LastDay int64    // of that period
	Amount  int64
}

// NoteLevied records a period's levies on an account. Periodic levies ignore the credit limit, so a payment from before
// them may use the credit that they took. Only the latest count, which bounds what a false day can gain.
func (s *State) NoteLevied(people *member.State, k AccountKey, lastDay, amount int64) {
	if amount > 0 && people.Has(member.DatedPayments) {
		s.levied.Put(k, levied{LastDay: lastDay, Amount: amount})
	}
}

// checkFundsOn is like [State.checkFunds], for a payment that states a day, or 0.
func (s *State) checkFundsOn(people *member.State, k AccountKey, amount, day int64) error {
	if l, _ := s.levied.Get(k); day != 0 && day <= l.LastDay && amount-l.Amount <= s.Available(people, k) {
		return nil
	}
	return s.checkFunds(people, k, amount)
}
