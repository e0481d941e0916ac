package report

import (
	"math"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/year"
)

// byDay reports whether the report for a span goes by accounting day. Otherwise entries belong to the period in which
// they were confirmed, which is what auditors sign until the co-op has financial years.
func (s Span) byDay(a *coop.Acts) bool {
	return a.People.Has(member.FinancialYears) && s.Last > a.Years.SignedByLog()
}

// months returns the months of a span. The first period has no beginning, and the open one no end.
func (s Span) months(a *coop.Acts) year.Year {
	end := func(n period.PeriodNumber) period.Month {
		if n > a.Books.Closed() {
			return endOfTime
		}
		p, _ := a.Books.Periods.Get(n)
		return p.Until
	}
	return year.Year{First: end(s.First - 1), Until: end(s.Last)}
}

// divider returns a function that gives an account's sums for each period of a span.
func (s Span) divider(a *coop.Acts) func(account) []account {
	if !s.byDay(a) {
		return func(x account) (parts []account) {
			for n := s.First; n <= s.Last; n++ {
				parts = append(parts, x.during(a, n))
			}
			return parts
		}
	}
	cuts := make([]cut, s.Last-s.First+2)
	for i := range cuts {
		cuts[i].time = periodEnd(a, s.First-1+period.PeriodNumber(i))
	}
	return func(x account) []account {
		for i := range cuts {
			n := s.First - 1 + period.PeriodNumber(i)
			f, _ := a.Books.FiguresIn(a.Ledger, n, x.AccountKey)
			cuts[i].entry = f.EndEntry
			if n > a.Books.Closed() {
				cuts[i].entry = math.MaxUint64
			}
		}
		return x.divide(a.Ledger, time.UTC, cuts)
	}
}

// periodEnd returns when a period ends, in Unix milliseconds. Period 0 ends before all entries, and the open one after.
func periodEnd(a *coop.Acts, n period.PeriodNumber) int64 {
	switch p, closed := a.Books.Periods.Get(n); {
	case closed:
		return p.Until.Start().UnixMilli()
	case n == 0:
		return math.MinInt64
	}
	return math.MaxInt64
}

// addBooks fills in the balance sheet, the funds and the debts, from the debit balances at both ends of some time and
// the funds' postings in it.
func (r *Report) addBooks(b Books, opening, closing map[Account]int64, postings []Posting) {
	for x := range opening {
		closing[x] += 0
	}
	totals := map[record.ID][]Posting{}
	for _, p := range postings {
		totals[p.Fund] = append(totals[p.Fund], p)
		closing[b.ownerAccount(p.Fund)] += 0
	}
	for _, p := range b.sorted(closing) {
		if p.Category != "" {
			r.addCategory(p.Account, opening[p.Account], p.Debit)
			continue
		}
		x := account{class: ClassOf(b.acts, p.Owner), opening: -opening[p.Account], closing: -p.Debit}
		x.Owner = p.Owner
		r.addPosition(x)
		r.addDebt(x)
		if x.class == Treasury || (x.class == Funds && (x.opening != 0 || totals[x.Owner] != nil)) {
			f := newFund(x)
			for _, total := range totals[x.Owner] {
				f.add(total.Account, total.Debit)
			}
			r.Funds = append(r.Funds, f)
		}
	}
}
