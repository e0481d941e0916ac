package p2p

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"sync/atomic"
	"time"

	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"
	"github.com/libp2p/go-libp2p/core/transport"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/client"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/proto"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/relay"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

const (
	// Members and newcomers have separate circuit limits, so neither can starve the other. Both fit
	// into streamsPerPeer next to the session and gossip. A mesh needs fewer, and a circuit closes
	// once its ends connect directly.
	circuitsPerPeer   = 8 // a peer with this many gets no further circuit with a member
	newcomersCircuits = 4 // for all newcomers together; each may have half

	circuitsAtOnce = 2 // concurrent circuit requests by this node
	relaysAtOnce   = 2 // relays tried per dial, and named in an invite

	// Limits on the circuit of a peer that the relay has not welcomed. They are enough to present a
	// join request and get the answer.
	newcomerBytes   = 256 << 10
	newcomerTimeout = 2 * time.Minute

	// reservationTTL is effectively unlimited. A reservation ends with its connection, regardless
	// of clocks.
	reservationTTL = 100 * 365 * 24 * time.Hour
)

var circuit = ma.StringCast("/p2p-circuit")

func isCircuit(a ma.Multiaddr) bool {
	return slices.ContainsFunc(a, func(c ma.Component) bool { return c.Code() == ma.P_CIRCUIT })
}

func relayed(c network.ConnMultiaddrs) bool { return isCircuit(c.RemoteMultiaddr()) }

// startCircuits enables connections through relays, and starts the relay service if configured.
func (n *Net) startCircuits() error {
	c, err := client.New(carrier{n.host, n}, n.host.upgrader)
	if err != nil {
		return err
	}
	if err := n.host.swarm.AddTransport(throttledClient{c, make(chan struct{}, circuitsAtOnce)}); err != nil {
		return err
	}
	c.Start()
	if err := n.host.swarm.Listen(circuit); err != nil || !n.cfg.Relay {
		return err
	}
	n.relay, err = n.newRelay(n.host)
	return err
}

func (n *Net) newRelay(on host.Host) (*relay.Relay, error) {
	if inBrowser {
		return nil, errors.ErrUnsupported
	}
	// No limit is set, because libp2p does not run gossip over a limited circuit. newcomerStream
	// limits newcomers instead.
	return relay.New(carrier{on, n}, relay.WithACL(carrier{on, n}), relay.WithResources(relay.Resources{
		ReservationTTL: reservationTTL, MaxCircuits: circuitsPerPeer + newcomersCircuits, BufferSize: 16 << 10,
		MaxReservations: maxConns, MaxReservationsPerIP: maxConns,
	}))
}

// Relaying reports whether [Config.Relay] or [Net.SetRelay] has made this node a relay.
func (n *Net) Relaying() bool {
	n.relayMu.Lock()
	defer n.relayMu.Unlock()
	return n.relay != nil && !n.fromHome.isOnlyRelay()
}

// SetRelay turns the relay service on or off. A change closes all connections. That ends the
// circuits, and makes peers check again for a relay, which they do when a session starts.
func (n *Net) SetRelay(on bool) error {
	changed, err := n.switchRelay(on)
	if changed {
		for _, c := range n.host.Network().Conns() {
			_ = c.Close()
		}
	}
	return err
}

func (n *Net) switchRelay(on bool) (changed bool, err error) {
	n.relayMu.Lock()
	defer n.relayMu.Unlock()
	if on || n.ctx.Err() != nil {
		n.fromHome.closeRelay()
	}
	switch {
	case on == (n.relay != nil) || n.fromHome.isOnlyRelay():
		return false, nil
	case on:
		n.relay, err = n.newRelay(n.host)
	default:
		err = n.relay.Close()
		n.relay = nil
	}
	return err == nil, err
}

// throttledClient limits concurrent circuit requests. Dialling all peers at once would use up the
// streams that a relay allows.
type throttledClient struct {
	*client.Client
	turns chan struct{}
}

// Dial implements [transport.Transport].
func (t throttledClient) Dial(ctx context.Context, a ma.Multiaddr, p peer.ID) (transport.CapableConn, error) {
	select {
	case t.turns <- struct{}{}:
		defer func() { <-t.turns }()
		return t.Client.Dial(ctx, a, p)
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// carrier is the host as the relay service and the relay client see it.
type carrier struct {
	host.Host
	n *Net
}

// SetStreamHandler implements [host.Host]. A waiting newcomer may request a circuit. Everything
// else requires a welcomed peer.
func (c carrier) SetStreamHandler(id protocol.ID, handle network.StreamHandler) {
	c.Host.SetStreamHandler(id, func(s network.Stream) {
		switch p := s.Conn().RemotePeer(); {
		case c.n.welcomed(p):
			handle(c.n.fromHome.meter(s))
		case c.n.mayOpen(s) && id == proto.ProtoIDv2Hop && c.n.waiting(p):
			handle(c.n.fromHome.meter(c.n.carry(s)))
		default:
			_ = s.Reset()
		}
	})
}

// NewStream implements [host.Host]. It never dials, because an old address may name a relay that
// was removed from the co-op.
func (c carrier) NewStream(ctx context.Context, p peer.ID, ids ...protocol.ID) (network.Stream, error) {
	if !c.n.welcomed(p) {
		return nil, errStranger
	}
	return c.Host.NewStream(network.WithNoDial(ctx, "circuit"), p, ids...)
}

// AllowReserve implements [relay.ACLFilter].
func (c carrier) AllowReserve(p peer.ID, _ ma.Multiaddr) bool {
	return c.n.welcomed(p) && c.n.fromHome.serves(p)
}

// AllowConnect implements [relay.ACLFilter]. It checks only the circuit limits: SetStreamHandler
// has authorized the source, and NewStream will authorize the destination.
func (c carrier) AllowConnect(from peer.ID, _ ma.Multiaddr, to peer.ID) bool {
	if !c.n.fromHome.mayCarry(from, to) {
		return false
	}
	if c.n.welcomed(from) {
		return c.countCircuits(from) <= circuitsPerPeer && c.countCircuits(to) < circuitsPerPeer
	}
	all := 0
	for _, p := range c.Network().Peers() {
		if !c.n.welcomed(p) {
			all += c.countCircuits(p)
		}
	}
	return all <= newcomersCircuits && c.countCircuits(from) <= newcomersCircuits/2
}

// countCircuits counts a peer's circuits, including those that it is requesting.
func (c carrier) countCircuits(p peer.ID) (n int) {
	for _, conn := range c.Network().ConnsToPeer(p) {
		for _, s := range conn.GetStreams() {
			if s.Protocol() == proto.ProtoIDv2Hop || s.Protocol() == proto.ProtoIDv2Stop {
				n++
			}
		}
	}
	return n
}

// waiting reports whether a peer has proved the network secret, has presented a join request, and
// was told to wait.
func (n *Net) waiting(p peer.ID) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	s, ok := n.byPeer[p]
	return ok && s.peerMustWait
}

// newcomerStream limits the bytes and duration of a newcomer's circuit. It needs no timer, because
// the two ends either send something every few seconds or close the circuit.
type newcomerStream struct {
	network.Stream
	n     *Net
	until time.Time
	bytes atomic.Int64 // in both directions
}

func (n *Net) carry(s network.Stream) *newcomerStream {
	return &newcomerStream{Stream: s, n: n, until: time.Now().Add(newcomerTimeout)}
}

var errSpent = errors.New("the circuit of a newcomer is spent")

func (c *newcomerStream) Read(b []byte) (int, error) { return c.spend(c.Stream.Read(b)) }

func (c *newcomerStream) Write(b []byte) (int, error) { return c.spend(c.Stream.Write(b)) }

func (c *newcomerStream) spend(bytes int, err error) (int, error) {
	spent := c.bytes.Add(int64(bytes)) > newcomerBytes || time.Now().After(c.until)
	if spent && !c.n.welcomed(c.Conn().RemotePeer()) {
		return 0, errSpent
	}
	return bytes, err
}

// relayTries is how often a peer is asked for a reservation. A peer that has just started may not
// advertise its relay service yet.
const relayTries = 3

// useRelay reserves a slot with a welcomed peer, if it is a relay, and uses it for dialling.
func (n *Net) useRelay(s *session) {
	if !s.await(n.host.IDService().IdentifyWait(s.stream.Conn())) {
		return
	}
	for try := 1; !n.tryRelay(s); try++ {
		if try == relayTries {
			n.noteRelay(s, false)
			return
		}
		select {
		case <-time.After(dialFirst << try):
		case <-s.closing:
			return
		}
	}
}

func (n *Net) tryRelay(s *session) bool {
	if id, _ := n.host.Peerstore().FirstSupportedProtocol(s.peer, proto.ProtoIDv2Hop); id == "" {
		return false
	}
	select {
	case <-s.toldToWait:
		n.callThrough(s)
	case <-s.accepted:
	case <-s.closing:
	}
	if !s.await(s.accepted) {
		return false
	}
	if _, err := client.Reserve(n.ctx, carrier{n.host, n}, peer.AddrInfo{ID: s.peer}); err != nil {
		n.cfg.Log.Debug("no reservation", "peer", s.peer, "error", err)
		return false
	}
	n.noteRelay(s, true)
	n.callThrough(s)
	return true
}

// callThrough marks a peer as a relay and redials the peers that may now be reachable.
func (n *Net) callThrough(s *session) {
	n.mu.Lock()
	s.relays = true
	n.mu.Unlock()
	if n.relayRedials.Allow() {
		n.redialAll(true)
	}
}

// relays returns a random sample of the sessions with relays, so that one broken relay does not
// separate peers for long. The caller holds n.mu.
func (n *Net) relays() (some []*session) {
	for _, s := range n.byPeer {
		if s.relays && s.allowed && len(some) < relaysAtOnce {
			some = append(some, s)
		}
	}
	return some
}

// circuits returns relay addresses through which any peer may be dialled. The caller holds n.mu.
func (n *Net) circuits() (ways []ma.Multiaddr) {
	for _, s := range n.relays() {
		ways = append(ways, ma.StringCast("/p2p/"+s.peer.String()).Encapsulate(circuit))
	}
	return ways
}

// Relays returns up to four addresses, with peer ids, of relays through which this node can be
// reached.
func (n *Net) Relays() (addrs []string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, s := range n.relays() {
		addrs = append(addrs, n.relayAt(s)...)
	}
	return addrs
}

// relayAt returns a relay's best TCP address and best QUIC address, with its peer id. The caller
// holds n.mu.
func (n *Net) relayAt(s *session) (addrs []string) {
	all := slices.Concat(n.listensAt(s), n.forwarded[s.peer])
	plain := ma.FilterAddrs(all, isPlain) // the addresses are untrusted and must be valid in an invite
	all = slices.Concat(ma.FilterAddrs(all, hasName), ma.FilterAddrs(plain, manet.IsPublicAddr), plain)
	for _, tcp := range []bool{true, false} {
		if i := slices.IndexFunc(all, func(a ma.Multiaddr) bool { return isTCP(a) == tcp }); i >= 0 {
			addrs = append(addrs, withID(all[i], s.peer))
		}
	}
	return addrs
}

// lastRelay is a peer that gave this node a reservation, with its addresses at that time.
type lastRelay struct {
	peer  peer.ID
	addrs []string
}

// LastRelays is like [Net.Relays], but falls back to relays used earlier in this run. An invite is
// valid for days, and must not depend on the moment at which it is made.
func (n *Net) LastRelays() []string {
	addrs := n.Relays()
	if addrs != nil {
		return addrs
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	known := n.known()
	for _, r := range n.lastRelays {
		if known[r.peer] != nil || n.forwarded[r.peer] != nil { // a removed relay is in neither
			addrs = append(addrs, r.addrs...)
		}
	}
	return addrs
}

// noteRelay records for [Net.LastRelays] whether a peer gave this node a reservation.
func (n *Net) noteRelay(s *session, gave bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	all := slices.DeleteFunc(n.lastRelays, func(r lastRelay) bool { return r.peer == s.peer })
	if gave {
		all = append(all, lastRelay{s.peer, n.relayAt(s)})
	}
	n.lastRelays = all[max(0, len(all)-relaysAtOnce):]
}

// hasName reports whether an address uses a DNS name, which outlasts changes of IP address.
func hasName(a ma.Multiaddr) bool { return named.MatchString(a.String()) }

var named = regexp.MustCompile(`^/dns/[A-Za-z0-9.-]+/(tcp/\d+|udp/\d+/quic-v1)$`)
