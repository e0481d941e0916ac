package desk

import (
	"math"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
)

// afterAudits returns the day after the audited years that have ended, or 0.
func (d *Desk) afterAudits() bank.Day {
	if open := bank.DayOf(d.State.Years.AuditedUntil(d.State.People).Start()); open <= d.Today() {
		return max(open, 0)
	}
	return 0
}

// LateWarning returns a warning if something that is booked for a day would count in a later year.
func (d *Desk) LateWarning(day bank.Day) *reason.Reason {
	if years, open := d.State.YearEnv(), d.afterAudits(); day < open {
		return reason.New("year/counts-later", years.Of(day).Name(), years.Of(open).Name())
	}
	return nil
}

// PostedLate returns a warning if the rules have posted something for a recent act in a later year than its own.
func (d *Desk) PostedLate(act record.ID) *reason.Reason {
	const maxScan = 32
	ref, held := d.Coop.History().Find(act)
	if !held {
		return nil
	}
	years, signed := d.State.YearEnv(), d.Coop.History().At(ref).Time
	for p := range firstOf(d.State.Ledger.Latest(math.MaxUint64), maxScan) {
		if p.Time == signed && d.State.Ledger.Labels.Has(p.ID) && years.DateOf(p).Late() {
			date := years.DateOf(p)
			return reason.New("year/counts-later", years.Of(date.Day).Name(), years.Of(date.Counts).Name())
		}
	}
	return nil
}

// ChangesLate returns a warning if changes to an invoice count in a later year than that of its day.
func (d *Desk) ChangesLate(cause record.ID, day bank.Day) *reason.Reason {
	years := d.State.YearEnv()
	if counts := d.State.Years.DeferredTo(cause); counts > max(day, d.afterAudits()) {
		return reason.New("year/counts-later", years.Of(day).Name(), years.Of(counts).Name())
	}
	return d.LateWarning(day)
}
