package orders

import (
	"html/template"
	"slices"
	"time"

	"coop/crdt/member"
	"coop/crdt/order"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// shownField is the prefix of the hidden fields that hold what a form for an order's terms showed at first. Only what
// differs from them is signed, so a form that was open for a while does not undo another buyer's change.
const shownField = "shown-"

// orderEditPage is the form for the terms of an order.
type orderEditPage struct {
	api.Order
	Shown     map[string]string // the first values of the fields that the order's status allows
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

func showOrderEdit(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	if err := v.State.People.Need(member.OrderCorrections); err != nil {
		return out, err
	}
	if err := order.CheckBuyer(v.State.People, v.Me); err != nil {
		return out, err
	}
	o, err := v.OrderTerms(r.PathValue("id"))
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
	}
	if d.MayRepeat {
		d.Shown["repeat"], d.Shown["every"] = "", o.Every
	}
	if o.Repeat != nil {
		d.Shown["repeat"] = "1"
	}
	if o.Closes != nil && o.Closes.After(v.Now) {
		d.Until = timeInput(o.Closes)
	}
	return kit.Page{Template: "order-edit", Title: "Edit {0}", TitleArg: o.Title, Data: d, Style: orderStyle}, err
}

func editOrder(v *kit.Visit) (string, error) {
	changed := func(name string) *string {
		if !v.PostForm.Has(shownField+name) || v.Typed(name) == v.Typed(shownField+name) {
			return nil
		}
		return new(v.Typed(name))
	}
	w := wish.EditOrder{Order: v.PathValue("id"), Title: changed("title"), Note: changed("note"),
		Closes: changed("closes"), Pickup: changed("pickup"), Minimum: changed("minimum")}
	if repeat := changed("repeat"); repeat != nil {
		w.Repeat = new(*repeat != "")
	}
	if v.Typed("repeat") != "" {
		w.Every = changed("every")
	}
	w.Once = v.Typed("scope") == "once"
	return changeOrder(v, w, v.Say("The order is updated."))
}

func reopenOrder(v *kit.Visit) (string, error) {
	return changeOrder(v, wish.ReopenOrder{Order: v.PathValue("id"), Closes: v.Typed("until")},
		v.Say("The order is open again. Members can change their baskets."))
}

func openNextOrder(v *kit.Visit) (string, error) {
	next, err := v.SignAndOpen("/orders/", wish.OpenNextOrder{Order: v.PathValue("id")})
	if err == nil {
		v.SetConfirmation(v.Say("The order is open. Members can now fill their baskets."))
	}
	return next, err
}

func stopRepeating(v *kit.Visit) (string, error) {
	return changeOrder(v, wish.EditOrder{Order: v.PathValue("id"), Repeat: new(false)},
		v.Say("The order no longer repeats."))
}

// pickupPage is the packing list of a pickup day.
type pickupPage struct {
	api.PickupA
	Date time.Time
	Open bool // whether one of the orders is still open
}

func showPickup(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	q := api.PickupQ{Day: r.FormValue("day")}
	if format := r.FormValue("save"); format != "" {
		file, err := api.PickupFileR.Answer(v, api.PickupFileQ{PickupQ: q, Format: format,
			DecimalComma: r.WritesDecimalComma()})
		return kit.Page{Download: &kit.Download{Name: file.Name, Body: file.File}}, err
	}
	var d pickupPage
	d.PickupA, err = api.PickupR.Answer(v, q)
	d.Date, _ = time.ParseInLocation(time.DateOnly+" 15", d.Day+" 12", time.Local)
	for _, o := range d.Orders {
		d.Open = d.Open || o.Status == order.Open.String()
	}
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
