package service

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/reminder"
	"coop/node/service/messages"
	"coop/node/service/orders"
	"coop/node/view"
)

const (
	// maxEventAge is the age from which a notification is no longer worth a reminder.
	maxEventAge = 7 * view.Day

	// maxRemindersPerKind bounds the reminders about tasks of one kind.
	maxRemindersPerKind = 20
)

// Ignored returns the subjects that the user has hidden or muted, and the keys of the tasks that they have dismissed.
func Ignored(v *view.View) []record.ID {
	const maxDismissals = 128 // older ones are about tasks that have ended
	ids := slices.Concat(v.Hidden, messages.ReadMessageTasks(v))
	for _, t := range v.Threads {
		if !t.Loud {
			ids = append(ids, t.ID)
		}
	}
	return append(ids, v.Dismissed[max(0, len(v.Dismissed)-maxDismissals):]...)
}

// ViewOfDevice returns a view that is good for the [Reminders] of another device's owner. Of what is private to that
// device, it knows only the result of [Ignored].
func ViewOfDevice(v *view.View, device record.Key, ignored []record.ID) *view.View {
	other := &view.View{
		Coop: v.Coop, State: v.State, Device: device, Now: v.Now, Others: v.Others,
		Subjects: v.Subjects, Cache: new(view.Cache), Load: v.Load, Panics: v.Panics,
	}
	other.Me, _ = v.State.People.Author(device)
	other.Local = view.Local{Joined: true, Known: true, HasPhoto: v.HasPhoto, HasAttachment: v.HasAttachment,
		HostHealth: v.HostHealth, Reversals: v.Reversals}
	for _, id := range slices.SortedFunc(slices.Values(ignored), record.ID.Compare) {
		if id != (record.ID{}) {
			other.Hidden, other.Threads = append(other.Hidden, id), append(other.Threads, view.Thread{ID: id})
		}
	}
	other.Dismissed = other.Hidden
	return other
}

// Reminders returns the user's deadlines, tasks and recent unread notifications, in that order and worded by say.
func Reminders(v *view.View, say func(reason.Reason) string) (items []reminder.Item) {
	add := func(kind reminder.Kind, about record.ID, what *reason.Reason, pending bool, facts ...any) *reminder.Item {
		key := sha256.Sum256(record.Marshal([]any{about, what.Code, facts}))
		items = append(items, reminder.Item{Key: hex.EncodeToString(key[:8]), Kind: kind, About: about,
			Topic: cmp.Or(v.KindNamed(v.AboutWhat(about)).Reminders, reminder.Other),
			Text:  say(*view.MarkPending(what, pending))})
		return &items[len(items)-1]
	}
	notifications, _ := Notifications(v)
	for _, n := range notifications {
		if n.Why == view.WhyDue && !hasOrdered(v, n) {
			what := n.What
			if n.Until.After(v.Now) {
				what = reason.New("reminder/until", what, n.Until)
			}
			// A deadline that moves is told again. So is a vote on its last day, since it can be due from its first.
			lastDay := n.What.Code == "due/vote" && n.Until.Sub(v.Now) <= view.Day
			add(reminder.Deadline, n.About, what, n.Pending, n.ID, *n.What, n.Until.Unix(), lastDay).Until = n.Until
		}
	}
	for _, list := range Tasks(v) {
		for _, t := range list.Tasks[:min(len(list.Tasks), maxRemindersPerKind)] {
			if v.Hears(t.Subject()) == view.Quiet {
				continue
			}
			item := add(reminder.Task, t.Subject(), t.What, v.TaskPending(t), t.Dismiss, t.Names())
			if item.Topic == reminder.Other && len(t.Amounts) > 0 {
				item.Topic = reminder.Money
			}
		}
	}
	for _, n := range notifications {
		if n.Why != view.WhyDue && n.New && v.Now.Sub(n.Time) < maxEventAge {
			facts := []any{n.ID}
			if n.Outcome && n.Pending { // a result is told again when it is confirmed
				facts = nil
			}
			item := add(reminder.Event, n.About, n.What, n.Pending, facts...)
			if item.General = n.Why == view.WhyAll; item.General && v.State.Listings.Has(n.About) {
				item.Topic = reminder.Listings
			}
		}
	}
	return items
}

// hasOrdered reports whether a notification is the deadline of an order in which the user has saved a basket.
func hasOrdered(v *view.View, n view.Notification) bool {
	basket, ok := v.State.Orders.Baskets.Get(orders.BasketKey(v, n.ID))
	return ok && !basket.Standing
}
