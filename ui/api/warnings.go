package api

import (
	"coop/crdt/reason"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/service/networks"
	"coop/node/service/orders"
	"coop/node/service/payments"
	"coop/node/service/peers"
	"coop/node/service/tax"
	"coop/node/service/tellers"
	"coop/node/service/years"
)

// warn adds all warnings to the result of a command. doubts are those of [Server.doubtsBefore].
func warn(pr *Presenter, cmd command.Command, doubts []*reason.Reason, out *CommandResult) {
	if len(out.IDs) > 0 {
		pr.addWarnings(out)
		out.ID = pr.State.Orders.OpenedBy(out.ID) // the next order of a series has an ID of its own
		if why := tellers.Unsynced(pr.Own()); why != nil {
			out.Warnings = append(out.Warnings, pr.localize(why))
		}
	}
	pr.warnOfRounding(cmd, out)
	warnOfSale(pr, cmd, out)
	warnOfKeys(pr, cmd, out)
	out.Warnings = append(out.Warnings, pr.tableWarnings(cmd)...)
	warnOfDays(pr, doubts, out)
	if doubt := pr.doubtIntent(cmd); doubt != nil {
		out.Warnings = append(out.Warnings, pr.localize(doubt))
	}
}

// addWarnings says what is doubtful or unfinished about a command that succeeded.
func (pr *Presenter) addWarnings(out *CommandResult) {
	if p, ok := pr.State.Proposals.Proposals.Get(out.ID); ok {
		if excess := describeExcess(pr, p); excess != nil {
			out.Warnings = append(out.Warnings, excess)
		}
		out.Warnings = appendEach(out.Warnings, service.Cautions(pr.View, p), pr.localize)
		poll := pr.State.Proposals.PollOf(p.ID)
		if says, most := pr.describeLeftOut(p, poll); most && poll.Declared.Applies {
			out.Warnings = append(out.Warnings, says)
		}
		if slow := peers.SlowVoters(pr.View, p, poll); slow != nil {
			out.Warnings = append(out.Warnings, pr.localize(slow))
		}
		for _, e := range p.Effects {
			if upgrade := describeUpgrade(pr, e); upgrade != nil {
				out.Warnings = append(out.Warnings, upgrade.Warnings...)
			}
		}
	}
	pr.warnOfWages(out)
	pr.warnOfCreditNote(out)
	if in, ok := pr.State.Invoices.Invoices.Get(out.ID); ok {
		if doubt := orders.InvoiceDoubt(pr.View, in, true); doubt != nil {
			out.Warnings = append(out.Warnings, pr.localize(doubt))
		}
	}
	if b, ok := pr.State.Funds.Bills.Get(out.ID); ok {
		if doubt := payments.DayWarning(pr.View, years.BillDay(pr.View, b)); doubt != nil {
			out.Warnings = append(out.Warnings, pr.localize(doubt))
		}
	}
	if refused := networks.RefusedApproval(pr.View, out.ID); refused != nil {
		out.Warnings = append(out.Warnings, pr.localize(refused))
	}
	if late := years.PostedLate(pr.View, out.ID); late != nil {
		out.Warnings = append(out.Warnings, pr.localize(late))
	}
	for _, id := range out.IDs {
		if closed := tax.ChangesClosedTax(pr.View, id); closed != nil {
			out.Warnings = append(out.Warnings, pr.localize(closed))
			break
		}
	}
	out.Warnings = append(out.Warnings, pr.workWarnings(out.IDs)...)
	for _, what := range decide.LossesOf(pr.View, out.ID) {
		out.Warnings = append(out.Warnings, pr.localize(what))
	}
	if period, waits := payments.PeriodAwaitingWitness(pr.View, out.ID); waits {
		out.NeedsWitness = true
		out.Warnings = append(out.Warnings, pr.localize(reason.New("period/needs-witness", uint32(period))))
	}
}

// warnOfCreditNote says that the invoice of a credit note is assumed.
func (pr *Presenter) warnOfCreditNote(out *CommandResult) {
	all := &pr.State.Invoices
	note, _ := all.Invoices.Get(out.ID)
	if note.Direct.Total >= 0 || all.Bills.Has(note.ID) || all.DebtOf(note.ID) != note.ID {
		return
	}
	for of := range all.From(note.Supplier) {
		if all.CanReduce(note, of) {
			out.Warnings = append(out.Warnings, pr.localize(reason.New("invoice/unnamed")))
			return
		}
	}
}

// NotCredited returns the warning that an approved payment from the network was refused nevertheless, or nil.
func (m CommandResult) NotCredited() *Localized {
	for _, w := range m.Warnings {
		if w.Code == "outside/not-credited" {
			return w
		}
	}
	return nil
}
