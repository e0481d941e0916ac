package orders

import (
	"html/template"
	"slices"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// shownField is the prefix of the hidden fields that hold what a form for an order's terms showed at first. Only what
// differs from them is signed, so a form that was open for a while does not undo another buyer's change.
const shownField = "shown-"

// orderEditPage is the form for the terms of an order.
type orderEditPage struct {
	ordersapi.Order
	Shown map[string]string // the first values of the fields that the order's status allows
	orderChoices
	Offered   map[string]bool // the categories that it is limited to
	MayRepeat bool
	Until     string // the closing time that a reopened order keeps, if it is still ahead
}

// timeInput formats a time for a field of the type datetime-local.
func timeInput(at *time.Time) string {
	if at == nil {
		return ""
	}
	return at.Local().Format("2006-01-02T15:04")
}

func showOrderEdit(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	if err := order.CheckBuyer(pr.State.People, pr.Me); err != nil {
		return out, err
	}
	o, err := ordersapi.OrderTerms(pr, r.PathValue("id"))
	d := orderEditPage{Order: o, Shown: map[string]string{"title": o.Title, "note": o.Note},
		MayRepeat: o.Supplier != nil && o.FollowedBy == nil}
	switch o.Status {
	case order.Open.String():
		d.Shown["closes"] = timeInput(o.Closes)
		fallthrough
	case order.Closed.String():
		d.Shown["minimum"] = r.FormatInputUnlessZero(o.Minimum)
		fallthrough
	case order.Delivered.String():
		d.Shown["pickup"] = timeInput(o.Pickup)
		d.Shown["markup"] = r.FormatInputUnlessZero(o.Markup)
	}
	if stored, _ := pr.State.Orders.Orders.Get(o.ID); pr.State.Orders.KeepsSettled(stored) {
		d.addChoices(pr, stored)
	}
	if d.MayRepeat {
		d.Shown["repeat"], d.Shown["every"] = "", o.Every
	}
	if o.Repeat != nil {
		d.Shown["repeat"] = "1"
	}
	if o.Closes != nil && o.Closes.After(pr.Now) {
		d.Until = timeInput(o.Closes)
	}
	return kit.Page{Template: "order-edit", Title: "Edit {0}", TitleArg: o.Title, Data: d, Style: orderStyle}, err
}

// addChoices adds the fields for the fund, the series and the categories, where they still have an effect.
func (d *orderEditPage) addChoices(pr *api.Presenter, o order.Order) {
	all := choicesFor(pr, o.Supplier, o.Unit)
	if len(all.Funds) > 0 && !o.Status.Final() {
		d.Funds, d.Shown["fund"] = all.Funds, ""
		if o.Fund != pr.State.People.Coop {
			d.Shown["fund"] = o.Fund.String()
		}
	}
	if o.Status != order.Open && d.Repeat == nil {
		return
	}
	d.AllCategories = all.AllCategories
	d.AllSeries = all.AllSeries
	d.Offered = map[string]bool{}
	var offered []string
	for _, c := range d.AllCategories {
		same := func(other string) bool { return text.Same(c, other) }
		if d.Offered[c] = slices.ContainsFunc(pr.State.Orders.PlanOf(o.ID).Categories, same); d.Offered[c] {
			offered = append(offered, c)
		}
	}
	d.Shown["series"], d.Shown["category"] = o.Series, strings.Join(offered, "|")
}

// Shows reports whether the form has a field.
func (d orderEditPage) Shows(name string) bool {
	_, ok := d.Shown[name]
	return ok
}

func skipDates(v *kit.Request) (string, error) {
	cmd := orders.SkipOrderDates{Order: v.PathValue("id"), First: v.Typed("first"), Last: v.Typed("last"),
		Undo: v.Typed("do") == "unskip"}
	return changeOrder(v, cmd, v.Say("The order is updated."))
}

func editOrder(v *kit.Request) (string, error) {
	changed := func(name string) *string {
		if !v.PostForm.Has(shownField+name) || v.Typed(name) == v.Typed(shownField+name) {
			return nil
		}
		return new(v.Typed(name))
	}
	cmd := orders.EditOrder{Order: v.PathValue("id"), Title: changed("title"), Note: changed("note"),
		Closes: changed("closes"), Pickup: changed("pickup"), Minimum: changed("minimum"),
		Markup: changed("markup"), Fund: changed("fund"), Series: changed("series")}
	if chosen := v.PostForm["category"]; strings.Join(chosen, "|") != v.Typed(shownField+"category") {
		cmd.Categories = new(append([]string{}, chosen...))
	}
	if repeat := changed("repeat"); repeat != nil {
		cmd.Repeat = new(*repeat != "")
	}
	if v.Typed("repeat") != "" {
		cmd.Every = changed("every")
	}
	cmd.Once = v.Typed("scope") == "once"
	cmd.ByPickup = (!cmd.Once && (cmd.Title != nil || cmd.Repeat != nil || v.Typed("scope") == "all")) ||
		cmd.Pickup != nil
	if cmd.Once && cmd.Markup != nil {
		return changeOrder(v, cmd, v.Say("The order is updated. Later orders keep the previous markup."))
	}
	if v.Typed("scope") == "all" && v.PostForm.Has("markup") {
		cmd.Markup = new(v.Typed("markup"))
	}
	return changeOrder(v, cmd, v.Say("The order is updated."))
}

func reopenOrder(v *kit.Request) (string, error) {
	return changeOrder(v, orders.ReopenOrder{Order: v.PathValue("id"), Closes: v.Typed("until")},
		v.Say("The order is open again. Members can change their baskets."))
}

func openNextOrder(v *kit.Request) (string, error) {
	next, err := v.SignAndOpen("/orders/", orders.OpenNextOrder{Order: v.PathValue("id")})
	if err == nil {
		v.SetConfirmation(v.Say("The order is open. Members can now fill their baskets."))
	}
	return next, err
}

func stopRepeating(v *kit.Request) (string, error) {
	return changeOrder(v, orders.EditOrder{Order: v.PathValue("id"), Repeat: new(false)},
		v.Say("The order no longer repeats."))
}

// pickupPage is the packing list of a pickup day.
type pickupPage struct {
	ordersapi.PickupResponse
	Ticks map[record.ID]*tick
	Open  bool // whether one of the orders is still open
}

func showPickup(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	q := ordersapi.PickupRequest{Day: r.FormValue("day")}
	if format := r.FormValue("save"); format != "" {
		file, err := ordersapi.PickupFileRoute.Answer(pr, ordersapi.PickupFileRequest{PickupRequest: q, Format: format,
			DecimalComma: r.WritesDecimalComma()})
		return kit.Page{Download: &kit.Download{Name: file.Name, Body: file.File}}, err
	}
	var d pickupPage
	d.PickupResponse, err = ordersapi.PickupRoute.Answer(pr, q)
	var ids []record.ID
	for _, o := range d.Orders {
		d.Open = d.Open || o.Status == order.Open.String()
		ids = append(ids, o.ID)
	}
	d.Ticks = ticksOf(pr, ids...)
	return kit.Page{Template: "order-pickup", Title: "Packing list for the day", Data: d, Style: orderStyle}, err
}

// Moment formats a deadline or a pickup time, with its weekday.
func (f orderHelpers) Moment(at time.Time) template.HTML {
	day := f.FormatDate("Monday 2 January", at)
	if at.Local().Year() != f.Time.Local().Year() {
		day = f.FormatDate("Monday 2 January 2006", at)
	}
	return kit.TimeElement(at.Local(), template.HTMLEscapeString(day+", "+f.FormatDate("15:04", at)))
}

// PickupPath returns the address of the packing list for the day of a pickup.
func (orderHelpers) PickupPath(at time.Time) string {
	return "/orders/pickup?day=" + at.Local().Format(time.DateOnly)
}

// Schedules returns the schedules to choose from, which include an order's present one.
func (orderHelpers) Schedules(present string) []string {
	all := []string{"", "2", "3", "4", "month", "month-end"}
	if !slices.Contains(all, present) {
		all = append(all, present)
	}
	return all
}
