package shelf

import (
	"coop/crdt/ledger"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// empties has the containers of one booking whose deposit was refunded.
type empties struct {
	_      struct{} `cbor:",toarray"`
	Counts []int64  // by line
	Amount int64    // minor units
}

// EmptiesTables is like [State.Tables], for the table that rules version 5 added.
func (s *State) EmptiesTables() []table.Any { return []table.Any{&s.empties} }

func (s *State) emptiesOf(booking record.ID) (e empties) {
	if s.empties != (State{}).empties { // not under older rules
		e, _ = s.empties.Get(booking)
	}
	return e
}

// Returned returns how many containers of a booking's line have come back.
func (s *State) Returned(booking record.ID, line int) int64 {
	if counts := s.emptiesOf(booking).Counts; line < len(counts) {
		return counts[line]
	}
	return 0
}

// refundEmpties pays back deposits. The shelf does not know them, so only the price and the allowance limit them.
func (a act) refundEmpties(b Booking, body BookingBody) error {
	if !a.people.MayBuy(a.by) {
		return reason.New("shelf/not-buyer")
	} else if b.Status != Paid || body.Line >= uint32(len(b.Lines)) {
		return reason.New("shelf/no-booking", b.ID.Short())
	}
	l, before := b.Lines[body.Line], a.emptiesOf(b.ID)
	switch {
	case body.Returned != a.Returned(b.ID, int(body.Line)):
		return reason.New("order/refunded-meanwhile", b.By, l.Name)
	case l.Per != 1 || body.Empties < 1 || body.Empties > l.Quantity-body.Returned:
		return reason.New("order/refund-count", l.Name)
	case body.Deposit < 1 || body.Deposit > l.Price:
		return reason.New("amount/out-of-range", body.Deposit, 1, l.Price)
	}
	amount := body.Empties * body.Deposit // at most the line's charge
	after := empties{Counts: make([]int64, len(b.Lines)), Amount: before.Amount + amount}
	copy(after.Counts, before.Counts)
	after.Counts[body.Line] += body.Empties
	a.empties.Put(b.ID, after)
	return a.allowances.Spend(a.people, a.accounts, ledger.Derived{
		Cause: b.ID, Label: RefundLabel, Party: ledger.PartyOf(body.Line, body.Returned), By: a.by.ID, From: b.Fund,
		To: b.By, Unit: b.Unit, Amount: amount, Note: l.Name, Time: a.r.Time,
	}, 0)
}
