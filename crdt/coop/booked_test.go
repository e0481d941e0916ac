package coop_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/client"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sealed"
)

// jobDay is 24 September 2024.
const jobDay bank.Day = 19_990

var cargo = client.Offer{Title: "Cargo", Unit: "euro", Price: 18_00, Least: 60}

// couriers is a co-op that offers one service. Ana is its treasurer, and Bo a planner.
type couriers struct {
	*mill
	service record.ID
}

func newCouriers(t *testing.T) couriers {
	m := newMill(t, member.Rules)
	m.setDay("2024-09-20")
	m.appoint(m.bo, member.Planner)
	return couriers{m, m.do(m.bo, client.KindService, client.ServiceBody{Offer: cargo})}
}

// booking returns the acceptance of a request for one delivery, with Cy as its worker.
func (m couriers) booking(request byte) client.BookBody {
	return client.BookBody{
		Request: record.ID{request}, Service: m.service, Day: jobDay, Start: 9 * 60, Minutes: 60,
		Workers: []record.ID{m.cy.id()}, Charge: client.Charge{Quantity: 1, Price: 18_00},
	}
}

func (m couriers) book(b client.BookBody) record.ID {
	m.t.Helper()
	m.do(m.bo, client.KindBook, b)
	return client.JobID(b.Request)
}

func (m couriers) job(id record.ID) client.BookedJob {
	b, _ := m.ana.c.State().Clients.BookedJobs.Get(id)
	return b
}

func (m couriers) openJobs() int {
	return len(slices.Collect(m.ana.c.State().Clients.OpenJobs(bank.MaxDay)))
}

// billing returns a bill with one line for a total. With the total 0 it has no lines, and waives the jobs.
func (m couriers) billing(account record.ID, total int64, jobs ...record.ID) invoice.IssueBody {
	b := invoice.IssueBody{
		Client: account, After: m.ana.c.State().Invoices.LatestBill(account), Day: jobDay, Category: category.Sales,
		Bill: invoice.Bill{Inclusive: true, First: jobDay, Last: jobDay, Due: jobDay + 14, Series: "A-1"}, Jobs: jobs,
	}
	if total != 0 {
		b.Bill.Lines = []invoice.Line{{Quantity: invoice.One, Price: total}}
	}
	return b
}

func (m couriers) text(who *testDevice) record.ID {
	id, _ := m.force(who, document.KindCreate, sealed.Parts{}.Create(sealed.SchemaName))
	return id
}

func (m couriers) erased(doc record.ID) bool { return m.ana.c.State().Erasures.Has(doc) }

func TestServiceEditNamesTheCurrentVersion(t *testing.T) {
	m := newCouriers(t)
	edit := client.ServiceBody{Service: m.service, Version: m.service, Offer: cargo}
	edit.Offer.Price = 20_00
	m.refused(m.cy, "client/not-planner", client.KindService, edit)
	version := m.do(m.ana, client.KindService, edit)
	m.refused(m.bo, "service/changed", client.KindService, edit)
	edit.Version = version
	for code, change := range map[string]func(*client.ServiceBody){
		"service/none":      func(b *client.ServiceBody) { b.Service = m.id },
		"service/unit":      func(b *client.ServiceBody) { b.Offer.Unit = "hour" },
		"unit/unknown":      func(b *client.ServiceBody) { b.Offer.Unit = "shell" },
		"service/title":     func(b *client.ServiceBody) { b.Offer.Title = "" },
		"service/text":      func(b *client.ServiceBody) { b.Offer.Text = "\x1b[2J" },
		"service/price":     func(b *client.ServiceBody) { b.Offer.Tax = category.Sales },
		"service/openings":  func(b *client.ServiceBody) { b.Offer.Openings = []client.Opening{{Weekdays: 1, From: 9, Until: 9}} },
		"job/time":          func(b *client.ServiceBody) { b.Offer.Least = 0 },
		"service/notice":    func(b *client.ServiceBody) { b.Offer.Notice = -1 },
		"service/addresses": func(b *client.ServiceBody) { b.Offer.Addresses = []string{"From", "Via", "To"} },
	} {
		b := edit
		change(&b)
		m.refused(m.bo, code, client.KindService, b)
	}
	s, _ := m.ana.c.State().Clients.FindService(m.service)
	equal(t, "the price", s.Offer.Price, 20_00)
}

func TestServicesAreLimited(t *testing.T) {
	m := newCouriers(t)
	for range client.MaxServices - 1 {
		m.ana.write(client.KindService, record.MarshalFields(client.ServiceBody{Offer: cargo}))
	}
	m.settle()
	m.refused(m.bo, "service/too-many", client.KindService, client.ServiceBody{Offer: cargo})
	m.do(m.bo, client.KindService, client.ServiceBody{Service: m.service, Version: m.service, Offer: cargo})
}

func TestBookedJobsNeedRules9(t *testing.T) {
	m := newMill(t, member.BookedServices.Since()-1)
	m.ana.refusedWith("act/unknown", client.KindService, record.MarshalFields(client.ServiceBody{Offer: cargo}))
	m.ana.refusedWith("act/unreadable", invoice.KindIssue, record.MarshalFields(invoice.IssueBody{Jobs: []record.ID{m.id}}))
	m.ana.refusedWith("act/unreadable", client.KindVisit, record.MarshalFields(client.VisitBody{Notes: m.id}))
	m.refused(m.cy, "hours/full-day", hours.KindAdd, hours.AddBody{Lines: slices.Repeat(work(m.cy, 1, 1).Lines, 21)})
	m.adopt(member.Rules)
	m.do(m.cy, hours.KindAdd, hours.AddBody{Lines: slices.Repeat(work(m.cy, 1, 1).Lines, 100)})
}

func TestRequestBecomesOneJobWithOneVisit(t *testing.T) {
	m := newCouriers(t)
	m.refused(m.cy, "client/not-planner", client.KindBook, m.booking(1))
	job := m.book(m.booking(1))
	m.refused(m.ana, "job/accepted", client.KindBook, m.booking(1))
	m.refused(m.bo, "job/one-visit", client.KindJob, client.JobBody{Job: job, Client: m.newClient("School"), Plan: onMondays(m.cy)})
	m.do(m.ana, client.KindAdd, client.AddBody{Name: "Neighbours", Unit: "hour"})
	for code, change := range map[string]func(*client.BookBody){
		"service/none":    func(b *client.BookBody) { b.Service = m.id },
		"client/none":     func(b *client.BookBody) { b.Client = m.id },
		"fund/other-unit": func(b *client.BookBody) { b.Client = order.SupplierID(m.id, "Neighbours") },
		"job/time":        func(b *client.BookBody) { b.Minutes = 0 },
		"job/charge":      func(b *client.BookBody) { b.Charge.Price = -1 },
	} {
		b := m.booking(2)
		change(&b)
		m.refused(m.bo, code, client.KindBook, b)
	}

	m.do(m.bo, client.KindVisit, client.VisitBody{Job: job, Date: jobDay, Day: jobDay + 2})
	days := func() (all []bank.Day) {
		for _, v := range m.ana.c.State().Clients.Visits(m.cy.id(), jobDay, jobDay+7) {
			all = append(all, v.Day)
		}
		return all
	}
	equal(t, "Cy's days after the move", fmt.Sprint(days()), "[2024-09-26]")
	m.do(m.cy, client.KindDecline, client.DeclineBody{Job: job, Date: jobDay})
	equal(t, "Cy's visits after declining", len(days()), 0)
	equal(t, "open jobs", m.openJobs(), 1)
	m.do(m.bo, client.KindVisit, client.VisitBody{Job: job, Date: jobDay, SetCancelled: true, Cancelled: true})
	equal(t, "open jobs after the cancellation", m.openJobs(), 0)
	m.do(m.bo, client.KindVisit, client.VisitBody{Job: job, Date: jobDay, SetCancelled: true})
	equal(t, "open jobs after that is undone", m.openJobs(), 1)
}

func TestChargeIsRoundedOnce(t *testing.T) {
	for charge, want := range map[client.Charge]int64{
		{Quantity: 3, Price: 7_50}:                   22_50,
		{Hourly: true, Quantity: 210, Price: 24_00}:  84_00,
		{Hourly: true, Quantity: 50, Price: 10_00}:   8_33,
		{Hourly: true, Quantity: 30, Price: 1}:       1,
		{Quantity: 0, Price: 1}:                      -1,
		{Quantity: 2, Price: 1_000_000_000_000}:      -1,
		{Quantity: 1, Price: 1, Tax: category.Sales}: -1,
	} {
		equal(t, fmt.Sprintf("%+v", charge), charge.Total(), want)
	}
}

func TestHoursOfABookedJobReachOnlyWages(t *testing.T) {
	m := newCouriers(t)
	b := m.booking(1)
	b.Client = m.newClient("School")
	job := m.book(b)
	done := work(m.dee, jobDay, 60) // whom a second planner had chosen
	done.Lines[0].Shift = job
	done.Lines[0].Slot = uint32(jobDay)
	done.Lines[0].Purpose.Client = b.Client
	m.refused(m.dee, "hours/booked-job", hours.KindAdd, done)
	done.Lines[0].Purpose.Client = record.ID{}
	seen := hours.Seen{Entry: m.do(m.dee, hours.KindAdd, done)}
	equal(t, "done", m.ana.c.State().Hours.IsDone(job), true)
	m.do(m.dee, hours.KindReview, hours.ReviewBody{Entries: []hours.Seen{seen}, Decline: true})
	equal(t, "done after the hours are withdrawn", m.ana.c.State().Hours.IsDone(job), false)

	fix := hours.CorrectBody{Seen: seen, Day: jobDay, Minutes: 90, Purpose: hours.Purpose{Client: b.Client}}
	m.refused(m.ana, "hours/booked-job", hours.KindCorrect, fix)
	fix.Purpose = hours.Purpose{}
	m.do(m.ana, hours.KindCorrect, fix)
	equal(t, "done again", m.ana.c.State().Hours.IsDone(job), true)
	equal(t, "entries to pay", len(m.unpaidHours(m.dee)), 1)
}

func TestJobIsBilledOnceAtItsPrice(t *testing.T) {
	m := newCouriers(t)
	job := m.book(m.booking(1))
	other := m.book(m.booking(2))
	stale := m.billing(job, 18_00, job)
	price := client.PriceBody{Job: job, Charge: client.Charge{Quantity: 2, Price: 10_00}}
	m.refused(m.cy, "client/not-planner", client.KindPrice, price)
	m.do(m.bo, client.KindPrice, price)
	m.refused(m.ana, "billing/job-price", invoice.KindIssue, stale)
	m.refused(m.ana, "job/other-account", invoice.KindIssue, m.billing(job, 38_00, job, other))
	_, problem := m.force(m.ana, invoice.KindIssue, record.MarshalFields(m.billing(job, 40_00, job, job)))
	refuse(t, problem, "job/billed")
	m.refused(m.ana, "job/none", invoice.KindIssue, m.billing(job, 20_00, m.id))
	m.refused(m.ana, "billing/many-jobs", invoice.KindIssue, m.billing(job, 0, make([]record.ID, invoice.MaxJobs+1)...))
	m.refused(m.ana, "supplier/none", invoice.KindIssue, m.billing(job, 20_00))
	for _, change := range []func(*invoice.IssueBody){
		func(b *invoice.IssueBody) { b.Bill.Inclusive = false },
		func(b *invoice.IssueBody) { b.Bill.Months = []bank.Day{jobDay} },
		func(b *invoice.IssueBody) { b.Bill.Corrects = m.id },
		func(b *invoice.IssueBody) { b.Hours = hours.Select([]hours.Item{{Day: 1, Minutes: 1}}) },
	} {
		b := m.billing(job, 20_00, job)
		change(&b)
		m.refused(m.ana, "billing/jobs-only", invoice.KindIssue, b)
	}

	bill := m.do(m.ana, invoice.KindIssue, m.billing(job, 20_00, job))
	equal(t, "the job's account", m.euros(job), -20_00)
	m.refused(m.ana, "job/billed", invoice.KindIssue, m.billing(job, 20_00, job))
	m.refused(m.bo, "job/billed", client.KindPrice, price)

	credit := m.billing(job, -5_00)
	credit.Bill.Corrects = bill
	m.do(m.ana, invoice.KindIssue, credit)
	equal(t, "its bill after a credit note", m.job(job).Bill, bill)
	credit = m.billing(job, -15_00)
	credit.Bill.Corrects = bill
	credit.Bill.Frees = true
	m.do(m.ana, invoice.KindIssue, credit)
	equal(t, "open jobs after the invoice is cancelled", m.openJobs(), 2)

	waiver := m.do(m.ana, invoice.KindIssue, m.billing(other, 0, other))
	equal(t, "open jobs after a waiver", m.openJobs(), 1)
	m.do(m.ana, invoice.KindWithdraw, m.withdrawing(waiver))
	equal(t, "open jobs after it is withdrawn", m.openJobs(), 2)
}

func TestClientsJobsShareAnInvoice(t *testing.T) {
	m := newCouriers(t)
	school := m.newClient("School")
	b := m.booking(1)
	b.Client = school
	first := m.book(b)
	second := m.book(m.booking(2))
	m.refused(m.ana, "job/other-account", invoice.KindIssue, m.billing(school, 36_00, first, second))
	m.do(m.bo, client.KindPrice, client.PriceBody{Job: second, Client: school, Charge: b.Charge})
	m.refused(m.ana, "job/other-account", invoice.KindIssue, m.billing(second, 18_00, second))
	m.do(m.ana, invoice.KindIssue, m.billing(school, 36_00, first, second))
	equal(t, "the client's account", m.euros(school), -36_00)
	equal(t, "a job has an account", m.ana.c.State().Ledger.Owners.Has(second), false)
}

func (m couriers) pays(job record.ID, amount int64) {
	line := m.cash(bank.LineBody{Day: jobDay, Amount: amount, N: 1, Other: job})
	m.do(m.ana, bank.KindBook, line)
	m.do(m.cy, bank.KindBook, line)
}

func TestSettledJobsAreNotAmongTheCurrentOwners(t *testing.T) {
	m := newCouriers(t)
	job := m.book(m.booking(1))
	m.do(m.ana, invoice.KindIssue, m.billing(job, 18_00, job))
	school := m.newClient("School")
	listed := func() map[record.ID]bool {
		all := map[record.ID]bool{}
		for id := range m.ana.c.State().Ledger.CurrentOwners() {
			all[id] = true
		}
		return all
	}
	equal(t, "an unpaid job is listed", listed()[job], true)
	m.pays(job, 18_00)
	equal(t, "a paid job is listed", listed()[job], false)
	equal(t, "an older and a newer owner are listed", listed()[m.till] && listed()[school], true)
	restored, _ := restore(t, m.ana.held, cached(m.ana.c), m.ana.c.Log().Anchors())
	equal(t, "digest from the caches", restored.State().Digest(), m.ana.c.State().Digest())
}

func TestJobTextsEraseOnlyThemselves(t *testing.T) {
	m := newCouriers(t)
	b := m.booking(1)
	b.Customer = m.text(m.cy)
	_, problem := m.force(m.bo, client.KindBook, record.MarshalFields(b))
	refuse(t, problem, "sealed/of-another")
	cys := b.Customer
	b.Customer = m.text(m.bo)
	b.Notes = b.Customer
	m.refused(m.bo, "job/text-in-use", client.KindBook, b)
	b.Notes = m.text(m.bo)
	job := m.book(b)
	_, problem = m.force(m.bo, coop.KindErase, record.Marshal(coop.EraseBody{Doc: b.Customer}))
	refuse(t, problem, "erase/in-use")

	reads := func(who *testDevice, role string) bool {
		return slices.Contains(m.ana.c.State().RoleHolders(sealed.Role{Name: role, Of: job}), who.id())
	}
	equal(t, "the worker reads the notes", reads(m.cy, client.WorkerRole), true)
	equal(t, "the worker reads the customer's text", reads(m.cy, client.PlannerRole), false)
	equal(t, "a planner reads it", reads(m.bo, client.PlannerRole), true)
	equal(t, "another member reads the notes", reads(m.dee, client.WorkerRole), false)

	notes := m.text(m.ana)
	m.do(m.ana, client.KindVisit, client.VisitBody{
		Job: job, Date: jobDay, SetWorkers: true, Workers: []record.ID{m.dee.id()}, Notes: notes,
	})
	equal(t, "the replaced worker reads the notes", reads(m.cy, client.WorkerRole), false)
	equal(t, "the replaced notes are erased", m.erased(b.Notes), true)
	equal(t, "the customer's text is erased", m.erased(b.Customer), false)

	m.refused(m.bo, "job/forgotten", client.KindForget, client.ForgetBody{Texts: []record.ID{b.Notes, cys}})
	forget := client.ForgetBody{Texts: []record.ID{b.Customer, notes, cys}}
	m.refused(m.dee, "client/not-planner", client.KindForget, forget)
	m.refused(m.bo, "job/many-texts", client.KindForget, client.ForgetBody{Texts: make([]record.ID, client.MaxForgotten+1)})
	m.do(m.bo, client.KindForget, forget)
	equal(t, "both texts are erased", m.erased(b.Customer) && m.erased(notes), true)
	equal(t, "a document of no job is erased", m.erased(cys), false)

	regular := m.do(m.ana, client.KindJob, client.JobBody{Client: m.newClient("School"), Plan: onMondays(m.cy)})
	m.refused(m.ana, "job/none", client.KindVisit, client.VisitBody{Job: regular, Date: firstMonday, Notes: m.text(m.ana)})
}

// forgetOn lets a device erase what is due on a day.
func (m couriers) forgetOn(who *testDevice, date string) {
	m.setDay(date)
	due, _ := who.c.Due(who.device(), time.UnixMilli(m.clock))
	for _, a := range due {
		if a.Kind == client.KindForget {
			_, problem := m.force(who, a.Kind, a.Body)
			equal(m.t, "the problem of an automatic erasure", problem, "")
		}
	}
}

func TestPlannersDevicesForgetTextsInTime(t *testing.T) {
	m := newCouriers(t)
	var paid, unpaid, cancelled, unbilled client.BookBody
	for i, b := range []*client.BookBody{&paid, &unpaid, &cancelled, &unbilled} {
		*b = m.booking(byte(i))
		b.Customer = m.text(m.bo)
		b.Notes = m.text(m.bo)
		m.book(*b)
	}
	m.do(m.bo, client.KindVisit, client.VisitBody{
		Job: client.JobID(cancelled.Request), Date: jobDay, SetCancelled: true, Cancelled: true,
	})
	for _, job := range []record.ID{client.JobID(paid.Request), client.JobID(unpaid.Request)} {
		m.do(m.ana, invoice.KindIssue, m.billing(job, 18_00, job))
	}
	m.forgetOn(m.bo, "2024-10-01")
	equal(t, "notes are erased on the seventh day", m.erased(unbilled.Notes), false)
	m.forgetOn(m.cy, "2024-10-02")
	equal(t, "a worker's device erases notes", m.erased(unbilled.Notes), false)
	m.forgetOn(m.bo, "2024-10-02")
	equal(t, "notes are erased after a week", m.erased(unbilled.Notes), true)
	m.pays(client.JobID(paid.Request), 18_00)

	m.forgetOn(m.bo, "2024-10-20")
	equal(t, "erased on the 30th day after the cancellation", m.erased(cancelled.Customer), false)
	m.forgetOn(m.bo, "2024-11-01")
	equal(t, "erased 30 days after the cancellation", m.erased(cancelled.Customer), true)
	equal(t, "erased on the 30th day after the payment", m.erased(paid.Customer), false)
	m.forgetOn(m.bo, "2024-11-02")
	equal(t, "erased 30 days after the payment", m.erased(paid.Customer), true)
	m.forgetOn(m.bo, "2026-01-01")
	equal(t, "a debtor's details are erased", m.erased(unpaid.Customer), false)
	equal(t, "those of an unbilled job are erased", m.erased(unbilled.Customer), false)
}

func TestCustomerIsKeptUntilTheRefund(t *testing.T) {
	m := newCouriers(t)
	b := m.booking(1)
	b.Customer = m.text(m.bo)
	job := m.book(b)
	bill := m.do(m.ana, invoice.KindIssue, m.billing(job, 18_00, job))
	m.pays(job, 18_00)
	m.do(m.bo, client.KindVisit, client.VisitBody{Job: job, Date: jobDay, SetCancelled: true, Cancelled: true})
	credit := m.billing(job, -18_00)
	credit.Bill.Corrects = bill
	credit.Bill.Frees = true
	m.do(m.ana, invoice.KindIssue, credit)
	equal(t, "what the customer is owed", m.euros(job), 18_00)
	equal(t, "billed", m.job(job).IsBilled(), false)

	m.forgetOn(m.bo, "2024-12-01")
	equal(t, "erased before the refund", m.erased(b.Customer), false)
	m.pays(job, -18_00)
	m.forgetOn(m.bo, "2024-12-31")
	equal(t, "erased on the 30th day after it", m.erased(b.Customer), false)
	m.forgetOn(m.bo, "2025-01-01")
	equal(t, "erased 30 days after it", m.erased(b.Customer), true)
}

func TestPendingMoveKeepsAJobsNotes(t *testing.T) {
	m := newCouriers(t)
	b := m.booking(1)
	b.Notes = m.text(m.bo)
	job := m.book(b)
	m.bo.write(client.KindVisit, record.MarshalFields(client.VisitBody{Job: job, Date: jobDay, Day: jobDay + 30}))
	m.forgetOn(m.bo, "2024-10-10")
	equal(t, "the notes are erased", m.erased(b.Notes), false)
}
