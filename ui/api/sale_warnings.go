package api

import (
	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
	"coop/node/command"
	"coop/node/report"
	"coop/node/service/debts"
	"coop/node/service/market"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/view"
)

// warnOfSale says what is doubtful or unfinished about a sale or a booking that a command has made or changed.
func warnOfSale(pr *Presenter, cmd command.Command, out *CommandResult) {
	var all []*reason.Reason
	switch cmd := cmd.(type) {
	case market.RequestDeal:
		x, _ := pr.State.Deals.Deals.Get(out.ID)
		l, _ := pr.State.Listings.Get(x.Listing)
		if doubt := market.PeriodDoubt(pr.State, l, x); doubt != nil && cmd.Amount == "" {
			all = append(all, doubt)
		}
	case sales.OpenSale:
		var references []string
		for _, id := range out.IDs {
			x, _ := pr.State.Sales.Sales.Get(id)
			references = append(references, view.SaleReference(x.Source))
			for _, l := range x.Lines {
				above := sales.AboveDayLimit(pr.View, sale.Goods{Order: l.Goods.Order, Code: l.Goods.Code})
				if above != nil {
					all = append(all, above)
				}
			}
		}
		if len(references) > 1 {
			all = append(all, reason.New("sale/split", references))
		}
		x, _ := pr.State.Sales.Sales.Get(out.ID)
		for _, line := range x.Lines {
			l, _ := pr.State.Listings.Get(line.Goods.Listing)
			if cmd.Amount == "" && x.Own && !market.BookingRate(pr.State, l).Known() {
				all = append(all, reason.New("booking/check-total", l.Title, l.Price.Per))
			}
		}
	case sales.PaySale:
		x, _ := view.FindSale(pr.State, cmd.Sale)
		if due := debts.StillDue(pr.State, x); due < 0 && !cmd.Refund {
			all = append(all, reason.New("sale/more-than-due", reason.Amount{N: -due, Unit: x.Unit}))
		}
	case sales.RepriceSale:
		x, _ := view.FindSale(pr.State, cmd.Sale)
		taxes, _ := report.BooksOf(&pr.State.Acts, x.Unit).SaleTaxes(x)
		if cmd.For == "" && len(taxes) > 1 {
			all = append(all, reason.New("sale/spread"))
		}
	case orders.PauseStanding:
		paused, _ := orders.FindOrder(pr.State, cmd.Order)
		orders, until := &pr.State.Orders, orders.StandingPause(pr.View, paused)
		for o := range orders.Active() {
			basket, _ := orders.Baskets.Get(order.Key{In: o.ID, Of: pr.Me.ID})
			within := o.Series == paused.Series && orders.CollectedAt(o) < until.UnixMilli()
			if within && o.Status < order.Delivered && len(basket.Lines) > 0 {
				all = append(all, reason.New("order/basket-stays", o.Title))
			}
		}
	case sales.ReopenSale:
		x, _ := view.FindSale(pr.State, cmd.Sale)
		if x.Status == sale.Completed {
			all = append(all, reason.New("sale/only-cash-undone"))
		} else if paid := x.Amount - debts.StillDue(pr.State, x); paid > 0 {
			all = append(all, reason.New("sale/payment-stays", reason.Amount{N: paid, Unit: x.Unit}))
		}
	}
	out.Warnings = appendEach(out.Warnings, all, pr.localize)
}
