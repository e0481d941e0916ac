package orders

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
	"coop/node/view"
)

// TaskTimeZone asks an admin to propose a time zone, without which customers see times in UTC.
const TaskTimeZone view.TaskKind = "time-zone"

// SeriesNow returns the time in the zone that repeating orders follow.
func SeriesNow(v *view.View) time.Time { return v.Coop.InSeriesZone(v.Now.Local()) }

func timeZoneTasks(v *view.View) (list view.TaskList) {
	people := v.State.People
	if !v.Me.Holds(member.Sponsor) || people.Bylaws.Text(member.TimeZone) != "" {
		return list
	}
	if _, open := v.State.Sales.Storefront(); open || view.NotEmpty(v.State.Orders.Repeating()) {
		list.Add(view.Task{What: reason.New("task/time-zone"), Dismiss: view.DismissKey(TaskTimeZone)})
	}
	return list
}

// StandingPause returns when the user's standing order in the series of o resumes, or zero if it is not paused.
func StandingPause(v *view.View, o order.Order) (until time.Time) {
	if at := v.State.Orders.PausedUntil(standingKey(v, o)); at > v.Now.UnixMilli() {
		return time.UnixMilli(at)
	}
	return until
}

// FindBasketOwner returns the ID of a member or, by its reference or its customer's name, of a sale in an order. See
// [basketOwner] for a household.
func FindBasketOwner(v *view.View, o order.Order, typed string) (record.ID, error) {
	m, err := view.FindMember(v.State, typed)
	if err == nil {
		return basketOwner(v.State, o, m), nil
	}
	if x, unknown := view.FindSale(v.State, typed); unknown == nil && v.State.Orders.IsCustomer(o.ID, x.ID) {
		return x.ID, nil
	}
	var named []record.ID
	for _, r := range v.Requests {
		x, _ := v.State.Sales.BySource(r.ID)
		if v.State.Orders.IsCustomer(o.ID, x.ID) && text.Same(r.Customer.Name, strings.TrimSpace(typed)) {
			named = append(named, x.ID)
		}
	}
	if len(named) == 1 {
		return named[0], nil
	}
	return m.ID, err
}

// basketOwner returns whose account pays for what m gets from an order. That is their household's, unless they take
// part with their own.
func basketOwner(s *coop.State, o order.Order, m member.Member) record.ID {
	owner, partner := view.HouseholdOf(s.People, m)
	tab := s.Orders.TabOf(o.ID, m.ID)
	if !partner || s.Orders.Baskets.Has(order.Key{In: o.ID, Of: m.ID}) || s.Orders.Receipt(o.ID, m.ID) != nil ||
		len(tab.Adjustments) > 0 {
		return m.ID
	}
	return owner
}

func describeSeriesRecord(v *view.View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case order.KindCycle:
		return reason.New("order/says-open", orderTitle(v, v.State.Orders.OpenedBy(r.ID)))
	case order.KindPause:
		b, _ := view.DecodeFields[order.PauseBody](r)
		return reason.New("order/says-standing", b.Series)
	case order.KindDetails:
		b, _ := view.DecodeFields[order.DetailsBody](r)
		if b.Code == supplierNoteCode || b.Code == supplierEmailCode {
			return reason.New("order/says-note", b.Supplier)
		}
		return reason.New("order/says-details", b.Code)
	case order.KindOwn:
		b, _ := view.DecodeFields[order.OwnBody](r)
		return reason.New("order/says-own", b.Supplier)
	}
	return nil
}

// SharesSeries returns another repeating order that fills the standing orders of o's series, if there is one.
func SharesSeries(v *view.View, o order.Order) (order.Order, bool) {
	latest := v.State.Orders.LatestOf(o).ID
	for other := range v.State.Orders.Repeating() {
		if other.ID != latest && other.Supplier == o.Supplier && o.Series != "" && text.Same(other.Series, o.Series) {
			return other, true
		}
	}
	return order.Order{}, false
}

// ComingBreaks returns the breaks of a repeating order that are not over.
func ComingBreaks(v *view.View, o order.Order) []order.Break {
	return slices.DeleteFunc(slices.Clone(v.State.Orders.BreaksOf(o.ID)), func(b order.Break) bool {
		return b.Last < v.Today().String()
	})
}

// BuyerWarnings returns what a buyer may have overlooked in the terms of an order in progress.
func BuyerWarnings(v *view.View, o order.Order) (all []*reason.Reason) {
	orders := &v.State.Orders
	if o.Status.Final() || !v.State.People.MayBuy(v.Me) {
		return nil
	}
	if other, ok := SharesSeries(v, o); ok && o.Status == order.Open && orders.PlanOf(o.ID).Repeat {
		all = append(all, reason.New("order/shared-series", other.Title))
	}
	if split := basketNotifications(v, orders.LatestOf(o).ID, codeSeriesSplit); split != nil && o.Status == order.Open {
		all = append(all, split)
	}
	day := time.UnixMilli(orders.CollectedAt(o)).In(SeriesNow(v).Location()).Format(time.DateOnly)
	skips := func(b order.Break) bool { return b.First <= day && day <= b.Last }
	if o.Status <= order.Closed && slices.ContainsFunc(ComingBreaks(v, orders.LatestOf(o)), skips) {
		all = append(all, reason.New("order/in-break", o.Title))
	}
	if orders.IsOwn(o.Supplier) && !orders.SellsOwn(o) {
		all = append(all, reason.New("order/still-owed", o.Supplier))
	}
	return all
}
