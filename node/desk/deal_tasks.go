package desk

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/listing"
)

// The kinds of tasks that concern deals.
const (
	TaskDeal      TaskKind = "deal"       // take the next step in a deal
	TaskCloseNeed TaskKind = "close-need" // close a need that has been met
	TaskReview    TaskKind = "review"     // review a completed deal
)

const (
	// dealOverdueAfter is how long a deal without dates may stay accepted before it is overdue.
	dealOverdueAfter = 30 * day

	// maxRecentDeals is how many of the user's latest deals are checked for a follow-up.
	maxRecentDeals = 30
)

func (dealSubject) taskSources() []taskSource {
	return []taskSource{
		{TaskDeal, (*Desk).dealTasks}, {TaskCloseNeed, (*Desk).closeNeedTasks}, {TaskReview, (*Desk).reviewTasks},
		{TaskMediate, (*Desk).mediateTasks},
	}
}

// Overdue reports whether a deal should have been completed, or a loan returned, by now.
func (d *Desk) Overdue(x deal.Deal) bool {
	accepted, ok := x.Step(deal.Event(deal.Accepted))
	due := time.UnixMilli(accepted.Time).Add(dealOverdueAfter)
	if x.Until != 0 {
		due = time.UnixMilli(x.Until)
	}
	return ok && x.Open() && x.Status != deal.Disputed && d.Now.After(due)
}

func (d *Desk) dealTasks() (list TaskList) {
	open := slices.Collect(d.State.Deals.OpenOf(d.Me.ID, d.State.Deals.Next()))
	slices.Reverse(open)
	for _, x := range Interleave(open, func(x deal.Deal) record.ID { return x.Other(d.Me.ID) }) {
		add := func(what *reason.Reason, dismissible bool) {
			t := Task{What: what, About: x.ID, People: []record.ID{x.Other(d.Me.ID)}}
			if dismissible {
				t.Dismiss = dismissKey(TaskDeal, x.ID, what.Error())
			}
			list.add(t)
		}
		if x.Requester == d.Me.ID {
			if clash := d.Clash(x); clash != nil {
				add(clash, true)
			}
		}
		if what := d.answerDue(x); what != nil {
			add(what, false)
		} else if what := d.reminderFor(x); what != nil {
			add(what, true)
		}
	}
	return list
}

// answerDue returns what the other party of a deal waits for the user to answer, or nil.
func (d *Desk) answerDue(x deal.Deal) *reason.Reason {
	me, other := d.Me.ID, x.Other(d.Me.ID)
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
func (d *Desk) reminderFor(x deal.Deal) *reason.Reason {
	other, provides := x.Other(d.Me.ID), x.Provider() == d.Me.ID
	_, cancelAsked := x.Step(deal.CancelAsked)
	offer, offered := x.Offer(other)
	switch {
	case x.Status == deal.Disputed && offered && x.Unit != "":
		return reason.New("task/deal-offer", other, x.ID, x.Sum(offer))
	case x.Status == deal.Disputed:
		return reason.New("task/deal-dispute", other, x.ID)
	case provides && cancelAsked && x.Is(deal.Accepted, deal.Delivered):
		return reason.New("task/deal-cancel", other, x.ID)
	case d.Overdue(x) && x.Loan && provides:
		return reason.New("task/loan-out", other, x.ID)
	case d.Overdue(x) && x.Loan:
		return reason.New("task/loan-return", other, x.ID)
	case d.Overdue(x):
		return reason.New("task/deal-overdue", other, x.ID)
	case provides && x.Status == deal.Accepted && !d.Now.Before(time.UnixMilli(x.From)):
		return reason.New("task/deal-deliver", other, x.ID)
	}
	return nil
}

// recentlyCompleted returns the user's latest deals that were completed within [deal.ReviewWait].
func (d *Desk) recentlyCompleted() (all []deal.Deal) {
	for x := range firstOf(d.State.Deals.OfParty(d.Me.ID, d.State.Deals.Next()), maxRecentDeals) {
		if last := x.Steps[len(x.Steps)-1]; x.Completed() && d.Now.Sub(time.UnixMilli(last.Time)) < deal.ReviewWait {
			all = append(all, x)
		}
	}
	return all
}

// NeedMet reports whether a deal has met a need of the user's that is still listed.
func (d *Desk) NeedMet(x deal.Deal) bool {
	l, ok := d.State.Listings.Get(x.Listing)
	return ok && x.Owner == d.Me.ID && x.Completed() && l.Kind == listing.Need && !l.Over(d.Now.UnixMilli())
}

func (d *Desk) closeNeedTasks() (list TaskList) {
	asked := map[record.ID]bool{}
	for _, x := range d.recentlyCompleted() {
		if d.NeedMet(x) && !asked[x.Listing] {
			asked[x.Listing] = true
			list.add(Task{
				What: reason.New("task/close-need", x.Listing), About: x.ID, Dismiss: dismissKey(TaskCloseNeed, x.ID),
			})
		}
	}
	return list
}

func (d *Desk) reviewTasks() (list TaskList) {
	for _, x := range d.recentlyCompleted() {
		if _, done := x.Commitment(d.Me.ID); !done && !x.Open() {
			list.add(Task{
				What: reason.New("task/review", x.Other(d.Me.ID), x.ID), About: x.ID,
				Dismiss: dismissKey(TaskReview, x.ID),
			})
		}
	}
	return list
}
