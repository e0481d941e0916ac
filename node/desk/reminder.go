package desk

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/reminder"
)

const (
	// maxEventAge is the age from which a notification is no longer worth a reminder.
	maxEventAge = 7 * day

	// maxRemindersPerKind bounds the reminders about tasks of one kind.
	maxRemindersPerKind = 20
)

// Ignored returns the subjects that the user has hidden or muted, and the keys of the tasks that they have dismissed.
func (v *View) Ignored() []record.ID {
	const maxDismissals = 128 // older ones are about tasks that have ended
	ids := slices.Concat(v.Hidden, v.readMessageTasks())
	for _, t := range v.Threads {
		if !t.Loud {
			ids = append(ids, t.ID)
		}
	}
	return append(ids, v.Dismissed[max(0, len(v.Dismissed)-maxDismissals):]...)
}

// OfDevice returns a view that is good for the [View.Reminders] of another device's owner. Of what is private to that
// device, it knows only the result of [View.Ignored].
func (v *View) OfDevice(device record.Key, ignored []record.ID) *View {
	other := &View{
		Coop: v.Coop, State: v.State, Device: device, Now: v.Now, Others: v.Others,
		Subjects: v.Subjects, Cache: new(Cache), Load: v.Load, Panics: v.Panics,
	}
	other.Me, _ = v.State.People.Author(device)
	other.Local = Local{Joined: true, Known: true, HasPhoto: v.HasPhoto, HasAttachment: v.HasAttachment,
		HostHealth: v.HostHealth, Reversals: v.Reversals}
	for _, id := range slices.SortedFunc(slices.Values(ignored), record.ID.Compare) {
		if id != (record.ID{}) {
			other.Hidden, other.Threads = append(other.Hidden, id), append(other.Threads, Thread{ID: id})
		}
	}
	other.Dismissed = other.Hidden
	return other
}

// Reminders returns the user's deadlines, tasks and recent unread notifications, in that order and worded by say.
func (v *View) Reminders(say func(reason.Reason) string) (items []reminder.Item) {
	add := func(kind reminder.Kind, about record.ID, what *reason.Reason, pending bool, facts ...any) *reminder.Item {
		key := sha256.Sum256(record.Marshal([]any{about, what.Code, facts}))
		items = append(items, reminder.Item{Key: hex.EncodeToString(key[:8]), Kind: kind, About: about,
			Topic: cmp.Or(v.KindNamed(v.AboutWhat(about)).Reminders, reminder.Other),
			Text:  say(*MarkPending(what, pending))})
		return &items[len(items)-1]
	}
	notifications, _ := v.Notifications()
	for _, n := range notifications {
		if n.Why == WhyDue && !v.hasOrdered(n) {
			what := n.What
			if n.Until.After(v.Now) {
				what = reason.New("reminder/until", what, n.Until)
			}
			// A deadline that moves is told again. So is a vote on its last day, since it can be due from its first.
			lastDay := n.What.Code == "due/vote" && n.Until.Sub(v.Now) <= day
			add(reminder.Deadline, n.About, what, n.Pending, n.ID, *n.What, n.Until.Unix(), lastDay).Until = n.Until
		}
	}
	for _, list := range v.Tasks() {
		for _, t := range list.Tasks[:min(len(list.Tasks), maxRemindersPerKind)] {
			if v.Hears(t.subject()) == Quiet {
				continue
			}
			item := add(reminder.Task, t.subject(), t.What, v.TaskPending(t), t.Dismiss, t.names())
			if item.Topic == reminder.Other && len(t.Amounts) > 0 {
				item.Topic = reminder.Money
			}
		}
	}
	for _, n := range notifications {
		if n.Why != WhyDue && n.New && v.Now.Sub(n.Time) < maxEventAge {
			facts := []any{n.ID}
			if n.outcome && n.Pending { // a result is told again when it is confirmed
				facts = nil
			}
			item := add(reminder.Event, n.About, n.What, n.Pending, facts...)
			if item.General = n.Why == WhyAll; item.General && v.State.Listings.Has(n.About) {
				item.Topic = reminder.Listings
			}
		}
	}
	return items
}

// hasOrdered reports whether a notification is the deadline of an order in which the user has saved a basket.
func (v *View) hasOrdered(n Notification) bool {
	basket, ok := v.State.Orders.Baskets.Get(v.basketKey(n.ID))
	return ok && !basket.Standing
}

// subject returns the ID of what a task is about, or zero.
func (t Task) subject() record.ID {
	switch {
	case t.Proposal != nil:
		return t.Proposal.ID
	case t.Payment != nil:
		return t.Payment.ID
	case t.Listing != nil:
		return t.Listing.ID
	}
	return t.About
}

// names returns the arguments of a task's sentence that tell it from others of its kind. Amounts and counts are left
// out, since they change while the task stays the same.
func (t Task) names() []reason.Arg {
	return slices.DeleteFunc(slices.Clone(t.What.Args), func(a reason.Arg) bool {
		return a.Kind != reason.KindID && a.Kind != reason.KindKey && a.Kind != reason.KindText
	})
}
