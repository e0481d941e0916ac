package webtest

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/internal/lab/nodetest"
	"coop/node/service/work"
	"coop/node/view"
)

// PublishCleaning has a planner publish a service at €24 an hour, and returns its page.
func PublishCleaning(planner *nodetest.House) string {
	return "/services/" + planner.Does(work.SaveService{
		Title: new("Home cleaning"), Price: "24 euro", Per: "hour", Least: "2", Addresses: &[]string{"Address"},
		Open: &[]string{"mon-fri 08:00-18:00", "sat 09:00-13:00"},
	}).String()
}

// BookCleaning puts a customer's booking of [PublishCleaning] on a planner's device, and returns the request's ID. It
// is for some days from now, from 14:00 to 17:30, and costs €84.
func BookCleaning(t *testing.T, planner *nodetest.House, name, address string, days int) (id record.ID) {
	t.Helper()
	v := planner.See()
	service, err := work.FindService(v.State, "Home cleaning")
	if err != nil {
		t.Fatal(err)
	}
	copy(id[:], name)
	const minutes = 210
	putRequest(t, planner, id, func(r *view.CustomerRequest) {
		r.Customer = view.Customer{Name: name, Contact: "07700 900 142", Note: "We have a cat"}
		r.Booking = &view.Booking{
			Service: service.ID, Title: service.Offer.Title, Unit: "euro", Addresses: []string{address},
			Day: view.DayAt(v.Now.AddDate(0, 0, days).UnixMilli()), Start: 14 * 60, Minutes: minutes,
			Charge: client.Charge{Hourly: true, Quantity: minutes, Price: 2400},
		}
	})
	return id
}

// AskToCancel puts a customer's request to cancel a booking on a planner's device, and returns its ID.
func AskToCancel(t *testing.T, planner *nodetest.House, booking record.ID) record.ID {
	t.Helper()
	original, err := planner.See().FindRequest(booking.String())
	if err != nil {
		t.Fatal(err)
	}
	id := booking
	id[0]++
	putRequest(t, planner, id, func(r *view.CustomerRequest) {
		r.Cancels = booking
		r.Customer = original.Customer
		r.Booking = &view.Booking{}
	})
	return id
}

// RefuseMeanwhile notes on a planner's device that the customer of an accepted booking was told that it is declined.
func RefuseMeanwhile(t *testing.T, planner *nodetest.House, booking record.ID) {
	t.Helper()
	putRequest(t, planner, booking, func(r *view.CustomerRequest) {
		r.Reply = view.Reply{State: view.ReplyManual, Held: true}
	})
}

func putRequest(t *testing.T, h *nodetest.House, id record.ID, fill func(*view.CustomerRequest)) {
	t.Helper()
	err := h.Customers.Change(id, func(r *view.CustomerRequest) {
		r.Received = h.Now()
		fill(r)
	})
	if err != nil {
		t.Fatal(err)
	}
}
