package work

import (
	"cmp"
	"crypto/rand"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/crdt/rules/member"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/internal/input"
	"coop/node/view"
)

// ChargeFields changes what a booked job costs, and keeps whatever it leaves out. Amounts include tax.
type ChargeFields struct {
	Price    string `json:"price,omitempty"`    // for each, or for an hour
	Quantity string `json:"quantity,omitempty"` // a number or, if the price is for an hour, a time such as "2:30"
	Total    string `json:"total,omitempty"`    // one amount for the whole job, in place of the other two
}

func (f ChargeFields) apply(a *command.Author, c client.Charge, unit string) (_ client.Charge, err error) {
	if f.Total != "" {
		if f.Price != "" || f.Quantity != "" {
			return c, reason.New("job/total-or-price")
		}
		_, total, err := command.ReadAmount(a.State, f.Total, unit)
		if total != c.Total() {
			c = client.Charge{Quantity: 1, Price: total, Tax: c.Tax}
		}
		return c, err
	}
	if f.Price != "" {
		if _, c.Price, err = command.ReadAmount(a.State, f.Price, unit); err != nil {
			return c, err
		}
	}
	switch {
	case f.Quantity == "":
	case c.Hourly:
		c.Quantity, err = input.Minutes(f.Quantity)
	default:
		var ok bool
		if c.Quantity, ok = parse.Int[int64](f.Quantity); !ok {
			err = reason.New("job/quantity", f.Quantity)
		}
	}
	return c, err
}

// BookJob accepts a customer's booking, or enters one that came by telephone. What it leaves out is as the customer
// asked, or as the service says. A new time does not change the price that a customer saw.
type BookJob struct {
	Request string   `json:"request,omitempty"` // a booking from the storefront: its reference, or an ID prefix
	Service string   `json:"service,omitempty"` // for one by telephone: its title, or an ID prefix
	Client  string   `json:"client,omitempty"`  // a regular client, whose monthly invoice gets the job
	From    string   `json:"from,omitempty"`    // a date and time; for a request, either is enough
	Until   string   `json:"until,omitempty"`   // a time of day
	Workers []string `json:"workers,omitempty"`
	ChargeFields
	CustomerFields
}

func (cmd BookJob) Records(a *command.Author) ([]command.Unsigned, error) {
	if err := cmp.Or(CheckPlanner(a.View), a.State.People.Need(member.BookedServices)); err != nil {
		return nil, err
	}
	read := cmd.readRequest
	if cmd.Request == "" {
		read = cmd.readOrder
	}
	b, details, err := read(a)
	if err != nil {
		return nil, err
	}
	service, _ := a.State.Clients.Services.Get(b.Service)
	var badCharge, badClient, badDetails error
	b.Charge, badCharge = cmd.ChargeFields.apply(a, b.Charge, service.Offer.Unit)
	b.Client, badClient = readJobClient(a, cmd.Client, record.ID{})
	details, badDetails = cmd.CustomerFields.apply(details)
	if err := cmp.Or(badCharge, badClient, badDetails, readWorkers(a, &cmd.Workers, &b.Workers)); err != nil {
		return nil, err
	}
	if details.Name == "" && b.Client == (record.ID{}) {
		return nil, reason.New("job/no-customer")
	}
	var texts jobTexts
	if err := texts.addCustomer(a, &b.Customer, details); err != nil {
		return nil, err
	}
	if err := texts.addNotes(a, &b.Notes, details, client.JobID(b.Request), b.Workers); err != nil {
		return nil, err
	}
	return texts.before(client.KindBook, &b), nil
}

// readRequest returns the job that a customer asked for, at the price that they saw.
func (cmd BookJob) readRequest(a *command.Author) (b client.BookBody, d JobDetails, err error) {
	r, err := a.FindRequest(cmd.Request)
	withdraws := func(c view.CustomerRequest) bool { return c.Cancels == r.ID }
	switch {
	case cmd.Service != "":
		return b, d, reason.New("job/request-or-service")
	case err != nil:
		return b, d, err
	case r.Booking == nil || r.Cancels != record.ID{}:
		return b, d, reason.New("job/not-a-booking")
	case a.State.Clients.Jobs.Has(client.JobID(r.ID)):
		return b, d, reason.New("job/accepted")
	case !r.IsAnswerable(a.Now) || slices.ContainsFunc(a.Requests, withdraws):
		return b, d, reason.New("job/request-ended")
	}
	service, err := a.State.Clients.FindService(r.Booking.Service)
	if err != nil {
		return b, d, err
	}
	if r.Booking.Unit != service.Offer.Unit {
		return b, d, reason.New("service/unit", service.Offer.Unit)
	}
	p := client.Plan{First: r.Booking.Day, Start: r.Booking.Start, Minutes: r.Booking.Minutes}
	err = readVisitTimes(cmd.From, cmd.Until, &p)
	b = client.BookBody{
		Request: r.ID, Service: service.ID, Day: p.First, Start: p.Start, Minutes: p.Minutes, Charge: r.Booking.Charge,
	}
	b.Charge.Tax = service.Offer.Tax // the customer agreed to a price with tax, and the host does not decide its rate
	return b, RequestDetails(r), err
}

// readOrder returns a job that was ordered by telephone, at the service's price.
func (cmd BookJob) readOrder(a *command.Author) (b client.BookBody, d JobDetails, err error) {
	if strings.TrimSpace(cmd.Service) == "" {
		return b, d, reason.New("job/request-or-service")
	}
	service, err := FindService(a.State, cmd.Service)
	if err != nil {
		return b, d, err
	}
	offer := service.Offer
	p := client.Plan{Minutes: offer.Least}
	if offer.Hourly && cmd.Quantity != "" {
		if p.Minutes, err = input.Minutes(cmd.Quantity); err != nil {
			return b, d, err
		}
	}
	err = readVisitTimes(cmd.From, cmd.Until, &p)
	b = client.BookBody{
		Service: service.ID, Day: p.First, Start: p.Start, Minutes: p.Minutes,
		Charge: client.Charge{Hourly: offer.Hourly, Quantity: 1, Price: offer.Price, Tax: offer.Tax},
	}
	if offer.Hourly {
		b.Charge.Quantity = p.Minutes
	}
	rand.Read(b.Request[:]) // never fails
	return b, d, err
}

// readJobClient reads the client of a booked job, which is zero if none is typed. Only its present one may be archived.
func readJobClient(a *command.Author, typed string, present record.ID) (record.ID, error) {
	if strings.TrimSpace(typed) == "" {
		return record.ID{}, nil
	}
	c, err := FindClient(a.View, typed)
	if c.Archived && c.ID != present {
		err = reason.New("client/archived", c.Name)
	}
	return c.ID, err
}

// PriceJob changes the price or the client of a booked job that is not billed.
type PriceJob struct {
	Job string `json:"job"` // an ID prefix
	ChargeFields
	Client *string `json:"client,omitempty"` // empty for a one-off customer
}

func (cmd PriceJob) Records(a *command.Author) ([]command.Unsigned, error) {
	j, err := FindJob(a.View, cmd.Job)
	if err != nil {
		return nil, err
	}
	job, booked := a.State.Clients.BookedJobs.Get(j.ID)
	if !booked {
		return nil, reason.New("job/not-booked")
	}
	b := client.PriceBody{Job: job.ID, Client: job.Client}
	if b.Charge, err = cmd.apply(a, job.Charge, job.Unit); err != nil {
		return nil, err
	}
	if cmd.Client != nil {
		if b.Client, err = readJobClient(a, *cmd.Client, job.Client); err != nil {
			return nil, err
		}
	}
	if b.Charge == job.Charge && b.Client == job.Client {
		return nil, reason.New("client/unchanged")
	}
	return command.FieldRecord(client.KindPrice, b), nil
}
