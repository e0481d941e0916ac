package ordersapi

import (
	"cmp"
	"context"
	"strings"
	"unicode/utf8"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/crdt/text"
	"coop/node/service/sales"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/api"
)

// maxReasonRunes limits the reason for declining a booking.
const maxReasonRunes = 500

// The endpoints for answering the customer of a booking. Accepting one is a command, and needs no call here.
var (
	DeclineBookingRoute = api.DeclareCall(declineBooking, api.Route[DeclineBookingRequest, CustomerRequest]{
		Path: "decline-booking", Acts: true, Guarded: true,
		Does: "decline a customer's booking, or their request to cancel one, as a planner",
	})
	CustomerToldRoute = api.DeclareCall(noteCustomerTold, api.Route[api.IDRequest, api.Nothing]{
		Path: "customer-told", Acts: true, Guarded: true,
		Does: "record that you have told the customer of a booked job how it stands, as a planner",
	})
)

type (
	// DeclineBookingRequest declines a booking, or a request to cancel one.
	DeclineBookingRequest struct {
		ID     string `json:"id"`               // the request's ID, a prefix of it, or its reference
		Reason string `json:"reason,omitempty"` // for the customer
	}

	// PublicService has what a [PublicProduct] gains if it is a service. Its free times are its opening hours.
	PublicService struct {
		Hourly    bool     `json:"hourly"`              // whether the price is for an hour, and not for each
		Minutes   int64    `json:"minutes"`             // the least length
		Addresses []string `json:"addresses,omitempty"` // the labels of those that the customer has to give
	}
)

// publicServices returns the services as products of the storefront.
func publicServices(pr *api.Presenter) []PublicProduct {
	l := pr.Speaker.Language
	people, tax := pr.State.Committed.People, pr.State.Committed.Invoices.Tax()
	return api.ConvertAll(sales.PublicServices(pr.State), func(service client.Service) PublicProduct {
		o := service.Offer
		unit, _ := people.Unit(o.Unit)
		out := PublicProduct{
			Key: sales.ServiceKey(service.ID), Title: o.Title, Text: o.Text, Step: 1, Bookable: true,
			Price: pr.FormatAmount(o.Price, o.Unit), Unit: o.Unit, Minor: o.Price, Decimals: unit.Scale,
			Service: &PublicService{o.Hourly, o.Least, o.Addresses},
		}
		out.Label = l.FormatAmount(out.Price, o.Unit)
		if o.Hourly {
			out.Label = l.Say("{0} per hour", out.Label)
		}
		rate, stated := o.Tax.TaxRate()
		if len(tax.Rates) > 0 && tax.From <= pr.Today() && (!stated || rate > 0) {
			out.Tax = l.TaxName(tax.Name)
		}
		for _, open := range sales.OpenTimes(o, pr.Now, view.ZoneOf(people)) {
			out.Free = append(out.Free, FreeTime{open.From.UTC(), open.Until.UTC(), open.Count})
		}
		return out
	})
}

// describeBooking is [describeRequest] for a booking, or a request to cancel one.
func describeBooking(pr *api.Presenter, r view.CustomerRequest) CustomerRequest {
	out := CustomerRequest{
		ID: r.ID, Received: r.Received.UTC(), Customer: Customer(r.Customer), Status: "waiting", Booking: true,
		Lines: []SaleLine{},
	}
	if r.Cancels == (record.ID{}) {
		b := r.Booking
		zone := sellingZone(pr)
		from, until := view.LocalTime(b.Day, b.Start, zone), view.LocalTime(b.Day, b.Start+b.Minutes, zone)
		line := SaleLine{Title: b.Title, Quantity: "1", From: new(from.UTC()), Until: new(until.UTC())}
		out.Lines = append(out.Lines, line)
		out.Unit = b.Unit
		out.Total = pr.FormatAmount(b.Charge.Total(), b.Unit)
	}
	if _, accepted := sales.JobOf(&pr.State.Acts, r.ID); accepted {
		out.Status = "accepted"
	} else if r.Reply.Declined {
		out.Status = "declined"
		out.Reply = string(r.Reply.State)
		out.Subject = r.Reply.Subject
		out.Message = r.Reply.Body
	}
	return out
}

func checkPlanner(pr *api.Presenter) error {
	if !client.MayPlan(pr.State.People, pr.Me) {
		return reason.New("request/not-planner")
	}
	return nil
}

func declineBooking(ctx context.Context, s *api.Server, q DeclineBookingRequest) (CustomerRequest, error) {
	why := strings.TrimSpace(text.Lines(q.Reason))
	if n := utf8.RuneCountInString(why); n > maxReasonRunes {
		return CustomerRequest{}, reason.New("field/too-long", "reason", n, maxReasonRunes)
	}
	var r view.CustomerRequest
	var reply view.Reply
	err := withPresenter(ctx, s, func(pr *api.Presenter) (err error) {
		r, err = pr.FindRequest(q.ID)
		if err := cmp.Or(checkPlanner(pr), err); err != nil {
			return err
		}
		reply, err = writeRefusal(pr, r, why)
		return err
	})
	if err != nil {
		return CustomerRequest{}, err
	}
	if err := s.Node.Customers.Decline(r.ID, reply, why); err != nil {
		return CustomerRequest{}, err
	}
	return passOnRequest(ctx, s, r.ID)
}

// writeRefusal words the email that declines a booking or a request to cancel one, if it can still be declined.
func writeRefusal(pr *api.Presenter, r view.CustomerRequest, why string) (view.Reply, error) {
	if r.Booking == nil {
		return view.Reply{}, reason.New("request/not-booking")
	}
	job, accepted := sales.JobOf(&pr.State.Acts, cmp.Or(r.Cancels, r.ID))
	asksToCancel := r.Cancels != record.ID{}
	switch {
	case accepted && !asksToCancel:
		return view.Reply{}, reason.New("request/has-job")
	case asksToCancel && (!accepted || pr.State.Clients.OnlyVisit(job.ID).Cancelled):
		return view.Reply{}, reason.New("request/job-cancelled")
	}
	if booked, err := pr.FindRequest(r.Cancels.String()); asksToCancel && err == nil {
		r = booked // it has the customer's language and link
	}
	w := newReplyWriter(pr, r)
	opening := w.Language.Say("Sorry, we can't take this booking.")
	service, _ := pr.State.Clients.Services.Get(r.Booking.Service)
	what := service.Offer.Title + "\n" + w.visitPeriod(r.Booking.Day, r.Booking.Start, r.Booking.Minutes)
	if asksToCancel {
		opening = w.Language.Say("Sorry, we can't cancel your booking.")
		what = w.describeVisit(pr.State.Clients.OnlyVisit(job.ID))
	}
	subject, body := w.bookingLetter(opening, why, what)
	return view.Reply{State: view.ReplyPending, Declined: true, Subject: subject, Body: body}, nil
}

func noteCustomerTold(ctx context.Context, s *api.Server, q api.IDRequest) (api.Nothing, error) {
	var r view.CustomerRequest
	var stage sales.JobStage
	err := withPresenter(ctx, s, func(pr *api.Presenter) error {
		job, err := work.FindBookedJob(pr.View, q.ID)
		if err := cmp.Or(checkPlanner(pr), err); err != nil {
			return err
		}
		stage = sales.StageOfJob(&pr.State.Acts, job)
		r, err = pr.FindRequest(job.Request.String())
		return err
	})
	if err != nil {
		return api.Nothing{}, err
	}
	return api.Nothing{}, cmp.Or(s.Node.Customers.NoteTold(r.ID, stage.String()), s.Node.CustomersChanged(ctx))
}
