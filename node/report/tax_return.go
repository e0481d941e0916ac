package report

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"coop/crdt/arith"
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/table"
)

// TaxItem is the contribution of one invoice or entry to the tax at one rate.
type TaxItem struct {
	invoice.Taxed
	ID       record.ID // an invoice, a payment or an entry between categories; zero for the sales of goods
	Day      bank.Day
	Purchase bool
	Assumed  bool // whether the day of its payment is a guess

	PartRefund bool // whether it is assumed to take back a part of an earlier payment for an asset or a liability

	income   category.Code // the category of an entry, if it is income
	spending category.Code // likewise if it is spending
	held     category.Code // likewise if it is on the balance sheet
}

// Tax has the figures for a tax return.
type Tax struct {
	Items []TaxItem // by day
	Paid  int64     // to the tax office in those days, less refunds
	Owed  int64     // the liability in the books, over all time

	Unrated []Unrated // the income that Items leaves out
	LeftOut []LeftOut // the sales and purchases that Items leaves out, by day
	Exempt  []LeftOut // what it leaves out because its category bears no tax
	Unpaid  int64     // what customers owed on the last day for goods that they had

	// The tax of orders and the shop, from the start through the last day, that no entry has moved to the liability.
	InIncome, InSpending int64
}

// A TaxMove is an entry between two categories. A negative amount exchanges them.
type TaxMove struct {
	Amount        int64
	Credit, Debit category.Code
}

// Moves returns the entries that would take [Tax.InIncome] and [Tax.InSpending] to the liability.
func (r Tax) Moves() []TaxMove {
	all := []TaxMove{
		{r.InIncome, category.TaxOffice, category.Sales}, {r.InSpending, category.Goods, category.TaxOffice},
	}
	return slices.DeleteFunc(all, func(m TaxMove) bool { return m.Amount == 0 })
}

// Positive returns the same entry with an amount that is not negative.
func (m TaxMove) Positive() TaxMove {
	if m.Amount < 0 {
		return TaxMove{-m.Amount, m.Debit, m.Credit}
	}
	return m
}

// PaidByDay returns what was paid for an invoice on each day, with the sign of its total, and the one of those days
// that is a guess, or 0.
type PaidByDay func(invoice.Invoice) (paid map[bank.Day]int64, assumed bank.Day)

// Tax returns the tax from one day through another. Invoices count on their dates or, if paid is not nil, as far as
// they are paid. For a sale to a customer, the date is that of the hand-over or of an earlier payment.
func (b Books) Tax(first, last bank.Day, paid PaidByDay, local *time.Location) Tax {
	b = b.forTax(paid, local)
	r := b.taxItems(dayRange{first, last})
	r.LeftOut = b.leftOut(r, dayRange{max(first, b.acts.Invoices.Tax().From), last})
	b.setExemptApart(&r)
	for _, p := range b.TaxPayments() {
		if first <= p.Day && p.Day <= last {
			r.Paid += p.Amount
		}
	}
	r.Unpaid, _ = b.OpenSales(last, local)
	r.InIncome, r.InSpending = b.UnmovedTax(last, local)
	r.Owed = -b.balances(endOfTime)[b.categoryAccount(category.TaxOffice)]
	return r
}

func (b Books) forTax(paid PaidByDay, local *time.Location) Books {
	b.zone = local
	if paid != nil {
		b.paid = &paid
	}
	return b
}

// taxItems returns the parts of a [Tax] that are about its own days: Items and Unrated.
func (b Books) taxItems(during dayRange) (r Tax) {
	for v := range b.acts.Invoices.From(record.ID{}) {
		switch {
		case v.Unit != b.unit, v.Direct.Category == category.TaxOffice:
		case b.paid == nil || (isBillForZero(v) && during.Contains(v.Day)):
			b.addInvoicedTax(&r, v, during)
		case len(b.postedTaxes(v)) > 0 && b.acts.Invoices.DebtOf(v.ID) == v.ID:
			b.addPaidTax(&r, v, during, *b.paid)
		}
	}
	slices.Reverse(r.Items)
	b.addBookedTax(&r, during)
	basis := b.dueThrough(b.zone)
	if b.paid != nil {
		basis = b.paidThrough
	}
	b.addUnrated(&r, b.enteredTax(during), during, basis)
	taxed := dayRange{max(during.first, b.acts.Invoices.Tax().From), during.last}
	r.add(TaxItem{Day: during.last}, b.goodsTaxes(taxed, basis), 1)
	slices.SortStableFunc(r.Items, byDay)
	return r
}

func byDay(x, y TaxItem) int { return cmp.Compare(x.Day, y.Day) }

func (r *Tax) add(item TaxItem, taxes []invoice.Taxed, sign int64) {
	for _, t := range taxes {
		item.Taxed = (invoice.Taxed{Rate: t.Rate, Net: sign * t.Net, Tax: sign * t.Tax})
		if t.Net != 0 || t.Tax != 0 {
			r.Items = append(r.Items, item)
		}
	}
}

// isBillForZero reports whether v's lines cancel out. It counts as posted and paid in full on its date.
func isBillForZero(v invoice.Invoice) bool {
	return v.Direct.Issued && v.Direct.Total == 0 && v.Number != ""
}

// postedTaxes returns the taxes of as much of an invoice as is in the books. Work before the tax began has none.
func (b Books) postedTaxes(v invoice.Invoice) (all []invoice.Taxed) {
	posted, invoices := v.Owed()-b.acts.Allowances.Held(v.ID, v.Supplier), &b.acts.Invoices
	if v.Direct.Issued {
		posted = -posted
	}
	total := v.Sum().Total
	if isBillForZero(v) {
		posted, total = 1, 1
	}
	for _, t := range invoices.TaxesOf(v) {
		if posted != 0 && (t.Rate > 0 || invoices.AccountingDay(v) >= invoices.Tax().From) {
			all = append(all, t.Share(posted, total))
		}
	}
	return all
}

// addPaidTax adds how much the paid share of an invoice changed on each day, through payments or credit notes. Each
// day depends only on earlier ones, so nothing changes a return that was filed.
func (b Books) addPaidTax(r *Tax, v invoice.Invoice, during dayRange, paidByDay PaidByDay) {
	paid, assumed := paidByDay(v)
	credits := slices.Collect(b.acts.Invoices.CreditsOf(v.ID))
	days := slices.Collect(maps.Keys(paid))
	for _, c := range credits {
		days = append(days, c.Day)
	}
	slices.Sort(days)
	owed := b.postedTaxes(v)
	total := v.Sum().Total
	sum := int64(0)
	counted := map[int64]invoice.Taxed{}
	for _, day := range slices.Compact(days) {
		for _, c := range credits {
			if c.Day == day && b.acts.Allowances.Held(c.ID, c.Supplier) == 0 {
				owed, total = SumByRate(append(owed, b.postedTaxes(c)...)), total+c.Direct.Total
			}
		}
		sum += paid[day]
		for _, t := range owed {
			was, now := counted[t.Rate], t.Share(within(sum, total), total)
			counted[t.Rate] = now
			if during.Contains(day) {
				item := TaxItem{ID: v.ID, Day: day, Purchase: !v.Direct.Issued, Assumed: day == assumed}
				r.add(item, []invoice.Taxed{{Rate: t.Rate, Net: now.Net - was.Net, Tax: now.Tax - was.Tax}}, 1)
			}
		}
	}
}

// SumByRate adds up the amounts of each rate, the lowest first.
func SumByRate(all []invoice.Taxed) []invoice.Taxed {
	sums := map[int64]invoice.Taxed{}
	for _, t := range all {
		sums[t.Rate] = invoice.Taxed{Rate: t.Rate, Net: sums[t.Rate].Net + t.Net, Tax: sums[t.Rate].Tax + t.Tax}
	}
	return slices.SortedFunc(maps.Values(sums), func(x, y invoice.Taxed) int { return cmp.Compare(x.Rate, y.Rate) })
}

// A paymentBooking has the categories of a payment.
type paymentBooking struct {
	payment record.ID
	split   category.Split
}

// bookingsWithTax returns the bookings that state or pay tax, unless they were cancelled. It reads all bookings.
func bookingsWithTax(a *coop.Acts) (all []paymentBooking) {
	for id, booking := range table.Scan(a.Bank.Bookings) {
		if !booking.Cancelled() && slices.ContainsFunc(booking.Split, isTaxPart) {
			all = append(all, paymentBooking{id, booking.Split})
		}
	}
	return all
}

// addBookedTax adds the tax that bank lines and claims state.
func (b Books) addBookedTax(r *Tax, during dayRange) {
	var all Tax // a refund can be for a payment before those days
	for _, booking := range b.taxBookings() {
		p, _ := b.acts.Ledger.Payments.Get(booking.payment)
		day, out := b.years.DateOf(p).Day, b.outward(p)
		if p.Unit != b.unit || day > during.last || b.acts.Invoices.Invoices.Has(p.For) {
			continue
		}
		b.addSplit(&all, TaxItem{ID: booking.payment, Day: day}, booking.split, p.Amount, out)
	}
	pairRefunds(all.Items)
	isEarlier := func(item TaxItem) bool { return item.Day < during.first }
	r.Items = append(r.Items, slices.DeleteFunc(all.Items, isEarlier)...)
}

// outward returns -1 for a payment to a fund, and otherwise 1.
func (b Books) outward(p ledger.Payment) int64 {
	if b.acts.Ledger.IsFund(b.acts.People, p.To) {
		return -1
	}
	return 1
}

// enteredTax returns the entries between the tax at a rate and a category that is neither tax nor equity, by day.
func (b Books) enteredTax(during dayRange) []TaxItem {
	var r Tax
	for e := range b.acts.Bank.PostedEntries() {
		if e.Unit == b.unit && during.Contains(e.Day) {
			b.addEnteredTax(&r, e)
		}
	}
	slices.SortStableFunc(r.Items, byDay)
	return r.Items
}

func (b Books) addEnteredTax(r *Tax, e bank.Entry) {
	tax, other, sign := taxSides(e)
	if rate, _ := tax.TaxRate(); rate > 0 && !other.IsTax() && other != category.Opening {
		net, _ := arith.MulDiv(e.Amount, arith.Million, rate, arith.HalfUp)
		b.addBeside(r, TaxItem{ID: e.ID, Day: e.Day}, other, invoice.Taxed{Rate: rate, Net: net, Tax: e.Amount}, sign)
	}
}

// taxSides returns the side of an entry that may be tax, and 1 if that is its debit.
func taxSides(e bank.Entry) (tax, other category.Code, sign int64) {
	if e.Debit.IsTax() {
		return e.Debit, e.Credit, 1
	}
	return e.Credit, e.Debit, -1
}

// goodsTaxes returns the sales of goods whose rates are known from price lists.
func (b Books) goodsTaxes(during dayRange, basis saleBasis) []invoice.Taxed {
	if during.first > during.last {
		return nil
	}
	var s Sales
	b.addRates(&s, during, basis)
	return s.taxes()
}

// UnmovedTax returns [Tax.InIncome] and [Tax.InSpending] through a day. Entries that await their second signature
// count as moved, and one after the last day has moved everything before it.
func (b Books) UnmovedTax(last bank.Day, local *time.Location) (inIncome, inSpending int64) {
	b.zone = local
	during := dayRange{b.acts.Invoices.Tax().From, last}
	left := map[category.Code]int64{} // as a debit of the tax
	for _, t := range b.goodsTaxes(during, b.paidThrough) {
		left[category.Sales] -= t.Tax
	}
	for v := range b.acts.Invoices.From(record.ID{}) {
		if !v.IsDirect() && v.Unit == b.unit && v.Day <= during.last {
			for _, t := range b.postedTaxes(v) {
				left[category.Goods] += t.Tax
			}
		}
	}
	for _, e := range slices.AppendSeq(slices.Collect(b.acts.Bank.PostedEntries()), b.acts.Bank.OpenEntries()) {
		tax, other, sign := taxSides(e)
		switch _, open := left[other]; {
		case !open || tax != category.TaxOffice || e.Unit != b.unit:
		case e.Day > during.last:
			delete(left, other)
		default:
			left[other] -= sign * e.Amount
		}
	}
	return -left[category.Sales], left[category.Goods]
}
