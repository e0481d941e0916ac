package sample

import (
	"slices"
	"time"

	"coop/node/service/billing"
	"coop/node/service/books"
	"coop/node/service/decide"
	"coop/node/service/payroll"
	"coop/node/service/tax"
	"coop/node/service/work"
)

// usualClients is the usual number of a worker co-op's clients.
const usualClients = 6

// A grownWorkshop is the state of the story [GrownWorker].
type grownWorkshop struct {
	*grownCoop
	workers []string // everyone but Dilek, who approves the wages
	clients []string

	unbilled map[string]bool // the clients who have hours that are not billed
	unpaid   []string        // the months whose wages are not entered
}

// GrownWorker returns the story of a worker co-op of any size. It ends with hours to confirm, to bill and to pay.
func GrownWorker(size Size) Story {
	return func(c *Coop) {
		w := &grownWorkshop{grownCoop: c.foundGrown(size, "worker", bo+",auditor"), unbilled: map[string]bool{}}
		if c.err != nil {
			return
		}
		w.setUp()
		for left := range c.days() {
			if c.now.Day() == 1 {
				w.closeMonth()
			}
			if left%7 == 3 {
				w.confirmHours()
				w.playWeek()
			}
			if c.now.Weekday() != time.Saturday && c.now.Weekday() != time.Sunday {
				w.work()
			}
			if left == 0 {
				w.leaveOpenWork()
			}
			w.endDay(left)
		}
	}
}

func (w *grownWorkshop) setUp() {
	w.workers = slices.DeleteFunc(slices.Clone(w.members), func(name string) bool { return name == dilek })
	w.decide(alex, payroll.ProposePayRate{Title: "Our pay", Amount: "16.50"})
	w.do(alex, tax.SetTax{Name: "VAT", Rates: []string{"23"}, From: w.inDays(0)})
	w.do(alex, billing.SetUpBilling{Address: new("12 Mill Lane\nCork"), TaxNumber: new("IE1234567X")})
	for i := range usualClients * w.Content {
		client := numbered("Client", i)
		w.clients = append(w.clients, client)
		w.do(alex, work.SaveClient{New: true, Client: client, Rate: "48", Address: new("12 Dock Road\nDublin 1")})
	}
	w.do(alex, work.PlanJob{
		Client: w.clients[0], Title: "Fleet check", From: w.at(1, "06:00"), Until: "07:00", Every: new(1),
		Workers: &[]string{bo},
	})
}

// leaveOpenWork leaves booked jobs, of which some are done, and shares a surplus.
func (w *grownWorkshop) leaveOpenWork() {
	(&workerCoop{Coop: w.Coop}).bookJobs()
	w.do(bo, books.SignPeriod{Period: "2"})
	w.decide(alex, decide.OpenProposal{Title: "Share a surplus", Effects: []string{"dividend:300 euro,1,2,hours"}})
}

// work records a day's hours. Everyone works on three days out of five.
func (w *grownWorkshop) work() {
	for _, name := range w.workers {
		if w.random.IntN(5) >= 3 {
			continue
		}
		client := w.clients[w.random.IntN(len(w.clients))]
		w.do(name, work.AddHours{Hours: "6:30", Client: client, Note: "Repairs"})
		w.unbilled[client] = true
	}
}

// confirmHours confirms all waiting hours. Nobody can confirm their own, so that takes two people.
func (w *grownWorkshop) confirmHours() {
	for _, name := range []string{alex, dilek} {
		if v, _ := w.view(name); len(work.HoursToConfirm(v)) > 0 {
			w.do(name, work.ReviewHours{All: true})
		}
	}
}

// closeMonth bills the work and pays the wages of all months that the treasurer has not closed yet.
func (w *grownWorkshop) closeMonth() {
	month := w.now.AddDate(0, 0, -1).Format(monthLayout)
	w.unpaid = append(w.unpaid, month)
	if !w.isBehind() {
		w.confirmHours()
		w.bank.confirmEntries()
		w.bank.reconcile()
		w.billClients(month)
		w.payWages()
	}
	w.playMonth()
}

func (w *grownWorkshop) billClients(month string) {
	for _, client := range w.clients {
		w.bank.transfer(client, -w.balanceOf(client))
		if w.unbilled[client] {
			w.do(alex, billing.IssueInvoice{Client: client, Through: month})
		}
	}
	clear(w.unbilled)
	w.bank.confirmEntries()
}

func (w *grownWorkshop) payWages() {
	for _, month := range w.unpaid {
		w.do(alex, payroll.EnterWages{Month: month})
		w.do(dilek, payroll.ReviewWages{Month: month})
	}
	w.unpaid = nil
	w.bank.payClaimsAndWages()
	w.bank.confirmEntries()
}
