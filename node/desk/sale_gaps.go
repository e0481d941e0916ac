package desk

import (
	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/node/report"
)

// saleGaps lists what customers owed on a day for goods that they had, or had to get back. The books have it only
// once it is paid.
func (v *View) saleGaps(last bank.Day) (gaps []Gap) {
	if v.State.Sales.Sales.Len() == 0 {
		return nil
	}
	local := ZoneOf(v.State.People)
	for _, unit := range Units(v.State) {
		unpaid, overpaid := report.BooksOf(&v.State.Acts, unit).OpenSales(last, local)
		if unpaid > 0 {
			what := reason.New("gap/sales", reason.Amount{N: unpaid, Unit: unit})
			gaps = append(gaps, Gap{Kind: gapSales, What: what, Unit: unit})
		}
		if overpaid > 0 {
			what := reason.New("gap/refunds", reason.Amount{N: overpaid, Unit: unit})
			gaps = append(gaps, Gap{Kind: gapSales, What: what, Unit: unit})
		}
	}
	return gaps
}

// gapSales is the kind of [Gap] for unpaid sales. It never prevents a signature, because paying later cannot close it.
const gapSales = "sales"
