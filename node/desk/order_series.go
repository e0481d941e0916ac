package desk

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/text"
)

// TaskTimeZone asks an admin to propose a time zone, without which customers see times in UTC.
const TaskTimeZone TaskKind = "time-zone"

// SeriesNow returns the time in the zone that repeating orders follow.
func (d *Desk) SeriesNow() time.Time { return d.Coop.InSeriesZone(d.Now.Local()) }

func (d *Desk) timeZoneTasks() (list TaskList) {
	people := d.State.People
	if !d.Me.Holds(member.Sponsor) || people.Bylaws.Text(member.TimeZone) != "" {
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

// FindBasketOwner returns the ID of a member or, by its reference or its customer's name, of a sale in an order. See
// [BasketOwner] for a household.
func (d *Desk) FindBasketOwner(o order.Order, typed string) (record.ID, error) {
	m, err := FindMember(d.State, typed)
	if err == nil {
		return BasketOwner(d.State, o, m), nil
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

// BasketOwner returns whose account pays for what m gets from an order. That is their household's, unless they take
// part with their own.
func BasketOwner(s *coop.State, o order.Order, m member.Member) record.ID {
	owner, partner := HouseholdOf(s.People, m)
	tab := s.Orders.TabOf(o.ID, m.ID)
	if !partner || s.Orders.Baskets.Has(order.Key{In: o.ID, Of: m.ID}) || s.Orders.Receipt(o.ID, m.ID) != nil ||
		len(tab.Adjustments) > 0 {
		return m.ID
	}
	return owner
}

// Empties are containers from one order whose deposit a member has not got back.
type Empties struct {
	Order   order.Order
	Article order.Article
	Item    order.Item
	Owner   record.ID // whose receipt has the item
}

// Left returns the number of containers.
func (e Empties) Left() int64 { return e.Item.EmptiesLeft() }

// Return returns the item after count containers have come back.
func (e Empties) Return(s *coop.State, count int64) (order.Item, error) {
	return RefundItem(s, order.Key{In: e.Order.ID, Of: e.Owner}, e.Item, e.Article, count, true)
}

// RefundItem is [order.State.Refund] in the state s.
func RefundItem(
	s *coop.State, receipt order.Key, item order.Item, a order.Article, count int64, empties bool,
) (order.Item, error) {
	return s.Orders.Refund(order.Env{People: s.People, Allowances: &s.Allowances}, receipt, item, a, count, empties)
}

// EmptiesOf returns a member's empties from the latest settled orders, the oldest first.
func (d *Desk) EmptiesOf(who record.ID) (all []Empties) {
	m, _ := d.State.People.Members.Get(who)
	for o := range d.RecentOrders() {
		owner := BasketOwner(d.State, o, m)
		receipt := d.State.Orders.Receipt(o.ID, owner)
		if len(receipt) == 0 {
			continue
		}
		for _, sold := range d.State.Orders.Sold(o.ID) {
			i := slices.IndexFunc(receipt, func(item order.Item) bool { return item.Article == sold.Number })
			if i < 0 {
				continue
			}
			e := Empties{o, sold.Article(), receipt[i], owner}
			if _, err := e.Return(d.State, 1); err == nil && e.Left() > 0 {
				all = append(all, e)
			}
		}
	}
	slices.Reverse(all)
	return all
}

func (d *Desk) describeSeriesRecord(r *record.Record) *reason.Reason {
	switch r.Kind {
	case order.KindCycle:
		return reason.New("order/says-open", d.orderTitle(d.State.Orders.OpenedBy(r.ID)))
	case order.KindPause:
		b, _ := decodeFields[order.PauseBody](r)
		return reason.New("order/says-standing", b.Series)
	case order.KindDetails:
		b, _ := decodeFields[order.DetailsBody](r)
		if b.Code == supplierNoteCode || b.Code == supplierEmailCode {
			return reason.New("order/says-note", b.Supplier)
		}
		return reason.New("order/says-details", b.Code)
	case order.KindOwn:
		b, _ := decodeFields[order.OwnBody](r)
		return reason.New("order/says-own", b.Supplier)
	}
	return nil
}

// SharesSeries returns another repeating order that fills the standing orders of o's series, if there is one.
func (d *Desk) SharesSeries(o order.Order) (order.Order, bool) {
	latest := d.State.Orders.LatestOf(o).ID
	for other := range d.State.Orders.Repeating() {
		if other.ID != latest && other.Supplier == o.Supplier && o.Series != "" && text.Same(other.Series, o.Series) {
			return other, true
		}
	}
	return order.Order{}, false
}

// ComingBreaks returns the breaks of a repeating order that are not over.
func (d *Desk) ComingBreaks(o order.Order) []order.Break {
	return slices.DeleteFunc(slices.Clone(d.State.Orders.BreaksOf(o.ID)), func(b order.Break) bool {
		return b.Last < d.Today().String()
	})
}

// BuyerWarnings returns what a buyer may have overlooked in the terms of an order in progress.
func (d *Desk) BuyerWarnings(o order.Order) (all []*reason.Reason) {
	orders := &d.State.Orders
	if o.Status.Final() || !d.State.People.MayBuy(d.Me) {
		return nil
	}
	if other, ok := d.SharesSeries(o); ok && o.Status == order.Open && orders.PlanOf(o.ID).Repeat {
		all = append(all, reason.New("order/shared-series", other.Title))
	}
	if split := d.basketNews(orders.LatestOf(o).ID, codeSeriesSplit); split != nil && o.Status == order.Open {
		all = append(all, split)
	}
	day := time.UnixMilli(orders.CollectedAt(o)).In(d.SeriesNow().Location()).Format(time.DateOnly)
	skips := func(b order.Break) bool { return b.First <= day && day <= b.Last }
	if o.Status <= order.Closed && slices.ContainsFunc(d.ComingBreaks(orders.LatestOf(o)), skips) {
		all = append(all, reason.New("order/in-break", o.Title))
	}
	if orders.IsOwn(o.Supplier) && !orders.SellsOwn(o) {
		all = append(all, reason.New("order/still-owed", o.Supplier))
	}
	return all
}
