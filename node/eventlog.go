package node

import (
	"log/slog"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/health"
	"coop/node/view"
)

// maxEvents is the number of events kept for the user. The log receives all of them.
const maxEvents = 100

// An eventLog holds the recent notifications for the user. It belongs to the loop.
type eventLog struct {
	log     *slog.Logger
	now     func() time.Time
	entries []eventEntry // oldest first

	appDiffers *reason.Reason // a warning that stays until it is cleared; see [Node.SetAppDiffers]
	hostHealth health.Report  // see [Node.SetHostHealth]
}

type eventEntry struct {
	view.Event
	applicant record.Key // the device whose request the event announces, or zero
}

// recent returns a copy of the events, oldest first.
func (l *eventLog) recent() (events []view.Event) {
	for _, e := range l.entries {
		events = append(events, e.Event)
	}
	return events
}

// say notifies the user.
func (l *eventLog) say(what *reason.Reason) { l.add(view.Event{What: what}, record.Key{}) }

// accuse notifies the user of something that no honest peer does.
func (l *eventLog) accuse(what *reason.Reason) {
	l.add(view.Event{What: what, Trouble: true}, record.Key{})
}

// announce notifies the user of a join or recovery request from applicant.
func (l *eventLog) announce(what *reason.Reason, applicant record.Key) {
	l.add(view.Event{What: what}, applicant)
}

// withdraw removes the announcements of applicant's requests.
func (l *eventLog) withdraw(applicant record.Key) {
	l.entries = slices.DeleteFunc(l.entries, func(e eventEntry) bool { return e.applicant == applicant })
}

// add appends an event. A repeated event replaces its earlier occurrence, so a
// peer that causes the same event again and again cannot push out the others.
func (l *eventLog) add(e view.Event, applicant record.Key) {
	l.log.Info(e.What.Error())
	e.Time = l.now()
	l.entries = slices.DeleteFunc(l.entries, func(o eventEntry) bool { return o.What.Equal(*e.What) })
	l.entries = append(l.entries, eventEntry{e, applicant})
	l.entries = l.entries[max(0, len(l.entries)-maxEvents):]
}
