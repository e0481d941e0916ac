package deal

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// Booking is the part of a listing's capacity that an accepted deal holds during [From, Until).
type Booking struct {
	_     struct{} `cbor:",toarray"`
	Deal  record.ID
	From  int64 // Unix milliseconds
	Until int64
	Count int64
}

// Bookings iterates over a listing's bookings that end after a time, in order of their ends.
func (s *State) Bookings(listing record.ID, after int64) iter.Seq[Booking] {
	return func(yield func(Booking) bool) {
		for l, b := range s.bookings.From(table.Link{Under: listing, Rank: after + 1}) {
			if l.Under != listing || !yield(b) {
				return
			}
		}
	}
}

// checkBooking fails if a request and the existing bookings would exceed the capacity at any moment.
func (s *State) checkBooking(d Deal, capacity int64) error {
	switch {
	case d.From == 0:
		return reason.New("booking/no-dates")
	case d.Count > capacity:
		return reason.New("stock/short", d.Count, capacity)
	}
	var overlapping []Booking
	scanned := 0
	for b := range s.Bookings(d.Listing, d.From) {
		scanned++
		if scanned >= MaxBookings {
			return reason.New("booking/many", MaxBookings)
		}
		if b.From < d.Until {
			overlapping = append(overlapping, b)
		}
	}
	if b, full := firstExcess(overlapping, capacity-d.Count); full {
		holder, ok := s.Deals.Get(b.Deal)
		if !ok {
			return reason.New("sale/booked", time.UnixMilli(b.From), time.UnixMilli(b.Until))
		}
		return reason.New("booking/taken", holder.Recipient(), time.UnixMilli(b.From), time.UnixMilli(b.Until))
	}
	return nil
}

// firstExcess returns the first booking at whose start more than room items are booked. The
// bookings must be sorted by their ends.
func firstExcess(byEnd []Booking, room int64) (Booking, bool) {
	byStart := slices.Clone(byEnd)
	slices.SortStableFunc(byStart, func(a, b Booking) int { return cmp.Compare(a.From, b.From) })
	for _, b := range byStart {
		for ; byEnd[0].Until <= b.From; byEnd = byEnd[1:] { // stops at b at the latest
			room += byEnd[0].Count
		}
		if room -= b.Count; room < 0 {
			return b, true
		}
	}
	return Booking{}, false
}
