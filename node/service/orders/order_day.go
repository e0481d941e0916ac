package orders

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/order"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/service/debts"
	"coop/node/view"
)

// SameDay returns the orders that are collected together with o, oldest first and including o. They have the same
// pickup day, place and unit. Under older rules, or without a pickup, o is alone.
func SameDay(v *view.View, o order.Order) []order.Order {
	all, local := []order.Order{o}, SeriesNow(v).Location()
	at, ok := PickupOf(v, o)
	if !ok || !v.State.Orders.KeepsSettled(o) {
		return all
	}
	place := PickupPlace(&v.State.Acts, o)
	for other := range debts.RecentOrders(v) {
		then, ok := PickupOf(v, other)
		if ok && other.ID != o.ID && other.Unit == o.Unit && bank.DayOf(then.In(local)) == bank.DayOf(at.In(local)) &&
			v.State.Orders.KeepsSettled(other) && PickupPlace(&v.State.Acts, other) == place {
			all = append(all, other)
		}
	}
	slices.SortFunc(all, func(a, b order.Order) int { return int(a.Number - b.Number) })
	return all
}

// dayTasks is like [OrderTasks]. On pages, the orders of one day share a task, whose sentence merged returns.
func dayTasks(
	task func(*view.View, order.Order) view.Task, merged func(orders int, pickup time.Time) *reason.Reason,
) func(*view.View) view.TaskList {
	return func(v *view.View) view.TaskList {
		list := OrderTasks(task)(v)
		for i := 0; v.OnPages() && i < len(list.Tasks)-1; i++ {
			o, _ := v.State.Orders.Orders.Get(list.Tasks[i].About)
			others, before := SameDay(v, o), len(list.Tasks)
			list.Tasks = slices.DeleteFunc(list.Tasks, func(t view.Task) bool {
				isIt := func(other order.Order) bool { return other.ID == t.About }
				return t.About != o.ID && slices.ContainsFunc(others, isIt)
			})
			at, _ := PickupOf(v, o)
			if len(list.Tasks) < before {
				list.Tasks[i].What = merged(before-len(list.Tasks)+1, at)
			}
		}
		return list
	}
}

func dayToDeliver(n int, at time.Time) *reason.Reason { return reason.New("task/deliver-day", n, at) }

func dayToSettle(n int, at time.Time) *reason.Reason { return reason.New("task/settle-day", n, at) }

// onlySells reports whether the user sells the goods of o to the public, and has never had a basket of their own.
func onlySells(v *view.View, o order.Order) bool {
	front, open := v.State.Sales.Storefront()
	return open && slices.Contains(front.Suppliers, o.Supplier) && v.State.People.MayBuy(v.Me) && !HasEverOrdered(v)
}

// AdvanceOrders takes several orders one step further, such as all those of a pickup day. If one step is refused,
// none is signed. Each step sees its order as it is before the command.
type AdvanceOrders struct {
	Close    []CloseOrder   `json:"close,omitempty"`
	Deliver  []DeliverOrder `json:"deliver,omitempty"`
	Invoices []EnterInvoice `json:"invoices,omitempty"`
	Settle   []SettleOrder  `json:"settle,omitempty"`
}

func (cmd AdvanceOrders) Records(a *command.Author) (all []command.Unsigned, err error) {
	steps := appendSteps(appendSteps(appendSteps(appendSteps(nil, cmd.Close), cmd.Deliver), cmd.Invoices), cmd.Settle)
	if len(steps) == 0 {
		return nil, reason.New("order/nothing-changed")
	} else if len(steps) > order.MaxActive {
		return nil, reason.New("order/too-many", order.MaxActive)
	}
	for _, step := range steps {
		more, err := a.GatedRecords(step)
		all = append(all, more...)
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}

func appendSteps[W command.Command](all []command.Command, more []W) []command.Command {
	for _, cmd := range more {
		all = append(all, cmd)
	}
	return all
}

// datedTitle ends the title of a repeating order with its pickup day or else its closing day, in place of any other
// day. Its series is then continued that way; see [coop/crdt/coop.Acts.NextOrder].
func datedTitle(a *command.Author, title string, closes, pickup int64) string {
	base := title
	if at := strings.LastIndex(title, ", "); at > 0 {
		if _, err := parse.Day(title[at+2:]); err == nil {
			base = title[:at]
		}
	}
	at := cmp.Or(pickup, closes)
	dated := base + ", " + time.UnixMilli(at).In(SeriesNow(a.View).Location()).Format(time.DateOnly)
	if title == "" || at == 0 || len(dated) > order.MaxTitleLen {
		return title
	}
	return dated
}

// WithSize returns the title of some goods with their size, unless it has that already.
func WithSize(title, size string) string {
	if strings.Contains(" "+strings.NewReplacer("(", " ", ")", " ").Replace(title)+" ", " "+size+" ") || size == "" {
		return title
	}
	return title + " (" + size + ")"
}

// titleDate matches the date with which Coop ends an order's title.
var titleDate = lazy.Regexp(`, (\d{4}-\d\d-\d\d|\d\d?\.? \pL{3,4}\.?|\pL{3} \d\d?)$`)

// titleWeekday matches a title that tells days apart, and not places.
var titleWeekday = lazy.Regexp(`(?i)(mon|tues|wednes|thurs|fri|satur|sun)day|(mon|diens|donners|frei|sams|sonn)tag|` +
	`mittwoch|lunes|martes|miércoles|jueves|viernes|sábado|domingo`)

// PickupPlace returns the title of an order of the co-op's own goods if it has a comma, as an address does, or if
// another offers them for the same day, or under another title that names no day. Otherwise it returns "".
// The place is also named while the other is cancelled or has a break, so that nobody orders to the wrong one.
// A supplier's order has a place only beside another with a different title for the same day.
func PickupPlace(a *coop.Acts, o order.Order) string {
	const maxOlder = 100 // bounds the search
	plan := a.Orders.PlanOf(o.ID)
	if plan.Pickup == 0 {
		return ""
	}
	own, title := a.Orders.SellsOwn(o), titleDate().ReplaceAllString(o.Title, "")
	if own && strings.Contains(title, ", ") {
		return title
	}
	supplier, _ := a.Orders.Suppliers.Get(o.Supplier)
	mayBePlace := title != supplier.Name && !titleWeekday().MatchString(title)
	local := view.ZoneOf(a.People)
	day := func(p order.Plan) bank.Day { return bank.DayOf(time.UnixMilli(p.Pickup).In(local)) }
	for other := range a.Orders.Latest() {
		if other.Number+maxOlder < o.Number {
			break
		}
		p := a.Orders.PlanOf(other.ID)
		if other.ID == o.ID || other.Supplier != o.Supplier || !slices.Equal(p.Categories, plan.Categories) {
			continue
		}
		otherTitle := titleDate().ReplaceAllString(other.Title, "") != title
		if !own && (!otherTitle || day(p) != day(plan)) { // buyers title a supplier's orders as they like
			continue
		}
		weekly := p.Pickup != 0 && (day(p)-day(plan))%7 == 0 && other.Series != o.Series && other.Series != ""
		elsewhere := mayBePlace && p.Pickup != 0 && otherTitle
		if weekly || elsewhere || (day(p) == day(plan) && (other.Status != order.Cancelled || other.Title != o.Title)) {
			return title
		}
	}
	return ""
}
