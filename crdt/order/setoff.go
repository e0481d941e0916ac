package order

import (
	"slices"

	"coop/crdt/member"
	"coop/crdt/record"
)

// With [member.OrderSeries], a refund in an adjustment is first set off against what its member is still asked to pay
// for the order. That part counts as both refunded and paid, and moves no money.

// debtsToSetOff returns a member's unpaid debts that an adjustment can reduce, the oldest first. If it corrects the
// price of an article, these are only the debts that the article has a part in.
func (s *State) debtsToSetOff(env Env, b AdjustBody, who record.ID) (all []Debt) {
	if !env.People.Has(member.OrderSeries) {
		return nil
	}
	article, repriced, _ := s.repricedArticle(b)
	key := Key{In: b.Order, Of: who}
	causes := s.repricingsOf(key, article)
	if slices.ContainsFunc(causes, func(r repricing) bool { return r.Party == who }) {
		causes = append(causes, s.repricingsOf(key, wholeBasket)...)
	}
	for d := range s.UnpaidDebts(who) {
		caused := slices.ContainsFunc(causes, func(r repricing) bool { return debtID(b.Order, r.Party) == d.ID })
		if d.Order == b.Order && (caused || !repriced) {
			all = append(all, d)
		}
	}
	return all
}

// SetOff returns how much of a change in an adjustment would reduce debts instead of being paid back.
func (s *State) SetOff(env Env, b AdjustBody, c Change) (amount int64) {
	for _, d := range s.debtsToSetOff(env, b, c.Member) {
		amount += d.Amount
	}
	return max(0, min(amount, -c.Amount))
}

// setOff reduces the debts of the member of t by up to a refund, and returns by how much. The caller stores t.
func (x act) setOff(b AdjustBody, t *Tab, refund int64) (amount int64) {
	for _, d := range x.debtsToSetOff(x.Env, b, t.Member) {
		part := min(d.Amount, refund-amount)
		if amount += part; part == d.Amount {
			d.Status, d.Answer = DebtPaid, b.Note
		} else {
			d.Amount -= part
		}
		x.putDebt(d)
	}
	t.Paid, t.Refunded = t.Paid+amount, t.Refunded+amount
	return amount
}
