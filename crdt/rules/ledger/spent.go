package ledger

// ReserveSpent is like [State.Reserve] for money that the owner has already received outside the ledger, so it ignores
// the credit limit. It returns what it reserved, which is less than amount if the account's reservations would
// otherwise exceed [MaxAmount].
func (s *State) ReserveSpent(k AccountKey, amount int64) int64 {
	amount = min(amount, MaxAmount-s.Account(k).Reserved)
	if amount <= 0 {
		return 0
	}
	s.addReserved(k, amount)
	return amount
}
