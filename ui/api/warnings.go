package api

import (
	"coop/crdt/reason"
	"coop/ui/api/internal/facts"
)

// addWarnings says what is doubtful or unfinished about a command that succeeded.
func (v *View) addWarnings(out *Made) {
	if p, ok := v.State.Proposals.Proposals.Get(out.ID); ok {
		if excess := describeExcess(v, p); excess != nil {
			out.Warnings = append(out.Warnings, excess)
		}
		out.Warnings = appendEach(out.Warnings, facts.Cautions(v.Desk, p), v.localize)
		poll := v.State.Proposals.PollOf(p.ID)
		if says, most := v.describeLeftOut(p, poll); most && poll.Declared.Applies {
			out.Warnings = append(out.Warnings, says)
		}
		if slow := v.SlowVoters(p, poll); slow != nil {
			out.Warnings = append(out.Warnings, v.localize(slow))
		}
		for _, e := range p.Effects {
			if upgrade := describeUpgrade(v, e); upgrade != nil {
				out.Warnings = append(out.Warnings, upgrade.Warnings...)
			}
		}
	}
	v.warnOfWages(out)
	v.warnOfCreditNote(out)
	if in, ok := v.State.Invoices.Invoices.Get(out.ID); ok {
		if doubt := v.InvoiceDoubt(in, true); doubt != nil {
			out.Warnings = append(out.Warnings, v.localize(doubt))
		}
	}
	if b, ok := v.State.Funds.Bills.Get(out.ID); ok {
		if doubt := v.DayWarning(v.BillDay(b)); doubt != nil {
			out.Warnings = append(out.Warnings, v.localize(doubt))
		}
	}
	if refused := v.RefusedApproval(out.ID); refused != nil {
		out.Warnings = append(out.Warnings, v.localize(refused))
	}
	if late := v.PostedLate(out.ID); late != nil {
		out.Warnings = append(out.Warnings, v.localize(late))
	}
	for _, id := range out.IDs {
		if closed := facts.ChangesClosedTax(v.Desk, id); closed != nil {
			out.Warnings = append(out.Warnings, v.localize(closed))
			break
		}
	}
	out.Warnings = append(out.Warnings, v.workWarnings(out.IDs)...)
	for _, what := range facts.LossesOf(v.Desk, out.ID) {
		out.Warnings = append(out.Warnings, v.localize(what))
	}
	if period, waits := facts.PeriodAwaitingWitness(v.Desk, out.ID); waits {
		out.NeedsWitness = true
		out.Warnings = append(out.Warnings, v.localize(reason.New("period/needs-witness", uint32(period))))
	}
}

// warnOfCreditNote says that the invoice of a credit note is assumed.
func (v *View) warnOfCreditNote(out *Made) {
	all := &v.State.Invoices
	note, _ := all.Invoices.Get(out.ID)
	if note.Direct.Total >= 0 || all.Bills.Has(note.ID) || all.DebtOf(note.ID) != note.ID {
		return
	}
	for of := range all.From(note.Supplier) {
		if all.CanReduce(note, of) {
			out.Warnings = append(out.Warnings, v.localize(reason.New("invoice/unnamed")))
			return
		}
	}
}

// NotCredited returns the warning that an approved payment from the network was refused nevertheless, or nil.
func (m Made) NotCredited() *Said {
	for _, w := range m.Warnings {
		if w.Code == "outside/not-credited" {
			return w
		}
	}
	return nil
}
