package wish

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/internal/client"
	"coop/node/desk"
)

// Booked holds a customer's booking and the job suggested for it. See [FindBooking].
type Booked struct {
	booking  client.Booking
	Job      PlanJob       // its title and times, and the only client with the customer's contact, if any
	Customer desk.Customer // zero if this device does not have the request
}

// FindBooking returns the first line of a sale that has yet to become a job.
func FindBooking(d *desk.Desk, typed string) (out Booked, err error) {
	x, err := desk.FindSale(d.State, typed)
	if err != nil {
		return out, err
	}
	open := d.UnplannedBookings()
	i := slices.IndexFunc(open, func(b client.Booking) bool { return b.Sale == x.ID })
	if i < 0 {
		return out, reason.New("job/booked")
	}
	const titleLen = 36 // characters that always fit a job's title
	line := x.Lines[open[i].Line]
	out.booking, out.Job.Title = open[i], text.Begin(desk.SaleLineTitle(d.State, line), titleLen)
	if from, until := time.UnixMilli(line.Goods.From), time.UnixMilli(line.Goods.Until); line.Goods.From != 0 {
		if out.Job.From = from.Format("2006-01-02 15:04"); until.Sub(from) < 24*time.Hour {
			out.Job.Until = until.Format("15:04")
		}
	}
	request, _ := d.FindRequest(x.Source.String())
	out.Customer = request.Customer
	known := slices.DeleteFunc(d.Clients(), func(c client.Client) bool {
		return out.Customer.Contact == "" || !strings.EqualFold(d.ClientDetails(c).Email, out.Customer.Contact)
	})
	if len(known) == 1 {
		out.Job.Client = known[0].ID.String()
	}
	return out, nil
}

// slotOf returns the slot that keeps a booking with its visit. A booking of a day or more has several, and stays.
func (a *Author) slotOf(b client.Booking, p client.Plan, cancelled bool) client.Slot {
	x, _ := a.State.Sales.Sales.Get(b.Sale)
	if int64(b.Line) >= int64(len(x.Lines)) || p.First == 0 {
		return client.Slot{}
	}
	if g := x.Lines[b.Line].Goods; g.From == 0 || g.Until-g.From >= (24*time.Hour).Milliseconds() {
		return client.Slot{}
	}
	from, until := desk.VisitTimes(client.Visit{Day: p.First, Start: p.Start, Minutes: p.Minutes})
	return client.Slot{From: from.UnixMilli(), Until: until.UnixMilli(), Free: cancelled}
}
