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

func skipDates(r *kit.Request) (string, error) {
	cmd := orders.SkipOrderDates{Order: r.PathValue("id"), First: r.Typed("first"), Last: r.Typed("last"),
		Undo: r.Typed("do") == "unskip"}
	return changeOrder(r, cmd, r.Say("The order is updated."))
}

func editOrder(r *kit.Request) (string, error) {
	changed := func(name string) *string {
		if !r.PostForm.Has(shownField+name) || r.Typed(name) == r.Typed(shownField+name) {
			return nil
		}
		return new(r.Typed(name))
	}
	cmd := orders.EditOrder{Order: r.PathValue("id"), Title: changed("title"), Note: changed("note"),
		Closes: changed("closes"), Pickup: changed("pickup"), Minimum: changed("minimum"),
		Markup: changed("markup"), Fund: changed("fund"), Series: changed("series")}
	if chosen := r.PostForm["category"]; strings.Join(chosen, "|") != r.Typed(shownField+"category") {
		cmd.Categories = new(append([]string{}, chosen...))
	}
	if repeat := changed("repeat"); repeat != nil {
		cmd.Repeat = new(*repeat != "")
	}
	if r.Typed("repeat") != "" {
		cmd.Every = changed("every")
	}
	cmd.Once = r.Typed("scope") == "once"
	changesSeries := !cmd.Once && (cmd.Title != nil || cmd.Repeat != nil || r.Typed("scope") == "all")
	cmd.ByPickup = new(changesSeries || cmd.Pickup != nil)
	if cmd.Once && cmd.Markup != nil {
		return changeOrder(r, cmd, r.Say("The order is updated. Later orders keep the previous markup."))
	}
	if r.Typed("scope") == "all" && r.PostForm.Has("markup") {
		cmd.Markup = new(r.Typed("markup"))
	}
	return changeOrder(r, cmd, r.Say("The order is updated."))
}

func reopenOrder(r *kit.Request) (string, error) {
	return changeOrder(r, orders.ReopenOrder{Order: r.PathValue("id"), Closes: r.Typed("until")},
		r.Say("The order is open again. Members can change their baskets."))
}

func openNextOrder(r *kit.Request) (string, error) {
	next, err := r.SignAndOpen("/orders/", orders.OpenNextOrder{Order: r.PathValue("id")})
	if err == nil {
		r.SetConfirmation(r.Say("The order is open. Members can now fill their baskets."))
	}
	return next, err
}

func stopRepeating(r *kit.Request) (string, error) {
	return changeOrder(r, orders.EditOrder{Order: r.PathValue("id"), Repeat: new(false)},
		r.Say("The order no longer repeats."))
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
