package api

import (
	"slices"
	"strconv"

	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/sale"
	"coop/node/service/sales"
	"coop/node/view"
	"coop/ui/api/internal/ical"
)

// SaleBooking is a period that a customer has booked.
type SaleBooking struct {
	Sale      record.ID `json:"sale"`
	Reference string    `json:"reference"`
	SaleLine
}

// saleBookings returns the customers' bookings of a listing that overlap a period, in order of their starts. The zero
// ID selects the user's listings.
func (pr *Presenter) saleBookings(on record.ID, from, until int64) (all []SaleBooking) {
	for _, x := range salesBooking(pr, on, from) {
		for _, l := range x.Lines {
			g := l.Goods
			if x.Status != sale.Cancelled && g.From != 0 && g.From < until && g.Until > from &&
				(on == g.Listing || on == record.ID{}) {
				all = append(all, SaleBooking{x.ID, view.SaleReference(x.Source), pr.saleLine(l)})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b SaleBooking) int { return a.From.Compare(*b.From) })
	return all
}

func salesBooking(pr *Presenter, on record.ID, after int64) (all []sale.Sale) {
	if on == (record.ID{}) {
		return sales.BookedSales(pr.View)
	}
	seen := map[record.ID]bool{}
	for b := range pr.State.Deals.Bookings(on, after) {
		if x, ok := pr.State.Sales.Sales.Get(b.Deal); ok && !seen[x.ID] {
			all = append(all, x)
		}
		if seen[b.Deal] = true; len(seen) == deal.MaxBookings {
			break
		}
	}
	return all
}

// writeSaleEvents writes the periods that customers have booked with the user.
func writeSaleEvents(w *ical.Writer, pr *Presenter) {
	oldest := w.Oldest().UnixMilli()
	for _, x := range sales.BookedSales(pr.View) {
		for i, l := range x.Lines {
			more := []string{ical.Moment("DTEND", l.Goods.Until), "DESCRIPTION:" + view.SaleReference(x.Source)}
			if x.Status == sale.Cancelled {
				more = append(more, "STATUS:CANCELLED", "SEQUENCE:1")
			}
			start := ical.Moment("DTSTART", l.Goods.From)
			if l.Goods.Until >= oldest {
				w.Event("sale-"+strconv.Itoa(i), x.ID, start, view.SaleLineTitle(pr.State, l), more...)
			}
		}
	}
}
