package work

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/client"
	"coop/crdt/rules/sale"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/view"
)

// bookedVisit returns the visit that was planned for a line of a sale, if there is one.
func bookedVisit(v *view.View, x sale.Sale, line int) (client.Visit, bool) {
	id, _ := v.State.Clients.Booked.Get(client.Booking{Sale: x.ID, Line: uint32(line)}.ID())
	if j, ok := v.State.Clients.Jobs.Get(id); ok {
		return v.State.Clients.VisitOf(j, j.Plans[0].First)
	}
	return client.Visit{}, false
}

// BookingToPlan holds a customer's booking and the job suggested for it. See [FindBooking].
type BookingToPlan struct {
	booking  client.Booking
	Job      PlanJob       // its title and times, and the only client with the customer's contact, if any
	Customer view.Customer // zero if this device does not have the request
}

// FindBooking returns the first line of a sale that has yet to become a job.
func FindBooking(v *view.View, typed string) (out BookingToPlan, err error) {
	x, err := view.FindSale(v.State, typed)
	if err != nil {
		return out, err
	}
	open := UnplannedBookings(v)
	i := slices.IndexFunc(open, func(b client.Booking) bool { return b.Sale == x.ID })
	if i < 0 {
		return out, reason.New("job/booked")
	}
	const titleLen = 36 // characters that always fit a job's title
	line := x.Lines[open[i].Line]
	out.booking, out.Job.Title = open[i], text.Begin(view.SaleLineTitle(v.State, line), titleLen)
	from, until := time.UnixMilli(line.Goods.From), time.UnixMilli(line.Goods.Until)
	if line.Goods.From != 0 {
		out.Job.From = from.Format("2006-01-02 15:04")
		if until.Sub(from) < 24*time.Hour {
			out.Job.Until = until.Format("15:04")
		}
	}
	request, _ := v.FindRequest(x.Source.String())
	out.Customer = request.Customer
	known := slices.DeleteFunc(Clients(v), func(c client.Client) bool {
		return out.Customer.Contact == "" || !strings.EqualFold(ClientDetails(v, c).Email, out.Customer.Contact)
	})
	if len(known) == 1 {
		out.Job.Client = known[0].ID.String()
	}
	return out, nil
}

// slotOf returns the slot that moves a booking as far as its visit, which has no day yet if its job is new. A booking
// of a day or more keeps its length.
func slotOf(a *command.Author, b client.Booking, was client.Visit, to client.Plan, cancelled bool) client.Slot {
	x, _ := a.State.Sales.Sales.Get(b.Sale)
	if int64(b.Line) >= int64(len(x.Lines)) || x.Lines[b.Line].Goods.From == 0 {
		return client.Slot{}
	}
	g := x.Lines[b.Line].Goods
	from, length := time.UnixMilli(g.From), g.Until-g.From
	isLong := length >= (24 * time.Hour).Milliseconds()
	if !isLong {
		length = to.Minutes * time.Minute.Milliseconds()
	}
	if was.Day != 0 {
		from = from.AddDate(0, 0, int(to.First-was.Day)).Add(time.Duration(to.Start-was.Start) * time.Minute)
	} else if !isLong {
		from, _ = VisitTimes(client.Visit{Day: to.First, Start: to.Start})
	}
	return client.Slot{From: from.UnixMilli(), Until: from.UnixMilli() + length, Free: cancelled}
}

// slotAfter is [slotOf] for a new plan of the job j, which is zero if it is being added.
func slotAfter(a *command.Author, b client.Booking, j client.Job, p client.Plan) client.Slot {
	was := j.PlanOn(0)
	if p.First == 0 || p.Since != 0 || (p.First == was.First && p.Start == was.Start && p.Minutes == was.Minutes) {
		return client.Slot{}
	}
	v, _ := a.State.Clients.VisitOf(j, was.First)
	if p.First != was.First {
		return slotOf(a, b, v, p, false)
	}
	p.First = v.Day
	if v.Day == 0 || (was.Every != 0 && (v.Start != was.Start || v.Minutes != was.Minutes)) {
		return client.Slot{} // the visit keeps its own time
	}
	return slotOf(a, b, v, p, v.Cancelled)
}
