package deal

import (
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/table"
)

// Sold is the stock that one line of a sale takes from a listing. Sales and deals share the stock and the calendar.
type Sold struct {
	Sale        record.ID
	Line        int
	Listing     record.ID
	Count       int64
	From, Until int64 // Unix milliseconds, or 0
}

func (x Sold) booking() table.Link {
	return table.Link{Under: x.Listing, Rank: x.Until, ID: ledger.PartyOf(x.Sale, int64(x.Line))}
}

// Sell takes stock or makes a booking, as accepting a deal does. The [Booking] names the sale in place of a deal.
func (s *State) Sell(x Sold) (Hold, error) {
	hold, err := s.Available(Deal{Listing: x.Listing, Count: x.Count, From: x.From, Until: x.Until})
	switch {
	case err != nil:
	case hold == HoldsStock:
		s.addStock(x.Listing, -x.Count)
	case hold == HoldsBooking:
		s.bookings.Put(x.booking(), Booking{Deal: x.Sale, From: x.From, Until: x.Until, Count: x.Count})
	}
	return hold, err
}

// Unsell gives back what [State.Sell] took, and serves the members who wait for it.
func (s *State) Unsell(env Env, x Sold, hold Hold) {
	s.NoteUncounted(env, x.Listing, -x.Count)
	switch hold {
	case HoldsStock:
		s.addStock(x.Listing, x.Count)
		change{State: s, Env: env}.serveQueue(x.Listing)
	case HoldsBooking:
		s.bookings.Delete(x.booking())
	}
}

// Rebook ends the booking was and, unless free is set, makes the booking x if it fits. It leaves stock as it is.
func (s *State) Rebook(was, x Sold, hold Hold, free bool) Hold {
	if hold == HoldsStock {
		return hold
	}
	s.bookings.Delete(was.booking())
	if stock, _ := s.Stocks.Get(x.Listing); stock.Mode == Bookable && !free {
		if hold, err := s.Sell(x); err == nil {
			return hold
		}
	}
	return HoldsNothing
}
