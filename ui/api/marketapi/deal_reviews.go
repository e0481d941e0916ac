package marketapi

import (
	"time"

	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/service/market"
	"coop/ui/api"
)

type (
	// Review is one party's review of the other after a deal.
	Review struct {
		ID         record.ID `json:"id"` // its document, which can be hidden or erased
		Deal       record.ID `json:"deal"`
		Title      string    `json:"title"` // of the deal
		Author     api.Who   `json:"author"`
		About      api.Who   `json:"about"`
		Time       time.Time `json:"time"`
		State      string    `json:"state"`                // sealed, withheld, published, hidden or erased
		Recommends *bool     `json:"recommends,omitempty"` // set if it is published
		Text       string    `json:"text,omitempty"`
		Hidden     bool      `json:"hidden,omitempty"` // whether a moderator hid it
		Late       bool      `json:"late,omitempty"`   // whether its author could have read the other review first
	}

	// ReviewsResponse holds the latest 200 reviews of a person, newest first.
	ReviewsResponse struct {
		Who        api.Who  `json:"who"`
		Published  int      `json:"published"`  // how many of them can be read
		Recommends int      `json:"recommends"` // how many of those recommend the person
		Reviews    []Review `json:"reviews"`
	}
)

// Positive reports whether the review is published and recommends its subject.
func (r Review) Positive() bool { return r.Recommends != nil && *r.Recommends }

func listReviews(pr *api.Presenter, q api.WhoRequest) (ReviewsResponse, error) {
	who, err := personOrMe(pr, q.Who)
	out := ReviewsResponse{Who: pr.Who(who), Reviews: []Review{}}
	for _, r := range market.ReviewsAbout(pr.View, who) {
		out.Reviews = append(out.Reviews, describeReview(pr, r))
		if r.State == market.ReviewPublished {
			out.Published++
		}
		if r.Recommends {
			out.Recommends++
		}
	}
	return out, err
}

func describeReview(pr *api.Presenter, r market.Review) Review {
	out := Review{
		ID: r.Doc, Deal: r.Deal.ID, Title: dealTitle(pr, r.Deal), Author: pr.Who(r.By),
		About: pr.Who(r.Deal.Other(r.By)),
		Time:  time.UnixMilli(r.Time).UTC(), State: string(r.State), Text: text.Lines(r.Text), Late: r.Late,
		Hidden: pr.State.Hidden.Has(r.Doc),
	}
	if r.State == market.ReviewPublished {
		out.Recommends = &r.Recommends
	}
	return out
}
