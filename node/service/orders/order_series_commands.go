package orders

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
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

// SkipOrderDates makes a repeating order leave out the dates whose pickup, or else whose deadline, is in a range of
// days. It does not cancel an order that is already open.
type SkipOrderDates struct {
	Order string `json:"order"`          // any order of the series
	First string `json:"first"`          // a day such as 2030-12-24
	Last  string `json:"last,omitempty"` // by default the first
	Undo  bool   `json:"undo,omitempty"` // remove the breaks that have one of these days instead
}

func (cmd SkipOrderDates) Records(a *command.Author) ([]command.Unsigned, error) {
	o, err := editableOrder(a, cmd.Order)
	first, badFirst := parse.Day(cmd.First)
	last, badLast := parse.Day(cmp.Or(strings.TrimSpace(cmd.Last), cmd.First))
	invalid := reason.New("order/break", cmp.Or(cmd.Last, cmd.First))
	badDays := cmp.Or(parse.Or(badFirst, reason.New("order/break", cmd.First)), parse.Or(badLast, invalid))
	if err := cmp.Or(err, badDays); err != nil {
		return nil, err
	}
	o = a.State.Orders.LatestOf(o)
	days := order.Break{First: first.Format(time.DateOnly), Last: last.Format(time.DateOnly)}
	before := ComingBreaks(a.View, o)
	after := slices.DeleteFunc(slices.Clone(before), func(b order.Break) bool {
		return cmd.Undo && b.First <= days.Last && days.First <= b.Last
	})
	if !cmd.Undo && !slices.Contains(after, days) {
		after = append(after, days)
	}
	switch {
	case !a.State.Orders.PlanOf(o.ID).Repeat:
		return nil, reason.New("order/no-repeat", o.Title)
	case days.Last < a.Today().String():
		return nil, invalid
	case len(after) == len(before):
		return nil, reason.New("order/nothing-changed")
	}
	var list []string
	for _, b := range after {
		list = append(list, b.String())
	}
	slices.Sort(list)
	return command.FieldRecord(order.KindEdit,
		order.EditBody{Order: o.ID, Changed: order.TermBreaks, Breaks: strings.Join(list, " ")}), nil
}
