// Package ical writes calendar files in the format of RFC 5545.
package ical

import (
	"strings"
	"time"
	"unicode/utf8"

	"coop/crdt/record"
	"coop/crdt/text"
)

// TimeFormat is the layout of a time in UTC.
const TimeFormat = "20060102T150405Z"

const (
	maxLine    = 75  // octets
	maxPastAge = 365 // days after which an event is left out
)

// Writer builds a calendar file.
type Writer struct {
	out    strings.Builder
	now    time.Time
	events int
}

// NewWriter begins a calendar that is exported at the given time.
func NewWriter(now time.Time) *Writer {
	w := &Writer{now: now}
	w.line("BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//Coop//Coop//EN")
	return w
}

// Close ends the calendar, and returns its text and the number of its events.
func (w *Writer) Close() (calendar string, events int) {
	w.line("END:VCALENDAR")
	return w.out.String(), w.events
}

// Oldest returns the time before which events are left out.
func (w *Writer) Oldest() time.Time { return w.now.AddDate(0, 0, -maxPastAge) }

// Event writes one event. Its UID is the same in every export, so that importing again makes no duplicates.
func (w *Writer) Event(kind string, id record.ID, start, summary string, more ...string) {
	w.events++
	w.line("BEGIN:VEVENT", "UID:"+kind+"-"+id.String(), "DTSTAMP:"+w.now.UTC().Format(TimeFormat), start)
	w.line("SUMMARY:" + Text(summary))
	w.line(more...)
	w.line("END:VEVENT")
}

// line writes content lines, folded between characters.
func (w *Writer) line(lines ...string) {
	for _, l := range lines {
		for room := maxLine; len(l) > room; room = maxLine - 1 {
			for !utf8.RuneStart(l[room]) {
				room--
			}
			w.out.WriteString(l[:room] + "\r\n ")
			l = l[room:]
		}
		w.out.WriteString(l + "\r\n")
	}
}

var escapes = strings.NewReplacer(`\`, `\\`, ";", `\;`, ",", `\,`, "\n", `\n`)

// Text encodes a TEXT value, without control characters or others that are invisible. The result is valid UTF-8.
func Text(s string) string { return escapes.Replace(text.Lines(s)) }

// Moment returns a property whose value is a time in Unix milliseconds.
func Moment(property string, at int64) string {
	return property + ":" + time.UnixMilli(at).UTC().Format(TimeFormat)
}
