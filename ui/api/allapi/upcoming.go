package allapi

import (
	"time"

	"coop/node/service"
	"coop/ui/api"
)

// UpcomingRoute is the endpoint for the user's next dates.
var UpcomingRoute = api.DeclareQuery(listUpcoming, api.Route[api.Nothing, UpcomingResponse]{
	Path: "upcoming", Guests: true,
	Does: "list the user's next deadlines, pickups, shifts, bookings and meetings",
})

type (
	// UpcomingDate is a deadline or an appointment of the user's.
	UpcomingDate struct {
		What  string    `json:"what"` // closes or pickup for an order; otherwise shift, booking, meeting or vote
		At    time.Time `json:"at"`
		About *api.Item `json:"about"`
	}

	// UpcomingResponse lists the next two dates of each kind, earliest first.
	UpcomingResponse struct {
		Dates []UpcomingDate `json:"dates"`
	}
)

func listUpcoming(pr *api.Presenter, _ api.Nothing) (UpcomingResponse, error) {
	out := UpcomingResponse{[]UpcomingDate{}}
	for _, d := range service.Upcoming(pr.View) {
		about := &api.Item{Kind: d.About.Kind, ID: d.About.ID, Title: d.About.Title}
		if p, ok := pr.State.Proposals.Proposals.Get(about.ID); ok {
			about.Title = pr.DisplayTitle(p)
		}
		out.Dates = append(out.Dates, UpcomingDate{d.What, d.At.UTC(), about})
	}
	return out, nil
}
