package report

import (
	"cmp"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
)

// TaxPayment is a payment to the tax office. A refund has a negative amount.
type TaxPayment struct {
	Day    bank.Day
	Amount int64
}

// TaxPayments returns all payments to and from the tax office, by day.
func (b Books) TaxPayments() (all []TaxPayment) {
	for v := range b.acts.Invoices.From(record.ID{}) {
		if v.Unit != b.unit || v.Direct.Category != category.TaxOffice {
			continue
		}
		for l, n := range b.acts.Bank.LinesNaming(v.ID) {
			all = append(all, TaxPayment{l.Day, -n})
		}
	}
	for _, booking := range b.taxBookings() {
		paid := paidToTaxOffice(booking.split)
		if paid == 0 {
			continue
		}
		p, _ := b.acts.Ledger.Payments.Get(booking.payment)
		if p.Unit == b.unit && !b.acts.Invoices.Invoices.Has(p.For) {
			all = append(all, TaxPayment{b.years.DateOf(p).Day, b.outward(p) * paid})
		}
	}
	slices.SortFunc(all, func(x, y TaxPayment) int {
		return cmp.Or(cmp.Compare(x.Day, y.Day), cmp.Compare(x.Amount, y.Amount))
	})
	return all
}

// paidToTaxOffice returns the part of a split that pays the tax office. That is all of one that has only tax.
func paidToTaxOffice(split category.Split) (paid int64) {
	onlyTax := !slices.ContainsFunc(split, func(p category.Part) bool { return !isTaxPart(p) })
	for _, part := range split {
		if onlyTax || part.Category == category.TaxOffice {
			paid += part.Amount
		}
	}
	return paid
}

// PaidOnReturns returns what each return was paid, by its ID. Both lists must be sorted by day.
//
// A payment can be only for returns whose days had ended. It pays the oldest one that lacks exactly its amount, or all
// of them if it is their sum. Otherwise it pays the oldest first, and the latest gets what is left over.
func PaidOnReturns(returns []invoice.Return, payments []TaxPayment) map[record.ID]int64 {
	paid := map[record.ID]int64{}
	open := func(r invoice.Return) int64 { return r.Filed.Total() - paid[r.ID] }
	var ended []invoice.Return
	for _, p := range payments {
		for len(ended) < len(returns) && returns[len(ended)].Filed.Days.Last < p.Day {
			ended = returns[:len(ended)+1]
		}
		if len(ended) == 0 {
			continue
		}
		if i := slices.IndexFunc(ended, func(r invoice.Return) bool { return open(r) == p.Amount }); i >= 0 {
			paid[ended[i].ID] += p.Amount
			continue
		}
		var allOpen int64
		for _, r := range ended {
			allOpen += open(r)
		}
		left := p.Amount
		for _, r := range ended {
			part := open(r)
			if allOpen != p.Amount {
				part = within(left, part)
			}
			paid[r.ID] += part
			left -= part
		}
		paid[ended[len(ended)-1].ID] += left
	}
	return paid
}
