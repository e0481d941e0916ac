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
func MaybePaid(s *coop.State, owed *OwedCache, u Unpaid) (found []bank.Key) {
	if u.Kind == "transfer" || u.Day == 0 {
		return nil
	}
	if u.Kind == "dues" && !owed.hasDuesLines(s) {
		return nil
	}
	pays := paysSupplier(s, owed, u)
	for _, a := range accounts.BankAccounts(s) {
		first := u.Day - maxPaidBefore
		if final := s.Years.FinalThrough(); u.Day > final || (u.Kind != "invoice" && u.Kind != "claim") {
			first = max(first, final+1)
		}
		for k, versions := range s.Bank.Posted.From(bank.Key{Account: a.ID, Day: first, Amount: -ledger.MaxAmount}) {
			if k.Account != a.ID || a.Unit != u.Unit || k.Day > u.Day+maxPaidAfter {
				break
			}
			fits := k.Amount == u.Left || (k.Day >= u.Day && k.Amount < 0 == (u.Left < 0) && pays(k))
			if k.N != 0 && fits && couldPay(s, bank.Line{Key: k, Posted: true, Versions: versions}, u) {
				found = append(found, k)
			}
		}
	}
	distance := func(k bank.Key) bank.Day { return max(k.Day-u.Day, u.Day-k.Day) }
	slices.SortStableFunc(found, func(a, b bank.Key) int { return cmp.Compare(distance(a), distance(b)) })
	return found[:min(len(found), maxSimilarPaid)]
}

// paysSupplier returns a test for lines that may pay a part of a supplier's debt u, or u with its neighbours. Such a
// line has the supplier's name as its description, or the sum of consecutive debts as its amount.
func paysSupplier(s *coop.State, owed *OwedCache, u Unpaid) func(bank.Key) bool {
	if owner, _ := s.Ledger.Owners.Get(u.Party); owner.Kind != ledger.OwnerSupplier {
		return func(bank.Key) bool { return false }
	}
	debts := slices.Clone(owed.In(s, ledger.AccountKey{Unit: u.Unit, Owner: u.Party}))
	debts = slices.DeleteFunc(debts, func(o Owed) bool { return o.Left == 0 })
	sums := map[int64]bool{}
	for first := range slices.IndexFunc(debts, func(o Owed) bool { return -o.Left == u.Left }) + 1 {
		sum, covered := int64(0), false
		for _, o := range debts[first:] {
			sum, covered = sum-o.Left, covered || -o.Left == u.Left
			sums[sum] = sums[sum] || covered
		}
	}
	name := text.Fold(view.NameOf(s, u.Party))
	return func(k bank.Key) bool {
		attached, _ := s.Attached.Get(s.Bank.PurposeOf(k).Document)
		return sums[k.Amount] || strings.HasPrefix(text.Fold(attached.Description)+" ", name+" ")
	}
}

func couldPay(s *coop.State, l bank.Line, u Unpaid) bool {
	other, purpose := l.Versions[0].Other, s.Bank.PurposeOf(l.Key)
	if u.Kind == "dues" && !IsForDues(s, purpose) { // many members owe the same amount
		return false
	}
	v, _ := s.Invoices.Invoices.Get(u.ID)
	if code, _, _ := accounts.SoleCategory(purpose.Split); code == "wages" && cmp.Or(v.Direct.Category, code) != code {
		return false
	}
	counted := s.Ledger.IsFund(s.People, other) || (other == u.Party && len(purpose.Split) > 0)
	return !purpose.ForSale() && !IsChanging(s, l.Key) && (counted || l.Unidentified(bank.SuspenseID(s.People.Coop)))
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
