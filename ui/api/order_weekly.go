package api

import (
	"strconv"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/node/desk"
	"coop/ui/api/internal/ical"
)

type (
	// OrderRepeat is the order that will continue a repeating one.
	OrderRepeat struct {
		Title  string     `json:"title"`
		Opens  time.Time  `json:"opens"` // when a node opens it; in the past if it is due
		Closes time.Time  `json:"closes"`
		Pickup *time.Time `json:"pickup,omitempty"`
	}

	// OrderBreak is a range of days that a repeating order skips.
	OrderBreak struct {
		First string `json:"first"` // such as 2030-12-24
		Last  string `json:"last"`
	}

	// OrderDate is a coming deadline or pickup.
	OrderDate struct {
		Order record.ID `json:"order"`
		Title string    `json:"title"` // of the order
		What  string    `json:"what"`  // closes or pickup
		At    time.Time `json:"at"`
	}

	// OrderDatesA lists the deadlines of open orders and the user's pickups from today on, earliest first.
	OrderDatesA struct {
		Dates []OrderDate `json:"dates"`
	}
)

// OrderTerms returns an order without its articles and baskets.
func (v *View) OrderTerms(typed string) (Order, error) {
	o, err := desk.FindOrder(v.State, typed)
	if err != nil {
		return Order{}, err
	}
	return v.order(o), nil
}

// RepeatingOrders returns the repeating orders that have no successor yet, latest first.
func (v *View) RepeatingOrders() (all []Order) {
	for o := range v.State.NextOrders(v.SeriesNow()) {
		all = append(all, v.order(o))
	}
	return all
}

// addRepetition says how an order continues an earlier one, and how it is continued.
func addRepetition(v *View, out *Order, o order.Order) {
	plan := v.State.Orders.PlanOf(o.ID)
	out.Follows, out.FollowedBy = idOf(plan.Follows), idOf(plan.Next)
	switch s := v.State.Orders.ScheduleOf(o.ID); {
	case s.InMonth == order.LastInMonth:
		out.Every = "month-end"
	case s.InMonth > 0:
		out.Every = "month"
	case s.Weeks > 1:
		out.Every = strconv.Itoa(int(s.Weeks))
	}
	out.Breaks = optionalList(convertAll(v.ComingBreaks(o), func(b order.Break) OrderBreak {
		return OrderBreak{b.First, b.Last}
	}))
	if next, ok := v.State.NextOrder(o, v.SeriesNow()); ok {
		out.Repeat = &OrderRepeat{next.Body.Title, next.Opens.UTC(), *timeOf(next.Body.ClosesAt),
			timeOf(next.Body.Pickup)}
	}
}

func listOrderDates(v *View, _ Nothing) (OrderDatesA, error) {
	out := OrderDatesA{[]OrderDate{}}
	for _, d := range v.OrderDates() {
		what := "closes"
		if d.Pickup {
			what = "pickup"
		}
		out.Dates = append(out.Dates, OrderDate{d.Order.ID, d.Order.Title, what, d.At.UTC()})
	}
	return out, nil
}

// writeOrderEvents writes the deadlines and pickups of recent orders. Those of a cancelled order are marked as such,
// so that importing the file again removes them.
func writeOrderEvents(w *ical.Writer, v *View) {
	for o := range v.RecentOrders() {
		more := []string{"DESCRIPTION:" + ical.Text(o.Note)}
		if o.Status == order.Cancelled || o.Status == order.Failed {
			more = append(more, "STATUS:CANCELLED", "SEQUENCE:1")
		}
		add := func(kind string, millis int64, label *reason.Reason) {
			if at := time.UnixMilli(millis).UTC(); at.After(w.Oldest()) {
				w.Event(kind, o.ID, "DTSTART:"+at.Format(ical.TimeFormat), v.label(label)+": "+o.Title, more...)
			}
		}
		add("order", o.ClosesAt, reason.New("order/event-closes"))
		add("pickup", v.State.Orders.PlanOf(o.ID).Pickup, reason.New("order/event-pickup"))
	}
}
