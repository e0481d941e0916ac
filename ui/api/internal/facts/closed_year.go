package facts

import (
	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/year"
	"coop/node/desk"
)

// CountedInClosedYear reports whether a line that may have paid u should stay as it is. Either its year is final, or u
// came after that year's audit, so joining them would move the amount into the next year.
func CountedInClosedYear(v *desk.View, u desk.Unpaid, k bank.Key) bool {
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
func ReopensYear(v *desk.View, typed string) []*reason.Reason {
	id, _ := v.FindEntry(typed)
	years := v.State.YearEnv()
	if l, ok := v.State.Bank.LineOf(id); ok && years.Status(years.Of(l.Day)) == year.Audited {
		return []*reason.Reason{reason.New("year/correction-reopens", years.Of(l.Day).Name())}
	}
	return nil
}
