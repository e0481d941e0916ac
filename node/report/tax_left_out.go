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
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
)

// LeftOut is a sale or a purchase that a tax report leaves out, because it has no rate.
type LeftOut struct {
	// ID is an invoice, a payment, or a settled order without an invoice. It is zero for the rest of a category, which
	// has no day.
	ID       record.ID
	Day      bank.Day
	Purchase bool
	Amount   int64
	Category category.Code
	Fund     record.ID // zero for the treasury, and for a purchase
}

// untaxedSpending has the categories that are no purchases, or that bear no tax on sales.
var untaxedSpending = []category.Code{
	"wages", "spoilage", "insurance", "interest", "taxes", category.BankFees, category.Depreciation,
}

func (l LeftOut) key() incomeKey { return incomeKey{l.Category, l.Fund} }

// leftOut lists what the items of r leave out in some days.
func (b Books) leftOut(r Tax, during dayRange) []LeftOut {
	if during.first > during.last {
		return nil
	}
	var sales, purchases []LeftOut
	for _, l := range slices.Concat(b.untaxedInvoices(during), b.uninvoicedOrders(during), b.untaxedEntries(during)) {
		if l.Purchase {
			purchases = append(purchases, l)
		} else {
			sales = append(sales, l)
		}
	}
	all := slices.Concat(b.explainUnrated(r, sales), b.withoutEntered(r, purchases))
	slices.SortStableFunc(all, func(x, y LeftOut) int {
		return cmp.Compare(cmp.Or(x.Day, bank.MaxDay), cmp.Or(y.Day, bank.MaxDay))
	})
	return all
}

// setExemptApart moves the rest of each category that bears no tax to [Tax.Exempt]. An invoice or an entry in such a
// category stays, because it can be given a rate of its own.
func (b Books) setExemptApart(r *Tax) {
	var rest []LeftOut
	for _, l := range r.LeftOut {
		if l.ID != (record.ID{}) || !b.acts.Invoices.Exempt.Has(l.Category) {
			rest = append(rest, l)
			continue
		}
		r.Exempt = append(r.Exempt, l)
		for i, u := range r.Unrated {
			if !l.Purchase && u.Category == l.Category && u.Fund == l.Fund {
				r.Unrated[i].Amount -= l.Amount
			}
		}
	}
	r.LeftOut = rest
	r.Unrated = slices.DeleteFunc(r.Unrated, func(u Unrated) bool { return u.Amount == 0 })
}

// explainUnrated returns sales that add up to [Tax.Unrated]. Once an entry has given a rate to some of a category,
// nobody knows which sales it meant, so only the rest of the category is listed.
func (b Books) explainUnrated(r Tax, sales []LeftOut) (all []LeftOut) {
	for _, u := range r.Unrated {
		rest := LeftOut{Amount: u.Amount, Category: u.Category, Fund: u.Fund}
		hasEntry := u.Waiting || slices.ContainsFunc(r.Items, func(item TaxItem) bool {
			return item.income == u.Category && b.acts.Bank.Entries.Has(item.ID)
		})
		for _, sale := range sales {
			if sale.key() == rest.key() && !hasEntry {
				all = append(all, sale)
				rest.Amount -= sale.Amount
			}
		}
		if rest.Amount != 0 {
			all = append(all, rest)
		}
	}
	return all
}

// withoutEntered is like [Books.explainUnrated] for purchases.
func (b Books) withoutEntered(r Tax, purchases []LeftOut) (all []LeftOut) {
	rest, rounding := map[category.Code]int64{}, map[category.Code]int64{}
	for _, item := range r.Items {
		if item.Purchase && b.acts.Bank.Entries.Has(item.ID) {
			code := cmp.Or(item.spending, item.held)
			rest[code] -= item.Gross()
			rounding[code] += arith.Million/item.Rate + 1
		}
	}
	for _, p := range purchases {
		if _, hasEntry := rest[p.Category]; hasEntry {
			rest[p.Category] += p.Amount
		} else {
			all = append(all, p)
		}
	}
	for _, code := range slices.Sorted(maps.Keys(rest)) {
		if rest[code] > rounding[code] {
			all = append(all, LeftOut{Purchase: true, Amount: rest[code], Category: code})
		}
	}
	return all
}

// isPurchase reports whether what is booked to a category may include tax.
func (b Books) isPurchase(code category.Code) bool {
	isSpending := b.categoryAccount(code).Section == Spending
	return code == category.Equipment || (isSpending && !slices.Contains(untaxedSpending, code))
}

// untaxedInvoices returns the invoices that state no tax, as far as they count in some days.
func (b Books) untaxedInvoices(during dayRange) (all []LeftOut) {
	invoices := &b.acts.Invoices
	for v := range invoices.From(record.ID{}) {
		if v.Unit != b.unit || v.Withdrawn || v.Day < invoices.Tax().From || len(invoices.TaxesOf(v)) > 0 {
			continue
		}
		l := LeftOut{ID: v.ID, Day: v.Day, Purchase: !v.Direct.Issued, Amount: b.countedIn(v, during)}
		switch {
		case v.Direct.Issued:
			key := b.incomeKey(v.Direct.Category, v.Direct.Fund)
			l.Category, l.Fund = key.code, key.fund
		case v.IsDirect():
			l.Category = cmp.Or(v.Direct.Category, category.OtherSpending)
		default:
			l.Category = category.Goods
		}
		if l.Amount != 0 && (!l.Purchase || b.isPurchase(l.Category)) {
			all = append(all, l)
		}
	}
	return all
}

// countedIn returns how much of an invoice's total counts in some days.
func (b Books) countedIn(v invoice.Invoice, during dayRange) int64 {
	total := v.Sum().Total
	switch {
	case b.paid == nil && during.Contains(v.Day):
		return total
	case b.paid == nil, b.acts.Invoices.DebtOf(v.ID) != v.ID:
		return 0
	}
	paid, _ := (*b.paid)(v)
	return within(sumThrough(paid, during.last), total) - within(sumThrough(paid, during.first-1), total)
}

// uninvoicedOrders returns the settled orders whose supplier was credited with an estimate.
func (b Books) uninvoicedOrders(during dayRange) (all []LeftOut) {
	for id, o := range b.acts.Orders.Orders.All() {
		isBought := o.Gross > 0 && b.acts.Ledger.KindOf(o.Supplier) == ledger.OwnerSupplier
		if o.Unit != b.unit || o.Status != order.Settled || !isBought || b.hasInvoice(id) {
			continue
		}
		if day := b.chargedOn(o); during.Contains(day) {
			all = append(all, LeftOut{ID: id, Day: day, Purchase: true, Amount: o.Gross, Category: category.Goods})
		}
	}
	return all
}

func (b Books) hasInvoice(order record.ID) bool {
	for v := range b.acts.Invoices.Of(order) {
		if !v.Withdrawn {
			return true
		}
	}
	return false
}

// untaxedEntries returns the bank lines, claims and payments from budgets that state no tax.
func (b Books) untaxedEntries(during dayRange) (all []LeftOut) {
	for e := range b.fundEntries(during) {
		if e.Payment == nil || b.acts.Invoices.Invoices.Has(e.Payment.For) {
			continue
		}
		if b.statesTax(e) {
			continue
		}
		for _, p := range e.Postings {
			l := LeftOut{ID: e.ID, Day: e.Day, Amount: p.Debit, Category: cmp.Or(p.Category, category.OtherSpending)}
			isBooked := p.Category != "" || slices.Contains([]Category{BankEntries, Expenses, Budgets}, p.Origin)
			switch {
			case !isBooked || p.Fund == (record.ID{}):
			case p.Section == Income && b.acts.Bank.Bookings.Has(e.ID):
				key := b.incomeKey(p.Category, p.Fund)
				all = append(all, LeftOut{ID: e.ID, Day: e.Day, Amount: -p.Debit, Category: key.code, Fund: key.fund})
			case p.Section != Income && p.Section != Moved && b.isPurchase(l.Category) && !b.isOfOrder(*e.Payment):
				l.Purchase = true
				all = append(all, l)
			}
		}
	}
	return all
}

// isOfOrder reports whether an order caused a payment. Its invoice has the tax.
func (b Books) isOfOrder(p ledger.Payment) bool { return b.acts.Orders.Orders.Has(p.For) }
