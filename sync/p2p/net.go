// Package p2p carries a replica's sessions over libp2p: streams over TCP and
// QUIC, gossipsub for new records, and discovery by mDNS, by remembered
// addresses and by addresses a person types. Members' relays carry those who cannot
// reach each other. It is the only package that knows libp2p; what is said and
// what it means is not its business.
//
// A stranger on the same network can see that a node runs this program, and
// nothing of the co-op: mDNS uses one generic name, and gossip is spoken only
// with peers whom the replica has welcomed.
//
// Of two connected nodes the one with the smaller peer id opens the stream, so
// there is one session whoever dialled.
package p2p

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	pubsub "github.com/libp2p/go-libp2p-pubsub"
	"github.com/libp2p/go-libp2p/core/event"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/gologshim"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/relay"
	"github.com/libp2p/go-libp2p/p2p/protocol/holepunch"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
	bucket "golang.org/x/time/rate"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/replica"
	"coop/sync/wire"
)

const (
	protocolID = "/coop/sync/1"

	addrsPerPeer = 8 // remembered of one peer: what a machine with a few interfaces has

	writeMax = time.Minute // for one frame; a peer slower than that is gone

	// silentMax is how long nothing may come over a connection before it is
	// given up. Nobody says over QUIC that a process was killed: until then its node
	// is shown as connected. A live peer answers before, by a small packet.
	silentMax = 15 * time.Second
)

// Handler is what a node does with what comes in. Its methods may be called
// from several goroutines.
type Handler interface {
	// Connected, Expects, Message, Garbage, Disconnected and Next are those of
	// replica.Replica. Message returns once it is handled, so that a slow node
	// slows its peers down instead of piling up what they send.
	Connected(id replica.SessionID, transport []byte, dialer bool)
	Expects(id replica.SessionID) wire.Expected
	Message(id replica.SessionID, m wire.Message)
	Garbage(id replica.SessionID, err error)
	Disconnected(id replica.SessionID)
	Next(id replica.SessionID) (wire.Message, bool)
	// Gossip reports whether to pass records on; an error rejects them.
	Gossip(id replica.SessionID, rs []*record.Record) (pass bool, err error)
}

// Config is what New needs.
type Config struct {
	Seed    [32]byte // of the transport key
	Secret  [32]byte // the network secret; names the gossip topic
	Handler Handler
	Listen  []string        // host:port or multiaddrs
	MDNS    bool            // announce and look for peers on the local network
	Addrs   func() []string // addresses to keep trying: full multiaddrs with a peer id, or host:port
	Log     *slog.Logger

	Relay    bool     // carry circuits between members who cannot reach each other
	Announce []string // host:port at which a router passes calls on to this node
}

// Net is a running network. Stop ends it.
type Net struct {
	cfg     Config
	ctx     context.Context
	cancel  context.CancelFunc
	running sync.WaitGroup
	host    *leanHost
	punches *holepunch.Service
	newWays *bucket.Limiter // of relays that end all pauses: a member can come and go as one
	listen  []ma.Multiaddr
	gossip  *pubsub.PubSub
	topic   *pubsub.Topic
	unrelay pubsub.RelayCancelFunc
	opened  event.Emitter
	nextID  atomic.Uint64
	made    time.Time

	// Sent and Received count the bytes of frames, without the transport's own.
	Sent, Received atomic.Int64

	connections connections

	relayMu sync.Mutex
	relay   *relay.Relay // nil: this node is none; guarded by relayMu

	mu       sync.Mutex
	sessions map[replica.SessionID]*session
	byPeer   map[peer.ID]*session
	closed   map[peer.ID]refusal
	pauses   map[peer.ID]*time.Timer // before a stream to a connected peer is tried again
	met      map[peer.ID]bool        // was let in since the start
	knownIDs map[string]bool         // ids of remembered peers, as they were at knownAt
	knownAt  time.Time
	versions map[network.Conn]uint64 // protocol version in the last hello on each connection

	// Who is called, and what is known of this machine's links. Guarded by mu.
	callees      map[peer.ID]*callee
	told         map[peer.ID][]ma.Multiaddr // see PassedOn
	lastRelays   []lastRelay                // see LastRelays
	links        []link
	local        map[network.Conn]netip.Addr // this machine's end of connections
	dialling     context.Context             // of the calls that are under way
	stopDialling context.CancelFunc

	redial, moved, asks chan struct{} // each holds one: look whom to call; announce this node; ask for others
}

// refusal remembers that a session with a peer ended by a closed door.
type refusal struct {
	until time.Time
	pause time.Duration
}

// New returns a network that does nothing until Start: the node can be told of
// it before anybody connects. Errors are of what a person typed. Stop ends it.
func New(ctx context.Context, cfg Config) (*Net, error) {
	gologshim.SetDefaultHandler(quiet{cfg.Log.Handler()})
	n := &Net{
		cfg: cfg, made: time.Now(), sessions: map[replica.SessionID]*session{}, byPeer: map[peer.ID]*session{},
		connections: connections{all: map[string]*connection{}},
		closed:      map[peer.ID]refusal{}, pauses: map[peer.ID]*time.Timer{},
		met: map[peer.ID]bool{}, callees: map[peer.ID]*callee{}, local: map[network.Conn]netip.Addr{},
		redial: make(chan struct{}, 1), moved: make(chan struct{}, 1), asks: make(chan struct{}, 1),
		newWays: bucket.NewLimiter(bucket.Every(dialTold), movesMost), versions: map[network.Conn]uint64{},
	}
	var err error
	if n.links, err = readLinks(); err != nil {
		return nil, fmt.Errorf("this computer's network interfaces: %w", err)
	}
	if n.listen, err = listenAddrs(cfg.Listen); err != nil {
		return nil, err
	}
	n.ctx, n.cancel = context.WithCancel(ctx)
	n.dialling, n.stopDialling = context.WithCancel(n.ctx)
	if err := n.startHost(); err != nil {
		n.cancel()
		return nil, err
	}
	if err := errors.Join(n.startGossip(), n.startCircuits(), n.startPunching()); err != nil {
		n.Stop()
		return nil, err
	}
	return n, nil
}

// Start listens, and begins to look for peers. Errors name the address that
// cannot be listened on.
func (n *Net) Start() error {
	n.host.SetStreamHandler(protocolID, n.accept)
	n.host.Network().Notify(&network.NotifyBundle{
		ConnectedF:    func(_ network.Network, c network.Conn) { n.connected(c) },
		DisconnectedF: func(_ network.Network, c network.Conn) { n.left(c); n.lost(c) },
	})
	for _, a := range n.listen {
		// One by one: of several, libp2p is content with any.
		if err := n.host.Network().Listen(a); err != nil {
			return reason.New("network/cannot-listen", a.String(), err)
		}
	}
	n.spawn(n.keepDialling)
	n.spawn(n.keepWatching)
	if n.cfg.MDNS {
		n.spawn(n.keepDiscovering)
	}
	return nil
}

// spawn runs f until it returns; Stop waits for it.
func (n *Net) spawn(f func()) {
	n.running.Add(1)
	go func() {
		defer n.running.Done()
		f()
	}()
}

func (n *Net) startHost() error {
	announced, err := announcedAddrs(n.cfg.Announce)
	if err != nil {
		return err
	}
	limits, err := newLimits()
	if err != nil {
		return fmt.Errorf("network limits: %w", err)
	}
	if n.host, err = newHost(n.cfg.Seed, limits, gate{n}, announced...); err != nil {
		return err
	}
	n.opened, err = n.host.EventBus().Emitter(new(event.EvtPeerProtocolsUpdated))
	return err
}

// Stop closes all and waits for every goroutine of the network.
func (n *Net) Stop() {
	n.cancel()
	if n.unrelay != nil {
		n.unrelay()
	}
	if n.topic != nil {
		n.topic.Close()
	}
	if n.opened != nil {
		n.opened.Close()
	}
	_, _ = n.switchRelay(false)
	n.host.Close()
	n.connections.stop()
	n.mu.Lock()
	for _, pause := range n.pauses {
		pause.Stop()
	}
	n.mu.Unlock()
	n.running.Wait()
}

// withID is an address as people and invites hand it on.
func withID(a ma.Multiaddr, p peer.ID) string { return a.String() + "/p2p/" + p.String() }

// Addr returns where a session's peer is, "" if it is gone.
func (n *Net) Addr(id replica.SessionID) string {
	n.mu.Lock()
	defer n.mu.Unlock()
	s, ok := n.sessions[id]
	if !ok {
		return ""
	}
	return s.addr
}

// PeerAddrs returns where a session's peer says that it listens, each with its
// peer id.
func (n *Net) PeerAddrs(id replica.SessionID) []string {
	n.mu.Lock()
	s, ok := n.sessions[id]
	n.mu.Unlock()
	if !ok {
		return nil
	}
	var addrs []string
	for _, a := range n.listensAt(s) {
		if text := withID(a, s.peer); !slices.Contains(addrs, text) {
			addrs = append(addrs, text)
		}
	}
	return addrs[:min(len(addrs), addrsPerPeer)]
}

// listensAt returns where a session's peer can be called without a relay.
func (n *Net) listensAt(s *session) (all []ma.Multiaddr) {
	if c := s.stream.Conn(); c.Stat().Direction == network.DirOutbound || !isTCP(c.RemoteMultiaddr()) {
		// Where it is right now comes first: a young connection's peer has not told more. A
		// peer that called over TCP did so from a port on which nobody listens.
		all = append(all, c.RemoteMultiaddr())
	}
	said := n.host.Peerstore().Addrs(s.peer)
	return slices.DeleteFunc(slices.Concat(all, ma.FilterAddrs(said, hasName), said), isCircuit)
}

func isTCP(a ma.Multiaddr) bool {
	_, err := a.ValueForProtocol(ma.P_TCP)
	return err == nil
}

// listenAddrs turns what a person may type into addresses to listen on: a
// multiaddr as it is, host:port as TCP and QUIC.
func listenAddrs(listen []string) ([]ma.Multiaddr, error) {
	var addrs []ma.Multiaddr
	for _, l := range listen {
		if a, err := ma.NewMultiaddr(l); err == nil {
			addrs = append(addrs, a)
			continue
		}
		both, err := hostPort(l)
		if err != nil {
			return nil, err
		}
		addrs = append(addrs, both...)
	}
	return addrs, nil
}

// announcedAddrs returns the TCP and the QUIC address of each host:port. A name stays a name.
func announcedAddrs(typed []string) (addrs []ma.Multiaddr, err error) {
	for _, s := range typed {
		host, port, _ := net.SplitHostPort(s)
		kind := "dns"
		if ip, err := netip.ParseAddr(host); err == nil {
			kind = map[bool]string{true: "ip4", false: "ip6"}[ip.Is4()]
		}
		for _, way := range []string{"/%s/%s/tcp/%s", "/%s/%s/udp/%s/quic-v1"} {
			a, err := ma.NewMultiaddr(fmt.Sprintf(way, kind, host, port))
			if err != nil || !isPlain(a) && !hasName(a) {
				return nil, reason.New("address/unclear", s)
			}
			addrs = append(addrs, a)
		}
	}
	return addrs, nil
}

// hostPort returns the TCP and the QUIC address of host:port.
func hostPort(s string) ([]ma.Multiaddr, error) {
	tcpAddr, err := net.ResolveTCPAddr("tcp", s)
	if err != nil {
		return nil, reason.New("address/unclear", s)
	}
	if tcpAddr.IP == nil {
		tcpAddr.IP = net.IPv4zero
	}
	a, err := manet.FromNetAddr(tcpAddr)
	if err != nil {
		return nil, err
	}
	q, err := manet.FromNetAddr(&net.UDPAddr{IP: tcpAddr.IP, Port: tcpAddr.Port, Zone: tcpAddr.Zone})
	if err != nil {
		return nil, err
	}
	return []ma.Multiaddr{a, q.Encapsulate(ma.StringCast("/quic-v1"))}, nil
}

// quiet lets through only what libp2p holds to be an error: its warnings are
// about peers, of whom the replica reports.
type quiet struct{ slog.Handler }

func (q quiet) Enabled(ctx context.Context, level slog.Level) bool {
	return level >= slog.LevelError && q.Handler.Enabled(ctx, level)
}

// WithAttrs and WithGroup keep the handlers that libp2p derives as quiet.
func (q quiet) WithAttrs(attrs []slog.Attr) slog.Handler { return quiet{q.Handler.WithAttrs(attrs)} }

func (q quiet) WithGroup(name string) slog.Handler { return quiet{q.Handler.WithGroup(name)} }
