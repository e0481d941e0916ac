// Package couriers writes the history of a busy courier co-op, for benchmarks.
package couriers

import (
	"fmt"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/ledger"
	"coop/internal/lab/nodetest"
	"coop/node/service/banking"
	"coop/node/service/billing"
	"coop/node/service/tax"
	"coop/node/service/work"
	"coop/node/start"
	"coop/node/view"
)

const jobsPerDay = 40

const iban = "DE89370400440532013000"

// history writes the past of a courier co-op. Its jobs have no sealed texts, because those would be erased.
type history struct {
	*nodetest.Backfill
	treasurer        *record.Private
	riders           []*record.Private
	service, account record.ID
}

func jobOfDay(day bank.Day, n int) (request, job record.ID) {
	request = ledger.PartyOf(day, n)
	return request, client.JobID(request)
}

// work books, does and invoices a day's jobs.
func (c history) work(day bank.Day) {
	people := c.State().People
	for n := range jobsPerDay {
		rider := c.riders[n%len(c.riders)]
		worker := people.OwnerOf(rider.Public())
		request, job := jobOfDay(day, n)
		c.Sign(c.treasurer, client.KindBook, record.MarshalFields(client.BookBody{
			Request: request, Service: c.service, Day: day, Start: int64(8*60 + 15*n), Minutes: 45,
			Workers: []record.ID{worker}, Charge: client.Charge{Quantity: 1, Price: 1800},
		}))
		line := hours.Line{Worker: worker, Day: day, Minutes: 45, Shift: job, Slot: uint32(day)}
		c.Sign(rider, hours.KindAdd, record.MarshalFields(hours.AddBody{Lines: []hours.Line{line}}))
	}
	c.Commit()
	c.Do(c.treasurer, billing.InvoiceJobs{})
}

// receive books the payments of a day for the jobs of an earlier one.
func (c history) receive(day, worked bank.Day) {
	body := bank.BookBody{Account: c.account}
	for n := range jobsPerDay {
		_, job := jobOfDay(worked, n)
		b, _ := c.State().Clients.BookedJobs.Get(job)
		line := bank.LineBody{Day: day, Amount: 1800, N: uint32(n + 1), Other: job}
		body.Add(line, bank.Purpose{Pays: []bank.Paid{{Debt: b.Bill, Amount: 1800}}})
	}
	c.Sign(c.treasurer, bank.KindBook, record.MarshalFields(body))
	c.Sign(c.riders[0], bank.KindBook, record.MarshalFields(body))
}

// Founding founds the co-op that [AddJobs] expects.
var Founding = start.FoundAs{Name: "Wheels", As: "Ana", Template: "worker"}

// AddJobs gives the founder's co-op 40 one-off jobs on each of some past days, which are paid after twelve days.
// Yesterday's are done and not invoiced. She is the treasurer, plans today's, and rides a fifth of them.
func AddJobs(b *testing.B, street *nodetest.Street, ana *nodetest.House, days int) {
	ana.Votes(ana.Does(banking.ProposeBankAccount{Name: "Current", IBAN: iban}), "yes")
	var c history
	workers := []string{"Bo", "Cy", "Dee", "Eli", "Ana"}
	for _, name := range workers[:4] {
		h := nodetest.Join(b, street, ana.Code(0), name)
		street.Meet(ana, h)
		h.Await("joined", nodetest.Joined)
		nodetest.AwaitSame(ana, h)
		c.riders = append(c.riders, h.DataDir.Device())
		h.Close()
	}
	nodetest.Decide([]string{"members:Bo,Cy,Dee,Eli"}, ana)
	ana.Does(tax.SetTax{Rates: []string{"19"}, From: "2000-01-01"})
	ana.Does(billing.SetUpBilling{Address: new("1 Mill Lane"), TaxNumber: new("DE123456789"), Next: new("C-000001")})
	open := &[]string{"mon-sun 08:00-20:00"}
	c.service = ana.Does(work.SaveService{Title: new("Cargo"), Price: "18 euro", Open: open})
	c.account = nodetest.Ask(ana, func(v *view.View) record.ID { return billing.InvoiceAccount(v, "euro").ID })
	c.treasurer = ana.DataDir.Device()
	today := ana.See().Today()
	ana.Backfill(func(f *nodetest.Backfill) {
		c.Backfill = f
		first := today - bank.Day(days)
		for day := first; day < today-1; day++ {
			f.Now = day.Time().Add(12 * time.Hour)
			c.work(day)
			if day-12 >= first {
				c.receive(day, day-12)
			}
			f.Commit()
		}
	})
	for n := range 2 * jobsPerDay {
		day := today - 1 + bank.Day(n/jobsPerDay)
		from := day.Time().Add(8*time.Hour + time.Duration(n%jobsPerDay)*15*time.Minute)
		cmd := work.BookJob{Service: "Cargo", From: from.Format("2006-01-02 15:04"), Workers: workers[n%5 : n%5+1]}
		cmd.Until = from.Add(45 * time.Minute).Format("15:04")
		cmd.Name = new(fmt.Sprint("Customer ", n))
		cmd.Addresses = &[]string{fmt.Sprint(n, " Linden Street")}
		act := ana.Does(cmd)
		if day < today {
			job := nodetest.Ask(ana, func(v *view.View) string {
				id, _ := work.JobBookedBy(v, act)
				return id.String()
			})
			ana.Does(work.RecordVisit{JobVisit: work.JobVisit{Job: job}, Who: cmd.Workers[0]})
		}
	}
	ana.Reopen()
}
