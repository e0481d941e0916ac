package desk

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/member"
)

// The kinds of tasks about billing. Only treasurers have them.
const (
	TaskBillClients       TaskKind = "bill-clients"       // bill the work of past months
	TaskOverdueInvoice    TaskKind = "overdue-invoice"    // remind a client
	TaskRenumberedInvoice TaskKind = "renumbered-invoice" // tell a client that a [Reversal] changed their invoice
)

// GapUnbilled is the kind of [Gap] for a client's work that no invoice covers.
const GapUnbilled = "unbilled"

const maxOverdueTasks = 5

// BillingSubject is the [Subject] of the invoices that Coop writes.
var BillingSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskRenumberedInvoice, Find: (*View).renumberedInvoiceTasks},
		{Kind: TaskOverdueInvoice, Find: (*View).overdueInvoiceTasks},
		{Kind: TaskBillClients, Find: (*View).billClientsTasks},
	},
	DescribeRecord: describeBillingRecord,
	Notify:         notifyOfBilling,
}

// InvoiceDetails returns the texts of a bill. They are zero if a decision erased them, or if they have not arrived.
func (v *View) InvoiceDetails(b invoice.Bill) invoice.Details {
	if !v.State.Documents.Has(b.Details) {
		return invoice.Details{}
	}
	value, _ := v.Coop.Library().ValueAt(b.Details, []record.ID{b.Details}) // a document always has its first version
	return invoice.DetailsFrom(value)
}

// InvoiceParties returns the texts that an invoice to a client would have today.
func (v *View) InvoiceParties(c client.Client) invoice.Details {
	setup, to := v.State.Invoices.Setup(), v.ClientDetails(c)
	terms, _ := v.State.Invoices.Terms.Get(c.ID)
	name := cmp.Or(setup.Name, v.State.People.Name)
	return invoice.Details{
		Seller:    invoice.Party{Name: name, Address: setup.Address, TaxNumber: setup.TaxNumber},
		Buyer:     invoice.Party{Name: cmp.Or(to.Name, c.Name), Address: to.Address, TaxNumber: to.TaxNumber},
		Reference: to.Reference, Exemption: cmp.Or(terms.Exemption, setup.Exemption), Footer: setup.Footer,
		Language: c.Language, TaxName: v.State.Invoices.Tax().Name,
	}
}

// InvoiceNumber returns the number of an invoice. One that Coop gives out is empty until it is committed, because
// another treasurer's invoice may still take it.
func InvoiceNumber(s *coop.State, v invoice.Invoice) string {
	if s.Invoices.Bills.Has(v.ID) {
		v, _ = s.Committed.Invoices.Invoices.Get(v.ID)
	}
	return v.Number
}

// InvoiceAccount returns the first bank account in a unit whose details are published, or zero.
func (v *View) InvoiceAccount(unit string) BankAccount {
	for _, a := range BankAccounts(v.State) {
		if a.Unit == unit && v.BankDetailsOf(a.Details).IBAN != "" {
			return a
		}
	}
	return BankAccount{}
}

func (v *View) billsClients() bool { return v.Me.Holds(member.Treasurer) && v.UsesClients() }

// billClientsTasks drafts only until it finds work, because every page computes the tasks.
func (v *View) billClientsTasks() (list TaskList) {
	if !v.billsClients() {
		return list
	}
	month, _ := MonthAround(v.Today())
	for _, c := range v.State.Clients.Clients.All() {
		if v.needsBilling(c, month-1) {
			what := reason.New("task/bill-clients", (month - 1).String())
			list.add(Task{What: what, Dismiss: dismissKey(TaskBillClients, month)})
			break
		}
	}
	return list
}

// needsBilling reports whether a client has anything to bill up to a day. Their first unbilled month usually decides
// that, unless a correction may cancel its hours.
func (v *View) needsBilling(c client.Client, through bank.Day) bool {
	items := slices.Collect(v.State.Hours.Unbilled.Between(c.ID, 1, through))
	if len(items) > 0 && !slices.ContainsFunc(items, func(item hours.Item) bool { return item.Minutes < 0 }) {
		if _, last := MonthAround(items[0].Day); last < through && len(v.DraftInvoice(c, last).Lines) > 0 {
			return true
		}
	}
	x := v.DraftInvoice(c, through)
	return v.isDue(x) && !v.isIdle(x)
}

// overdueInvoiceTasks has a task for each invoice. A dismissed one returns every two weeks.
func (v *View) overdueInvoiceTasks() (list TaskList) {
	if !v.billsClients() {
		return list
	}
	for _, o := range v.OverdueInvoices() {
		left := reason.Amount{N: o.Left, Unit: o.Unit}
		t := Task{
			What:  reason.New("task/overdue-invoice", o.Supplier, left, o.Number, int(v.Today()-o.Due)),
			About: o.ID, Dismiss: dismissKey(TaskOverdueInvoice, o.ID, (v.Today()-o.Due)/14),
		}
		if len(v.withoutDismissed([]Task{t})) > 0 {
			list.addUpTo(maxOverdueTasks, t)
		}
	}
	return list
}

// RevertedInvoice is an invoice as it was numbered before a [Reversal].
type RevertedInvoice struct {
	_          struct{} `cbor:",toarray"`
	ID, Client record.ID
	Number     string
}

// revertedInvoices returns the invoices whose numbers are no longer committed.
func (v *View) revertedInvoices(lost *coop.Reversal) (all []RevertedInvoice) {
	for inv := range lost.Before.Invoices.From(record.ID{}) {
		now, _ := v.State.Committed.Invoices.Invoices.Get(inv.ID)
		if inv.Number != "" && now.Number != inv.Number && lost.Before.Invoices.Bills.Has(inv.ID) &&
			len(all) < maxReverted {
			all = append(all, RevertedInvoice{ID: inv.ID, Client: inv.Supplier, Number: inv.Number})
		}
	}
	return all
}

func (v *View) renumberedInvoiceTasks() (list TaskList) {
	for _, r := range v.recentReversals() {
		for _, was := range r.Invoices {
			now, _ := v.State.Committed.Invoices.Invoices.Get(was.ID)
			if !v.Me.Holds(member.Treasurer) || now.Number == was.Number || !v.isReordered(r, was.ID) {
				continue
			}
			what := reason.New("task/renumbered-invoice", was.Number, was.Client, now.Number)
			if now.Number == "" {
				what = reason.New("task/lost-invoice", was.Number, was.Client)
			}
			list.add(Task{What: what, About: now.ID, Dismiss: dismissKey(TaskRenumberedInvoice, was, now.Number)})
		}
	}
	return list
}

// unbilledGaps lists the clients whose work up to the last day of a year is not billed, and counts the visits of
// its last month that lack hours.
func (v *View) unbilledGaps(last bank.Day) (gaps []Gap) {
	for _, x := range v.InvoiceDrafts(min(last, v.Today())) {
		if len(x.Lines)+len(x.Hours) > 0 {
			what := reason.New("gap/unbilled", x.Client.ID)
			gaps = append(gaps, Gap{Kind: GapUnbilled, What: what, About: x.Client.ID})
		}
	}
	month, _ := MonthAround(last)
	if last < v.Today() && v.UsesClients() {
		if n := len(v.WithoutHours(v.Visits(record.ID{}, month, last))); n > 0 {
			gaps = append(gaps, Gap{Kind: GapUnbilled, What: reason.New("gap/visits", n)})
		}
	}
	return gaps
}

func describeBillingRecord(_ *View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case invoice.KindIssue:
		b, _ := decodeFields[invoice.IssueBody](r)
		return reason.New("billing/says-issue", b.Client)
	case invoice.KindTerms:
		b, _ := decodeFields[invoice.Terms](r)
		return reason.New("billing/says-terms", b.Client)
	case invoice.KindSetup:
		return reason.New("billing/says-setup")
	case invoice.KindTax:
		return reason.New("billing/says-tax")
	case invoice.KindReturn:
		b, _ := decodeFields[invoice.ReturnBody](r)
		return reason.New("billing/says-return", b.Days.First.String(), b.Days.Last.String())
	case invoice.KindWithdrawReturn:
		return reason.New("billing/says-withdraw-return")
	}
	return nil
}

// notifyOfBilling tells the other treasurers of each invoice and change of settings, and an author of a rejected
// invoice.
func notifyOfBilling(r *notifier, n Notification, kind string, ref history.Ref) {
	if kind != invoice.KindIssue && kind != invoice.KindTerms && kind != invoice.KindSetup && kind != invoice.KindTax {
		return
	}
	v, _ := r.State.Invoices.Invoices.Get(n.ID)
	switch problem, rejected := r.State.Problem(n.ID); {
	case rejected && n.by == r.Me.ID && kind == invoice.KindIssue:
		b, _ := decodeFields[invoice.IssueBody](r.Load(ref))
		r.notify(n, WhyYours, b.Client, reason.New("billing/news-rejected", b.Client, problem.Reason))
	case rejected || n.by == r.Me.ID || !r.Me.Holds(member.Treasurer):
	case kind == invoice.KindTerms:
		b, _ := decodeFields[invoice.Terms](r.Load(ref))
		r.notify(n, WhyTreasurer, b.Client, reason.New("billing/news-terms", n.by, b.Client))
	case kind != invoice.KindIssue:
		r.notify(n, WhyTreasurer, n.by, reason.New("billing/news-settings", n.by))
	case v.Direct.Total == 0 && v.Number == "":
		r.notify(n, WhyTreasurer, v.ID, reason.New("billing/news-waived", n.by, v.Supplier))
	case v.Direct.Total < 0 || isCredit(r.State, v.ID):
		credited := reason.Amount{N: -v.Direct.Total, Unit: v.Unit}
		r.notify(n, WhyTreasurer, v.ID, reason.New("billing/news-credited", n.by, v.Supplier, credited))
	default:
		r.notify(n, WhyTreasurer, v.ID, reason.New("billing/news-issued", n.by, v.Supplier, invoiceTotal(v)))
	}
}
