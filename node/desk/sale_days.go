package desk

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
)

// TaskSaleDay asks a seller to make, hand over or finish the co-op's own goods for a pickup day.
const TaskSaleDay TaskKind = "sale-day"

// SaleDays returns the orders of the co-op's own goods that are in progress, earliest pickup first.
func (v *View) SaleDays() []order.Order {
	orders := &v.State.Orders
	all := slices.DeleteFunc(slices.Collect(orders.Active()), func(o order.Order) bool { return !orders.SellsOwn(o) })
	slices.SortFunc(all, func(a, b order.Order) int {
		return cmp.Or(cmp.Compare(orders.CollectedAt(a), orders.CollectedAt(b)), cmp.Compare(a.Number, b.Number))
	})
	return all
}

func (v *View) saleDayTask(o order.Order) (t Task) {
	switch orders := &v.State.Orders; {
	case !orders.SellsOwn(o) || !v.State.People.MayBuy(v.Me):
	case o.Status == order.Closed && !o.BelowMinimum():
		t.What = reason.New("task/make-goods", o.Title)
	case o.Status == order.Delivered:
		t.What = reason.New("task/hand-over", o.Title)
	}
	return t
}

// UnplacedStanding names the members who have no basket in an order because their standing order lacked funds, or
// returns nil. They may have topped up since.
func (v *View) UnplacedStanding(id record.ID) *reason.Reason {
	orders := &v.State.Orders
	var members []record.ID
	for who, missed := range order.Within(orders.Missed, id) {
		if missed.Short && !orders.Baskets.Has(order.Key{In: id, Of: who}) {
			members = append(members, who)
		}
	}
	o, _ := orders.Orders.Get(id)
	if members != nil && v.State.People.MayBuy(v.Me) {
		return reason.New("task/unplaced-standing", o.Title, members)
	}
	return nil
}

func (v *View) unplacedStandingTask(o order.Order) (t Task) {
	if o.Status <= order.Closed && v.State.Orders.SellsOwn(o) {
		t.What, t.Dismiss = v.UnplacedStanding(o.ID), dismissKey(TaskSaleDay, o.ID, o.Status)
	}
	return t
}

func (v *View) saleDayTasks() TaskList {
	list := orderTasks((*View).saleDayTask)(v)
	for _, t := range orderTasks((*View).unplacedStandingTask)(v).Tasks {
		list.add(t)
	}
	v.addOversoldTasks(&list)
	return list
}

// CashBoxes returns the co-op's cash boxes in a unit.
func CashBoxes(s *coop.State, unit string) []BankAccount {
	return slices.DeleteFunc(BankAccounts(s), func(b BankAccount) bool {
		return b.Unit != unit || s.Ledger.KindOf(b.ID) != ledger.OwnerCash
	})
}

// CashTaken returns the cash that customers paid on a day, less refunds, whichever day their goods are for. Entries
// count from their first signature.
func CashTaken(s *coop.State, unit string, day bank.Day) (sum int64) {
	for _, box := range CashBoxes(s, unit) {
		for k := range s.Bank.Posted.From(bank.Key{Account: box.ID, Day: day, Amount: math.MinInt64}) {
			if k.Account != box.ID || k.Day != day {
				break
			}
			if s.Bank.PurposeOf(k).ForSale() {
				sum += k.Amount
			}
		}
		for l := range s.Bank.WaitingLines(box.ID) {
			forSale := func(v bank.Version) bool { return s.Bank.SignedPurpose(l.Key, v.By).ForSale() }
			if l.Day == day && slices.ContainsFunc(l.Versions, forSale) {
				sum += l.Amount
			}
		}
	}
	return sum
}

// TillDay returns the day whose cash is counted with an order: that of its pickup once it has come, or else today.
func (v *View) TillDay(id record.ID) bank.Day {
	if pickup := v.State.Orders.PlanOf(id).Pickup; pickup != 0 {
		return min(v.Today(), bank.DayOf(time.UnixMilli(pickup)))
	}
	return v.Today()
}

// WithSize returns the title of some goods with their size, unless it has that already.
func WithSize(title, size string) string {
	if strings.Contains(" "+strings.NewReplacer("(", " ", ")", " ").Replace(title)+" ", " "+size+" ") || size == "" {
		return title
	}
	return title + " (" + size + ")"
}

// Size returns what one piece of p is, or "" if it is weighed or booked.
func (p Product) Size() string {
	if p.Weighed || p.Bookable {
		return ""
	}
	return p.Measure
}

// IsFrom reports whether p is an article of an order.
func (p Product) IsFrom(order record.ID) bool { return p.goods.Order == order }

// SizeOf is [Product.Size] for goods that were sold.
func SizeOf(s *coop.State, g sale.Goods) string {
	o, ordered := s.Orders.Orders.Get(g.Order)
	switch {
	case g.Per != 1 || g.From != 0:
		return ""
	case !ordered:
		l, _ := s.Listings.Get(g.Listing)
		return l.Price.Per
	case o.Status == order.Settled:
		for _, sold := range s.Orders.Sold(o.ID) {
			if order.CodeKey(sold.Code) == order.CodeKey(g.Code) {
				return sold.Measure
			}
		}
	}
	offer, _ := s.Orders.FindOffer(o, g.Code)
	if offer.Code == "" { // a cancelled order keeps no articles
		offer.Article, _ = s.Orders.CatalogueArticle(o.Supplier, g.Code)
	}
	return offer.Measure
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
	local := ZoneOf(a.People)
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

// SplitCart divides lines into those of separate sales: one for each payee, unit, pickup day and place, earliest first.
// Goods without a day are collected with the first that have one.
func SplitCart(s *coop.State, lines []QuoteLine) (parts [][]QuoteLine) {
	local := ZoneOf(s.People)
	day := func(l QuoteLine) string {
		if l.Product.Pickup.IsZero() {
			return "none" // sorts after all dates
		}
		if p := l.Product; p.Place != "" {
			return p.Pickup.In(local).Format(time.DateTime) + p.goods.Order.String()
		}
		return l.Product.Pickup.In(local).Format(time.DateOnly)
	}
	for left := slices.Clone(lines); len(left) > 0; {
		first := slices.MinFunc(left, func(a, b QuoteLine) int { return strings.Compare(day(a), day(b)) })
		var part []QuoteLine
		left = slices.DeleteFunc(left, func(l QuoteLine) bool {
			p := l.Product
			together := p.Payee == first.Product.Payee && p.Price.Unit == first.Product.Price.Unit &&
				p.Invoiced == first.Product.Invoiced && (p.Pickup.IsZero() || day(l) == day(first))
			if together {
				part = append(part, l)
			}
			return together
		})
		parts = append(parts, part)
	}
	return parts
}
