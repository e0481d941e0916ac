package api

import "time"

type (
	// UpcomingDate is a deadline or an appointment of the user's.
	UpcomingDate struct {
		What  string    `json:"what"` // closes or pickup for an order; otherwise shift, booking, meeting or vote
		At    time.Time `json:"at"`
		About *Thing    `json:"about"`
	}

	// UpcomingA lists the next two dates of each kind, earliest first.
	UpcomingA struct {
		Dates []UpcomingDate `json:"dates"`
	}
)

func listUpcoming(v *View, _ Nothing) (UpcomingA, error) {
	out := UpcomingA{[]UpcomingDate{}}
	for _, d := range v.Upcoming() {
		about := &Thing{Kind: d.About.Kind, ID: d.About.ID, Title: d.About.Title}
		if p, ok := v.State.Proposals.Proposals.Get(about.ID); ok {
			about.Title = v.DisplayTitle(p)
		}
		out.Dates = append(out.Dates, UpcomingDate{d.What, d.At.UTC(), about})
	}
	return out, nil
}
