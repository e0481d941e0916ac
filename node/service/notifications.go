package service

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/orders"
	"coop/node/service/payments"
	"coop/node/view"
)

const (
	// answerReminderAfter is how long a payment or request may stay unanswered before the user is reminded.
	answerReminderAfter = 3 * view.Day

	// renewReminderBefore is how long before a listing expires its owner is reminded.
	renewReminderBefore = 3 * view.Day
)

// reminders returns the notifications about what is due: missing votes, unanswered payments and requests,
// deadlines and pickups of orders, expiring listings, and listings with conflicting edits. A vote is due from the
// shortest voting period of the bylaws before the proposal can be closed.
func reminders(v *view.View) (all []view.Notification) {
	remind := func(from time.Time, n view.Notification) {
		quiet := v.Hears(n.About) == view.Quiet
		n.Why = view.WhyDue
		if !quiet && !v.Now.Before(from) && len(all) < view.MaxNotifications/2 {
			n.New = n.Place > v.Seen.Place || from.UnixMilli() > v.Seen.Time
			all = append(all, n)
		}
	}
	people := v.State.People
	notice := time.Duration(people.Bylaws.Number(member.ShortestDays)) * view.Day
	for _, p := range decide.AwaitingVote(v) {
		ends := time.UnixMilli(p.Over(people, p.Opened))
		remind(ends.Add(-notice), view.Notification{ID: p.ID, About: p.ID, Time: time.UnixMilli(p.Opened), Until: ends,
			What: reason.New("due/vote", p.ID)})
	}
	for _, p := range payments.AwaitingAnswer(v) {
		made := time.UnixMilli(p.Time)
		sum := reason.Amount{N: p.Amount, Unit: p.Unit}
		code := "due/accept"
		other := p.From
		if p.Asked {
			other, code = p.To, "due/pay"
		}
		remind(made.Add(answerReminderAfter), view.Notification{ID: p.ID, About: p.ID, Time: made,
			What: reason.New(code, other, sum), Pending: v.TaskPending(view.Task{Payment: &p})})
	}
	orders.RemindOfOrders(v, remind)
	for _, l := range market.EndingListings(v) {
		if ends := time.UnixMilli(l.Expires); ends.After(v.Now) {
			remind(ends.Add(-renewReminderBefore), view.Notification{ID: l.ID, About: l.ID, Until: ends,
				What: reason.New("due/renew", l.ID)})
		}
	}
	unsettled := slices.DeleteFunc(market.UnsettledListings(v), func(l market.UnsettledListing) bool {
		return v.Hears(l.ID) == view.Quiet
	})
	for i, l := range unsettled[:min(len(unsettled), maxPerSource)] {
		n := view.Notification{Place: int(l.Last) + 1, ID: l.ID, About: l.ID,
			Time: time.UnixMilli(v.Coop.History().At(l.Last).Time),
			What: reason.New("due/settle", l.ID)}
		if i == maxPerSource-1 {
			n.More = len(unsettled) - maxPerSource
		}
		remind(time.Time{}, n)
	}
	return all
}

// maxPerSource is how many notifications of one kind from one person are listed. The rest are only counted, so
// that a price list hides nothing else.
const maxPerSource = 3

// Notifications returns the user's notifications and how many of them are new. Reminders come first, then events from
// the latest back. Syncing causes no notifications.
func Notifications(v *view.View) (all []view.Notification, fresh int) {
	if v = v.Own(); v.Me.ID == (record.ID{}) {
		return nil, 0
	}
	all = reminders(v)
	type heap struct {
		code    string
		of      record.ID
		new     bool
		pending bool
	}
	told := map[heap][]int{} // indexes into all
	for _, n := range v.RecentNotifications() {
		if !wants(v, n) {
			continue
		}
		n.New = n.Place > v.Seen.Place && !n.Answered
		h, most := heap{n.What.Code, n.By, n.New, n.Pending}, maxPerSource
		if n.What.Code == view.CommentCode {
			h.of, most = n.About, 1
		}
		if at := told[h]; len(at) >= most {
			all[at[most-1]].More++
			continue
		}
		if len(all) < view.MaxNotifications {
			told[h] = append(told[h], len(all))
			all = append(all, n)
		}
	}
	for _, n := range all {
		if n.New {
			fresh++
		}
	}
	return all, fresh
}

// wants reports whether the subject of a notification is neither hidden nor muted.
func wants(v *view.View, n view.Notification) bool {
	for _, id := range []record.ID{n.ID, n.About} {
		if _, here := slices.BinarySearchFunc(v.Hidden, id, record.ID.Compare); here || v.State.Hidden.Has(id) {
			return false
		}
	}
	how := v.Hears(n.About)
	return how == view.Loud || (how == view.Normal && n.Why != view.WhyFollowed)
}
