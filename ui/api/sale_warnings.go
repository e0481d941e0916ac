package api

import (
	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
	"coop/node/desk"
	"coop/node/report"
	"coop/node/wish"
	"coop/ui/api/internal/facts"
)

// warnOfSale says what is doubtful or unfinished about a sale or a booking that a command has made or changed.
func warnOfSale(v *View, w wish.Wish, out *Made) {
	var all []*reason.Reason
	switch w := w.(type) {
	case wish.RequestDeal:
		x, _ := v.State.Deals.Deals.Get(out.ID)
		l, _ := v.State.Listings.Get(x.Listing)
		if doubt := desk.PeriodDoubt(v.State, l, x); doubt != nil && w.Amount == "" {
			all = append(all, doubt)
		}
	case wish.OpenSale:
		var references []string
		for _, id := range out.IDs {
			x, _ := v.State.Sales.Sales.Get(id)
			references = append(references, desk.SaleReference(x.Source))
			for _, l := range x.Lines {
				above := facts.AboveDayLimit(v.Desk, sale.Goods{Order: l.Goods.Order, Code: l.Goods.Code})
				if above != nil {
					all = append(all, above)
				}
			}
		}
		if len(references) > 1 {
			all = append(all, reason.New("sale/split", references))
		}
		x, _ := v.State.Sales.Sales.Get(out.ID)
		for _, line := range x.Lines {
			l, _ := v.State.Listings.Get(line.Goods.Listing)
			if w.Amount == "" && x.Own && !desk.BookingRate(v.State, l).Known() {
				all = append(all, reason.New("booking/check-total", l.Title, l.Price.Per))
			}
		}
	case wish.PaySale:
		x, _ := desk.FindSale(v.State, w.Sale)
		if due := desk.StillDue(v.State, x); due < 0 && !w.Refund {
			all = append(all, reason.New("sale/more-than-due", reason.Amount{N: -due, Unit: x.Unit}))
		}
	case wish.RepriceSale:
		x, _ := desk.FindSale(v.State, w.Sale)
		taxes, _ := report.BooksOf(&v.State.Acts, x.Unit).SaleTaxes(x)
		if w.For == "" && len(taxes) > 1 {
			all = append(all, reason.New("sale/spread"))
		}
	case wish.PauseStanding:
		paused, _ := desk.FindOrder(v.State, w.Order)
		orders, until := &v.State.Orders, v.StandingPause(paused)
		for o := range orders.Active() {
			basket, _ := orders.Baskets.Get(order.Key{In: o.ID, Of: v.Me.ID})
			within := o.Series == paused.Series && orders.CollectedAt(o) < until.UnixMilli()
			if within && o.Status < order.Delivered && len(basket.Lines) > 0 {
				all = append(all, reason.New("order/basket-stays", o.Title))
			}
		}
	case wish.ReopenSale:
		x, _ := desk.FindSale(v.State, w.Sale)
		if x.Status == sale.Completed {
			all = append(all, reason.New("sale/only-cash-undone"))
		} else if paid := x.Amount - desk.StillDue(v.State, x); paid > 0 {
			all = append(all, reason.New("sale/payment-stays", reason.Amount{N: paid, Unit: x.Unit}))
		}
	}
	out.Warnings = appendEach(out.Warnings, all, v.localize)
}
