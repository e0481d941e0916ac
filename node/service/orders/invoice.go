package orders

import (
	"cmp"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/order"
	"coop/node/reminder"
	"coop/node/service/debts"
	"coop/node/view"
)

// InvoiceSubject is the [view.Subject] of suppliers' invoices.
var InvoiceSubject = view.Subject{
	Kinds:           []view.ItemKind{{Name: "invoice", Part: menu.Books, Reminders: reminder.Money}},
	Identify:        identifyInvoice,
	DescribeRecord:  describeInvoiceRecord,
	DescribePayment: describeInvoicePayment,
	Notify:          notifyOfInvoice,
}

func identifyInvoice(s *coop.State, id record.ID) view.Item {
	if v, ok := s.Invoices.Invoices.Get(id); ok {
		return view.Item{Kind: "invoice", ID: id, Title: cmp.Or(debts.InvoiceNumber(s, v), v.Day.String())}
	}
	return view.Item{}
}

// describeInvoice names an invoice without an order.
func describeInvoice(v *view.View, id record.ID) *reason.Reason {
	inv, _ := v.State.Invoices.Invoices.Get(id)
	if of, _ := v.State.Invoices.Invoices.Get(v.State.Invoices.DebtOf(id)); of.ID != inv.ID {
		number := cmp.Or(debts.InvoiceNumber(v.State, of), of.Day.String())
		b, _ := v.State.Invoices.Bills.Get(id)
		if debts.IsWriteOff(v.State, inv) {
			return reason.New("billing/write-off-of", number, inv.Supplier)
		} else if b.Frees {
			return reason.New("billing/cancellation-of", number, inv.Supplier)
		}
		return reason.New("billing/reduction-of", number, inv.Supplier)
	}
	if inv.Direct.Issued {
		return reason.New("invoice/to", cmp.Or(debts.InvoiceNumber(v.State, inv), inv.Day.String()), inv.Supplier)
	}
	return reason.New("invoice/from", cmp.Or(inv.Number, inv.Day.String()), inv.Supplier)
}

func describeInvoicePayment(v *view.View, p ledger.Payment, label string) *reason.Reason {
	if label == invoice.LabelReceived || label == invoice.LabelIssued {
		return describeInvoice(v, p.For)
	}
	if label != order.LabelInvoice {
		return nil
	}
	return reason.New("invoice/paid-difference", orderTitle(v, p.For))
}

func describeInvoiceRecord(_ *view.View, r *record.Record) *reason.Reason {
	if r.Kind == invoice.KindWithdraw {
		return reason.New("invoice/says-withdraw")
	}
	if r.Kind != invoice.KindEnter {
		return nil
	}
	switch b, ok := view.DecodeFields[invoice.EnterBody](r); {
	case !ok:
		return nil
	case b.Direct.Issued:
		return reason.New("invoice/says-issued", b.Supplier)
	case b.Invoice != record.ID{}:
		return reason.New("invoice/says-correct", b.Supplier)
	default:
		return reason.New("invoice/says-enter", b.Supplier)
	}
}

// notifyOfInvoice tells the treasurers, the other buyers and an invoice's previous author of each change, and an
// author of a change that was rejected.
func notifyOfInvoice(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	if kind != invoice.KindEnter && kind != invoice.KindWithdraw {
		return
	}
	id, about := invoiceNamedBy(r.Load(ref))
	if problem, rejected := r.State.Problem(n.ID); rejected {
		if n.By == r.Me.ID {
			r.Notify(n, view.WhyYours, cmp.Or(about, r.Me.ID), reason.New("invoice/news-rejected", problem.Reason))
		}
		return
	}
	v, ok := r.State.Invoices.Version(id, n.ID)
	before, changed := r.State.Invoices.Version(id, v.Previous)
	why := view.WhyTreasurer
	switch {
	case !ok || n.By == r.Me.ID:
		return
	case r.Me.Holds(member.Treasurer):
	case (r.State.People.MayBuy(r.Me) && !v.IsDirect()) || (changed && before.By == r.Me.ID):
		why = view.WhyYours
	default:
		return
	}
	r.Notify(n, why, id, describeInvoiceChange(v, before))
}

// describeInvoiceChange says how v came from the version before, which is zero for a new invoice.
func describeInvoiceChange(v, before invoice.Invoice) *reason.Reason {
	switch changed := v.Record != v.ID; {
	case v.Direct.Issued && v.Withdrawn:
		return reason.New("invoice/news-issued-withdrawn", v.By, v.Supplier, debts.InvoiceTotal(v))
	case v.Direct.Issued && changed:
		return reason.New("invoice/news-issued-corrected", v.By, v.Supplier, debts.InvoiceTotal(v),
			debts.InvoiceTotal(before))
	case v.Direct.Issued:
		return reason.New("invoice/news-issued", v.By, v.Supplier, debts.InvoiceTotal(v))
	case v.Withdrawn:
		return reason.New("invoice/news-withdrawn", v.By, v.Supplier, debts.InvoiceTotal(v))
	case changed:
		return reason.New("invoice/news-corrected", v.By, v.Supplier, debts.InvoiceTotal(v), debts.InvoiceTotal(before))
	case v.Sum().Total < 0:
		return reason.New("invoice/news-credit", v.By, v.Supplier, reason.Amount{N: -v.Sum().Total, Unit: v.Unit})
	}
	return reason.New("invoice/news-entered", v.By, v.Supplier, debts.InvoiceTotal(v))
}

// invoiceNamedBy returns the invoice of a record. about is the same or, for a new invoice, its first order, if any,
// which exists even if the record was rejected.
func invoiceNamedBy(r *record.Record) (id, about record.ID) {
	if r.Kind == invoice.KindWithdraw {
		b, _ := view.DecodeFields[invoice.WithdrawBody](r)
		return b.Invoice, b.Invoice
	}
	b, _ := view.DecodeFields[invoice.EnterBody](r)
	if b.Invoice == (record.ID{}) && len(b.Parts) > 0 {
		return r.ID, b.Parts[0].Order
	}
	return cmp.Or(b.Invoice, r.ID), b.Invoice
}

// HeldFromSupplier says how much of what an order's supplier is owed in the state a is not posted, and why. It returns
// nil if all of it is.
func HeldFromSupplier(a *coop.Acts, o order.Order) *reason.Reason {
	return HeldBack(a, o.ID, o.Supplier, o.Unit)
}

// HeldBack is like [HeldFromSupplier] for any debt, whose cause is an order or an invoice without one.
func HeldBack(a *coop.Acts, cause, payee record.ID, unit string) *reason.Reason {
	held := reason.Amount{N: a.Allowances.Held(cause, payee), Unit: unit}
	if held.N == 0 {
		return nil
	}
	var author record.ID
	for c := range a.Allowances.Of(cause) {
		switch {
		case c.To != payee:
		case c.Status == allowance.Declined:
			return reason.New("invoice/held-declined", held, c.Reviewer)
		case c.Status == allowance.Waiting:
			author = c.By
		}
	}
	if debts.ApprovesOwnCosts(a.People, author) {
		return reason.New("allowance/own-held", held)
	}
	return reason.New("invoice/held", held)
}

// unapprovedWithdrawal returns an invoice with the party and number of v that was withdrawn and still counts.
func unapprovedWithdrawal(s *coop.State, v invoice.Invoice) (invoice.Invoice, bool) {
	number := invoice.PlainNumber(v.Number)
	if number == "" || v.Supplier == (record.ID{}) {
		return invoice.Invoice{}, false
	}
	for o := range s.Invoices.From(v.Supplier) {
		if o.Withdrawn && o.IsDirect() && o.Direct.Issued == v.Direct.Issued &&
			invoice.PlainNumber(o.Number) == number && s.Allowances.Held(o.ID, o.Supplier) > 0 {
			return o, true
		}
	}
	return invoice.Invoice{}, false
}

// describeInvoiceCost says what a cost of an invoice without an order is for, so that nobody approves a withdrawal in
// the belief that it is the invoice.
func describeInvoiceCost(v *view.View, c allowance.Cost) *reason.Reason {
	switch inv, _ := v.State.Invoices.Invoices.Get(c.Cause); {
	case !debts.IsCostOfChange(c, inv):
		return describeInvoice(v, inv.ID)
	case inv.Withdrawn:
		return reason.New("invoice/withdrawal-of", describeInvoice(v, inv.ID))
	}
	return reason.New("invoice/correction-of", describeInvoice(v, c.Cause))
}
