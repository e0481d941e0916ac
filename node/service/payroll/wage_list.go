package payroll

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"

	"coop/crdt/arith"
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/wage"
	"coop/crdt/rules/year"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/service/debts"
	"coop/node/service/work"
	"coop/node/view"
)

// PayList is the latest version of a month's list or, if Record is zero, its draft.
type PayList struct {
	wage.List

	state  *coop.State
	listed []period.Month                   // the months that have a list, oldest first
	salary bool                             // whether any rate is monthly
	back   func() map[record.ID]int64       // caches [PayList.backPay]
	stays  func() map[record.ID][]work.Stay // caches [work.Stays]

	earlierBack func() map[record.ID]int64 // like back, for the lists up to Before
}

// Work summarizes the hours and earnings on one worker's pay slip.
type Work struct {
	Items                []hours.Item
	Minutes              int64
	Leave, Sick, Earlier int64 // the parts of Minutes that are leave, sickness, and of earlier months
	Earned               int64 // the gross pay by the rates, in minor units
	Back                 int64 // the part of Earned that is back pay; negative after a backdated cut
	unrated              bool  // whether some of the hours have no rate
}

// FindPayList returns the list of a month that has begun, given as YYYY-MM or by the ID of its list.
func FindPayList(v *view.View, typed string) (PayList, error) {
	now := year.MonthOf(v.Today())
	start, ok := parse.Month(typed)
	for _, m := range PayMonths(v) {
		if !ok && parse.MatchesID(wage.ListID(m), typed) {
			return NewPayList(v, m), nil
		}
	}
	if day := bank.DayOf(start); !ok || day < 1 || day > v.Today() {
		return PayList{}, reason.New("wage/month", text.Begin(strings.TrimSpace(typed), 40), view.MonthName(now))
	}
	l := NewPayList(v, year.MonthOf(bank.DayOf(start)))
	if l.Unit == "" {
		return l, reason.New("wage/no-rates")
	}
	return l, nil
}

// NewPayList returns a month's list. A draft is in the unit of the latest rate, and has everyone who has earned
// anything.
func NewPayList(v *view.View, m period.Month) PayList {
	s := v.State
	type listed []period.Month
	l := PayList{state: s, listed: view.Memo(v, func() listed { return listedMonths(s) }), stays: work.LazyStays(v)}
	var latest wage.Rate
	for _, r := range s.Wages.Rates.All() {
		l.salary = l.salary || r.Monthly
		if r.Rank >= latest.Rank {
			latest = r
		}
	}
	l.back = sync.OnceValue(func() map[record.ID]int64 { return l.backPay() })
	l.earlierBack = sync.OnceValue(func() map[record.ID]int64 { return l.backPayThrough(l.Before) })
	if entered, ok := s.Wages.Latest(wage.ListID(m)); ok {
		l.List = entered
		return l
	}
	first, last := view.DaysOf(m)
	l.Day, l.Unit = min(max(v.Today(), first), last), latest.Unit
	l.Before, l.Register = max(s.YearEnv().Of(first).FirstDay()-1, 0), member.Row(s.People.Register.Len())
	for id, worker := range s.People.Members.All() {
		hasAccount := s.Ledger.Owners.Has(wage.AccountID(id))
		if !worker.Full() && !hasAccount && !view.NotEmpty(s.Hours.Of(id)) {
			continue
		}
		staff := worker.Full() || (worker.Gone() && hasAccount && !s.People.Linked(id))
		if w := l.WorkOf(id); w.Earned > 0 && (staff || len(w.Items) > 0 || w.Back > 0) {
			l.Slips = append(l.Slips, l.Deduct(wage.Slip{Worker: id, Gross: w.Earned, Net: w.Earned}))
		}
	}
	return l
}

// Deduct fills in the advance of a slip. A correction keeps the one that was booked.
func (l PayList) Deduct(slip wage.Slip) wage.Slip {
	booked, _ := l.state.Wages.Booked.Get(l.ID())
	if was, ok := booked.SlipOf(slip.Worker); ok {
		slip.Advance = min(was.Advance, slip.Net)
		return slip
	}
	advance := AdvanceOf(l.state, slip.Worker, l.Unit)
	for id, other := range l.state.Wages.Waiting.All() {
		if id != l.ID() && other.Unit == l.Unit {
			booked, _ := l.state.Wages.Booked.Get(id)
			was, _ := booked.SlipOf(slip.Worker)
			is, _ := other.SlipOf(slip.Worker)
			advance -= max(0, is.Advance-was.Advance)
		}
	}
	slip.Advance = debts.Clamp(advance, slip.Net)
	return slip
}

// EarlierCost returns the [wage.Slip.Earlier] of a slip that gains some hours. Contributions follow gross pay.
func (l PayList) EarlierCost(slip wage.Slip, gained []hours.Item) int64 {
	items := slices.DeleteFunc(slices.Concat(l.ownWork(slip.Worker).Items, gained),
		func(item hours.Item) bool { return item.Day > l.Before })
	earned := l.workFor(slip.Worker, items).Earned - l.workFor(slip.Worker, nil).Earned
	if slip.Back != 0 {
		earned += debts.Clamp(l.earlierBack()[slip.Worker], slip.Back)
	}
	earned = min(earned, slip.Gross)
	contributions, _ := arith.MulDiv(slip.Employer, max(earned, 0), slip.Gross, arith.HalfUp)
	return earned + contributions
}

// WorkOf returns the work that a worker's slip has, or would get.
func (l PayList) WorkOf(worker record.ID) Work {
	w := l.ownWork(worker)
	if slip, ok := l.enteredSlip(worker); ok {
		w.Back = slip.Back
	} else {
		w.Back = l.newBackPay(worker)
	}
	w.Earned += w.Back
	return w
}

// ownWork is [PayList.WorkOf] without back pay. It is rounded once, half up.
func (l PayList) ownWork(worker record.ID) Work {
	items, listed := l.state.Wages.HoursOf(l.ID(), worker)
	if !listed {
		items = l.unpaidHours(worker)
	}
	return l.workFor(worker, items)
}

// FurtherWork returns the month's hours that were confirmed since a worker's slip was entered, and what they add to
// its pay. Both are negative if hours were reduced.
func (l PayList) FurtherWork(worker record.ID) Work {
	first, last := view.DaysOf(l.Month())
	had, listed := l.state.Wages.HoursOf(l.ID(), worker)
	items := payableItems(l.state, l.stays, worker, first, last)
	if !listed || len(items) == 0 {
		return Work{}
	}
	was, is := l.workFor(worker, had), l.workFor(worker, slices.Concat(had, items))
	if is.Minutes == was.Minutes || (is.Earned-was.Earned)*int64(cmp.Compare(is.Minutes, was.Minutes)) < 0 {
		return Work{}
	}
	return Work{Items: items, Minutes: is.Minutes - was.Minutes, Earned: is.Earned - was.Earned}
}

// LacksHours reports whether the month has confirmed hours that would add to anyone's pay, and that no list has.
func (l PayList) LacksHours() bool {
	first, last := view.DaysOf(l.Month())
	for id := range l.state.People.Members.All() {
		items := payableItems(l.state, l.stays, id, first, last)
		if len(items) > 0 && l.workFor(id, items).Earned > l.workFor(id, nil).Earned {
			return true
		}
	}
	return false
}

// HasHoursAfter reports whether l pays for hours whose date was since corrected to after a day.
func (l PayList) HasHoursAfter(day bank.Day) bool {
	moved := func(item hours.Item) bool {
		e, _ := l.state.Hours.Entries.Get(item.Entry)
		return e.Day > day
	}
	return slices.ContainsFunc(l.Slips, func(slip wage.Slip) bool {
		w := l.FurtherWork(slip.Worker)
		return w.Earned < 0 && slices.ContainsFunc(w.Items, moved)
	})
}

func (l PayList) workFor(worker record.ID, items []hours.Item) Work {
	w := Work{Items: items}
	first, last := view.DaysOf(l.Month())
	var hourly, monthly int64 // the sums of the rates of all minutes, and of all days
	for _, item := range w.Items {
		e, _ := l.state.Hours.Entries.Get(item.Entry)
		w.count(item, l.state.Hours.PurposeOf(e).Kind, first)
		r, ok := l.rateOn(worker, item.Day)
		w.unrated = w.unrated || !ok
		if ok && !r.Monthly {
			hourly += item.Minutes * r.Amount
		}
	}
	for day := first; day <= last && l.salary; day++ {
		if r, ok := l.rateOn(worker, day); ok && r.Monthly && l.earnsSalary(worker, r, day) {
			monthly += r.Amount
		}
	}
	days := int64(last - first + 1)
	exact, half := hourly*days+monthly*60, 30*days
	if exact < 0 {
		half = -half
	}
	w.Earned = (exact + half) / (60 * days)
	return w
}

// count adds an item's time to the sums of a month that begins on the day first.
func (w *Work) count(item hours.Item, kind hours.Kind, first bank.Day) {
	w.Minutes += item.Minutes
	if item.Day < first {
		w.Earlier += item.Minutes
	}
	switch kind {
	case hours.Leave:
		w.Leave += item.Minutes
	case hours.Sick:
		w.Sick += item.Minutes
	}
}

func (l PayList) rateOn(worker record.ID, day bank.Day) (wage.Rate, bool) {
	r, ok := l.state.Wages.RateOn(l.state.People, worker, day)
	return r, ok && r.Unit == l.Unit
}

// unpaidHours returns the month's hours, and those that earlier lists have missed. An earlier month without a list
// keeps its hours, because it may have been paid outside Coop.
func (l PayList) unpaidHours(worker record.ID) (items []hours.Item) {
	first, last := view.DaysOf(l.Month())
	since := first
	if len(l.listed) > 0 {
		since = min(since, bank.DayOf(l.listed[0].Start()))
	}
	for _, item := range payableItems(l.state, l.stays, worker, since, last) {
		if item.Day < first {
			if _, rated := l.rateOn(worker, item.Day); !rated || !slices.Contains(l.listed, year.MonthOf(item.Day)) {
				continue
			}
		}
		items = append(items, item)
	}
	return items
}

// Version identifies what a user saw of l.
func (l PayList) Version() record.ID {
	if l.Record != (record.ID{}) {
		return l.Record
	}
	return ledger.PartyOf(l.Slips)
}

// Doubts returns what the signers of a draft or a waiting version should check, and the hours that a list lacks.
func (l PayList) Doubts() (all []*reason.Reason) {
	for _, slip := range l.Slips {
		if w := l.FurtherWork(slip.Worker); w.Minutes > 0 {
			all = append(all,
				reason.New("wage/further", slip.Worker, work.FormatMinutes(w.Minutes), view.MonthName(l.Month())))
		}
	}
	if l.Second != (record.ID{}) || (l.Record != (record.ID{}) && len(l.Slips) == 0) {
		return all
	}
	first, last := view.DaysOf(l.Month())
	sum := func(n int64) reason.Amount { return reason.Amount{N: n, Unit: l.Unit} }
	for id := range l.state.People.Members.All() {
		slip, listed := l.SlipOf(id)
		if !listed && l.newBackPay(id) == 0 && len(l.unpaidHours(id)) == 0 {
			continue
		}
		w := l.WorkOf(id)
		if listed && l.misstates(slip, w) {
			all = append(all, reason.New("wage/parts", id))
			w.Earned += l.dueBackPay(slip) - w.Back
		} else if listed && w.Back != 0 {
			all = append(all, reason.New("wage/back-pay", id, sum(w.Back)))
		}
		if m, extra := l.typedBefore(id, w); extra != 0 {
			all = append(all, reason.New("wage/typed-before", id, view.MonthName(m), sum(extra)))
		}
		if slip.Earlier != 0 {
			all = append(all, reason.New("wage/earlier-year", id, sum(slip.Earlier), l.Before.String()))
		}
		if slip.Net > slip.Gross {
			all = append(all, reason.New("wage/refund", id, sum(slip.Net-slip.Gross)))
		}
		if !listed && w.Earned < 0 {
			all = append(all, reason.New("wage/overpaid", id, sum(-w.Earned)))
		} else if w.unrated {
			all = append(all, reason.New("wage/unrated", id))
		} else if w.Earned != slip.Gross {
			all = append(all, reason.New("wage/differs", id, sum(slip.Gross), sum(w.Earned)))
		}
	}
	waiting := 0
	for e := range l.state.Hours.Unconfirmed() {
		if first <= e.Day && e.Day <= last {
			waiting++
		}
	}
	if waiting > 0 {
		all = append(all, reason.New("wage/unconfirmed", waiting))
	}
	return slices.Concat(all, l.waitingAdvances(), l.absorbedAdvances())
}

// listedMonths returns the months with a booked or waiting list, oldest first.
func listedMonths(s *coop.State) []period.Month {
	months := map[period.Month]bool{}
	for debt := range s.Wages.DebtsOf(wage.AccountID(record.ID{})) { // far smaller than the lists
		if m := year.MonthOf(debt.Day); s.Wages.Booked.Has(wage.ListID(m)) {
			months[m] = true
		}
	}
	for _, l := range s.Wages.Waiting.All() {
		months[l.Month()] = true
	}
	return slices.Sorted(maps.Keys(months))
}

// PayMonths returns the months that have a list or, within the last two years, a rate. The newest comes first.
func PayMonths(v *view.View) []period.Month {
	const maxDrafts = 24
	all, now := listedMonths(v.State), year.MonthOf(v.Today())
	for m := max(firstPayMonth(v), now-maxDrafts); m <= now; m++ {
		all = append(all, m)
	}
	slices.Sort(all)
	slices.Reverse(all)
	return slices.Compact(all)
}

// firstPayMonth returns the month of the earliest rate, or the last possible one if there is none.
func firstPayMonth(v *view.View) period.Month {
	first := bank.Day(bank.MaxDay)
	for _, r := range v.State.Wages.Rates.All() {
		first = min(first, r.From)
	}
	return year.MonthOf(first)
}

// MonthsWithoutPay returns the months of a span that have ended, and whose pay is not booked, oldest first.
func MonthsWithoutPay(v *view.View, first, until period.Month) (all []period.Month) {
	wages := &v.State.Wages
	for m := max(first, firstPayMonth(v)); m < min(until, year.MonthOf(v.Today())); m++ {
		if id := wage.ListID(m); wages.Waiting.Has(id) || (!wages.Booked.Has(id) && draftHasSlips(v, m)) {
			all = append(all, m)
		}
	}
	return all
}

// draftHasSlips reports whether anyone has earned pay in a month without a list. That takes the whole draft, and every
// page of a treasurer asks. The answers are therefore kept until the co-op or the day changes.
func draftHasSlips(v *view.View, m period.Month) bool {
	version := [...]any{v.Coop.Changed(), v.Today()}
	answers := view.Derive(v, "drafts with slips", version, func() map[period.Month]bool {
		return map[period.Month]bool{}
	})
	if _, known := answers[m]; !known {
		answers[m] = len(NewPayList(v, m).Slips) > 0
	}
	return answers[m]
}
