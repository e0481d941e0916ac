package desk

import (
	"coop/crdt/rules/client"
	"coop/crdt/rules/sale"
)

// bookedVisit returns the visit that was planned for a line of a sale, if there is one.
func (v *View) bookedVisit(x sale.Sale, line int) (client.Visit, bool) {
	id, _ := v.State.Clients.Booked.Get(client.Booking{Sale: x.ID, Line: uint32(line)}.ID())
	if j, ok := v.State.Clients.Jobs.Get(id); ok {
		return v.State.Clients.VisitOf(j, j.Plans[0].First)
	}
	return client.Visit{}, false
}
