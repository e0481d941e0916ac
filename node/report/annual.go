package report

import (
	"cmp"
	"maps"
	"slices"

	"coop/crdt/rules/year"
)

// Figure is a number in the [Annual] accounts, with the sign that its section shows. It is the sum of its parts, if it
// has any, and otherwise of its opening balance and its [Books.EntriesOf].
type Figure struct {
	Account          // for a sum, only the fields that its parts share
	Amount, Previous int64
	Parts            []Figure
}

// The sections of the two figures that take their entries from both [Income] and [Spending].
const (
	Result     Section = "surplus"
	LateResult Section = "earlier-years"
)

// IsBalance reports whether f is in the balance sheet. It then opens with the previous year's amount.
func (f Figure) IsBalance() bool {
	return f.Section == Assets || f.Section == Liabilities || f.Section == Equity
}

// Annual holds a financial year's balance sheet and income statement, beside those of the year before.
type Annual struct {
	Assets, Liabilities, Equity Figure // on the last day; the equity includes the surplus
	Income, Spending, Moved     Figure
	Surplus                     Figure
	Late                        Figure // the part of the surplus that belongs to earlier years
}

// Annual returns the accounts of a financial year.
func (b Books) Annual(y year.Year) Annual {
	amounts := [2]map[Account]int64{b.balances(y.Until), b.balances(y.First)}
	for i, during := range []year.Year{y, b.years.Before(y)} {
		for _, p := range b.fundTotals(during) {
			for _, x := range []Account{p.Account, {Section: Result}, {Section: LateResult}} {
				if f := (Figure{Account: x}); !f.IsBalance() && f.includes(p) {
					amounts[i][x] += p.Debit
				}
			}
		}
	}
	lines, used := figures{}, maps.Clone(amounts[0])
	maps.Copy(used, amounts[1])
	for x := range used {
		lines.add(x, amounts[0][x], amounts[1][x])
	}
	return Annual{
		b.section(Assets, lines), b.section(Liabilities, lines), b.section(Equity, lines),
		b.section(Income, lines), b.section(Spending, lines), b.section(Moved, lines),
		*lines.of(Account{Section: Result}), *lines.of(Account{Section: LateResult}),
	}
}

// figures collects the lines of the annual accounts.
type figures map[Account]*Figure

func (all figures) of(x Account) *Figure {
	if all[x] == nil {
		all[x] = &Figure{Account: x}
	}
	return all[x]
}

// add adds an account's debits in the two years. Debts and credits of people and suppliers are not offset: each class
// has a line on both sides, whose parts are the owners who end the year on that side.
func (all figures) add(x Account, now, before int64) {
	in := func(s Section) Figure {
		return Figure{Account: x.in(s), Amount: s.shown(now), Previous: s.shown(before)}
	}
	if x.Section != "" {
		*all.of(x) = in(x.Section)
		return
	}
	for _, part := range []Figure{in(Assets), in(Liabilities)} {
		line := all.of(Account{Section: part.Section, Class: x.Class})
		line.Previous += max(part.Previous, 0)
		if part.Amount > 0 {
			line.Amount, line.Parts = line.Amount+part.Amount, append(line.Parts, part)
		}
	}
}

// section sorts and adds up the lines of a section. It leaves out those that are zero in both years.
func (b Books) section(s Section, lines figures) Figure {
	sum := Figure{Account: Account{Section: s}}
	for _, f := range lines {
		if f.Section == s && (f.Amount != 0 || f.Previous != 0) {
			slices.SortFunc(f.Parts, func(x, y Figure) int {
				return cmp.Or(cmp.Compare(y.Amount, x.Amount), x.Owner.Compare(y.Owner))
			})
			sum.Amount, sum.Previous, sum.Parts = sum.Amount+f.Amount, sum.Previous+f.Previous, append(sum.Parts, *f)
		}
	}
	slices.SortFunc(sum.Parts, func(x, y Figure) int { return b.compareAccounts(x.Account, y.Account) })
	return sum
}

// Figures returns every figure, including the parts of sums.
func (r Annual) Figures() []Figure {
	all := []Figure{r.Assets, r.Liabilities, r.Equity, r.Income, r.Spending, r.Moved, r.Surplus, r.Late}
	for i := 0; i < len(all); i++ {
		all = append(all, all[i].Parts...)
	}
	return all
}

// IsSum reports whether f is a section or a class of owners, which have parts instead of entries.
func (f Figure) IsSum() bool {
	return f.Account == Account{Section: f.Section, Class: f.Class} && f.Section != Result && f.Section != LateResult
}

// includes reports whether a posting counts towards f, which must not be a sum.
func (f Figure) includes(p Posting) bool {
	switch {
	case f.Section == Result:
		return p.Section.inSurplus()
	case f.Section == LateResult:
		return p.Section.inSurplus() && p.Late
	case f.Class.isFund():
		return p.Fund == f.Owner && (p.Section.inSurplus() || p.Section == Moved)
	case f.Class != "":
		return p.Owner == f.Owner
	}
	return p.Account == f.Account
}

// Change returns what an entry adds to f.
func (f Figure) Change(e Entry) (sum int64) {
	for _, p := range e.Postings {
		if f.includes(p) {
			sum += f.Section.shown(p.Debit)
		}
	}
	return sum
}
