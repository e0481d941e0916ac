package billing

import (
	"cmp"
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/member"
	"coop/node/service/accounts"
	"coop/node/service/debts"
	"coop/node/service/tellers"
	"coop/node/service/work"
	"coop/node/view"
)

// The kinds of tasks about billing. Only treasurers have them.
const (
	TaskBillClients    view.TaskKind = "bill-clients"    // bill the work of past months
	TaskOverdueInvoice view.TaskKind = "overdue-invoice" // remind a client
	// tell a client that a [view.Reversal] changed their invoice
	TaskRenumberedInvoice view.TaskKind = "renumbered-invoice"
	TaskBilledJob         view.TaskKind = "billed-job" // send or correct a job's invoice, or settle a cancelled job
)

const maxOverdueTasks = 5

// servicesCategory is the usual category of an invoice.
const servicesCategory = "services"

// BillingSubject is the [view.Subject] of the invoices that Coop writes.
var BillingSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskRenumberedInvoice, Find: renumberedInvoiceTasks},
		{Kind: TaskBilledJob, Find: billedJobTasks},
		{Kind: TaskOverdueInvoice, Find: overdueInvoiceTasks},
		{Kind: TaskBillClients, Find: billClientsTasks},
	},
	DescribeRecord: describeBillingRecord,
	Notify:         notifyOfBilling,
}

// InvoiceDetails returns the texts of a bill. They are zero if a decision erased them, or if they have not arrived.
func InvoiceDetails(v *view.View, b invoice.Bill) invoice.Details {
	if !v.State.Documents.Has(b.Details) {
		return invoice.Details{}
	}
	value, _ := v.Coop.Library().ValueAt(b.Details, []record.ID{b.Details}) // a document always has its first version
	return invoice.DetailsFrom(value)
}

// InvoiceParties returns the texts that an invoice to a client would have today.
func InvoiceParties(v *view.View, c client.Client) invoice.Details {
	setup, to := v.State.Invoices.Setup(), work.ClientDetails(v, c)
	terms, _ := v.State.Invoices.Terms.Get(c.ID)
	name := cmp.Or(setup.Name, v.State.People.Name)
	return invoice.Details{
		Seller:    invoice.Party{Name: name, Address: setup.Address, TaxNumber: setup.TaxNumber},
		Buyer:     invoice.Party{Name: cmp.Or(to.Name, c.Name), Address: to.Address, TaxNumber: to.TaxNumber},
		Reference: to.Reference, Exemption: cmp.Or(terms.Exemption, setup.Exemption), Footer: setup.Footer,
		Language: c.Language, TaxName: v.State.Invoices.Tax().Name,
	}
}

// InvoiceAccount returns the first bank account in a unit whose details are published, or zero.
func InvoiceAccount(v *view.View, unit string) accounts.BankAccount {
	for _, a := range accounts.BankAccounts(v.State) {
		if a.Unit == unit && accounts.BankDetailsOf(v, a.Details).IBAN != "" {
			return a
		}
	}
	return accounts.BankAccount{}
}

func billsClients(v *view.View) bool {
	return v.Me.Holds(member.Treasurer) && v.UsesClients()
}

// billClientsTasks drafts only until it finds work, because every page computes the tasks.
func billClientsTasks(v *view.View) (list view.TaskList) {
	if !billsClients(v) {
		return list
	}
	month, _ := view.MonthAround(v.Today())
	for _, c := range v.State.Clients.Clients.All() {
		if needsBilling(v, c, month-1) {
			what := reason.New("task/bill-clients", (month - 1).String())
			list.Add(view.Task{What: what, Dismiss: view.DismissKey(TaskBillClients, month)})
			break
		}
	}
	return list
}

// needsBilling reports whether a client has anything to bill up to a day. Their first unbilled month usually decides
// that, unless a correction may cancel its hours.
func needsBilling(v *view.View, c client.Client, through bank.Day) bool {
	items := slices.Collect(v.State.Hours.Unbilled.Between(c.ID, 1, through))
	if len(items) > 0 && !slices.ContainsFunc(items, func(item hours.Item) bool { return item.Minutes < 0 }) {
		if _, last := view.MonthAround(items[0].Day); last < through && len(draftInvoice(v, c, last).Lines) > 0 {
			return true
		}
	}
	x := draftInvoice(v, c, through)
	return (isDue(v, x) && !isIdle(v, x)) || len(draftBookings(v, c, through)) > 0
}

// overdueInvoiceTasks has a task for each invoice. A dismissed one returns every two weeks.
func overdueInvoiceTasks(v *view.View) (list view.TaskList) {
	if !billsClients(v) {
		return list
	}
	for _, o := range OverdueInvoices(v) {
		left := reason.Amount{N: o.Left, Unit: o.Unit}
		t := view.Task{
			What:  reason.New("task/overdue-invoice", o.Supplier, left, o.Number, int(v.Today()-o.Due)),
			About: o.ID, Dismiss: view.DismissKey(TaskOverdueInvoice, o.ID, (v.Today()-o.Due)/14),
		}
		if v.State.Ledger.IsJobAccount(o.Supplier) {
			t.What = reason.New("task/overdue-job", o.Supplier, left, o.Number, int(v.Today()-o.Due))
		}
		if len(v.WithoutDismissed([]view.Task{t})) > 0 {
			list.AddUpTo(maxOverdueTasks, t)
		}
	}
	return list
}

func renumberedInvoiceTasks(v *view.View) (list view.TaskList) {
	for _, r := range tellers.RecentReversals(v) {
		for _, was := range r.Invoices {
			now, _ := v.State.Committed.Invoices.Invoices.Get(was.ID)
			if !v.Me.Holds(member.Treasurer) || now.Number == was.Number || !tellers.IsReordered(v, r, was.ID) {
				continue
			}
			what := reason.New("task/renumbered-invoice", was.Number, was.Client, now.Number)
			if now.Number == "" {
				what = reason.New("task/lost-invoice", was.Number, was.Client)
			}
			list.Add(view.Task{
				What: what, About: now.ID, Dismiss: view.DismissKey(TaskRenumberedInvoice, was, now.Number),
			})
		}
	}
	return list
}

func describeBillingRecord(_ *view.View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case invoice.KindIssue:
		b, _ := view.DecodeFields[invoice.IssueBody](r)
		return reason.New("billing/says-issue", b.Client)
	case invoice.KindTerms:
		b, _ := view.DecodeFields[invoice.Terms](r)
		return reason.New("billing/says-terms", b.Client)
	case invoice.KindSetup:
		return reason.New("billing/says-setup")
	case invoice.KindTax:
		return reason.New("billing/says-tax")
	case invoice.KindReturn:
		b, _ := view.DecodeFields[invoice.ReturnBody](r)
		return reason.New("billing/says-return", b.Days.First.String(), b.Days.Last.String())
	case invoice.KindExport:
		b, _ := view.DecodeFields[invoice.ReturnBody](r)
		return reason.New("billing/says-export", b.Days.First.String(), b.Days.Last.String())
	case invoice.KindExempt:
		return reason.New("billing/says-exempt")
	case invoice.KindWithdrawReturn:
		return reason.New("billing/says-withdraw-return")
	}
	return nil
}

// notifyOfBilling tells the other treasurers of each invoice and change of settings, and an author of a rejected
// invoice.
func notifyOfBilling(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	if kind != invoice.KindIssue && kind != invoice.KindTerms && kind != invoice.KindSetup && kind != invoice.KindTax {
		return
	}
	v, _ := r.State.Invoices.Invoices.Get(n.ID)
	switch problem, rejected := r.State.Problem(n.ID); {
	case rejected && n.By == r.Me.ID && kind == invoice.KindIssue:
		b, _ := view.DecodeFields[invoice.IssueBody](r.Load(ref))
		r.Notify(n, view.WhyYours, b.Client, reason.New("billing/news-rejected", b.Client, problem.Reason))
	case rejected || n.By == r.Me.ID || !r.Me.Holds(member.Treasurer):
	case kind == invoice.KindTerms:
		b, _ := view.DecodeFields[invoice.Terms](r.Load(ref))
		r.Notify(n, view.WhyTreasurer, b.Client, reason.New("billing/news-terms", n.By, b.Client))
	case kind != invoice.KindIssue:
		r.Notify(n, view.WhyTreasurer, n.By, reason.New("billing/news-settings", n.By))
	case v.Direct.Total == 0 && v.Number == "":
		r.Notify(n, view.WhyTreasurer, v.ID, reason.New("billing/news-waived", n.By, v.Supplier))
	case v.Direct.Total < 0 || debts.IsCredit(r.State, v.ID):
		credited := reason.Amount{N: -v.Direct.Total, Unit: v.Unit}
		r.Notify(n, view.WhyTreasurer, v.ID, reason.New("billing/news-credited", n.By, v.Supplier, credited))
	default:
		r.Notify(n, view.WhyTreasurer, v.ID, reason.New("billing/news-issued", n.By, v.Supplier, debts.InvoiceTotal(v)))
	}
}
