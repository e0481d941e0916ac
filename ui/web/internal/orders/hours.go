package orders

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/invoice"
	"coop/internal/alphabet"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

const (
	hoursPerPage = 15
	maxToConfirm = 400
)

// hoursPage has the form for hours worked, the entries to confirm, a page of all entries, and the totals.
type hoursPage struct {
	api.HoursA
	Query     api.HoursQ
	ToConfirm [][]api.HoursEntry // by worker
	Many      bool               // whether they are too many to show at once
	Visits    []api.Visit        // those that lack the user's hours
	Clients   []api.Who
	Prices    []invoice.Price // see [pricesForHours]
	Totals    api.HoursTotalsA
	Today     string
	Week      []workedDay // the user's, from Monday
	WeekTotal string
	Filtered  bool // whether the user has asked for some entries or totals
	MayAdd    bool
	Others    []api.Who    // the members whose hours the user may record
	Shifts    []shiftHours // what the user can add from shifts
}

// workedDay is the time that the user has recorded for a day, confirmed or not.
type workedDay struct {
	Day, Weekday, Hours string
	Minutes             int64
}

func (d *hoursPage) addWeek(v *api.View, r *kit.Visit) {
	const week = 7
	monday, total := v.Today()-bank.Day((v.Today().Time().Weekday()+week-time.Monday)%week), int64(0)
	for day := monday; day < monday+week; day++ {
		var minutes int64
		for e := range v.State.Hours.Between(v.Me.ID, day, day) {
			if e.Status == hours.Waiting || e.Status == hours.Confirmed {
				minutes += e.Minutes
			}
		}
		weekday := r.Language.Sentence(day.Time().Weekday().String())
		d.Week = append(d.Week, workedDay{day.String(), weekday, desk.FormatMinutes(minutes), minutes})
		total += minutes
	}
	d.WeekTotal = desk.FormatMinutes(total)
}

// shiftHours is the length of a member's attended shifts that have no entry.
type shiftHours struct {
	Who   api.Who
	Hours string
}

func showHours(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	query := r.URL.Query()
	d := hoursPage{Today: r.Today(), MayAdd: v.Me.Full(), Query: api.HoursQ{
		Who: query.Get("who"), Search: query.Get("q"), Page: api.Page{After: query.Get("after"), Limit: hoursPerPage},
	}}
	if d.HoursA, err = api.HoursR.Answer(v, d.Query); err != nil {
		return out, err
	}
	d.addWeek(v, r)
	d.Filtered = slices.ContainsFunc([]string{"who", "q", "after", "from", "to"}, query.Has)
	waiting, waitingErr := api.HoursR.Answer(v, api.HoursQ{ToConfirm: true, Page: api.Page{Limit: maxToConfirm}})
	d.ToConfirm, d.Many = byWorker(waiting.Entries), len(waiting.Entries) > hoursPerPage
	if v.UsesClients() {
		week, _ := api.WeekR.Answer(v, api.WeekQ{ToRecord: true}) // fails only for a bad filter
		d.Visits, d.Clients = week.Visits, clientOptions(v, nil)
		slices.Reverse(d.Visits)
		d.Prices = pricesForHours(v)
	}
	d.Totals, err = api.HoursTotalsR.Answer(v, api.HoursTotalsQ{From: query.Get("from"), To: query.Get("to")})
	err = cmp.Or(err, waitingErr, d.addPeople(v))
	return kit.Page{Template: "hours", Title: "Hours worked", Data: d, Style: "hours"}, err
}

// byWorker groups entries by the worker's name, and sorts them by day.
func byWorker(all []api.HoursEntry) (groups [][]api.HoursEntry) {
	slices.Reverse(all)
	slices.SortStableFunc(all, func(a, b api.HoursEntry) int {
		return cmp.Or(alphabet.Compare(a.Who.Name, b.Who.Name), a.Who.ID.Compare(b.Who.ID), cmp.Compare(a.Day, b.Day))
	})
	for i, e := range all {
		if i == 0 || e.Who.ID != all[i-1].Who.ID {
			groups = append(groups, nil)
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], e)
	}
	return groups
}

// confirmable returns the people whose hours the user may record. Those who have left come last.
func confirmable(v *api.View) []api.Who {
	people, all := v.State.People, shared.TradingPeople(v, true)
	for id, m := range people.Members.All() {
		if m.Gone() {
			all = append(all, api.Who{ID: id, Name: m.Name})
		}
	}
	confirmers := hours.ConfirmersOf(people)
	return slices.DeleteFunc(all, func(who api.Who) bool {
		m, _ := people.Members.Get(who.ID)
		return !hours.MayHave(people, m) || !confirmers.May(v.Me.ID, who.ID)
	})
}

// addPeople fills Others and Shifts.
func (d *hoursPage) addPeople(v *api.View) error {
	lines, err := v.ShiftHours("")
	minutes := map[record.ID]int64{}
	for _, l := range lines {
		minutes[l.Worker] += l.Minutes
	}
	d.Others = confirmable(v)
	for _, who := range shared.TradingPeople(v, true) {
		if n := minutes[who.ID]; n > 0 {
			d.Shifts = append(d.Shifts, shiftHours{who, desk.FormatMinutes(n)})
		}
	}
	return err
}

// hoursEntryPage is one entry, with the clients that a correction can choose from.
type hoursEntryPage struct {
	api.HoursEntryA
	Clients []api.Who
	Prices  []invoice.Price
}

func showHoursEntry(v *api.View, r *kit.Visit) (kit.Page, error) {
	e, err := api.HoursEntryR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	d := hoursEntryPage{e, clientOptions(v, e.Client), pricesForHours(v)}
	return kit.Page{Template: "hours-entry", Title: "Hours worked", Data: d, Style: "hours"}, err
}

func addHours(v *kit.Visit) (string, error) {
	w := wish.AddHours{Hours: v.Typed("hours"), Day: v.Typed("day"), Who: v.Typed("who"), Note: v.Typed("note")}
	w.Client, w.Kind, w.Until = v.Typed("client"), v.Typed("kind"), v.Typed("until")
	w.BilledAs = v.Typed("billed_as")
	return signAndWarn(v, w, v.Say("The hours are saved."), HoursPath)
}

func addShiftHours(v *kit.Visit) (string, error) {
	return signAndWarn(v, wish.AddShiftHours{}, v.Say("The hours are saved."), HoursPath)
}

func correctHours(v *kit.Visit) (string, error) {
	return signAndWarn(v, wish.CorrectHours{
		Entry: v.Typed("entry"), Hours: v.Typed("hours"), Day: v.Typed("day"), Note: new(v.Typed("note")),
		Client: v.Edited("client"), Kind: v.Typed("kind"), BilledAs: v.Edited("billed_as"),
	}, v.Say("The hours are saved."), v.URL.Path)
}

// reviewHours confirms or declines the versions that the page showed.
func reviewHours(v *kit.Visit) (string, error) {
	return v.Sign(wish.ReviewHours{
		Entries: v.PostForm["entry"], Decline: v.Typed("do") == "decline", Note: v.Typed("reason"),
	})
}

// pricesForHours returns the clients' prices that hours can name, each name once.
func pricesForHours(v *api.View) (all []invoice.Price) {
	for _, t := range v.State.Invoices.Terms.All() {
		for _, p := range t.Prices {
			if !p.Monthly && !slices.ContainsFunc(all, func(o invoice.Price) bool { return o.Text == p.Text }) {
				all = append(all, p)
			}
		}
	}
	return all
}

// BilledAs returns the choice with which the form starts.
func (hoursPage) BilledAs() string { return "" }
