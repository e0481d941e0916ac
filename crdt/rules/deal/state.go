package deal

import (
	"iter"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/table"
)

// State holds the deals and the stock at one position in the order of acts. Other packages must
// change it only through its methods.
type State struct {
	Deals  table.Table[record.ID, Deal]
	Stocks table.Table[record.ID, Stock] // by listing

	byParty   table.Index // all deals under both parties, by number
	byListing table.Index // all deals, by number
	open      table.Index // unfinished deals under both parties, by number
	queues    table.Index // queued requests under their listing, by number
	reviewed  table.Index // deals under the subject of each review, in order of commitment
	reviewers table.Index // the same under the author

	bookings  table.Table[table.Link, Booking] // under their listing, by the end of the period
	requested table.Table[record.ID, int64]    // number of unfinished deals, by requester

	// Taken has, by listing, the items that deals and sales took from its stock and did not give back. It has rows
	// only under [member.UnseenSales].
	Taken table.Table[record.ID, int64]
}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any {
	return []table.Any{
		table.Of(&s.Deals), table.Of(&s.Stocks), table.Of(&s.byParty), table.Of(&s.byListing), table.Of(&s.open),
		table.Of(&s.queues), table.Of(&s.reviewed), table.Of(&s.reviewers), table.Of(&s.bookings),
		table.Of(&s.requested),
	}
}

// put stores a new or changed deal and updates every index.
func (s *State) put(d Deal) {
	was, known := s.Deals.Get(d.ID)
	s.Deals.Put(d.ID, d)
	if !known {
		s.byParty.Put(d.link(d.Owner), true)
		s.byParty.Put(d.link(d.Requester), true)
		s.byListing.Put(d.link(d.Listing), true)
	}
	if d.Open() != was.Open() {
		setLink(s.open, d.link(d.Owner), d.Open())
		setLink(s.open, d.link(d.Requester), d.Open())
		s.countRequested(d)
	}
	if d.InQueue != was.InQueue {
		setLink(s.queues, d.link(d.Listing), d.InQueue)
	}
	booking := table.Link{Under: d.Listing, Rank: d.Until, ID: d.ID}
	switch booked := d.Holds == HoldsBooking; {
	case booked && was.Holds != HoldsBooking:
		s.bookings.Put(booking, Booking{Deal: d.ID, From: d.From, Until: d.Until, Count: d.Count})
	case !booked && was.Holds == HoldsBooking:
		s.bookings.Delete(booking)
	}
}

// countRequested counts a deal that has just been opened or finished.
func (s *State) countRequested(d Deal) {
	switch n, _ := s.requested.Get(d.Requester); {
	case d.Open():
		s.requested.Put(d.Requester, n+1)
	case n > 1:
		s.requested.Put(d.Requester, n-1)
	default:
		s.requested.Delete(d.Requester)
	}
}

func (d Deal) link(under record.ID) table.Link {
	return table.Link{Under: under, Rank: d.Number, ID: d.ID}
}

func setLink(index table.Index, l table.Link, present bool) {
	if present {
		index.Put(l, true)
	} else {
		index.Delete(l)
	}
}

// resolve turns links into their deals.
func (s *State) resolve(links iter.Seq[table.Link]) iter.Seq[Deal] {
	return func(yield func(Deal) bool) {
		for l := range links {
			if d, _ := s.Deals.Get(l.ID); !yield(d) {
				return
			}
		}
	}
}

// before iterates backwards over the deals under an ID whose number is less than limit.
func (s *State) before(index table.Index, under record.ID, limit int64) iter.Seq[Deal] {
	return s.resolve(func(yield func(table.Link) bool) {
		for l := range index.Down(table.Link{Under: under, Rank: limit}) {
			if l.Under != under || (l.Rank < limit && !yield(l)) {
				return
			}
		}
	})
}

// Next returns the number of the next new deal.
func (s *State) Next() int64 { return int64(s.Deals.Len()) }

// OfParty iterates over a person's deals whose number is less than limit, newest first.
func (s *State) OfParty(who record.ID, limit int64) iter.Seq[Deal] {
	return s.before(s.byParty, who, limit)
}

// OfListing iterates over a listing's deals whose number is less than limit, newest first.
func (s *State) OfListing(listing record.ID, limit int64) iter.Seq[Deal] {
	return s.before(s.byListing, listing, limit)
}

// OpenOf iterates over a person's unfinished deals whose number is less than limit, newest first.
func (s *State) OpenOf(who record.ID, limit int64) iter.Seq[Deal] {
	return s.before(s.open, who, limit)
}

// Reviewing iterates over the deals in which a person's counterpart committed to a review, the
// latest commitment first.
func (s *State) Reviewing(who record.ID) iter.Seq[Deal] {
	return s.resolve(table.LinkedBackward(s.reviewed, who))
}

// ReviewedBy is like [State.Reviewing] for a person's own commitments.
func (s *State) ReviewedBy(who record.ID) iter.Seq[Deal] {
	return s.resolve(table.LinkedBackward(s.reviewers, who))
}

// Commitments returns the number of commitments to reviews.
func (s *State) Commitments() int { return s.reviewers.Len() }

// Queue iterates over the requests that wait for a listing's stock, in log order.
func (s *State) Queue(listing record.ID) iter.Seq[Deal] {
	return s.resolve(table.Linked(s.queues, listing))
}

// AllOpen iterates over all unfinished deals.
func (s *State) AllOpen() iter.Seq[Deal] {
	return func(yield func(Deal) bool) {
		for l := range s.open.All() {
			if d, _ := s.Deals.Get(l.ID); l.Under == d.Owner && !yield(d) {
				return
			}
		}
	}
}

// Reservations returns the sum that deals have reserved in each account.
func (s *State) Reservations() map[ledger.AccountKey]int64 {
	sums := map[ledger.AccountKey]int64{}
	for d := range s.AllOpen() {
		if d.Reserved > 0 {
			sums[d.Account()] += d.Held()
		}
	}
	return sums
}

// HoldsMoneyOf reports whether a deal has reserved money from a person or for them.
func (s *State) HoldsMoneyOf(who record.ID) bool {
	for d := range s.OpenOf(who, s.Next()) {
		if d.Reserved > 0 {
			return true
		}
	}
	return false
}

// Promised returns the total of the requests that a person would have to pay, and that are in s but
// not in committed, the state from which s derives. These reserve nothing yet, so
// [ledger.State.Provisional] does not count them.
func (s *State) Promised(committed *State, who record.ID, unit string) (sum int64) {
	for d := range s.OpenOf(who, s.Next()) {
		if d.Number < committed.Next() {
			break
		}
		if d.Status == Requested && d.Requester == who && !d.Provides && d.Unit == unit {
			sum += d.Estimate
		}
	}
	return sum
}
