package report

import (
	"cmp"
	"iter"
	"sync"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
	"coop/crdt/rules/year"
)

// Books are the co-op's own double-entry books in one unit, by accounting day.
//
// A payment in the ledger debits its payer and credits its payee. Where one of them is a fund, the books put what the
// money was for in its place. They also have the treasurers' dated entries, which move no money.
type Books struct {
	acts  *coop.Acts
	years year.Env
	unit  string
	zone  *time.Location // of the days on which sales end, or nil for this computer's
	paid  *PaidByDay     // nil unless tax goes by the day of payment

	suspense ledger.AccountKey
	parts    *suspenseParts

	taxBookings func() []paymentBooking // caches [bookingsWithTax]
}

// BooksOf returns the books of a state. It reads nothing yet.
func BooksOf(a *coop.Acts, unit string) Books {
	suspense := ledger.AccountKey{Unit: unit, Owner: bank.SuspenseID(a.People.Coop)}
	return Books{
		acts: a, years: a.YearEnv(), unit: unit, suspense: suspense, parts: &suspenseParts{},
		taxBookings: sync.OnceValue(func() []paymentBooking { return bookingsWithTax(a) }),
	}
}

// endOfTime is a month after all entries.
const endOfTime period.Month = 10_000 * 12

// AllYears returns a range of months that holds every entry.
func AllYears() year.Year { return year.Year{Until: endOfTime} }

// Posting is one side of an entry, or of a sum of entries.
type Posting struct {
	Account
	Fund  record.ID // whose money it is; zero if the account stands for an owner
	Debit int64     // negative for a credit
	Late  bool      // whether it belongs to an earlier year, which was final
}

// postings returns the debit and the credit for an amount of a flow.
func (b Books) postings(f year.Flow, amount int64) [2]Posting {
	sides := [2]Posting{
		{Account: b.ownerAccount(f.From), Debit: amount, Late: f.Late},
		{Account: b.ownerAccount(f.To), Debit: -amount, Late: f.Late},
	}
	internal := sides[0].Class.isFund() && sides[1].Class.isFund()
	for i, side := range sides {
		switch {
		case !side.Class.isFund():
			continue
		case f.Category != "" && !internal:
			sides[i].Account = b.categoryAccount(f.Category)
		default:
			sides[i].Account = classify(f.Label, internal, (side.Owner == f.To) != f.Refund).merged()
		}
		sides[i].Fund = side.Owner
	}
	return sides
}

// datedEntries iterates over the entries between categories that count in some months.
func (b Books) datedEntries(during year.Year) iter.Seq[Entry] {
	return func(yield func(Entry) bool) {
		for e := range b.acts.Bank.PostedEntries() {
			if e.Unit == b.unit && during.Contains(e.Counts) && !yield(b.datedEntry(e)) {
				return
			}
		}
	}
}

func (b Books) datedEntry(e bank.Entry) Entry {
	date, fund := year.Date{Day: e.Day, Counts: e.Counts}, cmp.Or(b.acts.Bank.FundOf(e.ID), b.acts.People.Coop)
	return Entry{ID: e.ID, Date: date, Amount: e.Amount, Document: e.Document, Postings: []Posting{
		{b.categoryAccount(e.Debit), fund, e.Amount, date.Late()},
		{b.categoryAccount(e.Credit), fund, -e.Amount, date.Late()},
	}}
}

// fundTotals returns postings that add up to those of the funds in some months. It reads no payment.
func (b Books) fundTotals(during year.Year) (all []Posting) {
	for _, sum := range b.sumFlows(during) {
		for _, p := range b.postings(sum.flow, sum.amount) {
			if p.Fund != (record.ID{}) {
				all = append(all, p)
			}
		}
	}
	for e := range b.datedEntries(during) {
		all = append(all, e.Postings...)
	}
	return all
}

// A flowSum is the total of a flow over several months.
type flowSum struct {
	flow   year.Flow // without a month
	amount int64
}

// sumFlows adds up each flow over some months. Most recur every month, and their accounts are slow to look up.
func (b Books) sumFlows(during year.Year) (all []flowSum) {
	position := map[year.Flow]int{}
	for f, total := range b.acts.Years.Flows(b.unit, during.First, during.Until) {
		f.Month = 0
		i, seen := position[f]
		if !seen {
			i = len(all)
			position[f] = i
			all = append(all, flowSum{flow: f})
		}
		all[i].amount += total.Amount
	}
	return all
}

// balances returns the debit balances of the balance sheet before a month. They add up to zero.
//
// A fund's equity is its balance in the ledger, plus the assets that it paid for, less what it borrowed.
func (b Books) balances(until period.Month) map[Account]int64 {
	balances := b.years.Balances(b.unit, until)
	for p := range b.inSuspense() {
		if year.MonthOf(b.years.DateOf(p).Counts) < until {
			b.setApart(balances, p)
		}
	}
	return b.debits(balances, b.fundTotals(year.Year{Until: until}))
}

// debits is like balances, given the ledger's balances at some time and all postings of the funds until then.
func (b Books) debits(balances map[record.ID]int64, postings []Posting) map[Account]int64 {
	all := map[Account]int64{}
	for owner, balance := range balances {
		all[b.ownerAccount(owner)] = -balance
	}
	for _, p := range postings {
		if p.Section == Assets || p.Section == Liabilities {
			all[p.Account] += p.Debit
			all[b.ownerAccount(p.Fund)] -= p.Debit
		}
	}
	return all
}

// Surplus returns a year's income less its spending, before dividends.
func Surplus(a *coop.Acts, unit string, y year.Year) (surplus int64) {
	for _, p := range BooksOf(a, unit).fundTotals(y) {
		if p.Section.inSurplus() {
			surplus -= p.Debit
		}
	}
	return surplus
}
