package market

import (
	"slices"
	"strings"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/node/view"
)

func notifyOfDeal(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	if strings.HasPrefix(kind, "deal/") {
		id, _ := DealNamedBy(r.Load(ref))
		if x, ok := r.State.Deals.Deals.Get(id); ok {
			readDeal(r, n, x)
		}
	}
	if n.By != r.Me.ID {
		readAutomaticSteps(r, n)
	}
}

// readDeal reports a record that starts a deal or acts on it.
func readDeal(r *view.Notifier, n view.Notification, x deal.Deal) {
	if n.ID == x.ID {
		readClash(r, n, x)
	}
	if readDispute(r, n, x) || !x.HasParty(r.Me.ID) {
		return
	}
	if p, rejected := r.State.Problem(n.ID); rejected && x.HasParty(n.By) {
		r.Notify(n, view.WhyAccount, x.ID, reason.New("news/deal-failed", n.By, x.ID, &p.Reason))
	}
	if n.By == r.Me.ID {
		return
	}
	if i := slices.IndexFunc(x.Steps, func(s deal.Step) bool { return s.Act == n.ID }); i >= 0 {
		r.Notify(n, view.WhyAccount, x.ID, reason.New("news/deal", x.ID, DescribeStep(x, x.Steps[i])))
	}
	if c, ok := x.Commitment(n.By); ok && c.Act == n.ID {
		r.Notify(n, view.WhyAccount, x.ID, reason.New("news/review", n.By, x.ID))
	}
}

// readClash tells both requesters and the owner that a request lost the last item to a concurrent one.
func readClash(r *view.Notifier, n view.Notification, x deal.Deal) {
	switch rival, ok := rival(r.View, x); {
	case ok && x.HasParty(r.Me.ID):
		r.Notify(n, view.WhyAccount, x.ID, clashBetween(r.View, rival, x))
	case ok && rival.Requester == r.Me.ID:
		r.Notify(n, view.WhyAccount, rival.ID, clashBetween(r.View, rival, x))
	}
}

// readAutomaticSteps reports what someone else's record did to the user's deals without naming them, such as a
// cancellation that moved the queue.
func readAutomaticSteps(r *view.Notifier, n view.Notification) {
	for _, step := range view.Memo(r.View, func() automaticSteps { return findAutomaticSteps(r.View) })[n.ID] {
		r.Notify(n, view.WhyAccount, step.About, step.What)
	}
}

// automaticSteps has the automatic steps of the user's latest deals, by the record that caused them.
type automaticSteps map[record.ID][]view.Notification

func findAutomaticSteps(v *view.View) automaticSteps {
	found := automaticSteps{}
	for x := range view.FirstOf(v.State.Deals.OfParty(v.Me.ID, v.State.Deals.Next()), view.MaxNotifications) {
		for _, s := range x.Steps {
			if s.Cause == "" || s.Act == x.ID {
				continue
			}
			if p, decided := v.State.Proposals.Proposals.Get(s.Act); decided {
				s.Act = p.Decided
			}
			what := reason.New("news/deal", x.ID, DescribeStep(x, s))
			found[s.Act] = append(found[s.Act], view.Notification{About: x.ID, What: what})
		}
	}
	return found
}

// DescribeStep says what happened in one step of a deal.
func DescribeStep(x deal.Deal, s deal.Step) *reason.Reason {
	if s.Cause != "" {
		return describeAutomaticStep(x, s)
	}
	sum := x.Sum(s.Amount)
	switch is := func(status deal.Status) bool { return s.Event == deal.Event(status) }; {
	case is(deal.Requested) && x.Provides:
		return reason.New("step/help", s.By)
	case is(deal.Requested):
		return reason.New("step/requested", s.By)
	case is(deal.Accepted):
		return reason.New("step/accepted", s.By)
	case is(deal.Declined):
		return reason.New("step/declined", s.By)
	case is(deal.Cancelled):
		return reason.New("step/cancelled", s.By)
	case s.Event == deal.CancelAsked:
		return reason.New("step/cancel-asked", s.By)
	case is(deal.Delivered) && s.Amount == 0:
		return reason.New("step/delivered-free", s.By)
	case is(deal.Delivered):
		return reason.New("step/delivered", s.By, sum)
	case is(deal.Received) && s.Amount == 0:
		return reason.New("step/received", s.By)
	case is(deal.Received):
		return reason.New("step/paid", s.By, sum)
	case is(deal.Returned):
		return reason.New("step/returned", s.By)
	case is(deal.Disputed):
		return reason.New("step/disputed", s.By)
	case s.Event == deal.Offered && s.Amount == 0:
		return reason.New("step/offered-unpaid", s.By)
	case s.Event == deal.Offered:
		return reason.New("step/offered", s.By, sum)
	case s.Amount == 0:
		return reason.New("step/settled-unpaid", s.By)
	}
	return reason.New("step/settled", s.By, sum)
}

func describeAutomaticStep(x deal.Deal, s deal.Step) *reason.Reason {
	switch {
	case s.Event == deal.Queued:
		return reason.New("step/queued")
	case s.Cause == deal.InStock:
		return reason.New("step/in-stock")
	case s.Cause == deal.NoFunds:
		return reason.New("step/no-funds", x.Recipient())
	case s.Cause == deal.TermsChanged:
		return reason.New("step/terms-changed")
	case s.Cause == deal.Departure && s.Event == deal.Event(deal.Declined):
		return reason.New("step/left-declined")
	case s.Cause == deal.Departure:
		return reason.New("step/left-disputed")
	case s.Amount == 0:
		return reason.New("step/decided-unpaid")
	}
	return reason.New("step/decided", x.Sum(s.Amount))
}
