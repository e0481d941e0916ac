package desk

import (
	"math"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
)

// afterAudits returns the day after the audited years that have ended, or 0.
func (v *View) afterAudits() bank.Day {
	if open := bank.DayOf(v.State.Years.AuditedUntil(v.State.People).Start()); open <= v.Today() {
		return max(open, 0)
	}
	return 0
}

// LateWarning returns a warning if something that is booked for a day would count in a later year.
func (v *View) LateWarning(day bank.Day) *reason.Reason {
	if years, open := v.State.YearEnv(), v.afterAudits(); day < open {
		return reason.New("year/counts-later", years.Of(day).Name(), years.Of(open).Name())
	}
	return nil
}

// PostedLate returns a warning if the rules have posted something for a recent act in a later year than its own.
func (v *View) PostedLate(act record.ID) *reason.Reason {
	const maxScan = 32
	ref, held := v.Coop.History().Find(act)
	if !held {
		return nil
	}
	years, signed := v.State.YearEnv(), v.Coop.History().At(ref).Time
	for p := range firstOf(v.State.Ledger.Latest(math.MaxUint64), maxScan) {
		if p.Time == signed && v.State.Ledger.Labels.Has(p.ID) && years.DateOf(p).Late() {
			date := years.DateOf(p)
			return reason.New("year/counts-later", years.Of(date.Day).Name(), years.Of(date.Counts).Name())
		}
	}
	return nil
}

// ChangesLate returns a warning if changes to an invoice count in a later year than that of its day.
func (v *View) ChangesLate(cause record.ID, day bank.Day) *reason.Reason {
	years := v.State.YearEnv()
	if counts := v.State.Years.DeferredTo(cause); counts > max(day, v.afterAudits()) {
		return reason.New("year/counts-later", years.Of(day).Name(), years.Of(counts).Name())
	}
	return v.LateWarning(day)
}
