package ledger

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/table"
)

// Change is a payment that was posted or touched since the last [State.DateChanges].
type Change struct {
	Payment Payment
	Posted  bool   // whether it is new; if not, the remaining fields are zero
	Time    int64  // see [Posting.Time]
	Label   string // see [Derived.Label]
	Day     int64  // see [Derived.Day]

	entries  [2]uint64 // how many entries the payer and the payee had afterwards
	previous *Change
}

// Touch adds an earlier payment to the next [State.DateChanges]. Call it after changing what a payment was for.
func (s *State) Touch(payment record.ID) {
	if p, ok := s.Payments.Get(payment); ok && p.Status == StatusAccepted && !p.Asked {
		s.changes = &Change{Payment: p, previous: s.changes}
	}
}

// HasChanges reports whether [State.DateChanges] has anything to do.
func (s *State) HasChanges() bool { return s.changes != nil }

// DateChanges calls date for each change, oldest first, and then forgets the changes. For a new payment, date returns
// the day under which statements list it, counted from 1 January 1970, or 0 if they go by its time.
func (s *State) DateChanges(date func(*Change) int64) {
	all := make([]*Change, 0, 4)
	for c := s.changes; c != nil; c = c.previous {
		all = append(all, c)
	}
	s.changes = nil
	dated := false
	for _, c := range slices.Backward(all) {
		if day := date(c); day != 0 && c.Posted {
			s.days.Put(c.Payment.ID, day)
			dated = true
		}
		if dated && c.Posted { // the spans that end here were stored without the new days
			s.indexEntries(c.Payment.payer(), c.entries[0])
			s.indexEntries(c.Payment.payee(), c.entries[1])
		}
	}
}

// DayOf returns the day that [State.DateChanges] gave a payment, or 0.
func (s *State) DayOf(payment record.ID) int64 {
	day, _ := s.days.Get(payment)
	return day
}

// DayIndex is like [State.Index], for the table behind [State.DayOf].
func (s *State) DayIndex() table.Any { return table.Of(&s.days) }
