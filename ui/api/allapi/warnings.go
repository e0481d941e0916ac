package allapi

import (
	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
	"coop/node/command"
	"coop/node/report"
	"coop/node/service"
	"coop/node/service/books"
	"coop/node/service/computer"
	"coop/node/service/debts"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/networks"
	"coop/node/service/orders"
	"coop/node/service/payments"
	"coop/node/service/peers"
	"coop/node/service/people"
	"coop/node/service/sales"
	"coop/node/service/tax"
	"coop/node/service/tellers"
	"coop/node/service/work"
	"coop/node/service/years"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/decideapi"
	"coop/ui/api/ordersapi"
)

// warn adds all warnings to the result of a command. doubts are those of [doubtsBefore].
func warn(pr *api.Presenter, cmd command.Command, doubts []*reason.Reason, out *api.CommandResult) {
	if len(out.IDs) > 0 {
		addWarnings(pr, out)
		out.ID = pr.State.Orders.OpenedBy(out.ID) // the next order of a series has an ID of its own
		if job, booked := work.JobBookedBy(pr.View, out.ID); booked {
			out.ID = job
		}
		if why := tellers.UnsyncedWarning(pr.Own()); why != nil {
			out.Warnings = append(out.Warnings, pr.Localize(why))
		}
	}
	warnOfRounding(pr, cmd, out)
	warnOfSale(pr, cmd, out)
	warnOfCancelling(pr, cmd, out)
	warnOfKeys(pr, cmd, out)
	out.Warnings = append(out.Warnings, booksapi.TableWarnings(pr, cmd)...)
	warnOfDays(pr, doubts, out)
	if doubt := doubtIntent(pr, cmd); doubt != nil {
		out.Warnings = append(out.Warnings, pr.Localize(doubt))
	}
}

// addWarnings says what is doubtful or unfinished about a command that succeeded.
func addWarnings(pr *api.Presenter, out *api.CommandResult) {
	if p, ok := pr.State.Proposals.Proposals.Get(out.ID); ok {
		if excess := booksapi.DescribeExcess(pr, p); excess != nil {
			out.Warnings = append(out.Warnings, excess)
		}
		out.Warnings = api.AppendEach(out.Warnings, service.Cautions(pr.View, p), pr.Localize)
		poll := pr.State.Proposals.PollOf(p.ID)
		if says, most := decideapi.DescribeLeftOut(pr, p, poll); most && poll.Declared.Applies {
			out.Warnings = append(out.Warnings, says)
		}
		if slow := peers.SlowVoters(pr.View, p, poll); slow != nil {
			out.Warnings = append(out.Warnings, pr.Localize(slow))
		}
		for _, e := range p.Effects {
			if upgrade := decideapi.DescribeUpgrade(pr, e); upgrade != nil {
				out.Warnings = append(out.Warnings, upgrade.Warnings...)
			}
		}
	}
	booksapi.WarnOfWages(pr, out)
	warnOfCreditNote(pr, out)
	if in, ok := pr.State.Invoices.Invoices.Get(out.ID); ok {
		if doubt := orders.InvoiceDoubt(pr.View, in, true); doubt != nil {
			out.Warnings = append(out.Warnings, pr.Localize(doubt))
		}
	}
	if b, ok := pr.State.Funds.Bills.Get(out.ID); ok {
		if doubt := payments.DayWarning(pr.View, years.BillDay(pr.View, b)); doubt != nil {
			out.Warnings = append(out.Warnings, pr.Localize(doubt))
		}
	}
	if refused := networks.RefusedApproval(pr.View, out.ID); refused != nil {
		out.Warnings = append(out.Warnings, pr.Localize(refused))
	}
	if late := years.PostedLate(pr.View, out.ID); late != nil {
		out.Warnings = append(out.Warnings, pr.Localize(late))
	}
	for _, id := range out.IDs {
		if closed := tax.ChangesClosedTax(pr.View, id); closed != nil {
			out.Warnings = append(out.Warnings, pr.Localize(closed))
			break
		}
	}
	out.Warnings = append(out.Warnings, ordersapi.WorkWarnings(pr, out.IDs)...)
	for _, what := range decide.LossesOf(pr.View, out.ID) {
		out.Warnings = append(out.Warnings, pr.Localize(what))
	}
	if period, waits := books.PeriodAwaitingWitness(pr.View, out.ID); waits {
		out.NeedsWitness = true
		out.Warnings = append(out.Warnings, pr.Localize(reason.New("period/needs-witness", uint32(period))))
	}
}

// warnOfCreditNote says that the invoice of a credit note is assumed.
func warnOfCreditNote(pr *api.Presenter, out *api.CommandResult) {
	all := &pr.State.Invoices
	note, _ := all.Invoices.Get(out.ID)
	if note.Direct.Total >= 0 || all.Bills.Has(note.ID) || all.DebtOf(note.ID) != note.ID {
		return
	}
	for of := range all.From(note.Supplier) {
		if all.CanReduce(note, of) {
			out.Warnings = append(out.Warnings, pr.Localize(reason.New("invoice/unnamed")))
			return
		}
	}
}

// warnOfRounding says which amount was signed if cmd named a time that had to be rounded.
func warnOfRounding(pr *api.Presenter, cmd command.Command, out *api.CommandResult) {
	var typed, deal, code string
	switch cmd := cmd.(type) {
	case payments.Pay:
		typed = cmd.Amount
	case payments.Request:
		typed = cmd.Amount
	case payments.Reverse:
		typed = cmd.Amount
	case payments.PayInstalment:
		typed = cmd.Amount
	case market.RequestDeal:
		typed, deal = cmd.Amount, out.ID.String()
	case market.DeliverDeal:
		typed, deal = cmd.Amount, cmd.Deal
	case market.ReceiveDeal:
		typed, deal = cmd.Amount, cmd.Deal
	case market.SettleDeal:
		typed, deal = cmd.Amount, cmd.Deal
	}
	switch {
	case typed == "":
		return
	case deal != "":
		d, _ := view.FindDeal(pr.State, deal) // there is none if a repeated command has since been rejected
		code = d.Unit
	case out.Payment != nil:
		code = out.Payment.Unit
	}
	if rounded := booksapi.DescribeRounding(pr, typed, code); rounded != nil {
		out.Warnings = append(out.Warnings, rounded)
	}
}

// warnOfSale says what is doubtful or unfinished about a sale or a booking that a command has made or changed.
func warnOfSale(pr *api.Presenter, cmd command.Command, out *api.CommandResult) {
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
		if due := debts.DueForSale(pr.State, x); due < 0 && !cmd.Refund {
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
		} else if paid := x.Amount - debts.DueForSale(pr.State, x); paid > 0 {
			all = append(all, reason.New("sale/payment-stays", reason.Amount{N: paid, Unit: x.Unit}))
		}
	}
	out.Warnings = api.AppendEach(out.Warnings, all, pr.Localize)
}

// warnOfCancelling says that the invoices of a cancelled order are still owed.
func warnOfCancelling(pr *api.Presenter, cmd command.Command, out *api.CommandResult) {
	cancel, ok := cmd.(orders.CancelOrder)
	if !ok {
		return
	}
	o, _ := orders.FindOrder(pr.State, cancel.Order) // the command has found it
	if bill, _ := pr.State.Orders.BillOf(o.ID); bill.Total > 0 {
		why := reason.New("invoice/outlasts-order", o.Supplier, reason.Amount{N: bill.Total, Unit: o.Unit})
		out.Warnings = append(out.Warnings, pr.Localize(why))
	}
}

// warnOfKeys says what a command means for sealed texts and their keys, in a co-op that has any.
func warnOfKeys(pr *api.Presenter, cmd command.Command, out *api.CommandResult) {
	var warning *reason.Reason
	switch cmd := cmd.(type) {
	case people.ChangeMember:
		if cmd.What == member.ChangeResigned || cmd.What == member.ChangeDied {
			warning = reason.New("sealed/departure")
		}
	case computer.RevokeDevice:
		warning = reason.New("sealed/removed-device")
	case people.SavePrivateDetails:
		warning = people.SoleAdmin(pr.View)
	}
	if warning != nil && pr.State.Sealed.Len() > 0 {
		out.Warnings = append(out.Warnings, pr.Localize(warning))
	}
}

// warnOfDays adds the result of [doubtsBefore], or else any doubt about the day of a command's payment.
func warnOfDays(pr *api.Presenter, doubts []*reason.Reason, out *api.CommandResult) {
	if p := out.Payment; doubts == nil && p != nil && p.Day != "" {
		if doubt := payments.DayWarning(pr.View, bank.DayOf(p.Date())); doubt != nil {
			doubts = append(doubts, doubt)
		}
	}
	out.Warnings = api.AppendEach(out.Warnings, doubts, pr.Localize)
}
