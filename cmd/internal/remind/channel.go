package remind

import (
	"cmp"
	"slices"
	"time"

	"coop/node/reminder"
)

const (
	// alertGap is the least time between two pushes to a member, and between two attempts after a failure.
	alertGap = 15 * time.Minute

	// A member gets at most maxAlerts pushes or desktop notifications a day. The last few are kept for deadlines, so
	// that a busy day cannot crowd those out.
	maxAlerts      = 12
	deadlineAlerts = 4

	// maxLifetime is how long a push service keeps a message for a phone that is off.
	maxLifetime = 3 * 24 * time.Hour

	// maxEventsKept is how many events are remembered as told. A member's list is far shorter, but an old event can
	// return to it.
	maxEventsKept = 300
)

// A pace counts the messages of a day. Its methods take times in the member's zone.
type pace struct {
	Tried  time.Time `json:"tried,omitzero"`   // when the last attempt was made
	Failed bool      `json:"failed,omitempty"` // whether it failed
	Sent   int       `json:"sent,omitempty"`   // the number of messages on the day of Tried

	FailingSince time.Time `json:"failing_since,omitzero"` // the first of the failures since the last success
}

func (p pace) sentToday(now time.Time) int {
	if p.Tried.In(now.Location()).Format(time.DateOnly) != now.Format(time.DateOnly) {
		return 0
	}
	return p.Sent
}

// rested reports whether the last attempt is long enough ago. A clock that was set back does not hold it up.
func (p pace) rested(now time.Time) bool { return now.Sub(p.Tried).Abs() >= alertGap }

// allows reports whether a further message is within a daily limit, and is not a hasty retry.
func (p pace) allows(now time.Time, perDay int) bool {
	return p.sentToday(now) < perDay && (!p.Failed || p.rested(now))
}

func (p *pace) count(now time.Time, sent bool) {
	if sent {
		*p = pace{Tried: now, Sent: p.sentToday(now) + 1}
	} else {
		*p = pace{now, true, p.sentToday(now), cmp.Or(p.FailingSince, now)}
	}
}

// A channel remembers what a member has been told in one way. Its slices are replaced, never modified.
type channel struct {
	pace
	Started bool     `json:"started,omitempty"` // whether the events from before it was turned on were set aside
	Open    []string `json:"open,omitempty"`    // the keys of the tasks and deadlines that were told and still apply
	Events  []string `json:"events,omitempty"`  // the keys of the events that were told, oldest first
}

func (c channel) told(item reminder.Item) bool {
	return slices.Contains(c.Open, item.Key) || slices.Contains(c.Events, item.Key)
}

// untold returns the wanted items that are new to the member. It forgets the tasks that are done, so that they count
// as new if they return. It sets aside events that are unwanted or precede the first call, so that they never flood in.
func (c *channel) untold(all []reminder.Item, choices reminder.Choices) (fresh []reminder.Item) {
	c.Open = slices.DeleteFunc(slices.Clone(c.Open), func(key string) bool {
		return !slices.ContainsFunc(all, func(item reminder.Item) bool { return item.Key == key })
	})
	for _, item := range all {
		switch wanted := choices.Wants(item.Topic); {
		case c.told(item):
		case item.Kind == reminder.Event && (!wanted || !c.Started):
			c.markTold(item)
		case wanted:
			fresh = append(fresh, item)
		}
	}
	c.Started = true
	return fresh
}

func (c *channel) markTold(item reminder.Item) {
	if item.Kind == reminder.Event {
		c.Events = append(slices.Clip(c.Events[max(0, len(c.Events)-maxEventsKept+1):]), item.Key)
	} else {
		c.Open = append(slices.Clip(c.Open), item.Key)
	}
}

// attempted records an attempt to send items.
func (c *channel) attempted(now time.Time, items []reminder.Item, sent bool) {
	c.count(now, sent)
	if sent {
		for _, item := range items {
			c.markTold(item)
		}
	}
}

// mayAlert reports whether a push or a desktop notification could go out now.
func (c channel) mayAlert(now time.Time, choices reminder.Choices) bool {
	return !choices.Quiet.Contains(now) && c.rested(now) && c.sentToday(now) < maxAlerts
}

// alert passes what is new in a list to send, if the time and the limits allow.
func (c *channel) alert(now time.Time, list List, choices reminder.Choices, send func(alert) bool) {
	fresh := c.untold(list.Items, choices)
	if fresh == nil || !c.mayAlert(now, choices) {
		return
	}
	a := writerFor(choices.Language).alert(list.Coop, fresh)
	a.Quiet, a.lifetime = choices.Quiet, lifetimeOf(fresh, now)
	a.urgent = slices.ContainsFunc(fresh, func(item reminder.Item) bool { return item.Kind == reminder.Deadline })
	if a.urgent || c.sentToday(now) < maxAlerts-deadlineAlerts {
		c.attempted(now, fresh, send(a))
	}
}

// lifetimeOf returns for how long a message about items is worth delivering.
func lifetimeOf(items []reminder.Item, now time.Time) (longest time.Duration) {
	for _, item := range items {
		if !item.Until.After(now) {
			return maxLifetime
		}
		longest = max(longest, item.Until.Sub(now))
	}
	return min(longest, maxLifetime)
}
