package orders

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/lazy"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/order"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/view"
)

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

// DayOf returns the day by which lists date an order: that of its delivery, on which the books count it, or else that
// of its pickup, its deadline or its opening.
func DayOf(s *coop.State, o order.Order) bank.Day {
	planned := time.UnixMilli(s.Orders.CollectedAt(o)).In(view.ZoneOf(s.People))
	return cmp.Or(s.YearEnv().DeliveryDay(o.ID), bank.DayOf(planned))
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
