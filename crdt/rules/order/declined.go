package order

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// heldCredit is the part of a receipt that a refund is for, kept for a refund that had to wait.
type heldCredit struct {
	_       struct{} `cbor:",toarray"`
	Article uint32
	Spoiled int64
	Empties int64
	Bare    int64  // how many of the spoiled goods were refunded without their deposit
	Debts   []Debt // those that the refund covered before its payment, as they were until then
}

// RefundTables is like [State.Tables], for the table that [member.TwoWayCosts] added.
func (s *State) RefundTables() []table.Any { return []table.Any{table.Of(&s.heldCredits)} }

// FollowReview keeps a member's tab and receipt in step with a cost whose status was before. A declined refund counts
// as not made, so that the right one can follow. It fails if approving it after all would refund too much.
func (s *State) FollowReview(people *member.State, c allowance.Cost, before allowance.Status) error {
	sign := int64(-1)
	switch was, is := before == allowance.Declined, c.Status == allowance.Declined; {
	case c.Label != LabelRefund || was == is || !people.Has(member.TwoWayCosts):
		return nil
	case was:
		sign = 1
	}
	key, t := Key{In: c.Cause, Of: c.To}, s.TabOf(c.Cause, c.To)
	tooMuch := reason.New("order/refund-too-much", c.To, reason.Amount{N: t.Paid - t.Refunded, Unit: c.Unit})
	if t.Refunded += sign * c.Amount; t.Refunded > t.Paid {
		return tooMuch
	}
	held, ok := s.heldCredits.Get(c.ID)
	setOff, err := s.followSetOff(held.Debts, &t, sign, c.Note)
	s.tabs.Put(key, t)
	if err != nil || !ok {
		return err
	}
	receipt := s.Receipt(c.Cause, c.To)
	item := &receipt[slices.IndexFunc(receipt, func(item Item) bool { return item.Article == held.Article })]
	bare := item.spoiledEmpties() + held.Bare
	item.Spoiled, item.Empties = item.Spoiled+sign*held.Spoiled, item.Empties+sign*held.Empties
	item.Refunded += sign*c.Amount + setOff
	if item.Refunded > s.mostRefunded(key, *item) || max(item.Spoiled, item.Empties) > item.Quantity ||
		item.spoiledEmpties() > bare {
		return tooMuch
	}
	s.receipts.Put(key, encodeRow(receipt))
	return nil
}

// followSetOff asks again for the debts that a declined refund had covered or, with the sign 1, covers them again. It
// returns the change in what is set off. The caller stores t.
func (s *State) followSetOff(debts []Debt, t *Tab, sign int64, note string) (change int64, err error) {
	for _, was := range debts {
		switch d, _ := s.Debts.Get(was.ID); {
		case sign < 0:
			s.putDebt(was)
			t.Paid = t.Paid - was.Amount
			t.Refunded = t.Refunded - was.Amount
			change = change - was.Amount
		case d.Status.Unpaid() && d.Amount == was.Amount:
			change += s.setOff([]Debt{d}, t, d.Amount, note)
		default:
			return 0, reason.New("order/debt-ended")
		}
	}
	return change, nil
}

// noteCredit remembers what a refund changed on an item, and the debts that it covered, if its cost waits.
func (x act) noteCredit(cost record.ID, before, after Item, debts []Debt) {
	if !x.People.Has(member.TwoWayCosts) || x.Allowances == nil {
		return
	}
	if c, _ := x.Allowances.Costs.Get(cost); c.Status == allowance.Waiting {
		x.heldCredits.Put(cost, heldCredit{
			Article: after.Article, Spoiled: after.Spoiled - before.Spoiled, Empties: after.Empties - before.Empties,
			Bare: after.spoiledEmpties() - before.spoiledEmpties(), Debts: debts,
		})
	}
}
