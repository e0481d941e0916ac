package allapi

import (
	"slices"

	"coop/crdt/reason"
	"coop/ui/api"
	"coop/ui/api/internal/ical"
)

// ICalRoute is the endpoint for the calendar file.
var ICalRoute = api.DeclareQuery(getICal, api.Route[api.Nothing, ICalResponse]{
	Path: "ical", Guests: true,
	Does: "export meetings and deadlines in iCalendar format",
})

// ICalResponse holds a calendar file.
type ICalResponse struct {
	Calendar string `json:"calendar"` // in the format of RFC 5545
	Events   int    `json:"events"`
}

// getICal exports the events of all subjects.
func getICal(pr *api.Presenter, _ api.Nothing) (ICalResponse, error) {
	var sources []api.EventSource
	for _, s := range allSubjects() {
		sources = append(sources, s.Events...)
	}
	slices.SortStableFunc(sources, func(a, b api.EventSource) int { return a.Place - b.Place })
	w := ical.NewWriter(pr.Now)
	for _, source := range sources {
		source.Write(w, pr)
	}
	calendar, events := w.Close()
	if events == 0 { // a calendar without a component is invalid
		return ICalResponse{}, reason.New("meeting/empty-calendar")
	}
	return ICalResponse{Calendar: calendar, Events: events}, nil
}
