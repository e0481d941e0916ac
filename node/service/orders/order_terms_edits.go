package orders

import (
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/category"
	"coop/crdt/rules/order"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/view"
)

// termParts has the part of an [order.EditBody] that each term is.
var termParts = []struct {
	term order.Term
	edit.Part[order.EditBody]
}{
	{order.TermTitle, edit.Plain[order.EditBody]("Title", reason.New("edit/part-title"))},
	{order.TermNote, edit.Plain[order.EditBody]("Note", reason.New("edit/part-note"))},
	{order.TermRepeat, edit.Plain[order.EditBody]("Repeat", reason.New("edit/part-repeat"))},
	{order.TermClosesAt, edit.Shown(reason.New("edit/part-closes"),
		func(_ *view.View, _ edit.Key, b order.EditBody) []*reason.Reason { return showTime(b.ClosesAt) }, "ClosesAt")},
	{order.TermPickup, edit.Shown(reason.New("edit/part-pickup"),
		func(_ *view.View, _ edit.Key, b order.EditBody) []*reason.Reason { return showTime(b.Pickup) }, "Pickup")},
	{order.TermMinimum, edit.Shown(reason.New("edit/part-minimum"),
		func(v *view.View, key edit.Key, b order.EditBody) []*reason.Reason {
			return edit.Value(reason.Amount{N: b.Minimum, Unit: orderAt(&v.State.Acts, key.In).Unit})
		}, "Minimum")},
	{order.TermMarkup, edit.Shown(reason.New("edit/part-markup"),
		func(_ *view.View, _ edit.Key, b order.EditBody) []*reason.Reason {
			return []*reason.Reason{reason.New("edit/percent", category.Percent(b.Markup))}
		}, "Markup")},
	{order.TermSchedule, edit.Shown(reason.New("edit/part-schedule"), showSchedule, "Schedule")},
	{order.TermFund, edit.Plain[order.EditBody]("Fund", reason.New("edit/part-fund"))},
	{order.TermSeries, edit.Plain[order.EditBody]("Series", reason.New("edit/part-series"))},
	{order.TermCategories, edit.Plain[order.EditBody]("Categories", reason.New("edit/part-categories"))},
	{order.TermBreaks, edit.Plain[order.EditBody]("Breaks", reason.New("edit/part-breaks"))},
}

func showTime(millis int64) []*reason.Reason {
	if millis == 0 {
		return nil
	}
	return []*reason.Reason{reason.New("edit/moment", time.UnixMilli(millis))}
}

func showSchedule(_ *view.View, _ edit.Key, b order.EditBody) []*reason.Reason {
	if b.Schedule.InMonth != 0 {
		return []*reason.Reason{reason.New("edit/monthly-in-week", b.Schedule.InMonth)}
	}
	return []*reason.Reason{reason.New("edit/weeks-apart", max(1, b.Schedule.Weeks))}
}

// termsOf returns the terms of an order as the body that would state them.
func termsOf(s *order.State, o order.Order) order.EditBody {
	plan := s.PlanOf(o.ID)
	var breaks []string
	for _, b := range s.BreaksOf(o.ID) {
		breaks = append(breaks, b.String())
	}
	return order.EditBody{
		Title: o.Title, Note: o.Note, ClosesAt: o.ClosesAt, Pickup: plan.Pickup, Minimum: o.Minimum,
		Repeat: plan.Repeat, Schedule: s.ScheduleOf(o.ID), Markup: o.Markup, Fund: o.Fund, Series: o.Series,
		Categories: categoryLines(plan.Categories), Breaks: strings.Join(breaks, " "),
	}
}

// TermsEdits tells of overwritten edits of an order's terms.
var TermsEdits = edit.Declare(edit.Type[order.EditBody]{
	Name: "order", Kind: order.KindEdit, Unbased: true,
	Parts: func() (all []edit.Part[order.EditBody]) {
		for _, t := range termParts {
			all = append(all, t.Part)
		}
		return all
	}(),
	Writes: func(_ *view.View, act edit.Act) []edit.Write[order.EditBody] {
		b := edit.BodyOf[order.EditBody](act)
		w := edit.Write[order.EditBody]{Key: edit.Key{In: b.Order}, Value: b}
		for _, t := range termParts {
			w.State(t.Fields[0], b.Changed&t.term != 0)
		}
		return w.IfAnyStated()
	},
	Stored: func(_ *view.View, a *coop.Acts, key edit.Key) (order.EditBody, bool) {
		o, ok := a.Orders.Orders.Get(key.In)
		return termsOf(&a.Orders, o), ok
	},
	Save: func(a *command.Author, all []edit.Merged[order.EditBody]) ([]command.Unsigned, error) {
		after := all[0].Value
		cmd := EditOrder{
			Once: after.Once, Closes: new(time.UnixMilli(after.ClosesAt).Format("2006-01-02 15:04")),
			Categories: new(strings.FieldsFunc(after.Categories, func(r rune) bool { return r == '\n' })),
		}
		return cmd.save(a, orderAt(&a.State.Acts, all[0].Key.In), all[0].Present, after)
	},
	MayEdit: mayCorrect(order.Open, order.Closed, order.Delivered),
	Title: func(_ *view.View, _ edit.Key, b order.EditBody) *reason.Reason {
		return reason.New("edit/of-order", b.Title)
	},
})
