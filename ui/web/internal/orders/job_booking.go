package orders

import (
	"cmp"
	"html/template"
	"slices"
	"unicode/utf8"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/node/service/work"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// bookingPage is a customer's booking that waits for an answer.
type bookingPage struct {
	ordersapi.WaitingBooking
	Clients []api.Who
}

// showWaitingBooking leads to the job instead, once the booking has become one.
func showWaitingBooking(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	if err := work.CheckPlanner(pr.View); err != nil {
		return kit.Page{}, err
	}
	id, _ := record.ParseID(r.PathValue("id")) // nothing has the zero ID
	if job := client.JobID(id); pr.State.Clients.Jobs.Has(job) {
		return bookedJobPage(pr, r, job)
	}
	plan, err := ordersapi.DayRoute.Answer(pr, ordersapi.DayRequest{})
	i := slices.IndexFunc(plan.Bookings, func(b ordersapi.WaitingBooking) bool { return b.ID == id })
	if i < 0 {
		return kit.Page{}, cmp.Or[error](err, reason.New("job/request-ended"))
	}
	d := bookingPage{WaitingBooking: plan.Bookings[i], Clients: clientOptions(pr, nil)}
	return kit.Page{Template: "job-booking", Title: "{0}", TitleArg: d.Title, Data: d, Style: "hours"}, nil
}

// bookedJobPage leads to the page of a booked job's only visit. After a refused form it shows the reason instead, which
// a redirect would lose.
func bookedJobPage(pr *api.Presenter, r *kit.Request, job record.ID) (kit.Page, error) {
	if r.Err != nil {
		return kit.Page{}, r.Err
	}
	return kit.Page{Redirect: "/jobs/" + job.String() + "/" + pr.State.Clients.OnlyVisit(job).Date.String()}, nil
}

// acceptBooking accepts a booking from its row in the plan, or from its own page with what the planner has changed.
func acceptBooking(r *kit.Request) (string, error) {
	cmd := work.BookJob{
		Request: cmp.Or(r.PathValue("id"), r.Typed("request")), Client: r.Typed("client"),
		Workers: r.PostForm["workers"], ChargeFields: editedCharge(r),
	}
	cmd.From, cmd.Until = editedTimes(r)
	next := r.URL.RequestURI()
	if r.PathValue("id") != "" {
		next = planOf(r.Typed("day"))
	}
	return signAndWarn(r, cmd, r.Say("The booking is accepted."), next)
}

func declineBooking(r *kit.Request) (string, error) {
	q := ordersapi.DeclineBookingRequest{ID: r.PathValue("id"), Reason: r.Typed("reason")}
	return kit.CallAndConfirm(r, ordersapi.DeclineBookingRoute, q, r.Say("The booking is declined."), planPath)
}

// planOf returns the address of a day's plan.
func planOf(day string) string { return planPath + "?day=" + template.URLQueryEscaper(day) }

func editedCharge(r *kit.Request) work.ChargeFields {
	return work.ChargeFields{Price: r.EditedText("price"), Quantity: r.EditedText("quantity"), Total: r.Typed("total")}
}

// customerFields has the names of the fields for a customer's details.
var customerFields = []string{"name", "contact", "address-0", "address-1", "note"}

// editedCustomer refuses a field that is too long by itself, because the limit of the whole text would not say which.
func editedCustomer(r *kit.Request) (f work.CustomerFields, err error) {
	const maxRunes = 1000
	for _, name := range customerFields {
		if n := utf8.RuneCountInString(r.EditedText(name)); n > maxRunes {
			return f, reason.New("sealed/long", n, maxRunes)
		}
	}
	f = work.CustomerFields{Name: r.Edited("name"), Contact: r.Edited("contact"), Note: r.Edited("note")}
	if cmp.Or(r.Edited("address-0"), r.Edited("address-1")) != nil {
		f.Addresses = &[]string{r.Typed("address-0"), r.Typed("address-1")}
	}
	return f, nil
}

// newBookingPage enters a job that was ordered by telephone.
type newBookingPage struct {
	Services []selectOption
	Clients  []api.Who
	Workers  []workerOption
	Day      string
	Customer work.JobDetails // it starts empty
}

// offeredServices returns the services that are not withdrawn.
func offeredServices(pr *api.Presenter) []client.Service {
	return slices.DeleteFunc(work.Services(pr.State), func(s client.Service) bool { return s.Offer.Withdrawn })
}

func showNewBooking(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	d := newBookingPage{
		Clients: clientOptions(pr, nil), Workers: workerOptions(pr, nil), Day: cmp.Or(r.Query("day"), r.Today()),
	}
	for _, s := range offeredServices(pr) {
		price := r.AmountText(pr.FormatAmount(s.Offer.Price, s.Offer.Unit), s.Offer.Unit)
		if s.Offer.Hourly {
			price = r.Language.Say("{0} an hour", price)
		}
		d.Services = append(d.Services, selectOption{s.ID.String(), s.Offer.Title + " · " + price})
	}
	if len(d.Services) == 0 {
		return kit.Page{Redirect: "/jobs/new"}, nil
	}
	return kit.Page{Template: "job-book", Title: "New job", Data: d, Style: "hours"}, work.CheckPlanner(pr.View)
}

func bookJob(r *kit.Request) (string, error) {
	customer, err := editedCustomer(r)
	if err != nil {
		return "", err
	}
	cmd := work.BookJob{
		Service: r.Typed("service"), Client: r.Typed("client"), Workers: r.PostForm["workers"],
		ChargeFields: editedCharge(r), CustomerFields: customer,
	}
	cmd.From, cmd.Until = editedTimes(r)
	return signAndWarn(r, cmd, r.Say("The job is saved."), planOf(r.Typed("day")))
}

func priceJob(r *kit.Request) (string, error) {
	cmd := work.PriceJob{Job: r.PathValue("id"), ChargeFields: editedCharge(r), Client: r.Edited("client")}
	return signAndWarn(r, cmd, r.Say("The job is saved."), "")
}

func editJobCustomer(r *kit.Request) (string, error) {
	customer, err := editedCustomer(r)
	if err != nil {
		return "", err
	}
	cmd := work.ChangeVisit{JobVisit: postedVisit(r), CustomerFields: customer}
	return r.SignAndConfirm(cmd, r.Say("The job is saved."), "")
}

// keepJob refuses a customer's request to cancel.
func keepJob(r *kit.Request) (string, error) {
	q := ordersapi.DeclineBookingRequest{ID: r.Typed("request"), Reason: r.Typed("reason")}
	return kit.CallAndConfirm(r, ordersapi.DeclineBookingRoute, q, r.Say("The job stays as planned."), "")
}

func markCustomerTold(r *kit.Request) (string, error) {
	_, err := kit.Call(r, ordersapi.CustomerToldRoute, api.IDRequest{ID: r.PathValue("id")})
	return "", err
}
