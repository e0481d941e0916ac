package order

import (
	"cmp"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// With [member.OrderSeries], a refund is first set off against what its member is still asked to pay for the order.
// That part counts as both refunded and paid, and moves no money.

// debtsToSetOff returns a member's unpaid debts that an adjustment can reduce, the oldest first. If it corrects the
// price of an article, these are only the debts that the article has a part in.
func (s *State) debtsToSetOff(env Env, b AdjustBody, who record.ID) (all []Debt) {
	if !env.People.Has(member.OrderSeries) {
		return nil
	}
	article, repriced, _ := s.repricedArticle(b)
	key := Key{In: b.Order, Of: who}
	causes := slices.Concat(s.repricingsOf(key, article), s.settlementCauses(key, article))
	for d := range s.UnpaidDebts(who) {
		caused := slices.ContainsFunc(causes, func(r repricing) bool { return debtID(b.Order, r.Party) == d.ID })
		if d.Order == b.Order && (caused || !repriced) {
			all = append(all, d)
		}
	}
	return all
}

// settlementCauses returns an article's share in the settlement's debt, and the charges that asked again for that debt.
// It returns nil if the article has no share.
func (s *State) settlementCauses(key Key, article uint32) []repricing {
	for _, r := range s.repricingsOf(key, article) {
		if r.Party == key.Of {
			return append(s.repricingsOf(key, wholeBasket), r)
		}
	}
	return nil
}

// debtsForGoods returns the unpaid debts that a refund of an article's goods can reduce. Those from later corrections
// of its price are not among them, because [State.Refund] leaves them out.
func (s *State) debtsForGoods(key Key, article uint32) (all []Debt) {
	for _, r := range s.settlementCauses(key, article) {
		if d, _ := s.Debts.Get(debtID(key.In, r.Party)); d.Status.Unpaid() {
			all = append(all, d)
		}
	}
	slices.SortFunc(all, func(a, b Debt) int { return cmp.Compare(a.Rank, b.Rank) })
	return all
}

// SetOff returns how much of a change in an adjustment would reduce debts instead of being paid back.
func (s *State) SetOff(env Env, b AdjustBody, c Change) (amount int64) {
	for _, d := range s.debtsToSetOff(env, b, c.Member) {
		amount += d.Amount
	}
	return max(0, min(amount, -c.Amount))
}

// setOff reduces debts of the member of t by up to a refund, and returns by how much. The caller stores t.
func (s *State) setOff(debts []Debt, t *Tab, refund int64, note string) (amount int64) {
	for _, d := range debts {
		part := min(d.Amount, refund-amount)
		amount += part
		if part == d.Amount {
			d.Status, d.Answer = DebtPaid, note
		} else {
			d.Amount -= part
		}
		s.putDebt(d)
	}
	t.Paid, t.Refunded = t.Paid+amount, t.Refunded+amount
	return amount
}
