package year

import "coop/crdt/rules/period"

// Upgrade notes which periods auditors have signed when a co-op adopts [coop/crdt/rules/member.FinancialYears].
func (e Env) Upgrade() {
	for k := range e.Books.Signatures.Down(period.SignatureKey{Period: e.Books.Closed() + 1}) {
		e.Years.signedByLog.Put(k.Period, true)
		break
	}
}

// SignedByLog returns the latest period that an auditor signed before [Env.Upgrade], or 0. Reports on the periods up to
// it must go by position in the log, as they did when it was signed.
func (s *State) SignedByLog() period.PeriodNumber {
	for n := range s.signedByLog.All() {
		return n
	}
	return 0
}
