package orders

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/invoice"
	"coop/internal/alphabet"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

const (
	hoursPerPage = 15
	maxToConfirm = 400
)

// hoursPage has the form for hours worked, the entries to confirm, a page of all entries, and the totals.
type hoursPage struct {
	ordersapi.HoursResponse
	Query     ordersapi.HoursRequest
	ToConfirm [][]ordersapi.HoursEntry // by worker
	Many      bool                     // whether they are too many to show at once
	Visits    []ordersapi.Visit        // those that lack the user's hours
	Clients   []api.Who
	Prices    []invoice.Price // see [pricesForHours]
	Totals    ordersapi.HoursTotalsResponse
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

func (d *hoursPage) addWeek(pr *api.Presenter, r *kit.Request) {
	const week = 7
	monday, total := pr.Today()-bank.Day((pr.Today().Time().Weekday()+week-time.Monday)%week), int64(0)
	for day := monday; day < monday+week; day++ {
		var minutes int64
		for e := range pr.State.Hours.Between(pr.Me.ID, day, day) {
			if e.Status == hours.Waiting || e.Status == hours.Confirmed {
				minutes += e.Minutes
			}
		}
		weekday := r.Language.Sentence(day.Time().Weekday().String())
		d.Week = append(d.Week, workedDay{day.String(), weekday, work.FormatMinutes(minutes), minutes})
		total += minutes
	}
	d.WeekTotal = work.FormatMinutes(total)
}

// shiftHours is the length of a member's attended shifts that have no entry.
type shiftHours struct {
	Who   api.Who
	Hours string
}

func showHours(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	query := r.URL.Query()
	d := hoursPage{Today: r.Today(), MayAdd: pr.Me.Full(), Query: ordersapi.HoursRequest{
		Who: query.Get("who"), Search: query.Get("q"), Page: api.Page{After: query.Get("after"), Limit: hoursPerPage},
	}}
	if d.HoursResponse, err = ordersapi.HoursRoute.Answer(pr, d.Query); err != nil {
		return out, err
	}
	d.addWeek(pr, r)
	d.Filtered = slices.ContainsFunc([]string{"who", "q", "after", "from", "to"}, query.Has)
	waiting, waitingErr := ordersapi.HoursRoute.Answer(pr,
		ordersapi.HoursRequest{ToConfirm: true, Page: api.Page{Limit: maxToConfirm}})
	d.ToConfirm, d.Many = byWorker(waiting.Entries), len(waiting.Entries) > hoursPerPage
	if pr.UsesClients() {
		week, _ := ordersapi.WeekRoute.Answer(pr, ordersapi.WeekRequest{ToRecord: true}) // fails only for a bad filter
		d.Visits, d.Clients = week.Visits, clientOptions(pr, nil)
		slices.Reverse(d.Visits)
		d.Prices = pricesForHours(pr)
	}
	d.Totals, err = ordersapi.HoursTotalsRoute.Answer(pr,
		ordersapi.HoursTotalsRequest{From: query.Get("from"), To: query.Get("to")})
	d.addPeople(pr)
	return kit.Page{Template: "hours", Title: "Hours worked", Data: d, Style: "hours"}, cmp.Or(err, waitingErr)
}

// byWorker groups entries by the worker's name, and sorts them by day.
func byWorker(all []ordersapi.HoursEntry) (groups [][]ordersapi.HoursEntry) {
	slices.Reverse(all)
	slices.SortStableFunc(all, func(a, b ordersapi.HoursEntry) int {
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

// workers returns the people who may have hours to record. Former members come last.
func workers(pr *api.Presenter) []api.Who {
	return slices.Concat(pr.PeopleWho(view.IsTrader), pr.PeopleWho(view.IsFormer))
}

// confirmable returns the people whose hours the user may record.
func confirmable(pr *api.Presenter) []api.Who {
	people, all := pr.State.People, workers(pr)
	confirmers := hours.ConfirmersOf(people)
	return slices.DeleteFunc(all, func(who api.Who) bool {
		m, _ := people.Members.Get(who.ID)
		return !hours.MayHave(people, m) || !confirmers.May(pr.Me.ID, who.ID)
	})
}

// addPeople fills Others and Shifts.
func (d *hoursPage) addPeople(pr *api.Presenter) {
	minutes := work.ShiftMinutes(pr.View)
	d.Others = confirmable(pr)
	for _, who := range workers(pr) {
		if n := minutes[who.ID]; n > 0 {
			d.Shifts = append(d.Shifts, shiftHours{who, work.FormatMinutes(n)})
		}
	}
}

// hoursEntryPage is one entry, with the clients that a correction can choose from.
type hoursEntryPage struct {
	ordersapi.HoursEntryResponse
	Clients []api.Who
	Prices  []invoice.Price
}

func showHoursEntry(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	e, err := ordersapi.HoursEntryRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	d := hoursEntryPage{e, clientOptions(pr, e.Client), pricesForHours(pr)}
	return kit.Page{Template: "hours-entry", Title: "Hours worked", Data: d, Style: "hours"}, err
}

func addHours(r *kit.Request) (string, error) {
	cmd := work.AddHours{Hours: r.Typed("hours"), Day: r.Typed("day"), Who: r.Typed("who"), Note: r.Typed("note")}
	cmd.Client, cmd.Kind, cmd.Until = r.Typed("client"), r.Typed("kind"), r.Typed("until")
	cmd.BilledAs = r.Typed("billed_as")
	return signAndWarn(r, cmd, r.Say("The hours are saved."), HoursPath)
}

func addShiftHours(r *kit.Request) (string, error) {
	return signAndWarn(r, work.AddShiftHours{}, r.Say("The hours are saved."), HoursPath)
}

func correctHours(r *kit.Request) (string, error) {
	return signAndWarn(r, work.CorrectHours{
		Entry: r.Typed("entry"), Hours: r.Typed("hours"), Day: r.Typed("day"), Note: r.Edited("note"),
		Client: r.Edited("client"), Kind: r.Typed("kind"), BilledAs: r.Edited("billed_as"),
	}, r.Say("The hours are saved."), r.URL.Path)
}

// reviewHours confirms or declines the versions that the page showed.
func reviewHours(r *kit.Request) (string, error) {
	return r.Sign(work.ReviewHours{
		Entries: r.PostForm["entry"], Decline: r.Typed("do") == "decline", Note: r.Typed("reason"),
	})
}

// pricesForHours returns the clients' prices that hours can name, each name once.
func pricesForHours(pr *api.Presenter) (all []invoice.Price) {
	for _, t := range pr.State.Invoices.Terms.All() {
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
