package report

import (
	"cmp"
	"maps"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/year"
)

// Unrated is the income of one category and fund that has no tax rate. Orders and the shop count as the treasury's
// [category.Sales].
type Unrated struct {
	category.Part
	Fund    record.ID // zero for the treasury
	Waiting bool      // whether an entry that gives it a rate lacks its second signature
}

// incomeKey identifies an [Unrated].
type incomeKey struct {
	code category.Code
	fund record.ID
}

var salesKey = incomeKey{code: category.Sales}

func (k incomeKey) compare(o incomeKey) int {
	return cmp.Or(cmp.Compare(k.code, o.code), k.fund.Compare(o.fund))
}

func (b Books) incomeKey(code category.Code, fund record.ID) incomeKey {
	if fund == b.acts.People.Coop {
		fund = record.ID{}
	}
	return incomeKey{cmp.Or(code, category.OtherIncome), fund}
}

// incomeWithoutTax sums the income whose entries and invoices state no tax, less the goods whose rates are known.
func (b Books) incomeWithoutTax(during dayRange) map[incomeKey]int64 {
	sums := map[incomeKey]int64{}
	for e := range b.fundEntries(during) {
		if b.statesTax(e) || isAccrual(e) || (b.paid != nil && e.Label == invoice.LabelIssued) {
			continue
		}
		for _, p := range e.Postings {
			if p.Origin == Orders || p.Origin == Shop {
				p.Category, p.Fund = category.Sales, record.ID{}
			}
			if p.Section == Income {
				sums[b.incomeKey(p.Category, p.Fund)] -= p.Debit
			}
		}
	}
	for _, t := range b.goodsTaxes(during, b.paidThrough) {
		sums[salesKey] -= t.Gross()
	}
	if b.paid != nil {
		b.addPaidWithoutTax(sums, during)
	}
	return sums
}

// addPaidWithoutTax adds what customers paid in some days for invoices that state no tax.
func (b Books) addPaidWithoutTax(sums map[incomeKey]int64, during dayRange) {
	all := &b.acts.Invoices
	for v := range all.From(record.ID{}) {
		code := cmp.Or(v.Direct.Category, category.OtherIncome)
		if !v.Direct.Issued || v.Unit != b.unit || len(all.TaxesOf(v)) > 0 || all.DebtOf(v.ID) != v.ID ||
			v.Day < all.Tax().From || b.categoryAccount(code).Section != Income {
			continue
		}
		paid, _ := (*b.paid)(v)
		through := func(last bank.Day) int64 {
			total := b.acts.Allowances.Held(v.ID, v.Supplier) - v.Owed() // a change counts once it is approved
			for c := range all.CreditsOf(v.ID) {
				if c.Day <= last {
					total += c.Direct.Total + b.acts.Allowances.Held(c.ID, c.Supplier)
				}
			}
			return within(sumThrough(paid, last), total) // the rest pays other invoices
		}
		sums[b.incomeKey(code, v.Direct.Fund)] += through(during.last) - through(during.first-1)
	}
}

func (b Books) statesTax(e Entry) bool {
	if e.Payment == nil {
		return slices.ContainsFunc(e.Postings, func(p Posting) bool { return p.Category.IsTax() })
	}
	if v, ok := b.acts.Invoices.Invoices.Get(e.Payment.For); ok {
		return len(b.acts.Invoices.TaxesOf(v)) > 0
	}
	booking, _ := b.acts.Bank.Bookings.Get(e.ID)
	return len(invoice.TaxesIn(booking.Split, e.Amount)) > 0
}

// addUnrated adds the entries that give income a rate afterwards, and lists the income that is left without one.
func (b Books) addUnrated(r *Tax, entered []TaxItem, during dayRange, basis saleBasis) {
	taxed := dayRange{max(during.first, b.acts.Invoices.Tax().From), during.last}
	sums := map[incomeKey]int64{}
	shelved := b.shelfRates()
	next := taxed.first
	sumThrough := func(day bank.Day) {
		days := (dayRange{next, day})
		if next <= day {
			for k, n := range b.incomeWithoutTax(days) {
				sums[k] += n
			}
			sums[salesKey] += b.soldByRate(shelved, days, basis)[noRate] -
				b.soldByRate(shelved, days, paidWithoutRate)[noRate]
			next = day + 1
		}
	}
	// An entry has only the tax, so its net amount is a little uncertain. It takes what is left within that margin.
	rounding, latest := map[incomeKey]int64{}, map[incomeKey]*TaxItem{}
	keyOf := func(item *TaxItem) incomeKey { return b.incomeKey(item.income, b.acts.Bank.FundOf(item.ID)) }
	absorb := func(item *TaxItem) {
		if k := keyOf(item); magnitude(sums[k]) <= rounding[k] {
			item.Net, sums[k], rounding[k] = item.Net+sums[k], 0, 0
		}
	}
	for i := range entered {
		if item := &entered[i]; item.income != "" && taxed.Contains(item.Day) {
			sumThrough(min(taxed.last, bank.DayOf((year.MonthOf(item.Day)+1).Start())-1)) // one pass for each month
			k := keyOf(item)
			sums[k], rounding[k], latest[k] = sums[k]-item.Gross(), rounding[k]+arith.Million/item.Rate+1, item
			absorb(item)
		}
	}
	sumThrough(taxed.last)
	for _, item := range latest {
		absorb(item)
	}
	r.Items = append(r.Items, entered...)
	for _, k := range slices.SortedFunc(maps.Keys(sums), incomeKey.compare) {
		waiting := slices.ContainsFunc(slices.Collect(b.acts.Bank.OpenEntries()), func(e bank.Entry) bool {
			tax, other, _ := taxSides(e)
			_, rated := tax.TaxRate()
			return rated && b.incomeKey(other, b.acts.Bank.FundOf(e.ID)) == k && e.Unit == b.unit &&
				during.Contains(e.Day)
		})
		if sums[k] != 0 {
			r.Unrated = append(r.Unrated, Unrated{category.Part{Category: k.code, Amount: sums[k]}, k.fund, waiting})
		}
	}
}

// PartlyRated returns a year's income without a rate, in the categories where entries have given the rest one.
func (b Books) PartlyRated(y year.Year) (sum int64) {
	var r Tax
	during := dayRange{y.FirstDay(), y.LastDay()}
	if entered := b.enteredTax(during); len(entered) > 0 {
		b.addUnrated(&r, entered, during, b.paidThrough)
	}
	for _, u := range r.Unrated {
		if slices.ContainsFunc(r.Items, func(item TaxItem) bool { return item.income == u.Category }) {
			sum += u.Amount
		}
	}
	return sum
}

// isAccrual reports whether an entry only moves an amount to another year, which leaves its tax where it is.
func isAccrual(e Entry) bool {
	return e.Payment == nil && slices.ContainsFunc(e.Postings, func(p Posting) bool {
		return p.Category == "accruals" || p.Category == "prepayments"
	})
}
