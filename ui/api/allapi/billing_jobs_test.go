package allapi_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/hours"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/banking"
	"coop/node/service/billing"
	"coop/node/service/orders"
	"coop/node/service/tax"
	"coop/node/service/work"
	"coop/node/service/years"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/words"
)

// couriers is a worker co-op that sells deliveries for 18.00 and cleaning for 25.00 an hour, both with 20% tax. Ana and
// Bo are its treasurers, and Cy only works.
type couriers struct {
	bookkeeping
	t         *testing.T
	cy        *nodetest.House
	lastMonth bank.Day // its first day
}

func newCouriers(t *testing.T, rules int64) couriers {
	street := nodetest.NewStreet()
	ana := nodetest.FoundWith(t, street, start.FoundAs{Name: "Wheels", As: "Ana", Template: "worker", Rules: rules})
	ana.Votes(ana.Does(banking.ProposeBankAccount{Name: "Current", IBAN: coopIBAN}), "yes")
	join := func(name string) *nodetest.House {
		h := nodetest.Join(t, street, ana.Code(0), name)
		street.Meet(ana, h)
		h.Await("joined", nodetest.Joined)
		return h
	}
	treasurer := func(h *nodetest.House) banker {
		return banker{h, t, api.Direct(allapi.New(h.Node, words.English, api.Process{})), street}
	}
	c := couriers{t: t}
	c.ana = treasurer(ana)
	c.bo = treasurer(join("Bo"))
	c.cy = join("Cy")
	nodetest.Decide([]string{"members:Bo,Cy", "office:Bo,treasurer", "storefront:address=shop.example.org"}, ana)
	month, _ := view.MonthAround(ana.See().Today())
	c.lastMonth, _ = view.MonthAround(month - 1)
	ana.Does(tax.SetTax{Rates: []string{"20"}, From: c.day(1)})
	ana.Does(billing.SetUpBilling{Address: new("1 Shed Lane"), TaxNumber: new("IE123")})
	ana.Does(work.SaveClient{Client: "Bakery", New: true, Rate: "24", Address: new("2 Elm Road")})
	if rules == 0 {
		always := &[]string{"mon-sun 00:00-24:00"}
		ana.Does(work.SaveService{Title: new("Cargo"), Price: "18 euro", Per: "each", Open: always, Least: "1:30"})
		ana.Does(work.SaveService{Title: new("Cleaning"), Price: "25 euro", Per: "hour", Open: always, Least: "0:50"})
	}
	c.meet()
	return c
}

// day returns a day of last month, counted from 0. Work on the first has no tax.
func (c couriers) day(n int) string { return (c.lastMonth + bank.Day(n)).String() }

func (c couriers) meet() { nodetest.AwaitSame(c.ana.House, c.bo.House, c.cy) }

func (c couriers) does(h *nodetest.House, cmd command.Command) record.ID {
	c.t.Helper()
	id := h.Does(cmd)
	c.meet()
	return id
}

// book plans a job for Cy, and returns its ID. Without a client it is for Nora Quinn.
func (c couriers) book(service, regular, day string) string {
	c.t.Helper()
	cmd := work.BookJob{Service: service, Client: regular, From: day + " 00:00", Workers: []string{"Cy"}}
	cmd.Name = new("Nora Quinn")
	return jobBookedBy(c.ana.House, c.does(c.ana.House, cmd)).String()
}

func jobBookedBy(h *nodetest.House, act record.ID) record.ID {
	return nodetest.Ask(h, func(v *view.View) record.ID {
		job, _ := work.JobBookedBy(v, act)
		return job
	})
}

// done is like book, and Cy then does the job.
func (c couriers) done(service, regular, day string) string {
	c.t.Helper()
	job := c.book(service, regular, day)
	c.does(c.cy, work.RecordVisit{JobVisit: work.JobVisit{Job: job}})
	return job
}

func (c couriers) job(id string) client.BookedJob {
	parsed, _ := record.ParseID(id)
	b, _ := c.ana.See().State.Clients.BookedJobs.Get(parsed)
	return b
}

func (c couriers) invoice(id record.ID) booksapi.ClientInvoice {
	c.t.Helper()
	in, err := api.Call(c.t.Context(), c.ana.client, booksapi.ClientInvoiceRoute, api.IDRequest{ID: id.String()})
	if err != nil {
		c.t.Fatal(err)
	}
	return in
}

// wantLines checks an invoice's lines, and its total with tax.
func (c couriers) wantLines(in booksapi.ClientInvoice, total string, want ...string) {
	c.t.Helper()
	var got []string
	for _, l := range in.Lines {
		got = append(got, fmt.Sprintf("%s: %s x %s at %s%%", l.Text, l.Quantity, l.Price, l.Tax))
	}
	if in.Total != total || !slices.Equal(got, want) {
		c.t.Errorf("the invoice has %q for %s, want %q for %s", got, in.Total, want, total)
	}
}

// wantTasks checks the codes of Ana's tasks about billed jobs, apart from those to send an invoice.
func (c couriers) wantTasks(want ...string) {
	c.t.Helper()
	var got []string
	for _, list := range nodetest.Ask(c.ana.House, service.Tasks) {
		for _, task := range list.Tasks {
			if list.Kind == billing.TaskBilledJob && task.What.Code != "task/send-invoice" {
				got = append(got, task.What.Code)
			}
		}
	}
	if !slices.Equal(got, want) {
		c.t.Errorf("the tasks are %q, want %q", got, want)
	}
}

func TestDoneJobsAreInvoicedOnceAtTheirPrice(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newCouriers(t, 0)
	today := c.ana.See().Today()
	untaxed := c.done("Cargo", "", c.day(0))
	longer := c.book("Cleaning", "", c.day(3))
	c.does(c.cy, work.RecordVisit{JobVisit: work.JobVisit{Job: longer}, Hours: "3:00"})
	own := c.book("Cargo", "", c.day(3))
	c.does(c.ana.House, work.RecordVisit{JobVisit: work.JobVisit{Job: own}})
	open := c.book("Cargo", "", c.day(3))

	gaps := nodetest.Ask(c.ana.House, func(v *view.View) []years.Gap {
		return years.YearGaps(v, v.State.YearEnv().Of(c.lastMonth))
	})
	if !slices.ContainsFunc(gaps, func(g years.Gap) bool { return g.What.Code == "gap/unbilled-jobs" }) {
		t.Errorf("the year's gaps are %v, without the jobs that are not invoiced", gaps)
	}
	c.cy.Refuses(billing.InvoiceJobs{}, "billing/not-treasurer")
	c.ana.Refuses(billing.InvoiceJobs{Jobs: []string{open}}, "billing/job-not-done")
	c.does(c.ana.House, billing.InvoiceJobs{Jobs: []string{untaxed, untaxed}})
	if c.job(longer).IsBilled() {
		t.Error("a job that was not selected is billed")
	}
	c.does(c.ana.House, billing.InvoiceJobs{})
	c.wantLines(c.invoice(c.job(untaxed).Bill), "18.00", "Cargo: 1 x 18.00 at 0%")
	c.wantLines(c.invoice(c.job(own).Bill), "18.00", "Cargo: 1 x 18.00 at 20%")
	in := c.invoice(c.job(longer).Bill)
	c.wantLines(in, "20.83", "Cleaning: 0:50 x 25.00 at 20%")
	if in.Due != (today+14).String() || in.Buyer != (booksapi.InvoiceParty{}) || in.PayTo == nil {
		t.Errorf("the invoice is due on %s, for %+v, to %v", in.Due, in.Buyer, in.PayTo)
	}
	waiting := slices.Collect(c.ana.See().State.Hours.Unconfirmed())
	if len(waiting) != 1 || waiting[0].Worker != c.ana.See().Me.ID {
		t.Errorf("the waiting hours are %+v, want only Ana's own", waiting)
	}
	c.ana.Refuses(billing.InvoiceJobs{}, "billing/no-jobs")
	c.bo.Refuses(billing.InvoiceJob{Job: longer}, "job/billed")
}

func TestClientsJobsShareAMonthlyInvoice(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newCouriers(t, 0)
	earlier := c.done("Cargo", "Bakery", c.day(-3))
	first := c.done("Cargo", "Bakery", c.day(2))
	c.done("Cargo", "Bakery", c.day(9))
	c.done("Cleaning", "Bakery", c.day(10))
	c.done("Cleaning", "Bakery", c.day(11))
	current := c.done("Cargo", "Bakery", c.ana.See().Today().String())
	c.does(c.ana.House, billing.InvoiceJobs{})
	c.wantLines(c.invoice(c.job(earlier).Bill), "18.00", "Cargo: 1 x 18.00 at 0%")
	monthly := c.invoice(c.job(first).Bill)
	lines := []string{"Cargo: 2 x 18.00 at 20%", "Cleaning (0:50): 2 x 20.83 at 20%"}
	c.wantLines(monthly, "77.66", lines...)
	for e := range c.ana.See().State.Hours.OfJob(c.job(current).ID) {
		if e.Status != hours.Confirmed || c.job(current).IsBilled() {
			t.Errorf("this month's job has %s hours, and the bill %s", e.Status, c.job(current).Bill)
		}
	}

	c.does(c.ana.House, billing.CreditInvoice{Invoice: monthly.Number, Rebill: true})
	c.ana.Refuses(billing.InvoiceJobs{}, "billing/no-jobs") // the credit note is beyond her allowance
	for cost := range c.bo.See().State.Allowances.Unreviewed() {
		c.does(c.bo.House, orders.ApproveCosts{Costs: []string{cost.ID.String()}})
	}
	c.ana.Refuses(billing.IssueInvoice{Client: "Bakery"}, "billing/nothing")
	c.does(c.ana.House, billing.InvoiceJobs{})
	again := c.invoice(c.job(first).Bill)
	c.wantLines(again, "77.66", lines...)
	if len(again.Replaces) != 1 || again.Replaces[0].ID != monthly.ID {
		t.Errorf("the new invoice replaces %+v, want %s", again.Replaces, monthly.Number)
	}

	c.does(c.ana.House, work.AddHours{Hours: "1:30", Day: c.day(9), Who: "Cy", Client: "Bakery"})
	hourly := billing.IssueInvoice{Client: "Bakery"}
	draft, err := api.Call(t.Context(), c.ana.client, booksapi.InvoiceDraftRoute, hourly)
	isWarning := func(w *api.Localized) bool { return w.Code == "billing/hours-on-booking" }
	if err != nil || !slices.ContainsFunc(draft.Warnings, isWarning) {
		t.Errorf("the hourly draft has no warning of the booking: %v", err)
	}
}

func TestJobIsNotInvoicedAtAPriceThatTheTreasurerDidNotSee(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newCouriers(t, 0)
	job := c.done("Cargo", "", c.day(3))
	shown := job + "@" + nodetest.Ask(c.ana.House, billing.JobsToBill)[0].Version()
	c.does(c.bo.House, work.PriceJob{Job: job, ChargeFields: work.ChargeFields{Total: "30"}})
	c.ana.Refuses(billing.InvoiceJobs{Jobs: []string{shown}}, "billing/job-changed")
	c.wantLines(c.invoice(c.does(c.ana.House, billing.InvoiceJobs{})), "30.00", "Cargo: 1 x 30.00 at 20%")
}

func TestInvoiceNamesACustomerOnlyOnRequest(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newCouriers(t, 0)
	plain := c.invoice(c.does(c.ana.House, billing.InvoiceJob{Job: c.done("Cargo", "", c.day(3))}))
	if strings.Contains(fmt.Sprint(plain), "Nora") || plain.Client.Name != "Cargo, "+c.day(3) {
		t.Errorf("the invoice is %+v, want one that names only the service and the day", plain)
	}
	cmd := billing.InvoiceJob{Job: c.done("Cargo", "", c.day(3)), BillTo: new("Nora Quinn\n18 Linden Street")}
	draft, err := api.Call(t.Context(), c.ana.client, booksapi.JobDraftRoute, cmd)
	if err != nil || len(draft.Warnings) != 1 || draft.Warnings[0].Code != "billing/names-customer" {
		t.Errorf("the draft has the warnings %v: %v", draft.Warnings, err)
	}
	want := booksapi.InvoiceParty{Name: "Nora Quinn", Address: "18 Linden Street"}
	if got := c.invoice(c.does(c.ana.House, cmd)).Buyer; got != want {
		t.Errorf("the invoice is for %+v, want %+v", got, want)
	}
	cmd.Job = c.done("Cargo", "Bakery", c.day(3))
	c.ana.Refuses(cmd, "billing/job-has-client")
}

func TestTreasurerLearnsOfABilledJobWithoutWork(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newCouriers(t, 0)
	cancel := func(job string) {
		c.does(c.bo.House, work.ChangeVisit{JobVisit: work.JobVisit{Job: job}, Cancelled: new(true)})
	}
	day := c.day(20)
	withFee, waived, prepaid := c.book("Cargo", "", day), c.book("Cargo", "", day), c.book("Cargo", "", day)
	cancel(withFee)
	c.does(c.ana.House, billing.InvoiceJob{Job: withFee})
	c.does(c.ana.House, billing.InvoiceJob{Job: waived, Waive: true})
	cancel(waived)
	bill := c.does(c.ana.House, billing.InvoiceJob{Job: prepaid})
	undone := c.done("Cargo", "", day)
	c.does(c.ana.House, billing.InvoiceJobs{})
	c.wantTasks()

	cancel(prepaid)
	c.wantTasks("task/cancelled-billed-job")
	c.does(c.ana.House, billing.CreditInvoice{Invoice: bill.String()})
	c.wantTasks()
	c.does(c.cy, work.UndoVisit{JobVisit: work.JobVisit{Job: undone}})
	c.wantTasks("task/undone-billed-job")
}

func TestTreasurerHearsOfAJobThatIsDoneAndCancelled(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newCouriers(t, 0)
	job := c.done("Cargo", "", c.day(20))
	c.does(c.bo.House, work.ChangeVisit{JobVisit: work.JobVisit{Job: job}, Cancelled: new(true)})
	c.wantTasks("task/cancelled-done-job")
	c.does(c.ana.House, billing.InvoiceJob{Job: job, Waive: true})
	c.wantTasks()

	reassigned := c.done("Cargo", "", c.day(21))
	c.does(c.bo.House, work.ChangeVisit{JobVisit: work.JobVisit{Job: reassigned}, Workers: &[]string{"Bo"}})
	if rows := askBank(c.ana, booksapi.JobsToBillRoute, billing.InvoiceJobs{}).Jobs; !rows[0].Hours[0].Unassigned {
		t.Errorf("the hours of its former worker are not marked: %+v", rows)
	}
}

func TestPaymentIsNotOfferedForEveryJobAtItsPrice(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newCouriers(t, 0)
	c.done("Cargo", "", c.day(3))
	c.done("Cargo", "", c.day(4))
	c.does(c.ana.House, billing.InvoiceJobs{})
	c.does(c.ana.House, banking.EnterBankLine{
		Account: "Current", Amount: "18", Other: "treasury", Day: c.ana.See().Today().String(),
		EntryPurpose: banking.EntryPurpose{Categories: &[]string{"services"}},
	})
	waiting := askBank(c.bo, booksapi.BankEntriesRoute, booksapi.BankEntriesRequest{Account: "Current"}).Waiting
	c.does(c.bo.House, banking.ConfirmBankEntries{Entries: []string{waiting[0].ID.String()}})
	unpaid := askBank(c.ana, booksapi.UnpaidRoute, api.Nothing{}).Unpaid
	if len(unpaid) != 2 {
		t.Fatalf("got %+v, want two invoices", unpaid)
	}
	for _, u := range unpaid {
		if u.MaybePaid != nil || !strings.HasPrefix(u.What.Text, "Nora Quinn · Cargo") {
			t.Errorf("%q is offered %+v", u.What.Text, u.MaybePaid)
		}
	}
}
