package market

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/listing"
	"coop/node/view"
)

// The kinds of tasks that concern deals.
const (
	TaskDeal      view.TaskKind = "deal"       // take the next step in a deal
	TaskCloseNeed view.TaskKind = "close-need" // close a need that has been met
	TaskReview    view.TaskKind = "review"     // review a completed deal
)

const (
	// dealOverdueAfter is how long a deal without dates may stay accepted before it is overdue.
	dealOverdueAfter = 30 * view.Day

	// maxRecentDeals is how many of the user's latest deals are checked for a follow-up.
	maxRecentDeals = 30
)

// IsOverdue reports whether a deal should have been completed, or a loan returned, by now.
func IsOverdue(v *view.View, x deal.Deal) bool {
	accepted, ok := x.Step(deal.Event(deal.Accepted))
	due := time.UnixMilli(accepted.Time).Add(dealOverdueAfter)
	if x.Until != 0 {
		due = time.UnixMilli(x.Until)
	}
	return ok && x.Open() && x.Status != deal.Disputed && v.Now.After(due)
}

func dealTasks(v *view.View) (list view.TaskList) {
	open := slices.Collect(v.State.Deals.OpenOf(v.Me.ID, v.State.Deals.Next()))
	slices.Reverse(open)
	for _, x := range view.Interleave(open, func(x deal.Deal) record.ID { return x.Other(v.Me.ID) }) {
		add := func(what *reason.Reason, dismissible bool) {
			t := view.Task{What: what, About: x.ID, People: []record.ID{x.Other(v.Me.ID)}}
			if dismissible {
				t.Dismiss = view.DismissKey(TaskDeal, x.ID, what.Error())
			}
			list.Add(t)
		}
		if x.Requester == v.Me.ID {
			if clash := clash(v, x); clash != nil {
				add(clash, true)
			}
		}
		if what := answerDue(v, x); what != nil {
			add(what, false)
		} else if what := reminderFor(v, x); what != nil {
			add(what, true)
		}
	}
	return list
}

// answerDue returns what the other party of a deal waits for the user to answer, or nil.
func answerDue(v *view.View, x deal.Deal) *reason.Reason {
	me, other := v.Me.ID, x.Other(v.Me.ID)
	switch {
	case x.Status == deal.Requested && me == x.Owner && x.Provides:
		return reason.New("task/deal-help", other, x.ID)
	case x.Status == deal.Requested && me == x.Owner && !x.InQueue:
		return reason.New("task/deal-request", other, x.ID)
	case x.Status != deal.Delivered || me != x.Recipient():
		return nil
	case x.Amount == 0:
		return reason.New("task/deal-confirm", other, x.ID)
	}
	return reason.New("task/deal-pay", other, x.ID, x.Sum(x.Amount))
}

// reminderFor returns what the user should do about a deal in their own time, or nil.
func reminderFor(v *view.View, x deal.Deal) *reason.Reason {
	other, provides := x.Other(v.Me.ID), x.Provider() == v.Me.ID
	_, cancelAsked := x.Step(deal.CancelAsked)
	offer, offered := x.Offer(other)
	switch {
	case x.Status == deal.Disputed && offered && x.Unit != "":
		return reason.New("task/deal-offer", other, x.ID, x.Sum(offer))
	case x.Status == deal.Disputed:
		return reason.New("task/deal-dispute", other, x.ID)
	case provides && cancelAsked && x.Is(deal.Accepted, deal.Delivered):
		return reason.New("task/deal-cancel", other, x.ID)
	case IsOverdue(v, x) && x.Loan && provides:
		return reason.New("task/loan-out", other, x.ID)
	case IsOverdue(v, x) && x.Loan:
		return reason.New("task/loan-return", other, x.ID)
	case IsOverdue(v, x):
		return reason.New("task/deal-overdue", other, x.ID)
	case provides && x.Status == deal.Accepted && !v.Now.Before(time.UnixMilli(x.From)):
		return reason.New("task/deal-deliver", other, x.ID)
	}
	return nil
}

// recentlyCompleted returns the user's latest deals that were completed within [deal.ReviewWait].
func recentlyCompleted(v *view.View) (all []deal.Deal) {
	for x := range view.FirstOf(v.State.Deals.OfParty(v.Me.ID, v.State.Deals.Next()), maxRecentDeals) {
		if last := x.Steps[len(x.Steps)-1]; x.Completed() && v.Now.Sub(time.UnixMilli(last.Time)) < deal.ReviewWait {
			all = append(all, x)
		}
	}
	return all
}

// NeedMet reports whether a deal has met a need of the user's that is still listed.
func NeedMet(v *view.View, x deal.Deal) bool {
	l, ok := v.State.Listings.Get(x.Listing)
	return ok && x.Owner == v.Me.ID && x.Completed() && l.Kind == listing.Need && !l.Over(v.Now.UnixMilli())
}

func closeNeedTasks(v *view.View) (list view.TaskList) {
	asked := map[record.ID]bool{}
	for _, x := range recentlyCompleted(v) {
		if NeedMet(v, x) && !asked[x.Listing] {
			asked[x.Listing] = true
			list.Add(view.Task{
				What: reason.New("task/close-need", x.Listing), About: x.ID,
				Dismiss: view.DismissKey(TaskCloseNeed, x.ID),
			})
		}
	}
	return list
}

func reviewTasks(v *view.View) (list view.TaskList) {
	for _, x := range recentlyCompleted(v) {
		if _, done := x.Commitment(v.Me.ID); !done && !x.Open() {
			list.Add(view.Task{
				What: reason.New("task/review", x.Other(v.Me.ID), x.ID), About: x.ID,
				Dismiss: view.DismissKey(TaskReview, x.ID),
			})
		}
	}
	return list
}
