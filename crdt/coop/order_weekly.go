package coop

import (
	"cmp"
	"iter"
	"math"
	"slices"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/text"
)

// No rule reads this file. The rules only ensure that a repeating order has one successor, and any buyer may choose its
// terms. These are the terms that nodes propose.

const (
	weekMillis = 7 * 24 * 60 * 60 * 1000

	// maxOpenWeeks is how long before its deadline a repeated order opens at the earliest.
	maxOpenWeeks = 4

	// minOpenTime is how long members must have to fill their baskets. With less time left, a week is skipped.
	minOpenTime = time.Hour

	// minWindow is the shortest time for ordering that a series takes over from its first order.
	minWindow = 24 * time.Hour

	// buyerTurn is how long each device waits for the one before it to open an order.
	buyerTurn = 2 * time.Minute
)

// NextOrder is the order that continues a repeating one.
type NextOrder struct {
	Opens time.Time // when it is due, which may have passed
	Body  order.OpenBody
}

// NextOrders iterates over the repeating orders that have no successor yet, with the result of [Acts.NextOrder].
func (a *Acts) NextOrders(now time.Time) iter.Seq2[order.Order, NextOrder] {
	return func(yield func(order.Order, NextOrder) bool) {
		if !a.People.Has(member.WeeklyOrders) {
			return
		}
		for o := range a.Orders.Repeating() {
			if next, ok := a.NextOrder(o, now); ok && !yield(o, next) {
				return
			}
		}
	}
}

// NextOrder returns the order that should continue o. Its deadline and pickup are the usual ones of o, moved by whole
// weeks in the time zone of now to the next date of its schedule. It opens on the weekday and at the time at which
// the first order of the chain did, so that opening one order late does not delay the others. Under
// [member.SettledOrders] it opens at the deadline of o instead, if it goes by its pickup day or less than minWindow
// would be left. The result is false if o does not repeat, has a successor, or has no deadline.
func (a *Acts) NextOrder(o order.Order, now time.Time) (next NextOrder, ok bool) {
	plan, deadline := a.Orders.PlanOf(o.ID), a.usualDeadline(o)
	if !plan.Repeat || plan.Next != (record.ID{}) || deadline == 0 {
		return next, false
	}
	later := func(millis int64, weeks int) time.Time {
		return time.UnixMilli(millis).In(now.Location()).AddDate(0, 0, 7*weeks)
	}
	first := a.firstOfChain(o)
	var closes time.Time
	weeks := max(1, weeksBetween(deadline, now.UnixMilli())-1)
	for ; ; weeks++ {
		if closes = later(deadline, weeks); !a.Orders.ScheduleOf(o.ID).Includes(weeks, closes) {
			continue
		}
		day := later(cmp.Or(a.Orders.UsualOf(o).Pickup, deadline), weeks).Format(time.DateOnly)
		skips := func(b order.Break) bool { return b.First <= day && day <= b.Last }
		if slices.ContainsFunc(a.Orders.BreaksOf(o.ID), skips) {
			continue
		}
		n := max(weeksBetween(a.usualDeadline(first), closes.UnixMilli()),
			weeksBetween(first.Time, closes.UnixMilli())-maxOpenWeeks)
		for next.Opens = later(first.Time, n); !next.Opens.Before(closes); next.Opens = later(first.Time, n) {
			n--
		}
		if a.goesByPickup(o, now.Location()) || (a.Orders.KeepsSettled(o) && closes.Sub(next.Opens) < minWindow) {
			next.Opens = later(deadline, max(0, weeks-maxOpenWeeks))
		}
		if closes.Sub(now) > min(minOpenTime, closes.Sub(next.Opens)/2) {
			break
		}
	}
	times := order.CycleBody{ClosesAt: closes.UnixMilli()}
	if pickup := a.Orders.UsualOf(o).Pickup; pickup != 0 {
		times.Pickup = later(pickup, weeks).UnixMilli()
	}
	times.Day = a.titleDay(o, times.ClosesAt, times.Pickup, now.Location())
	next.Body = a.Orders.Successor(o, times)
	return next, true
}

// goesByPickup reports whether the series of o is named after its pickup days, and always has an open order. That holds
// for own goods, and once a buyer has ended the title with that day. Without a pickup, the deadline stands in for it.
func (a *Acts) goesByPickup(o order.Order, zone *time.Location) bool {
	if !a.Orders.KeepsSettled(o) {
		return false
	}
	named := func(u order.Usual, at int64) bool {
		return strings.HasSuffix(u.Title, ", "+time.UnixMilli(at).In(zone).Format(time.DateOnly))
	}
	if u := a.Orders.UsualOf(o); a.Orders.SellsOwn(o) || (named(u, u.Pickup) && !named(u, u.ClosesAt)) {
		return true
	}
	first := a.Orders.UsualOf(a.firstOfChain(o))
	return named(first, cmp.Or(first.Pickup, first.ClosesAt))
}

// titleDay returns the day after which the successor of o is named: its pickup or its deadline.
func (a *Acts) titleDay(o order.Order, closes, pickup int64, zone *time.Location) string {
	at := closes
	if a.goesByPickup(o, zone) {
		at = cmp.Or(pickup, closes)
	}
	return time.UnixMilli(at).In(zone).Format(time.DateOnly)
}

func (a *Acts) usualDeadline(o order.Order) int64 { return a.Orders.UsualOf(o).ClosesAt }

// InSeriesZone returns a time in the zone that repeating orders follow: that of the bylaws, or else its own.
func (c *Coop) InSeriesZone(at time.Time) time.Time {
	if c.findZone == nil {
		return at
	}
	return at.In(cmp.Or(c.findZone(c.People().Bylaws.Text(member.TimeZone)), at.Location()))
}

// firstOfChain returns the earliest order with a deadline that o continues without a gap, or o itself.
func (a *Acts) firstOfChain(o order.Order) order.Order {
	for {
		before, ok := a.Orders.Orders.Get(a.Orders.PlanOf(o.ID).Follows)
		if !ok || a.usualDeadline(before) == 0 {
			return o
		}
		o = before
	}
}

// weeksBetween returns the nearest whole number of weeks between two times in Unix milliseconds.
func weeksBetween(from, until int64) int { return int(math.Round(float64(until-from) / weekMillis)) }

// dueNextOrders returns the records with which a buyer's or a teller's device continues the repeating orders that are
// due. It leaves out those that would be rejected, which would otherwise be written again and again, and those without
// articles.
func (c *Coop) dueNextOrders(device record.Key, now time.Time) (due []Automatic, next time.Time) {
	c.settle()
	people := c.layer.People
	me, err := people.Author(device)
	buys, seat := people.MayBuy(me), slices.Index(people.Tellers, device)
	if err != nil || (!buys && (seat < 0 || !people.Has(member.OrderSeries))) {
		return nil, next
	}
	var trial *Trial
	now = c.InSeriesZone(now)
	for o, n := range c.layer.NextOrders(now) {
		at, write := n.Opens, Automatic{order.KindOpen, record.MarshalFields(n.Body)}
		if !buys && o.Status <= order.Open {
			continue
		} else if !buys {
			day := c.layer.titleDay(o, n.Body.ClosesAt, n.Body.Pickup, now.Location())
			write = Automatic{order.KindCycle, record.MarshalFields(
				order.CycleBody{Follows: o.ID, ClosesAt: n.Body.ClosesAt, Pickup: n.Body.Pickup, Day: day})}
			at = time.UnixMilli(max(at.UnixMilli(), min(c.layer.Orders.PlanOf(o.ID).ClosedAt, o.ClosesAt)))
		}
		if !at.After(now) {
			at = at.Add(time.Duration(turnToOpen(people, o, device)) * buyerTurn)
		}
		if at.After(now) {
			next = earliest(next, at)
			continue
		}
		if trial == nil {
			trial = c.Trial(device)
		}
		if c.layer.HasArticles(n.Body) && trial.Apply(trial.NextID(), write.Kind, write.Body) == nil {
			due = append(due, write)
		} else {
			trial = nil // it may be half applied
		}
	}
	return due, next
}

// HasArticles reports whether an order that offers the catalogue would have anything to offer.
func (a *Acts) HasArticles(b order.OpenBody) bool {
	checked := map[string]bool{}
	for article := range a.Orders.Catalogue(b.Supplier) {
		same := func(category string) bool { return text.Same(category, article.Category) }
		if len(b.Categories) == 0 || (!checked[article.Category] && slices.ContainsFunc(b.Categories, same)) {
			return true
		}
		checked[article.Category] = true
	}
	return false
}

// turnToOpen returns how many devices may continue o before this one does. Those of the buyer who opened o come first,
// and the tellers last. Taking turns keeps running nodes from writing records that the rules would reject.
func turnToOpen(people *member.State, o order.Order, device record.Key) int {
	var own, others []record.Key
	for id, m := range people.Members.All() {
		if m.Gone() || !people.MayBuy(m) {
			continue
		}
		for _, key := range m.Devices {
			if people.Stands(key) && id == o.By {
				own = append(own, key)
			} else if people.Stands(key) {
				others = append(others, key)
			}
		}
	}
	return max(0, slices.Index(slices.Concat(own, others, people.Tellers), device))
}
