package market

import (
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/node/view"
)

// MaxReviews is how many of a person's latest reviews are read.
const MaxReviews = 200

// ReviewState says whether a review can be read.
type ReviewState string

// The states of a review.
const (
	ReviewSealed    ReviewState = "sealed"    // it waits for the other party's review
	ReviewWithheld  ReviewState = "withheld"  // it is due, but no text that matches the commitment has arrived
	ReviewPublished ReviewState = "published" // it matches its commitment
	ReviewHidden    ReviewState = "hidden"    // a moderator or the user hid it
	ReviewErased    ReviewState = "erased"
)

// Review is one party's review of a deal, as far as it can be shown.
type Review struct {
	deal.Commitment
	deal.Review // zero unless State is [ReviewPublished]
	Deal        deal.Deal
	State       ReviewState
	Late        bool // whether its author could have read the other review first
}

// ReviewOf returns the review that a party of a deal committed to.
func ReviewOf(v *view.View, x deal.Deal, c deal.Commitment) Review {
	r := Review{Commitment: c, Deal: x, State: ReviewSealed}
	if other, ok := x.Commitment(x.Other(c.By)); ok {
		r.Late = slices.ContainsFunc(v.Coop.Library().Version(other.Doc), func(edit record.ID) bool {
			return edit != other.Doc && v.InPast(edit, c.Act)
		}) || time.UnixMilli(c.Time).After(time.UnixMilli(other.Time).Add(deal.ReviewWait))
	}
	value, held := v.Coop.Library().Value(c.Doc)
	switch published, matches := c.Published(x.ID, value); {
	case v.State.Erasures.Has(c.Doc):
		r.State = ReviewErased
	case v.State.Hidden.Has(c.Doc), slices.Contains(v.Hidden, c.Doc):
		r.State = ReviewHidden
	case held && matches:
		r.State, r.Review = ReviewPublished, published
	case reviewDue(v, x, c):
		r.State = ReviewWithheld
	}
	return r
}

// reviewDue reports whether a review should be public: both commitments are confirmed, or its wait is over.
func reviewDue(v *view.View, x deal.Deal, c deal.Commitment) bool {
	confirmed, _ := v.State.Committed.Deals.Deals.Get(x.ID)
	return len(confirmed.Reviews) == 2 || !v.Now.Before(time.UnixMilli(c.Time).Add(deal.ReviewWait))
}

// ReviewsAbout returns the latest [MaxReviews] reviews of a person by their counterparts, newest first.
func ReviewsAbout(v *view.View, who record.ID) (all []Review) {
	for x := range view.FirstOf(v.State.Deals.Reviewing(who), MaxReviews) {
		c, _ := x.Commitment(x.Other(who))
		all = append(all, ReviewOf(v, x, c))
	}
	return all
}

// ReviewsToPublish returns the commitments to the reviews that this device sealed and must publish now.
func ReviewsToPublish(v *view.View) (due []deal.Commitment) {
	h := v.Coop.History()
	for x := range view.FirstOf(v.State.Deals.ReviewedBy(v.Me.ID), MaxReviews) {
		c, _ := x.Commitment(v.Me.ID)
		created, held := h.Find(c.Doc)
		unedited := slices.Equal(v.Coop.Library().Version(c.Doc), []record.ID{c.Doc})
		if held && unedited && h.At(created).Device == v.Device && !v.State.Erasures.Has(c.Doc) && reviewDue(v, x, c) {
			due = append(due, c)
		}
	}
	return due
}
