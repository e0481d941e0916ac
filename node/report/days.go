package report

import (
	"math"
	"slices"
	"sort"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
	"coop/crdt/rules/year"
)

// Days is a range of days in a time zone. It holds the same entries as the statements for those days.
type Days struct {
	From, Until int64 // the midnights at its ends, in Unix milliseconds; the extremes of int64 leave an end open
	Zone        *time.Location
}

// cut divides an account's entries into earlier and later ones.
type cut struct {
	time int64 // Unix milliseconds

	// entry is the first that was confirmed after the period that ends here had closed. From it on, an entry without a
	// day of its own is a later one whatever its time, because a period can close early.
	entry uint64
}

// divide returns the account's sums between each cut and the next. It reads only the entries near the cuts.
func (x account) divide(l *ledger.State, zone *time.Location, cuts []cut) []account {
	passed := func(at int64, entry uint64, dated bool) int {
		return sort.Search(len(cuts), func(i int) bool { return at < cuts[i].time && (dated || entry < cuts[i].entry) })
	}
	partsOf := func(e ledger.Span) (first, last int) {
		e = e.ByDay(zone)
		someDated, allDated := e.Days.Min <= e.Days.Max, e.Undated.Min > e.Undated.Max
		return passed(e.Earliest, e.First, someDated), passed(e.Latest, e.End-1, allDated)
	}
	isDivided := func(e ledger.Span) bool {
		first, last := partsOf(e)
		return first != last
	}
	parts := slices.Repeat([]account{x}, len(cuts)+1)
	for e := range l.Spans(x.AccountKey, false, isDivided) {
		at, _ := partsOf(e)
		parts[at].add(e)
	}
	balance := foundingBalance(l, x.AccountKey)
	for i, part := range parts {
		parts[i].opening, parts[i].closing = balance, balance+part.closing
		balance = parts[i].closing
	}
	return parts[1:len(cuts)]
}

// add adds entries that follow those of x.
func (x *account) add(e ledger.Span) {
	x.closing, x.spent = x.closing+e.In-e.Out, x.spent+e.Out
	if last := len(x.runs) - 1; last >= 0 && x.runs[last].end == e.First {
		x.runs[last].end = e.End
	} else {
		x.runs = append(x.runs, run{e.First, e.End})
	}
}

// sum returns an account's sums for the days.
func (d Days) sum(l *ledger.State, x account) account {
	return x.divide(l, d.Zone, []cut{{d.From, math.MaxUint64}, {d.Until, math.MaxUint64}})[0]
}

// BuildDays is like [Build] for a range of days. The report has no history.
func BuildDays(a *coop.Acts, unit string, d Days) Report {
	var accounts []account
	opening := map[record.ID]int64{}
	closing := map[record.ID]int64{}
	net := netting(a, unit)
	for x := range accountsIn(a, unit) {
		x = d.sum(a.Ledger, x)
		opening[x.Owner], closing[x.Owner], accounts = x.opening, x.closing, append(accounts, net(x))
	}
	b := BooksOf(a, unit)
	for at, p := range a.Ledger.Between(b.suspense, d.Zone, math.MinInt64, d.Until) {
		b.setApart(closing, p)
		if at < d.From {
			b.setApart(opening, p)
		}
	}
	first, early := b.monthSoFar(d.From, d.Zone)
	last, late := b.monthSoFar(d.Until, d.Zone)
	before := append(b.fundTotals(year.Year{Until: first}), early...)
	during := append(b.fundTotals(year.Year{First: first, Until: last}), late...)
	for _, p := range early {
		p.Debit = -p.Debit
		during = append(during, p)
	}
	r := Report{ByDay: true, Circulation: circulationOf(0, accounts)}
	r.addBooks(b, b.debits(opening, before), b.debits(closing, append(before, during...)), during)
	r.sort(a)
	return r
}

// monthSoFar returns the month of a midnight, and what must be added to the funds' totals of all earlier months to get
// their postings before that midnight. The totals go by UTC, so this can take back a few hours of the month before.
func (b Books) monthSoFar(midnight int64, zone *time.Location) (month period.Month, all []Posting) {
	switch midnight {
	case math.MinInt64:
		return 0, nil
	case math.MaxInt64:
		return endOfTime, nil
	}
	day := bank.DayOf(time.UnixMilli(midnight).In(zone))
	month = year.MonthOf(day)
	for e := range b.datedEntries(year.Year{First: month, Until: month + 1}) {
		if e.Counts < day {
			all = append(all, e.Postings...)
		}
	}
	const anyZone = 24 * 60 * 60 * 1000 // more than a zone's offset, in milliseconds
	from, until := b.earliestIn(month)-anyZone, midnight+anyZone
	for x := range accountsIn(b.acts, b.unit) {
		if !x.class.isFund() {
			continue
		}
		// A payment and its reversal have no postings, but a time zone can put this midnight between them.
		reversed := Posting{Account: Account{Section: Spending, Origin: Corrections}, Fund: x.Owner}
		for at, p := range b.acts.Ledger.Between(x.AccountKey, zone, from, until) {
			sign := int64(1)
			if wanted, totalled := at < midnight, year.MonthOf(b.years.DateOf(p).Counts) < month; wanted == totalled {
				continue
			} else if totalled {
				sign = -1
			}
			switch postings := b.fundPostings(x.Owner, p, sign); {
			case postings != nil:
				all = append(all, postings...)
			case p.From == x.Owner:
				reversed.Debit += sign * p.Amount
			default:
				reversed.Debit -= sign * p.Amount
			}
		}
		if reversed.Debit != 0 {
			all = append(all, reversed)
		}
	}
	return month, all
}

// earliestIn returns the earliest time of a payment that counts in a month or later, in Unix milliseconds. It is before
// that month if a period closed early.
func (b Books) earliestIn(month period.Month) int64 {
	earliest := month.Start().UnixMilli()
	for _, p := range b.acts.Books.Periods.Down(b.acts.Books.Closed()) {
		if p.Until < month {
			break
		}
		earliest = min(earliest, p.Time)
	}
	return earliest
}

// fundPostings returns one fund's side of a payment, multiplied by sign.
func (b Books) fundPostings(fund record.ID, p ledger.Payment, sign int64) (all []Posting) {
	for flow, amount := range b.years.FlowsOf(p) {
		for _, side := range b.postings(flow, sign*amount) {
			if side.Fund == fund {
				all = append(all, side)
			}
		}
	}
	return all
}
