package home

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/wage"
	"coop/node/desk"
	"coop/ui/api"
)

// workSummary takes the place of the balance on a worker's Home.
type workSummary struct {
	Hours   string // recorded in this month
	Waiting string // the part that is not confirmed, or ""
	Wage    *latestWage
}

// latestWage is the user's row in the latest booked pay list that has one.
type latestWage struct {
	ID        record.ID // of the list
	Net, Unit string
	Confirmed bool
}

// summarizeWork returns nil unless the user is a member of a co-op whose main job is work.
func summarizeWork(v *api.View) *workSummary {
	if v.State.Menus.Choice().Job() != menu.Hours || !v.Me.Full() {
		return nil
	}
	today, minutes := v.Today(), map[hours.Status]int64{}
	for e := range v.State.Hours.Between(v.Me.ID, today-bank.Day(today.Time().Day()-1), today) {
		minutes[e.Status] += e.Minutes
	}
	out := &workSummary{Hours: desk.FormatMinutes(minutes[hours.Confirmed] + minutes[hours.Waiting]), Wage: findWage(v)}
	if minutes[hours.Waiting] > 0 {
		out.Waiting = desk.FormatMinutes(minutes[hours.Waiting])
	}
	return out
}

func findWage(v *api.View) *latestWage {
	for _, month := range v.PayMonths() {
		list, _ := v.State.Wages.Booked.Get(wage.ListID(month))
		if i := slices.IndexFunc(list.Slips, func(s wage.Slip) bool { return s.Worker == v.Me.ID }); i >= 0 {
			committed, _ := v.State.Minuted.Wages.Booked.Get(list.ID())
			unit, _ := v.State.People.Unit(list.Unit)
			return &latestWage{list.ID(), ledger.FormatAmount(list.Slips[i].Net, unit), list.Unit,
				committed.Record == list.Record}
		}
	}
	return nil
}

// hasMoney reports whether any of the user's balances is not zero.
func hasMoney(v *api.View) bool {
	return slices.ContainsFunc(desk.Units(v.State), func(unit string) bool {
		return v.State.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: v.Me.ID}).Balance != 0
	})
}
