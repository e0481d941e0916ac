package desk

import (
	"slices"
	"time"

	"coop/crdt/deal"
	"coop/crdt/meeting"
	"coop/crdt/record"
	"coop/crdt/sale"
)

// UpcomingDate is a deadline or an appointment of the user's.
type UpcomingDate struct {
	What  string // closes, pickup, shift, booking, meeting or vote
	At    time.Time
	About Thing
}

const maxUpcomingPerKind = 2 // so that many orders cannot crowd out the next meeting

// Upcoming returns the user's next dates of each kind, earliest first.
func (d *Desk) Upcoming() (next []UpcomingDate) {
	all, listed := d.comingDates(), map[string]int{}
	slices.SortStableFunc(all, func(a, b UpcomingDate) int { return a.At.Compare(b.At) })
	for _, date := range all {
		if listed[date.What]++; listed[date.What] <= maxUpcomingPerKind {
			next = append(next, date)
		}
	}
	return next
}

func (d *Desk) comingDates() (all []UpcomingDate) {
	s, now := d.State, d.Now.UnixMilli()
	add := func(what string, at int64, kind string, id record.ID, title string) {
		all = append(all, UpcomingDate{what, time.UnixMilli(at), Thing{kind, id, title}})
	}
	for _, date := range d.OrderDates() {
		what := "closes"
		if date.Pickup {
			what = "pickup"
		}
		add(what, date.At.UnixMilli(), "order", date.Order.ID, date.Order.Title)
	}
	for slot := range s.Shifts.SignUpsOf(d.Me.ID) {
		shift, _, _ := s.Shifts.Find(slot.Key.Shift, slot.Key.Number)
		if placed, _ := slot.Split(shift.Places); slot.Until > now && slices.Contains(placed, d.Me.ID) {
			add("shift", slot.From, "shift", shift.ID, shift.Title)
		}
	}
	for x := range s.Deals.OpenOf(d.Me.ID, s.Deals.Next()) {
		if x.Status == deal.Accepted && x.Until > now {
			add("booking", x.From, "deal", x.ID, x.Title)
		}
	}
	for _, x := range d.BookedSales() {
		for _, l := range x.Lines {
			if x.Status == sale.Open && l.Goods.Until > now {
				add("booking", l.Goods.From, "sale", x.ID, SaleLineTitle(s, l))
			}
		}
	}
	for m := range s.Meetings.AllOpen() {
		if m.Start > now-meeting.UsualLength {
			add("meeting", m.Start, "meeting", m.ID, m.Title)
		}
	}
	for _, p := range d.awaitingVote() {
		if p.ClosesAt > now {
			add("vote", p.ClosesAt, "proposal", p.ID, p.Title)
		}
	}
	return all
}
