package node

import (
	"log/slog"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/node/desk"
)

// An eventLog holds the recent notifications for the user. It belongs to the loop.
type eventLog struct {
	log    *slog.Logger
	now    func() time.Time
	events []desk.Event // oldest first
}

// recent returns a copy of the events, oldest first.
func (l *eventLog) recent() []desk.Event { return slices.Clone(l.events) }

// eventsMost is how many events are remembered for people; the log has all.
const eventsMost = 100

// say tells people something: what was told before comes to the end, so that a peer that goes on
// and on hides nothing else.
func (l *eventLog) say(what *reason.Reason) { l.add(desk.Event{What: what}) }

// accuse says what a peer did that no honest one does.
func (l *eventLog) accuse(what *reason.Reason) { l.add(desk.Event{What: what, Trouble: true}) }

func (l *eventLog) add(e desk.Event) {
	l.log.Info(e.What.Error())
	e.Time = l.now()
	l.events = slices.DeleteFunc(slices.Clone(l.events), func(o desk.Event) bool { return o.What.Equal(*e.What) })
	l.events = append(l.events, e)
	if len(l.events) > eventsMost {
		l.events = l.events[len(l.events)-eventsMost:]
	}
}
