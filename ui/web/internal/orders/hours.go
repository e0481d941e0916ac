package orders

import (
	"cmp"
	"slices"

	"coop/crdt/hours"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// hoursPage has the form for hours worked, the entries to confirm, a page of all entries, and the totals.
type hoursPage struct {
	api.HoursA
	Query     api.HoursQ
	ToConfirm []api.HoursEntry
	Totals    api.HoursTotalsA
	Today     string
	MayAdd    bool
	Others    []api.Who    // the members whose hours the user may record
	Shifts    []shiftHours // what the user can add from shifts
}

// shiftHours is the length of a member's attended shifts that have no entry.
type shiftHours struct {
	Who   api.Who
	Hours string
}

func showHours(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	query := r.URL.Query()
	d := hoursPage{Today: r.Today(), MayAdd: v.Me.Full(), Query: api.HoursQ{
		Who: query.Get("who"), Search: query.Get("q"), Page: api.Page{After: query.Get("after")},
	}}
	if d.HoursA, err = api.HoursR.Answer(v, d.Query); err != nil {
		return out, err
	}
	waiting, waitingErr := api.HoursR.Answer(v, api.HoursQ{ToConfirm: true, Page: api.Page{Limit: hours.MaxLines}})
	d.ToConfirm = waiting.Entries
	slices.Reverse(d.ToConfirm)
	d.Totals, err = api.HoursTotalsR.Answer(v, api.HoursTotalsQ{From: query.Get("from"), To: query.Get("to")})
	err = cmp.Or(err, waitingErr, d.addPeople(v))
	return kit.Page{Template: "hours", Title: "Hours worked", Data: d, Style: "hours"}, err
}

// addPeople fills Others and Shifts.
func (d *hoursPage) addPeople(v *api.View) error {
	lines, err := v.ShiftHours("")
	minutes := map[record.ID]int64{}
	for _, l := range lines {
		minutes[l.Worker] += l.Minutes
	}
	confirmers := hours.ConfirmersOf(v.State.People)
	for _, who := range shared.TradingPeople(v, true) {
		if m, _ := v.State.People.Members.Get(who.ID); m.Full() && confirmers.May(v.Me.ID, who.ID) {
			d.Others = append(d.Others, who)
		}
		if n := minutes[who.ID]; n > 0 {
			d.Shifts = append(d.Shifts, shiftHours{who, desk.FormatMinutes(n)})
		}
	}
	return err
}

func showHoursEntry(v *api.View, r *kit.Visit) (kit.Page, error) {
	e, err := api.HoursEntryR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return kit.Page{Template: "hours-entry", Title: "Hours worked", Data: e, Style: "hours"}, err
}

func addHours(v *kit.Visit) (string, error) {
	w := wish.AddHours{Hours: v.Typed("hours"), Day: v.Typed("day"), Who: v.Typed("who"), Note: v.Typed("note")}
	return v.SignAndConfirm(w, v.Say("The hours are saved."), HoursPath)
}

func addShiftHours(v *kit.Visit) (string, error) {
	return v.SignAndConfirm(wish.AddShiftHours{}, v.Say("The hours are saved."), HoursPath)
}

func correctHours(v *kit.Visit) (string, error) {
	return v.SignAndConfirm(wish.CorrectHours{
		Entry: v.Typed("entry"), Hours: v.Typed("hours"), Day: v.Typed("day"), Note: new(v.Typed("note")),
	}, v.Say("The hours are saved."), v.URL.Path)
}

// reviewHours confirms or declines the versions that the page showed.
func reviewHours(v *kit.Visit) (string, error) {
	return v.Sign(wish.ReviewHours{
		Entries: v.PostForm["entry"], Decline: v.Typed("do") == "decline", Note: v.Typed("reason"),
	})
}
