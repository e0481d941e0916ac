package orders

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/crdt/rules/shelf"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/view"
)

// readSchedule parses a number of weeks, "month" or "month-end". The last two keep the weekday of the deadline.
func readSchedule(a *command.Author, typed string, closes int64) (s order.Schedule, err error) {
	typed = strings.ToLower(strings.TrimSpace(typed))
	weeks, ok := parse.Int[uint32](cmp.Or(typed, "1"))
	switch {
	case typed == "month":
		s.InMonth = uint32(time.UnixMilli(closes).In(SeriesNow(a.View).Location()).Day()+6) / 7
	case typed == "month-end":
		s.InMonth = order.LastInMonth
	case !ok || weeks < 1 || weeks > order.MaxWeeksApart:
		return s, reason.New("order/every", typed, order.MaxWeeksApart)
	case weeks > 1:
		s.Weeks = weeks
	}
	return s, nil
}

// PauseStanding pauses the user's standing order for the orders that are collected before a day. It also removes the
// baskets that it has placed in such orders, while they are open and unchanged.
type PauseStanding struct {
	Order string `json:"order"`           // any order of the series
	Until string `json:"until,omitempty"` // the day from which it fills baskets again; empty resumes it now
}

func (cmd PauseStanding) Records(a *command.Author) ([]command.Unsigned, error) {
	o, err := FindOrder(a.State, cmd.Order)
	if err != nil {
		return nil, err
	}
	b := order.PauseBody{Series: o.Series, Unit: o.Unit}
	if typed := strings.TrimSpace(cmd.Until); typed != "" {
		day, err := parse.Day(typed)
		if err != nil {
			return nil, parse.Or(err, reason.New("order/pause-day", typed))
		} else if !day.After(a.Now) {
			return nil, reason.New("order/pause-day", typed)
		}
		b.Until = day.UnixMilli()
	}
	if o.Series == "" {
		return nil, reason.New("order/no-series", o.Title)
	}
	all := command.FieldRecord(order.KindPause, b)
	for open := range a.State.Orders.Active() {
		basket, _ := a.State.Orders.Baskets.Get(order.Key{In: open.ID, Of: a.Me.ID})
		inTime := open.Status == order.Open && (open.ClosesAt == 0 || open.ClosesAt > a.Now.UnixMilli())
		waits := len(basket.Lines) == 0 && len(a.State.Orders.Suspended(open.ID, a.Me.ID)) > 0
		if (basket.Standing || waits) && inTime && open.Unit == o.Unit && text.Same(open.Series, o.Series) &&
			a.State.Orders.CollectedAt(open) < b.Until {
			all = append(all, command.FieldRecord(order.KindLines, order.LinesBody{Order: open.ID, Replace: true})...)
		}
	}
	return all, nil
}

// ReturnEmpties refunds the deposit of containers that a member brings back, whichever orders they came from.
type ReturnEmpties struct {
	Who   string        `json:"who"`
	Lines []EnteredLine `json:"lines"` // each names its article by code or by name
}

func (cmd ReturnEmpties) Records(a *command.Author) (all []command.Unsigned, err error) {
	who, err := view.FindMember(a.State, cmd.Who)
	if err := cmp.Or(checkBuyer(a), err); err != nil {
		return nil, err
	}
	out, fromShelf := EmptiesOf(a.View, who.ID), ShelfEmptiesOf(a.View, who.ID)
	for _, l := range cmd.Lines {
		typed := text.Line(l.Code)
		count, err := ReadQuantity(order.Article{Name: typed, Per: 1}, l.Count)
		if err != nil {
			return nil, err
		}
		left := count
		isMeant, err := emptiesMeant(out, typed, count)
		if err != nil {
			return nil, err
		}
		for i, e := range out {
			n := min(left, e.Left())
			if n == 0 || !isMeant(e.Article) {
				continue
			}
			all = append(all, command.FieldRecord(order.KindCredit, order.CreditBody{
				Order: e.Order.ID, Article: e.Item.Article, Code: e.Article.Code, Member: e.Owner, Count: n,
				Empties: true, Refunded: e.Item.Refunded,
			})...)
			if out[i].Item, err = e.Return(a.State, n); err != nil {
				return nil, err
			}
			left -= n
		}
		for i, e := range fromShelf {
			if n := min(left, e.Refund.Empties); n > 0 && isMeant(e.Article) {
				rest := &fromShelf[i].Refund
				e.Refund.Empties, rest.Empties, rest.Returned, left = n, rest.Empties-n, rest.Returned+n, left-n
				all = append(all, command.FieldRecord(shelf.KindRefund, e.Refund)...)
			}
		}
		if left > 0 {
			return nil, reason.New("order/empties-count", who.ID, count-left, typed)
		}
	}
	if all == nil {
		return nil, reason.New("order/nothing-changed")
	}
	return all, nil
}

// emptiesMeant returns a test for the articles with a name or a code. Suppliers can share a code, so names go first if
// they have that many containers. It fails only if the refund would depend on an arbitrary choice.
func emptiesMeant(all []Empties, typed string, count int64) (func(order.Article) bool, error) {
	named := func(x order.Article) bool { return text.Same(x.Name, typed) }
	either := func(x order.Article) bool { return named(x) || text.Same(x.Code, typed) }
	all = slices.DeleteFunc(slices.Clone(all), func(e Empties) bool { return e.Left() == 0 || !either(e.Article) })
	var byName, total int64
	for _, e := range all {
		total += e.Left()
		if named(e.Article) {
			byName += e.Left()
		}
	}
	if byName >= count {
		return named, nil
	}
	for _, e := range all {
		if first := all[0]; e.Order.Supplier != first.Order.Supplier && e.Article.Deposit != first.Article.Deposit &&
			!text.Same(e.Article.Name, first.Article.Name) && count < total {
			return nil, reason.New("order/empties-code", typed, first.Article.Name, e.Article.Name)
		}
	}
	return either, nil
}
