package api

import (
	"slices"
	"strings"
	"time"
	"unicode/utf8"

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

// eventSource writes some of a [subject]'s events to the calendar file.
type eventSource struct {
	place int // lower places come first in the file
	write func(*iCalWriter, *View)
}

// getICal exports the events of all subjects.
func getICal(v *View, _ Nothing) (ICalA, error) {
	var sources []eventSource
	for _, s := range allSubjects() {
		sources = append(sources, s.events...)
	}
	slices.SortStableFunc(sources, func(a, b eventSource) int { return a.place - b.place })
	w := iCalWriter{now: v.Now}
	w.line("BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//Coop//Coop//EN")
	for _, source := range sources {
		source.write(&w, v)
	}
	w.line("END:VCALENDAR")
	if w.events == 0 { // a calendar without a component is invalid
		return ICalA{}, reason.New("meeting/empty-calendar")
	}
	return ICalA{Calendar: w.out.String(), Events: w.events}, nil
}

// iCalWriter builds a calendar file.
type iCalWriter struct {
	out    strings.Builder
	now    time.Time
	events int
}

// oldest returns the time before which events are left out.
func (w *iCalWriter) oldest() time.Time { return w.now.AddDate(0, 0, -maxICalPastAge) }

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
