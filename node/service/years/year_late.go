package years

import (
	"math"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/year"
	"coop/node/service/accounts"
	"coop/node/service/debts"
	"coop/node/view"
)

// LateWarning returns a warning if something that is booked for a day would count in a later year.
func LateWarning(v *view.View, day bank.Day) *reason.Reason {
	if years, open := v.State.YearEnv(), v.AfterAudits(); day < open {
		return reason.New("year/counts-later", years.Of(day).Name(), years.Of(open).Name())
	}
	return nil
}

// PostedLate returns a warning if the rules have posted something for a recent act in a later year than its own.
func PostedLate(v *view.View, act record.ID) *reason.Reason {
	const maxScan = 32
	ref, held := v.Coop.History().Find(act)
	if !held {
		return nil
	}
	years, signed := v.State.YearEnv(), v.Coop.History().At(ref).Time
	for p := range view.FirstOf(v.State.Ledger.Latest(math.MaxUint64), maxScan) {
		if p.Time == signed && v.State.Ledger.Labels.Has(p.ID) && years.DateOf(p).Late() {
			date := years.DateOf(p)
			return reason.New("year/counts-later", years.Of(date.Day).Name(), years.Of(date.Counts).Name())
		}
	}
	return nil
}

// ChangesLate returns a warning if changes to an invoice count in a later year than that of its day.
func ChangesLate(v *view.View, cause record.ID, day bank.Day) *reason.Reason {
	years := v.State.YearEnv()
	if counts := v.State.Years.DeferredTo(cause); counts > max(day, v.AfterAudits()) {
		return reason.New("year/counts-later", years.Of(day).Name(), years.Of(counts).Name())
	}
	return LateWarning(v, day)
}

// CountedInClosedYear reports whether a line that may have paid u should stay as it is. Either its year is final, or u
// came after that year's audit, so joining them would move the amount into the next year.
func CountedInClosedYear(v *view.View, u debts.Unpaid, k bank.Key) bool {
	s, years := v.State, v.State.YearEnv()
	y := years.Of(k.Day)
	if status := years.Status(y); status != year.Audited {
		return status == year.Final
	}
	if u.Day > y.LastDay() || len(s.Bank.PurposeOf(k).Split) == 0 || (u.Kind != "invoice" && u.Kind != "claim") {
		return false
	}
	for _, p := range s.Ledger.Statement(ledger.AccountKey{Unit: u.Unit, Owner: u.Party}, 0) {
		if p.For == u.ID {
			return years.DateOf(p).Counts > y.LastDay()
		}
	}
	return y.LastDay() < v.Today() // it awaits approval
}

// ReopensYear warns if correcting a bank entry cancels an audit.
func ReopensYear(v *view.View, typed string) []*reason.Reason {
	id, _ := accounts.FindEntry(v, typed)
	years := v.State.YearEnv()
	if l, ok := v.State.Bank.LineOf(id); ok && years.Status(years.Of(l.Day)) == year.Audited {
		return []*reason.Reason{reason.New("year/correction-reopens", years.Of(l.Day).Name())}
	}
	return nil
}
