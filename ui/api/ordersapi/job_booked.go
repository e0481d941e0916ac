package ordersapi

import (
	"strconv"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/node/service/sales"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/api"
)

type (
	// JobCharge is the price of a booked job, with tax.
	JobCharge struct {
		Hourly   bool   `json:"hourly"`   // whether the price is for an hour, and not for each
		Quantity string `json:"quantity"` // a number, or hours and minutes such as "3:30"
		Price    string `json:"price"`
		Total    string `json:"total"`
		Unit     string `json:"unit"`
	}

	// BookedJob is the part of a job that comes from the booking of a service.
	BookedJob struct {
		Service   record.ID  `json:"service"`
		Reference string     `json:"reference"` // by which the customer knows it
		Charge    JobCharge  `json:"charge"`
		Stage     string     `json:"stage"`             // planned, done, cancelled, invoiced or waived
		Invoice   *record.ID `json:"invoice,omitempty"` // if it is invoiced

		// Only a visit has the following fields. The customer is for the planners and its workers.
		Customer       *work.JobDetails `json:"customer,omitempty"`
		CustomerClosed *api.Localized   `json:"customer_closed,omitempty"` // why the user cannot read that
		NotesErased    string           `json:"notes_erased,omitempty"`    // the day on which the workers' copy ends
		NotTold        bool             `json:"not_told,omitempty"`        // whether the customer lacks news of it
		Refused        bool             `json:"refused,omitempty"`         // whether they were told that it is declined
		CancelRequest  *record.ID       `json:"cancel_request,omitempty"`  // the customer's, while it waits
	}

	// bookedJobRow is a booked job in an export, which has no customer's details.
	bookedJobRow struct {
		ID      record.ID `json:"id"`
		Title   string    `json:"title"`
		Day     string    `json:"day"`
		Client  api.Item  `json:"client,omitzero"`
		Workers []api.Who `json:"workers"`
		BookedJob
	}
)

// The values of [BookedJob.Stage].
const (
	JobPlanned   = "planned"
	JobDone      = "done"
	JobCancelled = "cancelled"
	JobInvoiced  = "invoiced"
	JobWaived    = "waived"
)

func presentCharge(pr *api.Presenter, c client.Charge, unit string) JobCharge {
	out := JobCharge{
		Hourly: c.Hourly, Quantity: strconv.FormatInt(c.Quantity, 10), Price: pr.FormatAmount(c.Price, unit),
		Total: pr.FormatAmount(c.Total(), unit), Unit: unit,
	}
	if c.Hourly {
		out.Quantity = work.FormatMinutes(c.Quantity)
	}
	return out
}

// presentBooked converts a booked job without opening a sealed text.
func presentBooked(pr *api.Presenter, b client.BookedJob) BookedJob {
	out := BookedJob{
		Service: b.Service, Reference: view.SaleReference(b.Request), Charge: presentCharge(pr, b.Charge, b.Unit),
	}
	switch bill, _ := pr.State.Invoices.Bills.Get(b.Bill); {
	case len(bill.Lines) > 0:
		out.Stage = JobInvoiced
		out.Invoice = &b.Bill
	case b.IsBilled():
		out.Stage = JobWaived
	case pr.State.Clients.OnlyVisit(b.ID).Cancelled:
		out.Stage = JobCancelled
	case pr.State.Hours.IsDone(b.ID):
		out.Stage = JobDone
	default:
		out.Stage = JobPlanned
	}
	return out
}

// openBooked is like [presentBooked], and adds what only the planners and the job's workers may know.
func openBooked(pr *api.Presenter, b client.BookedJob) *BookedJob {
	out := presentBooked(pr, b)
	if details, closed := work.JobCustomer(pr.View, b.ID); closed != nil {
		out.CustomerClosed = pr.Localize(reason.Of(closed))
	} else {
		out.Customer = &details
	}
	if b.Notes != (record.ID{}) {
		out.NotesErased = view.DayAt(pr.State.NotesEnd(b).UnixMilli()).String()
	}
	out.NotTold = sales.CustomerNotTold(pr.View, b.ID)
	out.Refused = sales.CustomerRefused(pr.View, b)
	type cancelRequests []view.CustomerRequest
	for _, r := range view.Memo(pr.View, func() cancelRequests { return sales.CancelRequests(pr.View) }) {
		if r.Cancels == b.Request {
			out.CancelRequest = &r.ID
		}
	}
	return &out
}

func bookedJobRows(pr *api.Presenter, p *api.RowPage) error {
	clients := &pr.State.Clients
	day := func(b client.BookedJob) int64 { return int64(clients.OnlyVisit(b.ID).Day) }
	return api.AddRows(p, clients.BookedJobs, day, func(b client.BookedJob) bookedJobRow {
		x := clients.OnlyVisit(b.ID)
		return bookedJobRow{
			ID: b.ID, Title: x.Job.Title, Day: x.Day.String(), Client: clientOf(pr, x.Job),
			Workers: workers(pr, x.Workers), BookedJob: presentBooked(pr, b),
		}
	})
}

func (j bookedJobRow) Cells() []api.Cell {
	var invoice string
	if j.Invoice != nil {
		invoice = j.Invoice.String()
	}
	return []api.Cell{
		api.DayColumn.With(j.Day), api.TitleColumn.With(j.Title), clientColumn.With(j.Client.Title),
		workersColumn.With(j.Workers), api.AmountColumn.With(j.Charge.Total), api.UnitColumn.With(j.Charge.Unit),
		api.StatusColumn.With(j.Stage), api.ForPrograms("hourly", j.Charge.Hourly),
		api.ForPrograms("quantity", j.Charge.Quantity), api.ForPrograms("price", j.Charge.Price),
		api.ForPrograms("reference", j.Reference), api.ForPrograms("service", j.Service),
		api.ForPrograms("invoice", invoice), api.IDColumn.With(j.ID),
	}
}
