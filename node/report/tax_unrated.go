package report

import (
	"cmp"
	"maps"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/bank"
	"coop/crdt/category"
	"coop/crdt/invoice"
	"coop/crdt/record"
	"coop/crdt/year"
)

// Unrated is the income of one category that has no tax rate. Orders and the shop count as [category.Sales].
type Unrated struct {
	category.Part
	Waiting bool // whether an entry that gives it a rate lacks its second signature
}

// incomeWithoutTax sums the income whose entries and invoices state no tax, less the goods whose rates are known.
func (b Books) incomeWithoutTax(during dayRange) map[category.Code]int64 {
	sums := map[category.Code]int64{}
	for e := range b.entries(year.Year{First: year.MonthOf(during.first), Until: year.MonthOf(during.last) + 1}) {
		if !during.Contains(e.Counts) || b.statesTax(e) || isAccrual(e) ||
			b.paid != nil && e.Label == invoice.LabelIssued {
			continue
		}
		for _, p := range e.Postings {
			if p.Origin == Orders || p.Origin == Shop {
				p.Category = category.Sales
			}
			if p.Section == Income {
				sums[cmp.Or(p.Category, category.OtherIncome)] -= p.Debit
			}
		}
	}
	for _, t := range b.goodsTaxes(during, b.paidThrough) {
		sums[category.Sales] -= t.Gross()
	}
	if b.paid != nil {
		b.addPaidWithoutTax(sums, during)
	}
	return sums
}

// addPaidWithoutTax adds what customers paid in some days for invoices that state no tax.
func (b Books) addPaidWithoutTax(sums map[category.Code]int64, during dayRange) {
	all := &b.acts.Invoices
	for v := range all.From(record.ID{}) {
		code := cmp.Or(v.Direct.Category, category.OtherIncome)
		if !v.Direct.Issued || v.Withdrawn || v.Unit != b.unit || len(all.TaxesOf(v)) > 0 || all.DebtOf(v.ID) != v.ID ||
			v.Day < all.Tax().From || b.categoryAccount(code).Section != Income {
			continue
		}
		paid, _ := (*b.paid)(v)
		through := func(last bank.Day) (sum int64) {
			total := v.Direct.Total
			for c := range all.CreditsOf(v.ID) {
				if c.Day <= last {
					total += c.Direct.Total + b.acts.Allowances.Held(c.ID, c.Supplier)
				}
			}
			for day, n := range paid {
				if day <= last {
					sum += n
				}
			}
			return min(max(sum, min(total, 0)), max(total, 0)) // the rest pays other invoices
		}
		sums[code] += through(during.last) - through(during.first-1)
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
	sums, shelved, next := map[category.Code]int64{}, b.shelfRates(), taxed.first
	sumThrough := func(day bank.Day) {
		if days := (dayRange{next, day}); next <= day {
			for code, n := range b.incomeWithoutTax(days) {
				sums[code] += n
			}
			sums[category.Sales] += b.soldByRate(shelved, days, basis)[noRate] -
				b.soldByRate(shelved, days, paidWithoutRate)[noRate]
			next = day + 1
		}
	}
	// An entry has only the tax, so its net amount is a little uncertain. It takes what is left within that margin.
	rounding, latest := map[category.Code]int64{}, map[category.Code]*TaxItem{}
	absorb := func(item *TaxItem) {
		if left := sums[item.income]; magnitude(left) <= rounding[item.income] {
			item.Net, sums[item.income], rounding[item.income] = item.Net+left, 0, 0
		}
	}
	for i := range entered {
		if item := &entered[i]; item.income != "" && taxed.Contains(item.Day) {
			sumThrough(min(taxed.last, bank.DayOf((year.MonthOf(item.Day)+1).Start())-1)) // one pass for each month
			sums[item.income] -= item.Gross()
			rounding[item.income] += arith.Million/item.Rate + 1
			latest[item.income] = item
			absorb(item)
		}
	}
	sumThrough(taxed.last)
	for _, item := range latest {
		absorb(item)
	}
	r.Items = append(r.Items, entered...)
	for _, code := range slices.Sorted(maps.Keys(sums)) {
		waiting := slices.ContainsFunc(slices.Collect(b.acts.Bank.OpenEntries()), func(e bank.Entry) bool {
			tax, other, _ := taxSides(e)
			_, rated := tax.TaxRate()
			return rated && other == code && e.Unit == b.unit && during.Contains(e.Day)
		})
		if sums[code] != 0 {
			r.Unrated = append(r.Unrated, Unrated{category.Part{Category: code, Amount: sums[code]}, waiting})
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
