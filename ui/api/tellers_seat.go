package api

import (
	"coop/crdt/record"
	"coop/node/service/peers"
)

// DescribeSeat identifies a device that is or could be a teller, and says when it was last heard from.
func (pr *Presenter) DescribeSeat(key record.Key) (seat Seat, seen *Localized) {
	return pr.seat(key), pr.localize(peers.LastSeen(pr.View, key))
}
