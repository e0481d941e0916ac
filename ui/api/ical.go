package api

import (
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
)

// ICalA holds a calendar file.
type ICalA struct {
	Calendar string `json:"calendar"` // in the format of RFC 5545
	Events   int    `json:"events"`
}

const (
	iCalTime       = "20060102T150405Z"
	maxICalLine    = 75  // octets
	maxICalPastAge = 365 // days after which an event is left out
)

// getICal exports the meetings, the deadlines of open proposals, the review dates of the user's decisions, the
// deadlines and pickups of orders, and the ends of terms.
func getICal(v *View, _ Nothing) (ICalA, error) {
	w := iCalWriter{now: v.Now}
	w.line("BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//Coop//Coop//EN")
	w.yearEvents(v)
	w.shifts(v)
	w.bookings(v)
	w.sales(v)
	for m := range v.State.Meetings.Newest() {
		start := time.UnixMilli(m.Start).UTC()
		if start.Before(v.Now.AddDate(0, 0, -maxICalPastAge)) {
			break
		}
		agenda, _ := v.MeetingText(m.Doc, m.Agenda) // the date is still useful without it
		more := []string{"DESCRIPTION:" + iCalText(agenda), "LOCATION:" + iCalText(m.Place)}
		a, _ := v.State.Proposals.Assemblies.Get(m.ID)
		changes := max(0, len(a.Notices)-1)
		if m.Cancelled {
			more, changes = append(more, "STATUS:CANCELLED"), changes+1
		}
		more = append(more, "SEQUENCE:"+strconv.Itoa(changes), iCalMoment("DTEND", v.MeetingEnd(m)))
		w.event("meeting", m.ID, "DTSTART:"+start.Format(iCalTime), m.Title, more...)
	}
	for id, p := range v.State.Proposals.Proposals.All() {
		switch p.Status {
		case proposal.StatusOpen:
			summary := v.label(reason.New("meeting/voting-ends")) + ": " + p.Title
			w.event("deadline", id, iCalMoment("DTSTART", p.ClosesAt), summary)
		case proposal.StatusPassed:
			if o := v.OutcomeOf(p); o.Current().Review != "" && slices.Contains(o.Owners, v.Me.ID) {
				day := strings.ReplaceAll(o.Current().Review, "-", "")
				w.event("review", id, "DTSTART;VALUE=DATE:"+day, v.label(reason.New("outcome/review-of"))+": "+p.Title)
			}
		}
	}
	w.orderEvents(v)
	w.termEvents(v)
	w.line("END:VCALENDAR")
	if w.events == 0 { // a calendar without a component is invalid
		return ICalA{}, reason.New("meeting/empty-calendar")
	}
	return ICalA{Calendar: w.out.String(), Events: w.events}, nil
}

// termEvents writes the last day of the term of each elected role that someone holds, such as the seats of a board.
func (w *iCalWriter) termEvents(v *View) {
	for name, term := range v.State.Proposals.Terms.All() {
		role, until := string(name), time.UnixMilli(term.Until)
		if until.Before(v.Now.AddDate(0, 0, -maxICalPastAge)) || len(v.State.People.Appointed(role)) == 0 {
			continue
		}
		summary := v.label(reason.New("meeting/term-ends", role))
		w.event("term", term.Election, "DTSTART;VALUE=DATE:"+until.Format("20060102"), summary)
	}
}

// iCalWriter builds a calendar file.
type iCalWriter struct {
	out    strings.Builder
	now    time.Time
	events int
}

// event writes one event. Its UID is the same in every export, so that importing again makes no duplicates.
func (w *iCalWriter) event(kind string, id record.ID, start, summary string, more ...string) {
	w.events++
	w.line("BEGIN:VEVENT", "UID:"+kind+"-"+id.String(), "DTSTAMP:"+w.now.UTC().Format(iCalTime), start)
	w.line("SUMMARY:" + iCalText(summary))
	w.line(more...)
	w.line("END:VEVENT")
}

// line writes content lines, folded between characters.
func (w *iCalWriter) line(lines ...string) {
	for _, l := range lines {
		for room := maxICalLine; len(l) > room; room = maxICalLine - 1 {
			for !utf8.RuneStart(l[room]) {
				room--
			}
			w.out.WriteString(l[:room] + "\r\n ")
			l = l[room:]
		}
		w.out.WriteString(l + "\r\n")
	}
}

var iCalEscapes = strings.NewReplacer(`\`, `\\`, ";", `\;`, ",", `\,`, "\n", `\n`)

// iCalText encodes a TEXT value, without control characters or others that are invisible. The result is valid UTF-8.
func iCalText(s string) string { return iCalEscapes.Replace(text.Lines(s)) }

// iCalMoment returns a property whose value is a time in Unix milliseconds.
func iCalMoment(property string, at int64) string {
	return property + ":" + time.UnixMilli(at).UTC().Format(iCalTime)
}
