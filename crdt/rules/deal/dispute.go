package deal

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

func (c change) dispute(b AnswerBody) error {
	d, err := c.find(b.Deal)
	if err := cmp.Or(err, d.expect(Accepted, Delivered)); err != nil {
		return err
	}
	d.advance(Disputed, c.signed(0, b.Note))
	c.put(d)
	return nil
}

// offer records a party's proposal to settle a dispute, and carries it out if the other agrees.
func (c change) offer(b AmountBody) error {
	d, err := c.find(b.Deal)
	if err := cmp.Or(err, d.checkSettlement(b.Amount)); err != nil {
		return err
	}
	step := c.signed(b.Amount, b.Note)
	theirs, offered := d.Offer(d.Other(c.by))
	other, _ := c.People.Members.Get(d.Other(c.by))
	absent := other.Gone() || other.Status == member.StatusArchive
	if (offered && theirs == b.Amount) || (absent && b.Amount == d.Concession(c.by)) {
		return c.pay(d, Settled, step)
	}
	step.Event = Offered
	d.addStep(step)
	c.put(d)
	return nil
}

// Concession returns the settlement in which a party gives up their whole claim. It needs no
// agreement from a counterpart who has left the co-op.
func (d Deal) Concession(party record.ID) int64 {
	if party == d.Provider() {
		return 0
	}
	return d.Reserved
}

func (d Deal) checkSettlement(amount int64) error {
	switch {
	case d.Status != Disputed:
		return reason.New("deal/not-disputed", string(d.Status))
	case amount > d.Reserved:
		return reason.New("deal/settle-too-much", d.Sum(amount), d.Sum(d.Reserved))
	}
	return CheckAmount(amount)
}

// Settle ends a dispute as the effect of a decision. It pays at most the reserved amount to the
// provider and releases the rest. On error nothing changes.
func (s *State) Settle(env Env, id record.ID, amount reason.Amount) error {
	d, ok := s.Deals.Get(id)
	if !ok {
		return reason.New("deal/unknown", id)
	}
	if amount.Unit != d.Unit {
		return reason.New("deal/other-unit", amount.Unit)
	}
	if err := d.checkSettlement(amount.N); err != nil {
		return err
	}
	c := change{State: s, Env: env}
	step := c.automatic(Decision)
	step.Amount = amount.N
	return c.pay(d, Settled, step)
}

// Depart handles the deals of a member who leaves or is expelled. Requests are declined. Accepted
// and delivered deals become disputed and keep their reservations.
func (s *State) Depart(env Env, who record.ID) {
	c := change{State: s, Env: env}
	for _, d := range slices.Collect(s.OpenOf(who, s.Next())) {
		switch d.Status {
		case Requested:
			c.end(d, Declined, c.automatic(Departure))
		case Accepted, Delivered:
			d.advance(Disputed, c.automatic(Departure))
			c.put(d)
		}
	}
}
