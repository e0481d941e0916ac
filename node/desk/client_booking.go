package desk

import (
	"coop/crdt/rules/client"
	"coop/crdt/rules/sale"
)

// bookedVisit returns the visit that was planned for a line of a sale, if there is one.
func (d *Desk) bookedVisit(x sale.Sale, line int) (client.Visit, bool) {
	id, _ := d.State.Clients.Booked.Get(client.Booking{Sale: x.ID, Line: uint32(line)}.ID())
	if j, ok := d.State.Clients.Jobs.Get(id); ok {
		return d.State.Clients.VisitOf(j, j.Plans[0].First)
	}
	return client.Visit{}, false
}
