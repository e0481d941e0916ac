package ordersapi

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
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

// maxHoursHistory is how many states of an entry a response has.
const maxHoursHistory = 50

type (
	// HoursEntry is the time that one member worked on one day.
	HoursEntry struct {
		ID  record.ID `json:"id"`
		Who api.Who   `json:"who"`
		Day string    `json:"day"` // YYYY-MM-DD
		api.Worked
		Note      string    `json:"note,omitempty"`
		Shift     *api.Item `json:"shift,omitempty"`
		Status    string    `json:"status"`           // waiting, confirmed, declined or withdrawn
		Version   uint32    `json:"version"`          // how often it was corrected
		By        api.Who   `json:"by"`               // who gave it that status
		Answer    string    `json:"answer,omitempty"` // their reason
		Time      time.Time `json:"time"`
		Committed bool      `json:"minuted"` // whether that is committed

		Client *api.Item  `json:"client,omitempty"`
		Job    *api.Item  `json:"job,omitempty"`
		Kind   string     `json:"kind,omitempty"` // travel, leave, sick, absence if that is private, or empty for work
		Twin   *record.ID `json:"twin,omitempty"` // another entry of that day that may be for the same work

		BilledAs string `json:"billed_as,omitempty"` // the client's price, if it is not their hourly rate

		VisitCancelled bool `json:"visit_cancelled,omitempty"` // whether it is for a visit that was cancelled

		// why this device cannot open the private note of an absence, although the user is one of its readers
		Unreadable *api.Localized `json:"unreadable,omitempty"`
	}

	// HoursRequest selects entries of hours worked.
	HoursRequest struct {
		Who       string `json:"who,omitempty"`        // a name or an ID prefix; empty for everyone
		ToConfirm bool   `json:"to_confirm,omitempty"` // only the waiting ones that the user may confirm
		Search    string `json:"search,omitempty"`     // text in the note
		Client    string `json:"client,omitempty"`     // a name or an ID prefix
		Month     string `json:"month,omitempty"`      // YYYY-MM; only its waiting and confirmed entries
		api.Page
	}

	// HoursResponse is a page of entries, the one added last first.
	HoursResponse struct {
		Entries []HoursEntry `json:"entries"`
		Next    string       `json:"next,omitempty"`
	}

	// HoursEntryResponse is an entry in full.
	HoursEntryResponse struct {
		HoursEntry
		History    []HoursEntry `json:"history"`     // its latest 50 states, from the current one back
		MayConfirm bool         `json:"may_confirm"` // whether the user may confirm, decline and correct it
	}

	// HoursTotalsRequest selects days.
	HoursTotalsRequest struct {
		From string `json:"from,omitempty"` // a date; defaults to the start of the last day's financial year
		To   string `json:"to,omitempty"`   // the last day; defaults to today
	}

	// HoursTotalsResponse has the totals of the people who worked on those days, by name.
	HoursTotalsResponse struct {
		From   string       `json:"from"`
		To     string       `json:"to"`
		Totals []HoursTotal `json:"totals"`
	}

	// HoursTotal is the sum of one person's entries for work.
	HoursTotal struct {
		Who       api.Who    `json:"who"`
		Confirmed api.Worked `json:"confirmed"`
		Waiting   api.Worked `json:"waiting"`
	}
)

// presentHoursEntry converts an entry, with the private notes that the user can read.
func presentHoursEntry(pr *api.Presenter, e hours.Entry) HoursEntry {
	out := presentPublicHours(pr, e)
	note, answer, closed := work.AbsenceNotes(pr.View, e)
	out.Note = cmp.Or(note, out.Note)
	out.Answer = cmp.Or(answer, out.Answer)
	if closed != nil {
		out.Unreadable = pr.Localize(reason.Of(closed))
	}
	return out
}

// presentPublicHours converts an entry without opening a sealed text.
func presentPublicHours(pr *api.Presenter, e hours.Entry) HoursEntry {
	committed, ok := pr.State.Committed.Hours.Entries.Get(e.ID)
	p := pr.State.Hours.PurposeOf(e)
	out := HoursEntry{
		ID: e.ID, Who: pr.Who(e.Worker), Day: e.Day.String(), Worked: api.WorkedOf(e.Minutes), Note: e.Note,
		Shift: pr.Item(e.Slot.Shift), Status: string(e.Status), Version: e.Version, By: pr.Who(e.By), Answer: e.Answer,
		Time: time.UnixMilli(e.Time).UTC(), Committed: ok && committed.Changes >= e.Changes,
		Client: clientItem(pr, p.Client), Kind: string(p.Kind), BilledAs: p.Price,
	}
	if j, ok := pr.State.Clients.Jobs.Get(e.Slot.Shift); ok {
		visit, _ := work.VisitOn(pr.View, j, bank.Day(e.Slot.Number))
		out.Job = out.Shift
		out.Shift = nil
		out.VisitCancelled = visit.Cancelled
	}
	if twin, ok := work.TwinOf(pr.View, e); ok {
		out.Twin = &twin.ID
	}
	if isPrivateAbsence(pr, e) {
		out.Kind = "absence"
		out.Note = ""
		out.Answer = ""
	}
	return out
}

// isPrivateAbsence reports whether e is an absence whose kind and notes the user is not shown.
func isPrivateAbsence(pr *api.Presenter, e hours.Entry) bool {
	return !booksapi.SeesSickness(pr, e.Worker) && pr.State.Hours.PurposeOf(e).Kind.Absent() &&
		!hours.ConfirmersOf(pr.State.People).May(pr.Me.ID, e.Worker)
}

// readableNote returns the note that [presentHoursEntry] gives an entry.
func readableNote(pr *api.Presenter, e hours.Entry) string {
	if e.Note != "" && !isPrivateAbsence(pr, e) {
		return e.Note
	}
	note, _, _ := work.AbsenceNotes(pr.View, e)
	return note
}

// hoursFilter selects the hours of one worker and one client. A zero ID selects all.
type hoursFilter struct{ worker, client record.ID }

func (f hoursFilter) has(worker, client record.ID) bool {
	return cmp.Or(f.worker, worker) == worker && cmp.Or(f.client, client) == client
}

func parseHoursFilter(pr *api.Presenter, worker, client string) (f hoursFilter, err error) {
	if worker != "" {
		m, unknown := view.FindMember(pr.State, worker)
		f.worker, err = m.ID, unknown
	}
	if client != "" {
		c, unknown := work.FindClient(pr.View, client)
		f.client, err = c.ID, cmp.Or(err, unknown)
	}
	return f, err
}

// hoursOfMonth returns a month's waiting and confirmed entries, the one added last first.
func hoursOfMonth(pr *api.Presenter, month string, only hoursFilter) (iter.Seq[hours.Entry], error) {
	first, last, err := daysOfMonth(month)
	var all []hours.Entry
	for r := range pr.State.Hours.During(first, last) {
		if only.has(r.Worker, r.Client) {
			e, _ := pr.State.Hours.Entries.Get(r.ID)
			all = append(all, e)
		}
	}
	slices.SortFunc(all, func(a, b hours.Entry) int { return cmp.Compare(b.Rank, a.Rank) })
	return slices.Values(all), err
}

func listHours(pr *api.Presenter, q HoursRequest) (out HoursResponse, err error) {
	only, err := parseHoursFilter(pr, q.Who, q.Client)
	all, search := pr.State.Hours.Of(only.worker), text.Fold(strings.TrimSpace(q.Search))
	if err == nil && q.Month != "" {
		all, err = hoursOfMonth(pr, q.Month, only)
	} else if q.ToConfirm {
		all = slices.Values(work.HoursToConfirm(pr.View))
	} else if search != "" {
		all = work.HoursThatMayHave(pr.View, search, func(worker record.ID) bool {
			return pr.Sees(worker) && cmp.Or(only.worker, worker) == worker
		})
	} else if last, unknown := work.FindHours(pr.State, q.After); unknown == nil {
		all = pr.State.Hours.Before(only.worker, last.Rank)
	}
	if err != nil {
		return out, err
	}
	if q.ToConfirm && q.Month != "" {
		confirmers := hours.ConfirmersOf(pr.State.People)
		all = api.Filter(all, func(e hours.Entry) bool {
			return e.Status == hours.Waiting && confirmers.May(pr.Me.ID, e.Worker)
		})
	}
	matching := api.Filter(all, func(e hours.Entry) bool {
		selected := pr.Sees(e.Worker) && only.has(e.Worker, pr.State.Hours.PurposeOf(e).Client)
		return selected && (search == "" || strings.Contains(text.Fold(readableNote(pr, e)), search))
	})
	out.Entries, out.Next, err = api.PageByRank(pr, q.Page, matching, work.FindHours,
		func(e hours.Entry) (int64, record.ID) { return e.Rank, e.ID }, func(e hours.Entry) HoursEntry {
			return presentHoursEntry(pr, e)
		})
	return out, err
}

func getHoursEntry(pr *api.Presenter, q api.IDRequest) (out HoursEntryResponse, err error) {
	e, err := work.FindHours(pr.State, q.ID)
	if err != nil {
		return out, err
	}
	out.HoursEntry = presentHoursEntry(pr, e)
	out.MayConfirm = hours.ConfirmersOf(pr.State.People).May(pr.Me.ID, e.Worker)
	for state := range pr.State.Hours.History(e) {
		if out.History = append(out.History, presentHoursEntry(pr, state)); len(out.History) == maxHoursHistory {
			break
		}
	}
	return out, nil
}

func totalHours(pr *api.Presenter, q HoursTotalsRequest) (out HoursTotalsResponse, err error) {
	invalid := reason.New("hours/days")
	last, err := parse.Day(cmp.Or(q.To, pr.Today().String()))
	if err != nil {
		return out, parse.Or(err, invalid)
	}
	first, err := parse.Day(cmp.Or(q.From, pr.State.YearEnv().Of(bank.DayOf(last)).FirstDay().String()))
	if err != nil {
		return out, parse.Or(err, invalid)
	}
	if first.After(last) {
		return out, invalid
	}
	out = HoursTotalsResponse{From: first.Format(time.DateOnly), To: last.Format(time.DateOnly), Totals: []HoursTotal{}}
	waiting := map[record.ID]int64{}
	for e := range pr.State.Hours.Unconfirmed() {
		if bank.DayOf(first) <= e.Day && e.Day <= bank.DayOf(last) && pr.State.Hours.PurposeOf(e).Kind == hours.Work {
			waiting[e.Worker] += e.Minutes
		}
	}
	from, until := bank.DayOf(first).Time(), (bank.DayOf(last) + 1).Time()
	for id := range pr.State.People.Members.All() {
		if !pr.Sees(id) {
			continue
		}
		if confirmed := pr.State.Hours.Worked(id, from, until, math.MaxUint64); confirmed+waiting[id] > 0 {
			out.Totals = append(out.Totals, HoursTotal{pr.Who(id), api.WorkedOf(confirmed), api.WorkedOf(waiting[id])})
		}
	}
	slices.SortStableFunc(out.Totals, func(a, b HoursTotal) int { return api.CompareNames(a.Who, b.Who) })
	return out, nil
}
