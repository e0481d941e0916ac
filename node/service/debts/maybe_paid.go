package debts

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/text"
	"coop/node/service/accounts"
	"coop/node/view"
)

// MaybePaid returns the posted lines that may have paid u before it was entered, nearest first. They are either
// unidentified or count as income or spending, which u then does a second time. They have its amount, or else are no
// older than u and pay its supplier; see [paysSupplier].
//
// A booked job's own invoice has none, because many customers owe the same price.
func MaybePaid(s *coop.State, owed *OwedCache, u Unpaid) (found []bank.Key) {
	if u.Kind == "transfer" || u.Day == 0 || s.Ledger.IsJobAccount(u.Party) {
		return nil
	}
	if u.Kind == "dues" && !owed.hasDuesLines(s) {
		return nil
	}
	pays := paysSupplier(s, owed, u)
	for _, a := range accounts.BankAccounts(s) {
		if a.Unit != u.Unit {
			continue
		}
		first := u.Day - maxPaidBefore
		if final := s.Years.FinalThrough(); u.Day > final || (u.Kind != "invoice" && u.Kind != "claim") {
			first = max(first, final+1)
		}
		for l := range owed.candidates(s, a.ID, first, u.Day+maxPaidAfter) {
			isExact := l.Amount == u.Left
			follows := l.Day >= u.Day && l.Amount < 0 == (u.Left < 0)
			if (isExact || follows) && l.couldPay(s, u) && (isExact || pays(l)) {
				found = append(found, l.Key)
			}
		}
	}
	distance := func(k bank.Key) bank.Day { return max(k.Day-u.Day, u.Day-k.Day) }
	slices.SortStableFunc(found, func(a, b bank.Key) int { return cmp.Compare(distance(a), distance(b)) })
	return found[:min(len(found), maxSimilarPaid)]
}

// paysSupplier returns a test for lines that may pay a part of a supplier's debt u, or u with its neighbours. Such a
// line has the supplier's name as its description, or the sum of consecutive debts as its amount.
func paysSupplier(s *coop.State, owed *OwedCache, u Unpaid) func(*candidate) bool {
	if owner, _ := s.Ledger.Owners.Get(u.Party); owner.Kind != ledger.OwnerSupplier {
		return func(*candidate) bool { return false }
	}
	runs := owed.runsOf(s, ledger.AccountKey{Unit: u.Unit, Owner: u.Party})
	name := text.Fold(view.NameOf(s, u.Party)) + " "
	return func(l *candidate) bool {
		return strings.HasPrefix(l.description, name) || runs.includes(l.Amount, u.Left)
	}
}

func (l *candidate) couldPay(s *coop.State, u Unpaid) bool {
	if u.Kind == "dues" && !IsForDues(s, l.purpose) { // many members owe the same amount
		return false
	}
	if code, _, _ := accounts.SoleCategory(l.purpose.Split); code == "wages" {
		if v, _ := s.Invoices.Invoices.Get(u.ID); cmp.Or(v.Direct.Category, code) != code {
			return false
		}
	}
	return l.anyParty || l.Versions[0].Other == u.Party
}

// IsChanging reports whether a treasurer has signed something else for a posted line.
func IsChanging(s *coop.State, k bank.Key) bool {
	if s.Bank.Reassigning.Has(k) || s.Bank.Divided(k) {
		return true
	}
	for c := range s.Bank.CorrectionsOf(s.Bank.PaymentOf(k)) {
		return c.Open() && c.Status != bank.StatusObjected
	}
	return false
}
