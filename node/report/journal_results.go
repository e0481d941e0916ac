package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"coop/crdt/rules/bank"
	"coop/crdt/rules/period"
	"coop/crdt/rules/year"
)

// surplusAccount balances the postings of a [monthResult].
const surplusAccount = "surplus"

// monthResult is a month's confirmed income and spending in one unit, with an accountant's signs.
type monthResult struct {
	first    bank.Day
	postings []posting
}

// monthResults returns the income statement by unit and month. The ledger's own accounts cannot give one, because they
// have neither categories nor accounting days.
func (e Export) monthResults() (all []monthResult) {
	for _, unit := range e.State.People.Units {
		b, sums := BooksOf(e.State.Committed, unit.Code), map[period.Month]map[string]int64{}
		b.visitResults(AllYears(), func(m period.Month, p Posting) {
			if sums[m] == nil {
				sums[m] = map[string]int64{}
			}
			c, _ := b.acts.Categories.Get(p.Category)
			sums[m][hledgerSections[p.Section].parent+":"+hledgerWords(cmp.Or(c.Name, string(p.Origin)))] += p.Debit
			sums[m][surplusAccount] -= p.Debit
		})
		for _, m := range slices.Sorted(maps.Keys(sums)) {
			r := monthResult{first: bank.DayOf(timeOf(m.Start().UnixMilli()))}
			for _, name := range slices.Sorted(maps.Keys(sums[m])) {
				r.postings = append(r.postings, posting{account: name, amount: sums[m][name], unit: unit})
			}
			all = append(all, r)
		}
	}
	return all
}

// visitResults calls visit with postings that add up to each month's income and spending. It reads no payment.
func (b Books) visitResults(during year.Year, visit func(period.Month, Posting)) {
	visitAll := func(m period.Month, postings []Posting) {
		for _, p := range postings {
			if p.Section.inSurplus() {
				visit(m, p)
			}
		}
	}
	for f, total := range b.acts.Years.Flows(b.unit, during.First, during.Until) {
		sides := b.postings(f, total.Amount)
		visitAll(f.Month, sides[:])
	}
	for e := range b.datedEntries(during) {
		visitAll(year.MonthOf(e.Counts), e.Postings)
	}
}

// results writes virtual postings, which leave the ledger's accounts as they are. Each carries its month, so that the
// transactions can follow the payments and still be in the order of their dates.
func (d hledger) results(on bank.Day, all []monthResult) {
	declared := map[string]bool{}
	for _, r := range all {
		for _, p := range r.postings {
			if !declared[p.account] {
				declared[p.account] = true
				fmt.Fprintf(d.w, "\naccount %s\n", p.account)
			}
		}
		fmt.Fprintf(d.w, "\n%s * income and spending of %s\n", on, r.first.Time().Format("2006-01"))
		for _, p := range r.postings {
			fmt.Fprintf(d.w, "    [%s]  %s %s  ; date:%s\n", p.account, p.decimal(), d.commodity(p.unit), r.first)
		}
	}
}
