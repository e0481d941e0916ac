package api

import (
	"time"

	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/desk"
)

type (
	// Review is one party's review of the other after a deal.
	Review struct {
		ID         record.ID `json:"id"` // its document, which can be hidden or erased
		Deal       record.ID `json:"deal"`
		Title      string    `json:"title"` // of the deal
		Author     Who       `json:"author"`
		About      Who       `json:"about"`
		Time       time.Time `json:"time"`
		State      string    `json:"state"`                // sealed, withheld, published, hidden or erased
		Recommends *bool     `json:"recommends,omitempty"` // set if it is published
		Text       string    `json:"text,omitempty"`
		Hidden     bool      `json:"hidden,omitempty"` // whether a moderator hid it
		Late       bool      `json:"late,omitempty"`   // whether its author could have read the other review first
	}

	// ReviewsA holds the latest 200 reviews of a person, newest first.
	ReviewsA struct {
		Who        Who      `json:"who"`
		Published  int      `json:"published"`  // how many of them can be read
		Recommends int      `json:"recommends"` // how many of those recommend the person
		Reviews    []Review `json:"reviews"`
	}
)

// Positive reports whether the review is published and recommends its subject.
func (r Review) Positive() bool { return r.Recommends != nil && *r.Recommends }

func listReviews(v *View, q WhoQ) (ReviewsA, error) {
	who, err := personOrMe(v, q.Who)
	out := ReviewsA{Who: v.who(who), Reviews: []Review{}}
	for _, r := range v.ReviewsAbout(who) {
		out.Reviews = append(out.Reviews, describeReview(v, r))
		if r.State == desk.ReviewPublished {
			out.Published++
		}
		if r.Recommends {
			out.Recommends++
		}
	}
	return out, err
}

func describeReview(v *View, r desk.Review) Review {
	out := Review{
		ID: r.Doc, Deal: r.Deal.ID, Title: v.dealTitle(r.Deal), Author: v.who(r.By),
		About: v.who(r.Deal.Other(r.By)),
		Time:  time.UnixMilli(r.Time).UTC(), State: string(r.State), Text: text.Lines(r.Text), Late: r.Late,
		Hidden: v.State.Hidden.Has(r.Doc),
	}
	if r.State == desk.ReviewPublished {
		out.Recommends = &r.Recommends
	}
	return out
}
