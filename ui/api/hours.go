package api

import (
	"cmp"
	"iter"
	"math"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/desk"
)

// maxHoursHistory is how many states of an entry a response has.
const maxHoursHistory = 50

type (
	// Worked is a time worked.
	Worked struct {
		Minutes int64  `json:"minutes"`
		Hours   string `json:"hours"` // the same as hours and minutes, such as "7:30"
	}

	// HoursEntry is the time that one member worked on one day.
	HoursEntry struct {
		ID  record.ID `json:"id"`
		Who Who       `json:"who"`
		Day string    `json:"day"` // YYYY-MM-DD
		Worked
		Note    string    `json:"note,omitempty"`
		Shift   *Thing    `json:"shift,omitempty"`
		Status  string    `json:"status"`           // waiting, confirmed, declined or withdrawn
		Version uint32    `json:"version"`          // how often it was corrected
		By      Who       `json:"by"`               // who gave it that status
		Answer  string    `json:"answer,omitempty"` // their reason
		Time    time.Time `json:"time"`
		Minuted bool      `json:"minuted"` // whether that is committed

		Client *Thing     `json:"client,omitempty"`
		Job    *Thing     `json:"job,omitempty"`
		Kind   string     `json:"kind,omitempty"` // travel, leave, sick, absence if that is private, or empty for work
		Twin   *record.ID `json:"twin,omitempty"` // another entry of that day that may be for the same work

		BilledAs string `json:"billed_as,omitempty"` // the client's price, if it is not their hourly rate

		VisitCancelled bool `json:"visit_cancelled,omitempty"` // whether it is for a visit that was cancelled
	}

	// HoursQ selects entries of hours worked.
	HoursQ struct {
		Who       string `json:"who,omitempty"`        // a name or an ID prefix; empty for everyone
		ToConfirm bool   `json:"to_confirm,omitempty"` // only the waiting ones that the user may confirm
		Search    string `json:"search,omitempty"`     // text in the note
		Client    string `json:"client,omitempty"`     // a name or an ID prefix
		Month     string `json:"month,omitempty"`      // YYYY-MM; only its waiting and confirmed entries
		Page
	}

	// HoursA is a page of entries, the one added last first.
	HoursA struct {
		Entries []HoursEntry `json:"entries"`
		Next    string       `json:"next,omitempty"`
	}

	// HoursEntryA is an entry in full.
	HoursEntryA struct {
		HoursEntry
		History    []HoursEntry `json:"history"`     // its latest 50 states, from the current one back
		MayConfirm bool         `json:"may_confirm"` // whether the user may confirm, decline and correct it
	}

	// HoursTotalsQ selects days.
	HoursTotalsQ struct {
		From string `json:"from,omitempty"` // a date; defaults to the start of the last day's financial year
		To   string `json:"to,omitempty"`   // the last day; defaults to today
	}

	// HoursTotalsA has the totals of the people who worked on those days, by name.
	HoursTotalsA struct {
		From   string       `json:"from"`
		To     string       `json:"to"`
		Totals []HoursTotal `json:"totals"`
	}

	// HoursTotal is the sum of one person's entries for work.
	HoursTotal struct {
		Who       Who    `json:"who"`
		Confirmed Worked `json:"confirmed"`
		Waiting   Worked `json:"waiting"`
	}
)

func worked(minutes int64) Worked { return Worked{minutes, desk.FormatMinutes(minutes)} }

func (v *View) hoursEntry(e hours.Entry) HoursEntry {
	committed, ok := v.State.Minuted.Hours.Entries.Get(e.ID)
	p := v.State.Hours.PurposeOf(e)
	out := HoursEntry{
		ID: e.ID, Who: v.who(e.Worker), Day: e.Day.String(), Worked: worked(e.Minutes), Note: e.Note,
		Shift: v.thing(e.Slot.Shift), Status: string(e.Status), Version: e.Version, By: v.who(e.By), Answer: e.Answer,
		Time: time.UnixMilli(e.Time).UTC(), Minuted: ok && committed.Changes >= e.Changes,
		Client: v.clientThing(p.Client), Kind: string(p.Kind), BilledAs: p.Price,
	}
	if j, ok := v.State.Clients.Jobs.Get(e.Slot.Shift); ok {
		visit, _ := v.Visit(j, bank.Day(e.Slot.Number))
		out.Job = out.Shift
		out.Shift = nil
		out.VisitCancelled = visit.Cancelled
	}
	if twin, ok := v.TwinOf(e); ok {
		out.Twin = &twin.ID
	}
	if v.isPrivateAbsence(e) {
		out.Kind = "absence"
		out.Note = ""
		out.Answer = ""
	}
	return out
}

// seesSickness reports whether the user is shown a worker's leave and sickness apart. The zero ID means all workers.
func (v *View) seesSickness(worker record.ID) bool {
	return worker == v.Me.ID || v.Me.Holds(member.Treasurer)
}

// isPrivateAbsence reports whether e is an absence whose kind and notes the user is not shown.
func (v *View) isPrivateAbsence(e hours.Entry) bool {
	return !v.seesSickness(e.Worker) && v.State.Hours.PurposeOf(e).Kind.Absent() &&
		!hours.ConfirmersOf(v.State.People).May(v.Me.ID, e.Worker)
}

// hoursFilter selects the hours of one worker and one client. A zero ID selects all.
type hoursFilter struct{ worker, client record.ID }

func (f hoursFilter) has(worker, client record.ID) bool {
	return cmp.Or(f.worker, worker) == worker && cmp.Or(f.client, client) == client
}

func (v *View) hoursFilter(worker, client string) (f hoursFilter, err error) {
	if worker != "" {
		m, unknown := desk.FindMember(v.State, worker)
		f.worker, err = m.ID, unknown
	}
	if client != "" {
		c, unknown := v.FindClient(client)
		f.client, err = c.ID, cmp.Or(err, unknown)
	}
	return f, err
}

// hoursOfMonth returns a month's waiting and confirmed entries, the one added last first.
func (v *View) hoursOfMonth(month string, only hoursFilter) (iter.Seq[hours.Entry], error) {
	first, last, err := daysOfMonth(month)
	var all []hours.Entry
	for r := range v.State.Hours.During(first, last) {
		if only.has(r.Worker, r.Client) {
			e, _ := v.State.Hours.Entries.Get(r.ID)
			all = append(all, e)
		}
	}
	slices.SortFunc(all, func(a, b hours.Entry) int { return cmp.Compare(b.Rank, a.Rank) })
	return slices.Values(all), err
}

func listHours(v *View, q HoursQ) (out HoursA, err error) {
	only, err := v.hoursFilter(q.Who, q.Client)
	all, search := v.State.Hours.Of(only.worker), text.Fold(strings.TrimSpace(q.Search))
	if err == nil && q.Month != "" {
		all, err = v.hoursOfMonth(q.Month, only)
	} else if q.ToConfirm {
		all = slices.Values(v.HoursToConfirm())
	}
	if err != nil {
		return out, err
	}
	if q.ToConfirm && q.Month != "" {
		confirmers := hours.ConfirmersOf(v.State.People)
		all = filter(all, func(e hours.Entry) bool {
			return e.Status == hours.Waiting && confirmers.May(v.Me.ID, e.Worker)
		})
	}
	matching := filter(all, func(e hours.Entry) bool {
		found := search == "" || (strings.Contains(text.Fold(e.Note), search) && !v.isPrivateAbsence(e))
		return found && only.has(e.Worker, v.State.Hours.PurposeOf(e).Client)
	})
	out.Entries, out.Next, err = pageByRank(v, q.Page, matching, desk.FindHours,
		func(e hours.Entry) (int64, record.ID) { return e.Rank, e.ID }, v.hoursEntry)
	return out, err
}

func getHoursEntry(v *View, q IDQ) (out HoursEntryA, err error) {
	e, err := desk.FindHours(v.State, q.ID)
	if err != nil {
		return out, err
	}
	out.HoursEntry, out.MayConfirm = v.hoursEntry(e), hours.ConfirmersOf(v.State.People).May(v.Me.ID, e.Worker)
	for state := range v.State.Hours.History(e) {
		if out.History = append(out.History, v.hoursEntry(state)); len(out.History) == maxHoursHistory {
			break
		}
	}
	return out, nil
}

func totalHours(v *View, q HoursTotalsQ) (out HoursTotalsA, err error) {
	invalid := reason.New("hours/days")
	last, err := parse.Day(cmp.Or(q.To, v.Today().String()))
	if err != nil {
		return out, parse.Or(err, invalid)
	}
	first, err := parse.Day(cmp.Or(q.From, v.State.YearEnv().Of(bank.DayOf(last)).FirstDay().String()))
	if err != nil {
		return out, parse.Or(err, invalid)
	}
	if first.After(last) {
		return out, invalid
	}
	out = HoursTotalsA{From: first.Format(time.DateOnly), To: last.Format(time.DateOnly), Totals: []HoursTotal{}}
	waiting := map[record.ID]int64{}
	for e := range v.State.Hours.Unconfirmed() {
		if bank.DayOf(first) <= e.Day && e.Day <= bank.DayOf(last) && v.State.Hours.PurposeOf(e).Kind == hours.Work {
			waiting[e.Worker] += e.Minutes
		}
	}
	from, until := bank.DayOf(first).Time(), (bank.DayOf(last) + 1).Time()
	for id := range v.State.People.Members.All() {
		if confirmed := v.State.Hours.Worked(id, from, until, math.MaxUint64); confirmed+waiting[id] > 0 {
			out.Totals = append(out.Totals, HoursTotal{v.who(id), worked(confirmed), worked(waiting[id])})
		}
	}
	slices.SortStableFunc(out.Totals, func(a, b HoursTotal) int { return compareNames(a.Who, b.Who) })
	return out, nil
}
