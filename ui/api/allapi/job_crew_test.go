package allapi_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/ordersapi"
	"coop/ui/words"
)

// A jobCrew is a co-op that offers cleaning at 24 euros an hour. Ana is its treasurer and only teller, Bo is a job
// planner, and Cy and Dee have no role.
type jobCrew struct {
	t                *testing.T
	street           *nodetest.Street
	ana, bo, cy, dee banker
	cleaning         record.ID
}

func newJobCrew(t *testing.T) *jobCrew {
	t.Parallel()
	street, ana, others := nodetest.Willow(t, true, "Bo", "Cy", "Dee")
	join := func(h *nodetest.House) banker {
		return banker{h, t, api.Direct(allapi.New(h.Node, words.English, api.Process{})), street}
	}
	c := &jobCrew{t: t, street: street, ana: join(ana), bo: join(others[0]), cy: join(others[1]), dee: join(others[2])}
	nodetest.Decide([]string{"office:Bo,job-planner"}, c.houses()...)
	c.cleaning = ana.Does(work.SaveService{Title: new("Cleaning"), Price: "24 euro", Per: "hour"})
	c.sync()
	return c
}

func (c *jobCrew) houses() []*nodetest.House {
	return []*nodetest.House{c.ana.House, c.bo.House, c.cy.House, c.dee.House}
}

func (c *jobCrew) sync() { nodetest.AwaitSame(c.houses()...) }

// rejoin connects people who were parted.
func (c *jobCrew) rejoin() {
	for _, h := range c.houses() {
		c.street.Part(h)
	}
	c.street.Meet(c.houses()...)
	c.sync()
}

// day returns a date relative to today.
func (c *jobCrew) day(days int) string { return isoDay(c.ana.Now().AddDate(0, 0, days)) }

// The details of the customer in [jobCrew.book] and [jobCrew.request].
const (
	jobCustomer = "Nora Quinnberry"
	jobAddress  = "18 Lindenhush Street"
)

// book has Ana enter two hours of cleaning.
func (c *jobCrew) book(days int, start string, workers ...string) work.JobVisit {
	c.t.Helper()
	out, err := c.ana.client.Do(c.t.Context(), work.BookJob{
		Service: "cleaning", From: c.day(days) + " " + start, Quantity: "2", Workers: workers,
		CustomerFields: work.CustomerFields{Name: new(jobCustomer), Addresses: &[]string{jobAddress}},
	})
	if err != nil {
		c.t.Fatal(err)
	}
	c.sync()
	return work.JobVisit{Job: out.ID.String()}
}

// request returns a customer's booking of three hours from 10:00 in three days, at an hourly price in cents.
func (c *jobCrew) request(price int64) view.CustomerRequest {
	return view.CustomerRequest{
		ID: record.ID{1, 2, 3}, Customer: view.Customer{Name: jobCustomer, Contact: "nora@example.org"},
		Received: c.ana.Now(),
		Booking: &view.Booking{
			Service: c.cleaning, Title: "Cleaning", Day: c.ana.See().Today() + 3, Start: 600, Minutes: 180, Unit: "euro",
			Charge:    client.Charge{Hourly: true, Quantity: 180, Price: price},
			Addresses: []string{jobAddress}, BillTo: "Quinnberry Ltd",
		},
	}
}

// withRequests runs a command as if the storefront's host had delivered requests to its author.
func withRequests(cmd command.Command, requests ...view.CustomerRequest) command.Command {
	return command.Upkeep(func(a *command.Author) ([]command.Unsigned, error) {
		a.Requests = requests
		return cmd.Records(a)
	})
}

// dayWith returns today's plan as if the host had delivered requests.
func (b banker) dayWith(requests ...view.CustomerRequest) ordersapi.DayResponse {
	return nodetest.Ask(b.House, func(v *view.View) ordersapi.DayResponse {
		v.Requests = requests
		pr := api.NewPresenter(v, words.Speaker{Language: words.English})
		day, err := ordersapi.DayRoute.Answer(pr, ordersapi.DayRequest{})
		if err != nil {
			b.t.Error(err)
		}
		return day
	})
}

func (b banker) visit(job work.JobVisit) ordersapi.VisitResponse {
	b.t.Helper()
	return askBank(b, ordersapi.VisitRoute, ordersapi.VisitRequest(job))
}

func (b banker) myJobs() ordersapi.MyJobsResponse {
	b.t.Helper()
	return askBank(b, ordersapi.MyJobsRoute, api.Nothing{})
}

// readNews marks all notifications as seen.
func (b banker) readNews() {
	b.t.Helper()
	askBank(b, allapi.SeeRoute, allapi.SeeRequest{})
}

// wantNews compares the user's unseen notifications about jobs, each as its author's name and its code.
func (b banker) wantNews(want ...string) {
	b.t.Helper()
	got := nodetest.Ask(b.House, func(v *view.View) (got []string) {
		all, _ := service.Notifications(v)
		for _, n := range all {
			if by, _ := v.State.People.Members.Get(n.By); n.New && v.State.Clients.Jobs.Has(n.About) {
				got = append(got, by.Name+" "+n.What.Code)
			}
		}
		return got
	})
	if !slices.Equal(got, want) {
		b.t.Errorf("%s is told %q, want %q", b.Name, got, want)
	}
}

// bookedJob returns the state of a booked job.
func (b banker) bookedJob(job work.JobVisit) client.BookedJob {
	id, _ := record.ParseID(job.Job)
	booked, _ := b.See().State.Clients.BookedJobs.Get(id)
	return booked
}

// opens reports whether the user's keys open a sealed text, whatever the pages would show.
func (b banker) opens(doc record.ID) bool {
	return nodetest.Ask(b.House, func(v *view.View) bool {
		_, err := v.Unseal(doc)
		return err == nil
	})
}
