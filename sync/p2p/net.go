// Package p2p runs a replica's sessions over libp2p. It uses streams over TCP and QUIC for
// sessions, and gossipsub for new records. It finds peers through mDNS, remembered or forwarded
// addresses, addresses that the user types, and the notes of package rendezvous. Members' relays
// connect nodes that cannot reach each other directly.
//
// This is the only package that imports libp2p, and it leaves the meaning of messages
// to package replica.
//
// In a browser a node only dials, and reaches the same addresses through package pipe. An always-on
// node also accepts WebSockets under its domain name, from browsers and computers alike.
//
// Create a [Net] with [New], call [Net.Start], and finish with [Net.Stop]. Incoming messages go to
// a [Handler]. A slow handler slows its peers down, so their messages do not pile up.
//
// A stranger on the same network can see that a node runs Coop, but learns nothing about the co-op.
// mDNS uses one service name for all co-ops, and gossip is exchanged only with peers that the
// replica has welcomed.
//
// Of two connected nodes, the one with the smaller peer id opens the stream. So there is one
// session, whichever of them dialled. Computers that share a slow link keep one session across it.
package p2p

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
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
	bucket "golang.org/x/time/rate"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/replica"
	"coop/sync/wire"
)

const (
	protocolID = "/coop/sync/1.1"

	addrsPerPeer = 8 // addresses kept per peer; enough for a machine with a few interfaces

	writeTimeout = time.Minute // for a subscription, and for each frame of a session that is ending

	// stallTimeout limits any other write. yamux reopens its window only after 128 KiB, which takes minutes on a slow
	// link. A dead link is noticed sooner, by [session.checkAlive].
	stallTimeout = 10 * time.Minute

	// idleTimeout is how long a connection may be silent before it is closed. QUIC gives no notice
	// when a process is killed, so the peer appears connected until then. A live peer sends a
	// keep-alive sooner.
	idleTimeout = 15 * time.Second
)

// Handler receives what arrives from peers. Its methods may be called concurrently.
type Handler interface {
	// The next six methods correspond to those of [replica.Replica]. Message must block until the
	// message is handled, which applies backpressure to the peer.
	Connected(id replica.SessionID, transport []byte, dialer bool)
	Expects(id replica.SessionID) wire.Expected
	Message(id replica.SessionID, m wire.Message)
	Garbage(id replica.SessionID, err error)
	Disconnected(id replica.SessionID)
	Next(id replica.SessionID) (wire.Message, bool)
	// Gossip handles gossiped records and reports whether to forward them. An error rejects them.
	Gossip(id replica.SessionID, rs []*record.Record) (pass bool, err error)
}

// Config holds the arguments of [New].
type Config struct {
	Seed    [32]byte // seed of the transport key
	Secret  [32]byte // the network secret, from which the gossip topic is derived
	Handler Handler
	Listen  []string        // host:port pairs or multiaddrs to listen on
	MDNS    bool            // whether to announce and discover peers on the local network
	Addrs   func() []string // returns remembered addresses to dial, as multiaddrs with a peer id
	Log     *slog.Logger

	Relay    bool     // whether to relay between members who cannot reach each other
	Announce []string // host:port pairs that a router forwards to this node
	Name     string   // of an always-on node: the domain name, and port unless 443, of [Net.SocketHandler]

	// AnyPort makes [Net.Start] use another port for an address in Listen that fails, or else leave that address out.
	AnyPort bool
}

// Net is a node's network. Its methods are safe for concurrent use.
type Net struct {
	cfg          Config
	ctx          context.Context
	cancel       context.CancelFunc
	running      sync.WaitGroup
	host         *leanHost
	mark         wire.Mark   // this node's identifier in gossip and reports
	codec        *wire.Codec // shared by all sessions
	pipes        *pipeTransport
	fromHome     *fromHome
	punches      *holepunch.Service // nil in a browser
	relayRedials *bucket.Limiter    // limits redials after a new relay appears, which a member can repeat
	guesses      *bucket.Limiter    // limits brief dials of peers without a recent contact
	listen       []ma.Multiaddr
	listenFault  atomic.Pointer[reason.Reason]
	mdnsTaken    atomic.Bool // whether another program holds the mDNS port for itself
	gossip       *pubsub.PubSub
	topic        *pubsub.Topic
	unrelay      pubsub.RelayCancelFunc
	opened       event.Emitter
	nextID       atomic.Uint64

	// Sent and Received count the bytes of frames, excluding transport overhead.
	Sent, Received atomic.Int64

	connections connections
	versionLog  bucket.Sometimes // limits warnings about other versions, which any stranger can cause

	relayMu sync.Mutex
	relay   *relay.Relay // nil unless this node is a relay; guarded by relayMu

	mu            sync.Mutex
	sessions      map[replica.SessionID]*session
	byPeer        map[peer.ID]*session
	backoffs      map[peer.ID]backoff
	pauses        map[peer.ID]*time.Timer // timers for reopening the stream to a connected peer
	welcomedPeers map[peer.ID]bool        // peers that were welcomed since the start
	knownIDs      map[string]bool         // cached ids of remembered peers, read at knownAt
	knownAt       time.Time
	versions      map[network.Conn]uint64 // protocol version in the last hello on each connection

	// State for dialling, and this machine's interfaces. Guarded by mu.
	dialTargets  map[peer.ID]*dialTarget
	forwarded    map[peer.ID][]ma.Multiaddr // forwarded addresses; see [Net.PassedOn]
	devices      map[peer.ID]record.Key     // whose addresses those are
	lastRelays   []lastRelay                // see [Net.LastRelays]
	alwaysOn     alwaysOn
	links        []link
	local        map[network.Conn]netip.Addr // the local address of each connection
	dialling     context.Context             // parent of the dials in progress
	stopDialling context.CancelFunc
	typedDials   map[peer.ID]int // dials in progress that the user asked for

	// State for sharing slow links. Guarded by mu.
	site     site
	takeover takeover

	redial, moved, wakeUps chan struct{} // wake-ups: check whom to dial, announce by mDNS, query by mDNS
	renamed                chan struct{} // signals that the always-on node may have another name or identity
	siteChanged            chan struct{} // wakes [Net.keepSharing]
}

// backoff is the pause after a session that either side refused.
type backoff struct {
	until time.Time
	pause time.Duration
}

// New returns a network that does nothing until [Net.Start], so that the node can be given it
// before any peer connects. Errors are mostly about addresses in cfg. The caller must call
// [Net.Stop].
func New(ctx context.Context, cfg Config) (*Net, error) {
	gologshim.SetDefaultHandler(quiet{cfg.Log.Handler()})
	n := &Net{
		cfg: cfg, sessions: map[replica.SessionID]*session{}, byPeer: map[peer.ID]*session{},
		connections: connections{all: map[string]*connection{}},
		backoffs:    map[peer.ID]backoff{}, pauses: map[peer.ID]*time.Timer{},
		welcomedPeers: map[peer.ID]bool{}, dialTargets: map[peer.ID]*dialTarget{}, local: map[network.Conn]netip.Addr{},
		redial: make(chan struct{}, 1), moved: make(chan struct{}, 1), wakeUps: make(chan struct{}, 1),
		relayRedials: bucket.NewLimiter(bucket.Every(maxForwardedPause), maxMoves), versions: map[network.Conn]uint64{},
		versionLog: bucket.Sometimes{Interval: time.Minute}, renamed: make(chan struct{}, 1),
		guesses:    bucket.NewLimiter(bucket.Every(guessEvery), guessesAtOnce),
		typedDials: map[peer.ID]int{}, siteChanged: make(chan struct{}, 1),
	}
	n.fromHome = newFromHome(n)
	var err error
	if n.links, err = readLinks(); err != nil {
		return nil, fmt.Errorf("this computer's network interfaces: %w", err)
	}
	if n.codec, err = wire.NewCodec(); err != nil {
		return nil, err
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

// Start listens and starts looking for peers. An error names the address that could not be used.
func (n *Net) Start() error {
	n.host.SetStreamHandler(protocolID, n.accept)
	n.host.Network().Notify(&network.NotifyBundle{
		ConnectedF:    func(_ network.Network, c network.Conn) { n.connected(c) },
		DisconnectedF: func(_ network.Network, c network.Conn) { n.left(c); n.lost(c) },
	})
	if err := n.listenOnAll(); err != nil {
		return err
	}
	n.spawn(n.keepDialling)
	n.spawn(n.keepWatching)
	n.spawn(n.keepSharing)
	n.spawn(n.keepIdentifying)
	if n.cfg.MDNS && !inBrowser {
		n.spawn(n.keepDiscovering)
	}
	return nil
}

// spawn runs f in a goroutine that [Net.Stop] waits for.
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
	if n.cfg.Name != "" {
		socket, err := socketAddr(n.cfg.Name)
		if err != nil {
			return err
		}
		announced = slices.Insert(announced, 0, socket)
	}
	limits, err := newLimits()
	if err != nil {
		return fmt.Errorf("network limits: %w", err)
	}
	if n.host, err = newHost(n.cfg.Seed, limits, gate{n}, announced...); err != nil {
		return err
	}
	n.mark = wire.MarkOf([]byte(n.host.ID()))
	n.host.upgrader.admit = n.admitDial
	n.host.upgrader.finish = n.yieldToInbound
	if n.pipes, err = n.host.addPipes(n.cfg.Secret); err != nil {
		return errors.Join(err, n.host.Close())
	}
	n.opened, err = n.host.EventBus().Emitter(new(event.EvtPeerProtocolsUpdated))
	return err
}

// Stop closes all connections and waits for the network's goroutines to finish.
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

// quiet is a log handler that passes on only libp2p's errors. Its warnings are about peers, which
// the replica reports on.
type quiet struct{ slog.Handler }

func (q quiet) Enabled(ctx context.Context, level slog.Level) bool {
	return level >= slog.LevelError && q.Handler.Enabled(ctx, level)
}

// WithAttrs and WithGroup apply the same filter to derived handlers.
func (q quiet) WithAttrs(attrs []slog.Attr) slog.Handler { return quiet{q.Handler.WithAttrs(attrs)} }

func (q quiet) WithGroup(name string) slog.Handler { return quiet{q.Handler.WithGroup(name)} }
