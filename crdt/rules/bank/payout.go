package bank

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// The kinds of record that concern payouts.
const (
	KindPayout        = "outside/payout"
	KindPayoutDecline = "outside/payout-decline"
)

// PayoutBody is the body of a [KindPayout] record.
type PayoutBody struct {
	Unit   string `field:"1"`
	Amount int64  `field:"2"`
}

// DeclineBody is the body of a [KindPayoutDecline] record.
type DeclineBody struct {
	Payout record.ID `field:"1"`
}

// Withdrawable returns how much a person can have paid out: their balance less reservations. A credit
// limit is for trading within the co-op, so it does not count.
func Withdrawable(l *ledger.State, k ledger.AccountKey) int64 {
	a := l.Account(k)
	return max(0, a.Balance-a.Reserved)
}

// RequestPayout applies a [KindPayout] record. It moves the amount to suspense.
func (s *State) RequestPayout(people *member.State, l *ledger.State, by member.Member, r *record.Record) error {
	var b PayoutBody
	if err := people.DecodeBody(r, &b); err != nil {
		return err
	}
	own := ledger.AccountKey{Unit: b.Unit, Owner: by.ID}
	free := Withdrawable(l, own)
	if people.Has(member.BooksInAnyOrder) && !people.Has(member.SettledBooks) {
		free = max(0, free-s.askedOf(l, own))
	}
	switch {
	case !s.Holds(l, b.Unit):
		return reason.New("bank/no-account-in", b.Unit)
	case b.Amount < 1:
		return reason.New("amount/out-of-range", b.Amount, 1, int64(ledger.MaxAmount))
	case b.Amount > free:
		return reason.New("bank/payout-short", reason.Amount{N: free, Unit: b.Unit})
	case len(slices.Collect(table.Linked(s.payoutOf, by.ID))) >= MaxPayouts:
		return reason.New("bank/many-payouts", MaxPayouts)
	}
	s.Payouts.Put(r.ID, Payout{ID: r.ID, Member: by.ID, Unit: b.Unit, Amount: b.Amount, Time: r.Time})
	s.payoutOf.Put(table.Link{Under: by.ID, ID: r.ID}, true)
	return l.PostDerived(people, ledger.Derived{
		Cause: r.ID, Label: LabelPayout, By: by.ID, From: by.ID, To: SuspenseID(people.Coop), Unit: b.Unit,
		Amount: b.Amount, Time: r.Time,
	})
}

// DeclinePayout applies a [KindPayoutDecline] record. It returns the amount to the person who asked.
// They cannot do that themselves, even as a treasurer, because the transfer may be on its way.
func (s *State) DeclinePayout(people *member.State, l *ledger.State, by member.Member, r *record.Record) error {
	var b DeclineBody
	if err := people.DecodeBody(r, &b); err != nil {
		return err
	}
	p, open := s.Payouts.Get(b.Payout)
	if !open {
		return reason.New("bank/payout-unknown", b.Payout.Short())
	}
	if !SignersOf(people).MayDecline(by.ID, p) {
		return reason.New("bank/payout-decliner")
	}
	if people.Enforces(member.BoundPayouts) {
		if k, named := s.LinePaying(people, p.ID); named {
			return reason.New("bank/payout-in-line", k.Day.String())
		}
	}
	s.closePayout(p.ID)
	return l.PostDerived(people, ledger.Derived{
		Cause: p.ID, Label: LabelPayoutDeclined, By: by.ID, From: SuspenseID(people.Coop), To: p.Member, Unit: p.Unit,
		Amount: p.Amount, Time: r.Time, Overdraw: true,
	})
}

// MayDecline reports whether who may decline a payout: another person who is a treasurer, or any
// second signer if the request is the only treasurer's own.
func (s Signers) MayDecline(who record.ID, p Payout) bool {
	return who != p.Member && (s.IsTreasurer(who) || s.Pair(who, p.Member))
}

// closePayout removes a payout if it is open.
func (s *State) closePayout(id record.ID) {
	if p, open := s.Payouts.Get(id); open {
		s.Payouts.Delete(id)
		s.paying.Delete(id)
		s.payoutOf.Delete(table.Link{Under: p.Member, ID: id})
	}
}
