package desk

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
)

const (
	day = 24 * time.Hour

	// answerReminderAfter is how long a payment or request may stay unanswered before the user is reminded.
	answerReminderAfter = 3 * day

	// renewReminderBefore is how long before a listing expires its owner is reminded.
	renewReminderBefore = 3 * day
)

// reminders returns the notifications about things that are due: missing votes, unanswered payments and requests,
// deadlines and pickups of orders, expiring listings, and listings with conflicting edits. A vote is due from the
// shortest voting period of the bylaws before the proposal can be closed.
func (v *View) reminders() (all []Notification) {
	remind := func(from time.Time, n Notification) {
		quiet := v.Hears(n.About) == Quiet
		n.Why = WhyDue
		if !quiet && !v.Now.Before(from) && len(all) < maxNotifications/2 {
			n.New = n.Place > v.Seen.Place || from.UnixMilli() > v.Seen.Time
			all = append(all, n)
		}
	}
	people := v.State.People
	notice := time.Duration(people.Bylaws.Number(member.ShortestDays)) * day
	for _, p := range v.AwaitingVote() {
		ends := time.UnixMilli(p.Over(people, p.Opened))
		remind(ends.Add(-notice), Notification{ID: p.ID, About: p.ID, Time: time.UnixMilli(p.Opened), Until: ends,
			What: reason.New("due/vote", p.ID)})
	}
	for _, p := range v.AwaitingAnswer() {
		made := time.UnixMilli(p.Time)
		sum := reason.Amount{N: p.Amount, Unit: p.Unit}
		code := "due/accept"
		other := p.From
		if p.Asked {
			other, code = p.To, "due/pay"
		}
		remind(made.Add(answerReminderAfter), Notification{ID: p.ID, About: p.ID, Time: made,
			What: reason.New(code, other, sum), Pending: v.TaskPending(Task{Payment: &p})})
	}
	v.remindOfOrders(remind)
	for _, l := range v.EndingListings() {
		if ends := time.UnixMilli(l.Expires); ends.After(v.Now) {
			remind(ends.Add(-renewReminderBefore), Notification{ID: l.ID, About: l.ID, Until: ends,
				What: reason.New("due/renew", l.ID)})
		}
	}
	unsettled := slices.DeleteFunc(v.UnsettledListings(), func(l Unsettled) bool { return v.Hears(l.ID) == Quiet })
	for i, l := range unsettled[:min(len(unsettled), maxPerSource)] {
		n := Notification{Place: int(l.Last) + 1, ID: l.ID, About: l.ID,
			Time: time.UnixMilli(v.Coop.History().At(l.Last).Time),
			What: reason.New("due/settle", l.ID)}
		if i == maxPerSource-1 {
			n.More = len(unsettled) - maxPerSource
		}
		remind(time.Time{}, n)
	}
	return all
}
