package wish

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/client"
	"coop/crdt/text"
	"coop/node/desk"
)

// Booked holds a customer's booking and the job suggested for it. See [FindBooking].
type Booked struct {
	booking  client.Booking
	Job      PlanJob       // its title and times, and the only client with the customer's contact, if any
	Customer desk.Customer // zero if this device does not have the request
}

// FindBooking returns the first line of a sale that has yet to become a job.
func FindBooking(v *desk.View, typed string) (out Booked, err error) {
	x, err := desk.FindSale(v.State, typed)
	if err != nil {
		return out, err
	}
	open := v.UnplannedBookings()
	i := slices.IndexFunc(open, func(b client.Booking) bool { return b.Sale == x.ID })
	if i < 0 {
		return out, reason.New("job/booked")
	}
	const titleLen = 36 // characters that always fit a job's title
	line := x.Lines[open[i].Line]
	out.booking, out.Job.Title = open[i], text.Begin(desk.SaleLineTitle(v.State, line), titleLen)
	from, until := time.UnixMilli(line.Goods.From), time.UnixMilli(line.Goods.Until)
	if line.Goods.From != 0 {
		out.Job.From = from.Format("2006-01-02 15:04")
		if until.Sub(from) < 24*time.Hour {
			out.Job.Until = until.Format("15:04")
		}
	}
	request, _ := v.FindRequest(x.Source.String())
	out.Customer = request.Customer
	known := slices.DeleteFunc(v.Clients(), func(c client.Client) bool {
		return out.Customer.Contact == "" || !strings.EqualFold(v.ClientDetails(c).Email, out.Customer.Contact)
	})
	if len(known) == 1 {
		out.Job.Client = known[0].ID.String()
	}
	return out, nil
}

// slotOf returns the slot that moves a booking as far as its visit, which has no day yet if its job is new. A booking
// of a day or more keeps its length.
func (a *Author) slotOf(b client.Booking, was client.Visit, to client.Plan, cancelled bool) client.Slot {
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
		from, _ = desk.VisitTimes(client.Visit{Day: to.First, Start: to.Start})
	}
	return client.Slot{From: from.UnixMilli(), Until: from.UnixMilli() + length, Free: cancelled}
}

// slotAfter is [Author.slotOf] for a new plan of the job j, which is zero if it is being added.
func (a *Author) slotAfter(b client.Booking, j client.Job, p client.Plan) client.Slot {
	was := j.PlanOn(0)
	if p.First == 0 || p.Since != 0 || (p.First == was.First && p.Start == was.Start && p.Minutes == was.Minutes) {
		return client.Slot{}
	}
	v, _ := a.State.Clients.VisitOf(j, was.First)
	if p.First != was.First {
		return a.slotOf(b, v, p, false)
	}
	p.First = v.Day
	if v.Day == 0 || (was.Every != 0 && (v.Start != was.Start || v.Minutes != was.Minutes)) {
		return client.Slot{} // the visit keeps its own time
	}
	return a.slotOf(b, v, p, v.Cancelled)
}
