package api

import (
	"slices"

	"coop/crdt/reason"
	"coop/ui/api/internal/ical"
)

// ICalA holds a calendar file.
type ICalA struct {
	Calendar string `json:"calendar"` // in the format of RFC 5545
	Events   int    `json:"events"`
}

// eventSource writes some of a [subject]'s events to the calendar file.
type eventSource struct {
	place int // lower places come first in the file
	write func(*ical.Writer, *View)
}

// getICal exports the events of all subjects.
func getICal(v *View, _ Nothing) (ICalA, error) {
	var sources []eventSource
	for _, s := range allSubjects() {
		sources = append(sources, s.events...)
	}
	slices.SortStableFunc(sources, func(a, b eventSource) int { return a.place - b.place })
	w := ical.NewWriter(v.Now)
	for _, source := range sources {
		source.write(w, v)
	}
	calendar, events := w.Close()
	if events == 0 { // a calendar without a component is invalid
		return ICalA{}, reason.New("meeting/empty-calendar")
	}
	return ICalA{Calendar: calendar, Events: events}, nil
}
