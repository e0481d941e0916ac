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
	// Members and newcomers cannot take each other's circuits. Both fit into streamsPerPeer beside the session and
	// gossip. A mesh is held together by fewer, and a circuit ends when its two ends reach each other.
	circuitsPerPeer   = 8 // beyond which it gets none with a member
	newcomersCircuits = 4 // of all together, and half as many of one

	circuitsAtOnce = 2 // that this node asks for
	relaysAtOnce   = 2 // that one call tries, and that an invite names

	// A circuit carries so many bytes for so long, unless the relay has let in who asked for it. That is enough to
	// show a card and to be answered.
	newcomerBytes = 256 << 10
	newcomerMax   = 2 * time.Minute

	// reservedMax is for ever: a reservation ends with its connection, whatever clocks say.
	reservedMax = 100 * 365 * 24 * time.Hour
)

var circuit = ma.StringCast("/p2p-circuit")

func isCircuit(a ma.Multiaddr) bool {
	return slices.ContainsFunc(a, func(c ma.Component) bool { return c.Code() == ma.P_CIRCUIT })
}

func relayed(c network.ConnMultiaddrs) bool { return isCircuit(c.RemoteMultiaddr()) }

// startCircuits lets this node call and be called through relays, and be one if it shall.
func (n *Net) startCircuits() error {
	c, err := client.New(carrier{n.host, n}, n.host.upgrader)
	if err != nil {
		return err
	}
	if err := n.host.swarm.AddTransport(inTurn{c, make(chan struct{}, circuitsAtOnce)}); err != nil {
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
	// Without a limit: libp2p keeps gossip off a circuit that has any. See carried for newcomers.
	return relay.New(carrier{on, n}, relay.WithACL(carrier{on, n}), relay.WithResources(relay.Resources{
		ReservationTTL: reservedMax, MaxCircuits: circuitsPerPeer + newcomersCircuits, BufferSize: 16 << 10,
		MaxReservations: connsMost, MaxReservationsPerIP: connsMost,
	}))
}

// Relaying reports whether this node is a relay.
func (n *Net) Relaying() bool {
	n.relayMu.Lock()
	defer n.relayMu.Unlock()
	return n.relay != nil
}

// SetRelay makes this node a relay, or ends that. A change hangs up on everybody: so circuits end, and peers, who look
// for a relay when a session begins, look again.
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
	switch {
	case on == (n.relay != nil):
		return false, nil
	case on:
		n.relay, err = n.newRelay(n.host)
	default:
		err = n.relay.Close()
		n.relay = nil
	}
	return err == nil, err
}

// inTurn asks for few circuits at a time: all that are called at once would take the streams that a relay allows.
type inTurn struct {
	*client.Client
	turns chan struct{}
}

// Dial is that of transport.Transport.
func (t inTurn) Dial(ctx context.Context, a ma.Multiaddr, p peer.ID) (transport.CapableConn, error) {
	select {
	case t.turns <- struct{}{}:
		defer func() { <-t.turns }()
		return t.Client.Dial(ctx, a, p)
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// carrier is the host as circuits see it, at their ends and in the middle.
type carrier struct {
	host.Host
	n *Net
}

// SetStreamHandler is that of host.Host. A newcomer may ask for a circuit; all else is for who was let in.
func (c carrier) SetStreamHandler(id protocol.ID, handle network.StreamHandler) {
	c.Host.SetStreamHandler(id, func(s network.Stream) {
		switch p := s.Conn().RemotePeer(); {
		case c.n.welcomed(p):
			handle(s)
		case c.n.mayOpen(s) && id == proto.ProtoIDv2Hop && c.n.waiting(p):
			handle(c.n.carry(s))
		default:
			_ = s.Reset()
		}
	})
}

// NewStream is that of host.Host. It calls nobody: an old address may name a relay that was put out.
func (c carrier) NewStream(ctx context.Context, p peer.ID, ids ...protocol.ID) (network.Stream, error) {
	if !c.n.welcomed(p) {
		return nil, errStranger
	}
	return c.Host.NewStream(network.WithNoDial(ctx, "circuit"), p, ids...)
}

// AllowReserve is that of relay.ACLFilter.
func (c carrier) AllowReserve(p peer.ID, _ ma.Multiaddr) bool { return c.n.welcomed(p) }

// AllowConnect is that of relay.ACLFilter. SetStreamHandler has judged one end, and NewStream will the other.
func (c carrier) AllowConnect(from peer.ID, _ ma.Multiaddr, to peer.ID) bool {
	if c.n.welcomed(from) {
		return c.carries(from) <= circuitsPerPeer && c.carries(to) < circuitsPerPeer
	}
	all := 0
	for _, p := range c.Network().Peers() {
		if !c.n.welcomed(p) {
			all += c.carries(p)
		}
	}
	return all <= newcomersCircuits && c.carries(from) <= newcomersCircuits/2
}

// carries counts the circuits of a peer, with those that it is asking for.
func (c carrier) carries(p peer.ID) (n int) {
	for _, conn := range c.Network().ConnsToPeer(p) {
		for _, s := range conn.GetStreams() {
			if s.Protocol() == proto.ProtoIDv2Hop || s.Protocol() == proto.ProtoIDv2Stop {
				n++
			}
		}
	}
	return n
}

// waiting reports whether a peer proved the network secret, showed a card, and waits at this door.
func (n *Net) waiting(p peer.ID) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	s, ok := n.byPeer[p]
	return ok && s.waits
}

// carried is the stream of a newcomer's circuit. The two ends say something every few seconds, or end it themselves.
type carried struct {
	network.Stream
	n     *Net
	until time.Time
	bytes atomic.Int64 // both ways
}

func (n *Net) carry(s network.Stream) *carried {
	return &carried{Stream: s, n: n, until: time.Now().Add(newcomerMax)}
}

var errSpent = errors.New("the circuit of a newcomer is spent")

func (c *carried) Read(b []byte) (int, error) { return c.spend(c.Stream.Read(b)) }

func (c *carried) Write(b []byte) (int, error) { return c.spend(c.Stream.Write(b)) }

func (c *carried) spend(bytes int, err error) (int, error) {
	spent := c.bytes.Add(int64(bytes)) > newcomerBytes || time.Now().After(c.until)
	if spent && !c.n.welcomed(c.Conn().RemotePeer()) {
		return 0, errSpent
	}
	return bytes, err
}

// relayTries is how often a peer is asked to be a relay. One that has just started may not say yet that it is one.
const relayTries = 3

// useRelay calls others through a peer that this node let in, if that is a relay, and has it pass calls on.
func (n *Net) useRelay(s *session) {
	if !s.reaches(n.host.IDService().IdentifyWait(s.stream.Conn())) {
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
	case <-s.letWait:
		n.callThrough(s)
	case <-s.letIn:
	case <-s.closing:
	}
	if !s.reaches(s.letIn) {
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

// callThrough notes a relay. Who could not be reached may be now.
func (n *Net) callThrough(s *session) {
	n.mu.Lock()
	s.relays = true
	n.mu.Unlock()
	if n.newWays.Allow() {
		n.hurry(true)
	}
}

// relays returns some sessions with relays, by chance: one that carries nobody keeps nobody apart for long. The caller
// holds n.mu.
func (n *Net) relays() (some []*session) {
	for _, s := range n.byPeer {
		if s.relays && s.allowed && len(some) < relaysAtOnce {
			some = append(some, s)
		}
	}
	return some
}

// circuits returns the ways to anybody through relays. The caller holds n.mu.
func (n *Net) circuits() (ways []ma.Multiaddr) {
	for _, s := range n.relays() {
		ways = append(ways, ma.StringCast("/p2p/"+s.peer.String()).Encapsulate(circuit))
	}
	return ways
}

// Relays returns at most four addresses of relays that pass calls on to this node, each with its peer id.
func (n *Net) Relays() (addrs []string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, s := range n.relays() {
		addrs = append(addrs, n.relayAt(s)...)
	}
	return addrs
}

// relayAt returns the best address of TCP and of QUIC of a relay, each with its peer id. The caller holds n.mu.
func (n *Net) relayAt(s *session) (addrs []string) {
	all := slices.Concat(n.listensAt(s), n.told[s.peer])
	plain := ma.FilterAddrs(all, isPlain) // a member may say anything, and an invite must stay one
	all = slices.Concat(ma.FilterAddrs(all, hasName), ma.FilterAddrs(plain, manet.IsPublicAddr), plain)
	for _, tcp := range []bool{true, false} {
		if i := slices.IndexFunc(all, func(a ma.Multiaddr) bool { return isTCP(a) == tcp }); i >= 0 {
			addrs = append(addrs, withID(all[i], s.peer))
		}
	}
	return addrs
}

// lastRelay is a peer that passed calls on to this node, and where it was then.
type lastRelay struct {
	peer  peer.ID
	addrs []string
}

// LastRelays is Relays, but where there are none it returns those of before, since the start. An invite lasts for days,
// and must not depend on the second in which it is made.
func (n *Net) LastRelays() []string {
	addrs := n.Relays()
	if addrs != nil {
		return addrs
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	known := n.known()
	for _, r := range n.lastRelays {
		if known[r.peer] != nil || n.told[r.peer] != nil { // who is put out is neither
			addrs = append(addrs, r.addrs...)
		}
	}
	return addrs
}

// noteRelay keeps for LastRelays whether a peer gave this node a reservation.
func (n *Net) noteRelay(s *session, gave bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	all := slices.DeleteFunc(n.lastRelays, func(r lastRelay) bool { return r.peer == s.peer })
	if gave {
		all = append(all, lastRelay{s.peer, n.relayAt(s)})
	}
	n.lastRelays = all[max(0, len(all)-relaysAtOnce):]
}

// hasName reports whether an address has a name in the DNS, which lasts where numbers change.
func hasName(a ma.Multiaddr) bool { return named.MatchString(a.String()) }

var named = regexp.MustCompile(`^/dns/[A-Za-z0-9.-]+/(tcp/\d+|udp/\d+/quic-v1)$`)
