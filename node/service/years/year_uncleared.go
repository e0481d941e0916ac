package years

import (
	"math"

	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/year"
	"coop/node/service/accounts"
	"coop/node/view"
)

// maxClearingDays is how long before the end of a year a payment is suspected of clearing after it.
const maxClearingDays = 31

// YearUncleared lists the bank accounts whose statement may differ from the books on a year's last day, because only a
// later balance confirms what was entered by hand. The books are right either way, so it keeps no auditor from signing.
func YearUncleared(v *view.View, y year.Year) (all []Gap) {
	s, last := v.State, y.LastDay()
	for _, a := range accounts.BankAccounts(s) {
		if a.Kind != ledger.OwnerBank || a.Reconciled <= last || !s.People.Has(member.BooksInAnyOrder) {
			continue
		}
		if typed := typedSinceAgreed(v, a, last); typed != 0 {
			in := func(n int64) reason.Amount { return reason.Amount{N: n, Unit: a.Unit} }
			held := s.Bank.Held(s.Ledger, a.ID, last)
			what := reason.New("gap/uncleared", a.ID, in(held), in(typed), in(held-typed))
			all = append(all, Gap{Kind: GapReconcile, What: what, About: a.ID})
		}
	}
	return all
}

// typedSinceAgreed sums up the lines that were entered by hand shortly before a day, and that no balance up to that day
// confirms.
func typedSinceAgreed(v *view.View, a accounts.BankAccount, last bank.Day) (sum int64) {
	b, since := &v.State.Bank, last
	for ; since > last-maxClearingDays; since-- {
		if agreed, ok := b.AgreedOn(a.ID, since); ok && agreed == b.Held(v.State.Ledger, a.ID, since) {
			break
		}
	}
	for k := range b.Posted.From(bank.Key{Account: a.ID, Day: since + 1, Amount: math.MinInt64}) {
		if k.Account != a.ID || k.Day > last {
			break
		}
		_, isPart := b.WholeOf(k)
		if _, imported := b.ImportOf(k); !imported && !isPart && k.N != 0 {
			sum += k.Amount
		}
	}
	return sum
}
