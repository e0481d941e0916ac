package api

import (
	"slices"

	"coop/crdt/reason"
	"coop/ui/api/internal/ical"
)

// ICalResponse holds a calendar file.
type ICalResponse struct {
	Calendar string `json:"calendar"` // in the format of RFC 5545
	Events   int    `json:"events"`
}

// eventSource writes some of a [subject]'s events to the calendar file.
type eventSource struct {
	place int // lower places come first in the file
	write func(*ical.Writer, *Presenter)
}

// getICal exports the events of all subjects.
func getICal(pr *Presenter, _ Nothing) (ICalResponse, error) {
	var sources []eventSource
	for _, s := range allSubjects() {
		sources = append(sources, s.events...)
	}
	slices.SortStableFunc(sources, func(a, b eventSource) int { return a.place - b.place })
	w := ical.NewWriter(pr.Now)
	for _, source := range sources {
		source.write(w, pr)
	}
	calendar, events := w.Close()
	if events == 0 { // a calendar without a component is invalid
		return ICalResponse{}, reason.New("meeting/empty-calendar")
	}
	return ICalResponse{Calendar: calendar, Events: events}, nil
}
