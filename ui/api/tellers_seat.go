package api

import "coop/crdt/record"

// DescribeSeat identifies a device that is or could be a teller, and says when it was last heard from.
func (v *View) DescribeSeat(key record.Key) (seat Seat, seen *Said) {
	return v.seat(key), v.localize(v.LastSeen(key))
}
