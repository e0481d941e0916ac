package books

import (
	"slices"
	"time"

	"coop/crdt/amount"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/node/service/billing"
	"coop/node/service/books"
	"coop/node/service/payments"
	"coop/node/service/payroll"
	"coop/node/service/people"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

// maxOverviewRows limits the overdue invoices on the overview.
const maxOverviewRows = 5

// overviewPage has the co-op's key figures and the officers' next steps.
type overviewPage struct {
	booksapi.Overview
	OtherUnits []string
	Overdue    []booksapi.OverdueInvoice
	Accounts   []booksapi.BankAccount
	MayImport  bool
	Quarter    *quarter // the one that is due for the accountant, or nil in a co-op without invoices or tax
}

func showOverview(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	out = kit.Page{Template: "overview", Title: "Overview", Style: "overview"}
	if !pr.SeesAll() {
		return out, nil
	}
	unit := r.Query("unit")
	if unit == "" && !pr.State.Menus.Choice().Uses(menu.Books) { // a time bank may have a cash box too
		unit = booksapi.FirstUnitInUse(pr)
	}
	var d overviewPage
	if d.Overview, err = booksapi.PresentOverview(pr, unit); err != nil {
		return out, err
	}
	d.OtherUnits = slices.DeleteFunc(slices.Clone(view.Units(pr.State)), func(u string) bool { return u == d.Unit })
	if !amount.IsHour(d.Unit) {
		err = d.loadBooks(pr)
	}
	out.Data = d
	return out, err
}

func (d *overviewPage) loadBooks(pr *api.Presenter) error {
	overdue, err := booksapi.OverdueRoute.Answer(pr, api.Nothing{})
	if err != nil {
		return err
	}
	d.Overdue = overdue.Invoices[:min(len(overdue.Invoices), maxOverviewRows)]
	invoices := &pr.State.Invoices
	if invoices.Tax().From != 0 || invoices.Invoices.Len() > 0 {
		d.Quarter = new(quarterOf(pr.Today().Time()).Add(-1))
	}
	all, err := booksapi.BankRoute.Answer(pr, api.Nothing{})
	d.Accounts = slices.DeleteFunc(all.Accounts, func(a booksapi.BankAccount) bool { return a.Unit != d.Unit })
	d.MayImport = pr.Me.Holds(member.Treasurer) && len(d.Accounts) > 0
	return err
}

// Reconciled returns the day through which all accounts are reconciled, or "".
func (d overviewPage) Reconciled() string {
	day := d.Accounts[0].Reconciled
	for _, a := range d.Accounts {
		day = min(day, a.Reconciled)
	}
	return day
}

// FigureURL returns the address of what is behind a figure of the current year.
func (d overviewPage) FigureURL(key string) string {
	return annualPage{ReportScope: d.ReportScope}.FigureURL(d.Year.Name, key)
}

// MonthsAgo returns an earlier month or, for 0, the current one.
func (d overviewPage) MonthsAgo(n int) booksapi.OverviewMonth { return d.Months[len(d.Months)-1-n] }

// officerTasks are the kinds of task that the overview lists although another tab counts them.
var officerTasks = []view.TaskKind{
	work.TaskConfirmHours, payroll.TaskWages, books.TaskPayExpense, payments.TaskApproveExpense, people.TaskCountersign,
}

// NextSteps returns the user's tasks as an officer. Overdue invoices have their own list.
func (f booksHelpers) NextSteps() (requests []kit.TaskCard) {
	tabs := f.TaskTabs()
	for _, task := range f.Status.Tasks {
		kind := view.TaskKind(task.Kind)
		if (tabs[kind] == kit.ManageTab && kind != billing.TaskOverdueInvoice) || slices.Contains(officerTasks, kind) {
			requests = append(requests, f.TaskCard(task))
		}
	}
	return requests
}

// quarter is a quarter of a calendar year, by which tax is usually reported.
type quarter struct{ start time.Time }

func quarterOf(day time.Time) quarter {
	return quarter{time.Date(day.Year(), (day.Month()-1)/3*3+1, 1, 0, 0, 0, 0, time.UTC)}
}

// Add returns a later quarter, or an earlier one if n is negative.
func (q quarter) Add(n int) quarter { return quarter{q.start.AddDate(0, 3*n, 0)} }

func (q quarter) First() string { return q.start.Format(time.DateOnly) }
func (q quarter) Last() string  { return q.start.AddDate(0, 3, -1).Format(time.DateOnly) }
func (q quarter) Number() int   { return int(q.start.Month()+2) / 3 }
func (q quarter) Year() string  { return q.start.Format("2006") }
