package shelf

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/ledger"
	"coop/crdt/table"
)

// maxEmptiesRefunds is how many refunds of deposits one booking can have.
const maxEmptiesRefunds = 200

// Empties is one refund of the deposits of a booking's line.
type Empties struct {
	_      struct{} `cbor:",toarray"`
	Line   uint32
	Count  int64
	Amount int64     // minor units
	ID     record.ID // of its payment and its cost
}

// empties is the stored form of those of one booking.
type empties struct {
	_   struct{} `cbor:",toarray"`
	All []Empties
}

// EmptiesTables is like [State.Tables], for the table that rules version 5 added.
func (s *State) EmptiesTables() []table.Any { return []table.Any{table.Of(&s.empties)} }

// EmptiesOf returns a booking's refunds of deposits, without those that a second signer declined.
func (s *State) EmptiesOf(costs *allowance.State, booking record.ID) []Empties {
	if s.empties == (State{}).empties { // older rules
		return nil
	}
	stored, _ := s.empties.Get(booking)
	return slices.DeleteFunc(slices.Clone(stored.All), func(e Empties) bool {
		c, _ := costs.Costs.Get(e.ID)
		return c.Status == allowance.Declined
	})
}

// Returned returns how many containers of a booking's line have come back.
func (s *State) Returned(costs *allowance.State, booking record.ID, line uint32) (n int64) {
	for _, e := range s.EmptiesOf(costs, booking) {
		if e.Line == line {
			n += e.Count
		}
	}
	return n
}

// CheckReviewed returns an error if a review of c has returned a deposit twice. A declined refund can still be
// approved, although another may have taken its place.
func (s *State) CheckReviewed(costs *allowance.State, c allowance.Cost) error {
	all := s.EmptiesOf(costs, c.Cause)
	i := slices.IndexFunc(all, func(e Empties) bool { return e.ID == c.ID })
	if i < 0 {
		return nil
	}
	b, _ := s.Bookings.Get(c.Cause)
	reversal, _ := costs.Costs.Get(ledger.DerivedID(b.ID, RefundLabel, b.By))
	refunded := reversal.Amount
	for _, e := range all {
		refunded += e.Amount
	}
	if l := b.Lines[all[i].Line]; refunded > b.Total || s.Returned(costs, b.ID, all[i].Line) > l.Quantity {
		return reason.New("order/refund-count", l.Name)
	}
	return nil
}

// refundEmpties pays back deposits. The shelf does not know them, so only the price and the allowance limit them.
func (a act) refundEmpties(b Booking, body BookingBody) error {
	if !a.people.MayBuy(a.by) {
		return reason.New("shelf/not-buyer")
	} else if b.Status != Paid || body.Line >= uint32(len(b.Lines)) {
		return reason.New("shelf/no-booking", b.ID.Short())
	}
	l := b.Lines[body.Line]
	before, _ := a.empties.Get(b.ID)
	switch {
	case body.Returned != a.Returned(a.allowances, b.ID, body.Line):
		return reason.New("order/refunded-meanwhile", b.By, l.Name)
	case l.Per != 1 || body.Empties < 1 || body.Empties > l.Quantity-body.Returned,
		len(before.All) >= maxEmptiesRefunds:
		return reason.New("order/refund-count", l.Name)
	case body.Deposit < 1 || body.Deposit > l.Price:
		return reason.New("amount/out-of-range", body.Deposit, 1, l.Price)
	}
	d := ledger.Derived{
		Cause: b.ID, Label: RefundLabel, Party: ledger.PartyOf(len(before.All)), By: a.by.ID, From: b.Fund, To: b.By,
		Unit: b.Unit, Amount: body.Empties * body.Deposit, Note: l.Name, Time: a.r.Time, Day: ledger.DayAt(a.r.Time),
	}
	e := Empties{Line: body.Line, Count: body.Empties, Amount: d.Amount, ID: ledger.DerivedID(b.ID, d.Label, d.Party)}
	a.empties.Put(b.ID, empties{All: append(slices.Clip(before.All), e)})
	return a.allowances.Spend(a.people, a.accounts, d, 0)
}
