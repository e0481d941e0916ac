package payroll

import (
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/period"
	"coop/crdt/rules/wage"
	"coop/crdt/rules/year"
	"coop/node/view"
)

// newBackPay returns the back pay for a new slip. Only the month of the latest list and the next one get any, so that
// no two drafts have it.
func (l PayList) newBackPay(worker record.ID) int64 {
	if n := len(l.listed); n == 0 || l.Month() < l.listed[n-1] || l.Month() > l.listed[n-1]+1 {
		return 0
	}
	return l.back()[worker]
}

// dueBackPay returns the back pay that a waiting slip should state. It believes only what is booked already.
func (l PayList) dueBackPay(slip wage.Slip) int64 {
	booked, _ := l.state.Wages.Booked.Get(l.ID())
	if was, _ := booked.SlipOf(slip.Worker); was.Back == slip.Back {
		return slip.Back
	}
	return l.back()[slip.Worker]
}

// misstates reports whether the rates give other parts than a waiting slip states for its work w. A false part would
// pass as back pay, now or on the next list.
func (l PayList) misstates(slip wage.Slip, w Work) bool {
	if l.Record == (record.ID{}) {
		return false
	}
	booked, _ := l.state.Wages.Booked.Get(l.ID())
	was, isBooked := booked.SlipOf(slip.Worker)
	explained := w.unrated || ratedPay(slip) == w.Earned-w.Back || (isBooked && ratedPay(slip) == ratedPay(was))
	return !explained || slip.Back != l.dueBackPay(slip)
}

// backPay returns by worker how much more today's rates give for all other lists than was entered. Once that is paid,
// every hour stands at today's rate for its day, so its correction can take that rate too.
func (l PayList) backPay() map[record.ID]int64 { return l.backPayThrough(bank.MaxDay) }

// backPayThrough is [PayList.backPay] for the lists up to a day. Later lists have paid those first.
func (l PayList) backPayThrough(last bank.Day) map[record.ID]int64 {
	due := map[record.ID]int64{}
	for _, m := range l.listed {
		other := l
		other.List, _ = l.state.Wages.Latest(wage.ListID(m))
		if other.Unit != l.Unit || m == l.Month() {
			continue
		}
		backdated := other.Day <= last && l.hasBackdatedRate(m)
		for _, slip := range other.Slips {
			due[slip.Worker] -= slip.Back
			if !backdated {
				continue
			}
			if w := other.ownWork(slip.Worker); !w.unrated {
				due[slip.Worker] += w.Earned - ratedPay(slip)
			}
		}
	}
	return due
}

// ratedPay returns what the rates gave for a slip's own work when it was entered.
func ratedPay(slip wage.Slip) int64 { return slip.Gross - slip.Back - slip.Extra }

// hasBackdatedRate reports whether a rate for a month may have been decided after its list was entered.
func (l PayList) hasBackdatedRate(m period.Month) bool {
	first, last := view.DaysOf(m)
	for _, r := range l.state.Wages.Rates.All() {
		if r.From <= last && view.DayAt(r.Time)+1 >= first { // a day more for time zones
			return true
		}
	}
	return false
}

// enteredSlip returns a worker's slip in l or else in the booked version. A draft has none.
func (l PayList) enteredSlip(worker record.ID) (wage.Slip, bool) {
	if slip, ok := l.SlipOf(worker); ok && l.Record != (record.ID{}) {
		return slip, true
	}
	booked, _ := l.state.Wages.Booked.Get(l.ID())
	return booked.SlipOf(worker)
}

// Itemize fills in the parts of a slip's gross pay. A correction counts as a supplement, unless it matches a change of
// the rates. Pay for hours without a rate counts towards one that is decided later.
func (l PayList) Itemize(slip wage.Slip) wage.Slip {
	w := l.WorkOf(slip.Worker)
	slip.Back, slip.Extra = w.Back, slip.Gross-w.Earned
	was, ok := l.enteredSlip(slip.Worker)
	if w.unrated {
		slip.Extra = 0
	} else if ok && slip.Extra != 0 && slip.Extra != was.Extra {
		slip.Extra = was.Extra + slip.Gross - was.Gross
	}
	return slip
}

// typedBefore returns an earlier month whose hours w adds to or reduces, if its gross pay was typed with a difference
// in the same direction. That may have settled them already. extra is that difference, or 0.
func (l PayList) typedBefore(worker record.ID, w Work) (m period.Month, extra int64) {
	for _, item := range w.Items {
		if m = year.MonthOf(item.Day); m < l.Month() {
			earlier, _ := l.state.Wages.Latest(wage.ListID(m))
			if slip, _ := earlier.SlipOf(worker); slip.Extra != 0 && (slip.Extra < 0) == (item.Minutes < 0) {
				return m, slip.Extra
			}
		}
	}
	return m, 0
}
