package api

import (
	"time"

	"coop/crdt/rules/deal"
	"coop/ui/api/internal/ical"
	"coop/ui/words"
)

// writeBookingEvents writes the user's accepted deals that have dates. A booking of whole days is an all-day event.
func writeBookingEvents(w *ical.Writer, pr *Presenter) {
	oldest := w.Oldest().UnixMilli()
	for d := range pr.State.Deals.OfParty(pr.Me.ID, pr.State.Deals.Next()) {
		if _, accepted := d.Step(deal.Event(deal.Accepted)); !accepted || d.From == 0 || d.Until < oldest {
			continue
		}
		start, more := ical.Moment("DTSTART", d.From), []string{ical.Moment("DTEND", d.Until)}
		if from, until := time.UnixMilli(d.From), time.UnixMilli(d.Until); words.WholeDays(from, until) {
			start = "DTSTART;VALUE=DATE:" + from.Format("20060102")
			more[0] = "DTEND;VALUE=DATE:" + until.Format("20060102") // exclusive, as RFC 5545 requires
		}
		if d.Status == deal.Cancelled {
			more = append(more, "STATUS:CANCELLED", "SEQUENCE:1")
		}
		w.Event("booking", d.ID, start, pr.dealTitle(d), more...)
	}
}
