package report

import (
	"cmp"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
)

// maxMatchedParts bounds the search of [partsTaxedAt].
const maxMatchedParts = 12

func isTaxPart(p category.Part) bool { return p.Category.IsTax() }

func magnitude(n int64) int64 { return max(n, -n) }

// within returns the number between zero and limit that is nearest to n.
func within(n, limit int64) int64 { return min(max(n, min(limit, 0)), max(limit, 0)) }

// addSplit adds the tax that a split states, as debits if sign is 1. A split has one sum of tax for each rate, so the
// parts that bear it are found by their amounts. If none fit, all of it goes with the largest part.
func (b Books) addSplit(r *Tax, item TaxItem, split category.Split, total, sign int64) {
	taxes, rest := invoice.TaxesIn(split, total), slices.DeleteFunc(slices.Clone(split), isTaxPart)
	if len(taxes) == 0 || len(rest) == 0 {
		return
	}
	var matched Tax
	for _, t := range taxes {
		if t.Rate == 0 {
			continue
		}
		var taxed category.Split
		if taxed, rest = partsTaxedAt(rest, t); len(taxed) == 0 {
			b.addToLargest(r, item, slices.DeleteFunc(slices.Clone(split), isTaxPart), taxes, sign)
			return
		}
		for i, p := range taxed {
			tax := t.Tax
			if i < len(taxed)-1 {
				tax = taxOn(p.Amount, t.Rate)
			}
			t.Tax -= tax
			b.addBeside(&matched, item, p.Category, invoice.Taxed{Rate: t.Rate, Net: p.Amount, Tax: tax}, sign)
		}
	}
	r.Items = append(r.Items, matched.Items...)
	b.addUntaxed(r, item, rest, sign)
}

// addToLargest gives all tax to the largest part. If that is enough to bear it, the others keep their own side.
func (b Books) addToLargest(r *Tax, item TaxItem, parts category.Split, taxes []invoice.Taxed, sign int64) {
	slices.SortStableFunc(parts, func(x, y category.Part) int {
		return cmp.Compare(magnitude(y.Amount), magnitude(x.Amount))
	})
	rated := slices.DeleteFunc(slices.Clone(taxes), func(t invoice.Taxed) bool { return t.Rate == 0 })
	for _, t := range rated {
		parts[0].Amount -= t.Net
	}
	if len(parts) > 1 && parts[0].Amount >= 0 {
		taxes = rated
		b.addUntaxed(r, item, parts, sign)
	}
	for _, t := range taxes {
		b.addBeside(r, item, parts[0].Category, t, sign)
	}
}

func (b Books) addUntaxed(r *Tax, item TaxItem, parts category.Split, sign int64) {
	for _, p := range parts {
		if b.categoryAccount(p.Category).Section.inSurplus() { // an untaxed deposit or loan is no sale
			b.addBeside(r, item, p.Category, invoice.Taxed{Net: p.Amount}, sign)
		}
	}
}

func taxOn(net, rate int64) int64 {
	n, _ := arith.MulDiv(magnitude(net), rate, arith.Million, arith.HalfUp)
	return n * int64(cmp.Compare(net, 0))
}

// partsTaxedAt returns parts whose sum bears the tax t, and the others. It tries all of them together first.
func partsTaxedAt(parts category.Split, t invoice.Taxed) (taxed, rest category.Split) {
	for omitted := range 1 << min(len(parts), maxMatchedParts) {
		var net int64
		taxed, rest = taxed[:0], rest[:0]
		for i, p := range parts {
			if omitted>>(len(parts)-1-i)&1 == 0 {
				taxed, net = append(taxed, p), net+p.Amount
			} else {
				rest = append(rest, p)
			}
		}
		if magnitude(taxOn(net, t.Rate)-t.Tax) <= 1 {
			return taxed, rest
		}
	}
	return nil, parts
}

// addBeside adds tax that was booked beside a category, as a debit if sign is 1. With income it is on a sale, and with
// spending on a purchase. With any other category, money that goes out is a purchase and money that comes in a sale.
func (b Books) addBeside(r *Tax, item TaxItem, beside category.Code, t invoice.Taxed, sign int64) {
	section := b.categoryAccount(beside).Section
	if section == Income {
		item.income = beside
	} else if section == Spending {
		item.spending = beside
	} else {
		item.held = beside
	}
	if item.Purchase = section == Spending || (section != Income && sign*t.Net > 0); !item.Purchase {
		sign = -sign
	}
	r.add(item, []invoice.Taxed{t}, sign)
}

// maxRefundDays is how long after a payment for an asset or a liability its opposite is a refund.
const maxRefundDays = 184

// pairRefunds sorts items by day, and moves each refund to the side of the item that it takes back.
func pairRefunds(items []TaxItem) {
	slices.SortStableFunc(items, byDay)
	var open []TaxItem // with what is not yet taken back
	for i := range items {
		item := &items[i]
		if item.held == "" {
			continue
		}
		open = slices.DeleteFunc(open, func(o TaxItem) bool { return o.Day < item.Day-maxRefundDays })
		opposes := func(o TaxItem) bool {
			return o.held == item.held && o.Rate == item.Rate && o.Purchase != item.Purchase
		}
		whole := slices.IndexFunc(open, func(o TaxItem) bool { return opposes(o) && o.Net == item.Net })
		part := slices.IndexFunc(open, func(o TaxItem) bool { return opposes(o) && o.Net > item.Net })
		switch {
		case whole >= 0:
			open = slices.Delete(open, whole, whole+1)
		case part >= 0:
			item.PartRefund = true
			open[part].Net -= item.Net
		default:
			open = append(open, *item)
			continue
		}
		item.Purchase = !item.Purchase
		item.Net = -item.Net
		item.Tax = -item.Tax
	}
}
