package web

import (
	"cmp"
	"slices"

	"coop/crdt/hours"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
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

func showHours(v *api.View, r *visit) (out pageResult, err error) {
	query := r.URL.Query()
	d := hoursPage{Today: r.today(), MayAdd: v.Me.Full(), Query: api.HoursQ{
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
	return pageResult{file: "hours", title: "Hours worked", data: d, style: "hours"}, err
}

// addPeople fills Others and Shifts.
func (d *hoursPage) addPeople(v *api.View) error {
	lines, err := v.ShiftHours("")
	minutes := map[record.ID]int64{}
	for _, l := range lines {
		minutes[l.Worker] += l.Minutes
	}
	confirmers := hours.ConfirmersOf(v.State.People)
	for _, who := range tradingPeople(v, true) {
		if m, _ := v.State.People.Members.Get(who.ID); m.Full() && confirmers.May(v.Me.ID, who.ID) {
			d.Others = append(d.Others, who)
		}
		if n := minutes[who.ID]; n > 0 {
			d.Shifts = append(d.Shifts, shiftHours{who, desk.FormatMinutes(n)})
		}
	}
	return err
}

func showHoursEntry(v *api.View, r *visit) (pageResult, error) {
	e, err := api.HoursEntryR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return pageResult{file: "hours-entry", title: "Hours worked", data: e, style: "hours"}, err
}

func addHours(v *visit) (string, error) {
	w := wish.AddHours{Hours: v.typed("hours"), Day: v.typed("day"), Who: v.typed("who"), Note: v.typed("note")}
	return v.signAndConfirm(w, v.say("The hours are saved."), hoursPath)
}

func addShiftHours(v *visit) (string, error) {
	return v.signAndConfirm(wish.AddShiftHours{}, v.say("The hours are saved."), hoursPath)
}

func correctHours(v *visit) (string, error) {
	return v.signAndConfirm(wish.CorrectHours{
		Entry: v.typed("entry"), Hours: v.typed("hours"), Day: v.typed("day"), Note: new(v.typed("note")),
	}, v.say("The hours are saved."), v.URL.Path)
}

// reviewHours confirms or declines the versions that the page showed.
func reviewHours(v *visit) (string, error) {
	return v.sign(wish.ReviewHours{
		Entries: v.PostForm["entry"], Decline: v.typed("do") == "decline", Note: v.typed("reason"),
	})
}
