package p2p

import (
	"context"
	"maps"
	"net"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/transport"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/client"
	ma "github.com/multiformats/go-multiaddr"

	"coop/crdt/reason"
	"coop/sync/pipe"
)

// BareHost returns a host on loopback with no limits and no gate, to play a misbehaving peer.
func BareHost(seed [32]byte) (host.Host, error) {
	h, err := newHost(seed, &network.NullResourceManager{}, nil)
	if err != nil {
		return nil, err
	}
	return h, h.Network().Listen(ma.StringCast("/ip4/127.0.0.1/tcp/0"))
}

// AddCircuits lets a [BareHost] dial through relays.
func AddCircuits(h host.Host) error { return client.AddTransport(h, h.(*leanHost).upgrader) }

// Host returns the libp2p host, which a member with a modified program would control.
func (n *Net) Host() host.Host { return n.host }

// Gossips reports whether a peer is in this node's gossip.
func (n *Net) Gossips(p peer.ID) bool { return slices.Contains(n.topic.ListPeers(), p) }

// WouldCarry reports whether this relay has room for a circuit.
func (n *Net) WouldCarry(from, to peer.ID) bool {
	return carrier{n.host, n}.AllowConnect(from, nil, to)
}

// RelayOn runs this node's relay service on a modified host.
func (n *Net) RelayOn(h host.Host) (err error) {
	n.relay, err = n.newRelay(h)
	return err
}

// PassesOn reports whether this node would forward gossip that another publishes now.
func (n *Net) PassesOn(of *Net) bool { return n.reachesMore(of.marks()) }

// RedialAll dials every disconnected peer now, as if its pause were over.
func (n *Net) RedialAll() {
	n.mu.Lock()
	for _, c := range n.dialTargets {
		c.next = time.Time{}
	}
	clear(n.backoffs)
	n.mu.Unlock()
	n.dialAll()
}

// Dialling reports whether a dial is in progress.
func (n *Net) Dialling() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.ContainsFunc(slices.Collect(maps.Values(n.dialTargets)), func(c *dialTarget) bool { return c.busy })
}

// DialPipes makes a computer dial pipes, at addresses that end in /webrtc. Call it before any dial.
func (n *Net) DialPipes() { n.pipes.dials = isPipe }

// ExaminePipes is the last step of [Net.Examine].
func (n *Net) ExaminePipes(ctx context.Context) *reason.Reason { return n.examinePipes(ctx) }

// ForgetSecret makes the node dial pipes with another co-op's credentials.
func (n *Net) ForgetSecret() (err error) {
	n.pipes.credentials, err = pipe.Derive([32]byte{})
	return err
}

// Pipes returns the transport for pipes.
func (n *Net) Pipes() transport.Transport { return n.pipes }

// Tracked returns the number of connections in the gate's table.
func (n *Net) Tracked() int {
	n.connections.mu.Lock()
	defer n.connections.mu.Unlock()
	return len(n.connections.all)
}

// DialSocketsWith replaces how WebSockets are opened. Call it before any dial.
func (n *Net) DialSocketsWith(dial func(context.Context, string) (net.Conn, error)) {
	n.pipes.dialSocket = dial
}

// Welcomed reports whether a peer may gossip.
func (n *Net) Welcomed(p peer.ID) bool { return n.welcomed(p) }
