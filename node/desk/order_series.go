package desk

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/member"
	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
)

// TaskTimeZone asks an admin to propose a time zone, without which customers see times in UTC.
const TaskTimeZone TaskKind = "time-zone"

// SeriesNow returns the time in the zone that repeating orders follow.
func (d *Desk) SeriesNow() time.Time { return d.Coop.InSeriesZone(d.Now.Local()) }

func (d *Desk) timeZoneTasks() (list TaskList) {
	people := d.State.People
	if !d.Me.Holds(member.Sponsor) || !people.Has(member.Storefront) || people.Bylaws.Text(member.TimeZone) != "" {
		return list
	}
	if _, open := d.State.Sales.Storefront(); open || notEmpty(d.State.Orders.Repeating()) {
		list.add(Task{What: reason.New("task/time-zone"), Dismiss: dismissKey(TaskTimeZone)})
	}
	return list
}

// StandingPause returns when the user's standing order in the series of o resumes, or zero if it is not paused.
func (d *Desk) StandingPause(o order.Order) (until time.Time) {
	if at := d.State.Orders.PausedUntil(d.standingKey(o)); at > d.Now.UnixMilli() {
		return time.UnixMilli(at)
	}
	return until
}

// FindBasketOwner returns the ID of a member or, by its reference or its customer's name, of a sale in an order.
func (d *Desk) FindBasketOwner(o order.Order, typed string) (record.ID, error) {
	m, err := FindMember(d.State, typed)
	if err == nil || !d.State.People.Has(member.CustomerBaskets) {
		return m.ID, err
	}
	if x, unknown := FindSale(d.State, typed); unknown == nil && d.State.Orders.IsCustomer(o.ID, x.ID) {
		return x.ID, nil
	}
	var named []record.ID
	for _, r := range d.Requests {
		x, _ := d.State.Sales.BySource(r.ID)
		if d.State.Orders.IsCustomer(o.ID, x.ID) && text.Same(r.Customer.Name, strings.TrimSpace(typed)) {
			named = append(named, x.ID)
		}
	}
	if len(named) == 1 {
		return named[0], nil
	}
	return m.ID, err
}

// Empties are containers from one order whose deposit a member has not got back.
type Empties struct {
	Order   order.Order
	Article order.Article
	Item    order.Item
}

// Left returns the number of containers.
func (e Empties) Left() int64 { return e.Item.Quantity - e.Item.Empties }

// EmptiesOf returns a member's empties from the latest settled orders, the oldest first.
func (d *Desk) EmptiesOf(who record.ID) (all []Empties) {
	for o := range d.RecentOrders() {
		receipt := d.State.Orders.Receipt(o.ID, who)
		if len(receipt) == 0 {
			continue
		}
		for _, sold := range d.State.Orders.Sold(o.ID) {
			i := slices.IndexFunc(receipt, func(item order.Item) bool { return item.Article == sold.Number })
			if i < 0 {
				continue
			}
			if _, err := receipt[i].Refund(sold.Article(), 1, true); err == nil {
				all = append(all, Empties{o, sold.Article(), receipt[i]})
			}
		}
	}
	slices.Reverse(all)
	return all
}

func (d *Desk) describeSeriesRecord(r *record.Record) *reason.Reason {
	switch r.Kind {
	case order.KindCycle:
		return reason.New("order/says-open", d.orderTitle(r.ID))
	case order.KindPause:
		b, _ := decodeFields[order.PauseBody](r)
		return reason.New("order/says-standing", b.Series)
	case order.KindDetails:
		b, _ := decodeFields[order.DetailsBody](r)
		return reason.New("order/says-details", b.Code)
	case order.KindOwn:
		b, _ := decodeFields[order.OwnBody](r)
		return reason.New("order/says-own", b.Supplier)
	}
	return nil
}
