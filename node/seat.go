package node

import (
	"context"

	"coop/node/view"
)

// SetSeat tells a co-op's node how far its user has got in a network whose node runs beside it. That is not stored.
func (n *Node) SetSeat(ctx context.Context, seat view.Seat) error {
	return n.read(ctx, func() {
		if n.seat != seat {
			n.seat = seat
			n.followers.wake()
		}
	})
}
