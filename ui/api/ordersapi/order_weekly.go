package ordersapi

import (
	"strconv"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/node/service/orders"
	"coop/node/view"
	"coop/ui/api"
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

	// OrderDatesResponse lists the deadlines of open orders and the user's pickups from today on, earliest first.
	OrderDatesResponse struct {
		Dates []OrderDate `json:"dates"`
	}
)

// OrderTerms returns an order without its articles and baskets.
func OrderTerms(pr *api.Presenter, typed string) (Order, error) {
	o, err := orders.FindOrder(pr.State, typed)
	if err != nil {
		return Order{}, err
	}
	return PresentOrder(pr, o), nil
}

// RepeatingOrders returns the repeating orders that have no successor yet, latest first.
func RepeatingOrders(pr *api.Presenter) (all []Order) {
	for o := range pr.State.NextOrders(orders.SeriesNow(pr.View)) {
		all = append(all, PresentOrder(pr, o))
	}
	return all
}

// addRepetition says how an order continues an earlier one, and how it is continued.
func addRepetition(pr *api.Presenter, out *Order, o order.Order) {
	plan := pr.State.Orders.PlanOf(o.ID)
	out.Follows, out.FollowedBy = api.OptionalID(plan.Follows), api.OptionalID(plan.Next)
	switch s := pr.State.Orders.ScheduleOf(o.ID); {
	case s.InMonth == order.LastInMonth:
		out.Every = "month-end"
	case s.InMonth > 0:
		out.Every = "month"
	case s.Weeks > 1:
		out.Every = strconv.Itoa(int(s.Weeks))
	}
	out.Breaks = api.OptionalList(api.ConvertAll(orders.ComingBreaks(pr.View, o), func(b order.Break) OrderBreak {
		return OrderBreak{b.First, b.Last}
	}))
	if next, ok := pr.State.NextOrder(o, orders.SeriesNow(pr.View)); ok {
		out.Repeat = &OrderRepeat{next.Body.Title, next.Opens.UTC(), *api.OptionalTime(next.Body.ClosesAt),
			api.OptionalTime(next.Body.Pickup)}
	}
}

func listOrderDates(pr *api.Presenter, _ api.Nothing) (OrderDatesResponse, error) {
	out := OrderDatesResponse{[]OrderDate{}}
	for _, d := range orders.OrderDates(pr.View) {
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
func writeOrderEvents(w *ical.Writer, pr *api.Presenter) {
	for o := range view.RecentOrders(pr.View) {
		more := []string{"DESCRIPTION:" + ical.Text(o.Note)}
		if o.Status == order.Cancelled || o.Status == order.Failed {
			more = append(more, "STATUS:CANCELLED", "SEQUENCE:1")
		}
		add := func(kind string, millis int64, label *reason.Reason) {
			if at := time.UnixMilli(millis).UTC(); at.After(w.Oldest()) {
				w.Event(kind, o.ID, "DTSTART:"+at.Format(ical.TimeFormat), pr.Label(label)+": "+o.Title, more...)
			}
		}
		add("order", o.ClosesAt, reason.New("order/event-closes"))
		add("pickup", pr.State.Orders.PlanOf(o.ID).Pickup, reason.New("order/event-pickup"))
	}
}
