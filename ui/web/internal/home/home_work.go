package home

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/wage"
	"coop/node/service/payroll"
	"coop/node/service/work"
	"coop/node/view"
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
func summarizeWork(pr *api.Presenter) *workSummary {
	if pr.State.Menus.Choice().Job() != menu.Hours || !pr.Me.Full() {
		return nil
	}
	today, minutes := pr.Today(), map[hours.Status]int64{}
	for e := range pr.State.Hours.Between(pr.Me.ID, today-bank.Day(today.Time().Day()-1), today) {
		minutes[e.Status] += e.Minutes
	}
	out := &workSummary{
		Hours: work.FormatMinutes(minutes[hours.Confirmed] + minutes[hours.Waiting]), Wage: findWage(pr),
	}
	if minutes[hours.Waiting] > 0 {
		out.Waiting = work.FormatMinutes(minutes[hours.Waiting])
	}
	return out
}

func findWage(pr *api.Presenter) *latestWage {
	for _, month := range payroll.PayMonths(pr.View) {
		list, _ := pr.State.Wages.Booked.Get(wage.ListID(month))
		if i := slices.IndexFunc(list.Slips, func(s wage.Slip) bool { return s.Worker == pr.Me.ID }); i >= 0 {
			committed, _ := pr.State.Committed.Wages.Booked.Get(list.ID())
			unit, _ := pr.State.People.Unit(list.Unit)
			return &latestWage{list.ID(), ledger.FormatAmount(list.Slips[i].Net, unit), list.Unit,
				committed.Record == list.Record}
		}
	}
	return nil
}

// hasMoney reports whether any of the user's balances is not zero.
func hasMoney(pr *api.Presenter) bool {
	return slices.ContainsFunc(view.Units(pr.State), func(unit string) bool {
		return pr.State.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: pr.Me.ID}).Balance != 0
	})
}
