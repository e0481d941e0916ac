package p2p

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	manet "github.com/multiformats/go-multiaddr/net"
)

// On a distant link a dial takes seconds, so two nodes often dial each other at once. The second connection would
// cost as much as the first, and would start the session again.

const dialPoll = 20 * time.Millisecond // between checks on another dial

var errCrossed = errors.New("the peer's own dial was first")

// wasDialledBy reports whether a peer has a direct connection that it has dialled itself.
func (h *leanHost) wasDialledBy(p peer.ID) bool {
	return slices.ContainsFunc(h.swarm.ConnsToPeer(p), func(c network.Conn) bool {
		return c.Stat().Direction == network.DirInbound && !relayed(c)
	})
}

// yieldToInbound gives up a dial, before its last handshake message, if the peer's own dial has succeeded meanwhile.
// If both are under way, the side that is not the opener waits for the other's. Anyone at the peer's IP address can
// cause that wait, so it lasts two round trips at most.
func (n *Net) yieldToInbound(ctx context.Context, c manet.Conn, p peer.ID) error {
	if p == nobody {
		return nil
	}
	roundTrip, _ := tcpRoundTrips(c)
	ctx, cancel := context.WithTimeout(ctx, 2*roundTrip)
	defer cancel()
	isOpener := n.host.ID() < p
	for {
		waits := !isOpener && ctx.Err() == nil && n.connections.isSecuringFrom(c.RemoteMultiaddr())
		if n.host.wasDialledBy(p) {
			return errCrossed
		}
		if !waits {
			return nil
		}
		sleep(ctx, dialPoll)
	}
}
