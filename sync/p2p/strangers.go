package p2p

import (
	"cmp"
	"io"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/control"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
	bucket "golang.org/x/time/rate"
)

const (
	// strangerTimeout is how long a connection may last without a welcome. A slow link gets longer: see
	// [connections.allowSecuring] and [scaleTimeout].
	strangerTimeout = 15 * time.Second

	// maxSlots bounds the inbound connections of strangers and, separately, those of waiting
	// newcomers. A new connection always gets a slot. If none is free, the oldest connection from
	// the address with the most slots is closed.
	maxSlots = 64

	// A connection may open streamsAtOnce streams in a burst, and then one per streamsEvery.
	streamsAtOnce = 6
	streamsEvery  = time.Second

	maxMet     = 1024            // welcomed peers that are recognized when they reconnect
	knownEvery = 5 * time.Second // how often the cache of remembered peer ids is refreshed
)

// rank is the class of slot that a connection occupies.
type rank int

const (
	stranger rank = iota // inbound, from an unknown peer
	newcomer             // has proved the network secret and awaits approval
	friend               // remembered, welcomed before, or dialled by this node; not limited
)

// connection tracks one connection from its first byte: first as a socket, and then as a libp2p
// connection.
type connection struct {
	conn    io.Closer
	peer    peer.ID // empty before the transport handshake
	from    netip.Prefix
	rank    rank
	number  uint64
	end     *time.Timer   // closes the connection unless the peer is welcomed first
	timeout time.Duration // the time that end allows for a session's handshake
	streams *bucket.Limiter

	securing bool // whether it has asked for the transport handshake
}

// connections is the table of all connections.
type connections struct {
	mu    sync.Mutex
	all   map[string]*connection // keyed by connKey
	count uint64
}

// connKey identifies a connection. The two addresses are unique for a live TCP connection. They are
// not for circuits through one relay, nor for simultaneous QUIC dials, which use the listening
// port.
func connKey(c network.ConnMultiaddrs) string {
	if ready, ok := c.(network.Conn); ok && relayed(ready) {
		return ready.ID()
	}
	if key, ok := quicKey(c); ok {
		return key
	}
	return c.LocalMultiaddr().String() + " " + c.RemoteMultiaddr().String()
}

// origin returns the prefix to which a connection's slot is attributed.
func origin(a ma.Multiaddr) netip.Prefix {
	ip, err := manet.ToIP(a)
	if err != nil {
		return netip.Prefix{}
	}
	addr, _ := netip.AddrFromSlice(ip)
	addr = addr.Unmap()
	bits := 32
	if addr.Is6() {
		bits = 56 // one household or office
	}
	p, _ := addr.Prefix(bits)
	return p
}

// put adds a connection to the table, or updates it after a later stage of its handshake. It
// returns the connections that must be closed to make room.
func (ls *connections) put(
	c network.ConnMultiaddrs, conn io.Closer, r rank, p peer.ID,
) (l *connection, out []io.Closer) {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	key := connKey(c)
	l = ls.all[key]
	if l != nil && l.peer != "" {
		l.end.Stop()
		out, l = append(out, l.conn), nil // same key, so the old connection is dead but unnoticed
	}
	if l == nil {
		ls.count++
		l = &connection{from: origin(c.RemoteMultiaddr()), number: ls.count, timeout: strangerTimeout,
			streams: bucket.NewLimiter(bucket.Every(streamsEvery), streamsAtOnce)}
		l.end = time.AfterFunc(strangerTimeout, func() { ls.drop(key, l) })
		ls.all[key] = l
	}
	if secured, ok := c.(network.Conn); ok {
		l.timeout = scaleTimeout(strangerTimeout, latency(secured))
		l.end.Reset(l.timeout)
	}
	l.conn = conn
	l.peer = p
	l.rank = r
	return l, append(out, ls.makeRoom(r)...)
}

// allowSecuring gives a socket that has asked for the transport handshake the time to finish it.
func (ls *connections) allowSecuring(c network.ConnMultiaddrs) {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	if l := ls.all[connKey(c)]; l != nil && l.peer == "" {
		l.end.Reset(connectTimeout)
		l.securing = true
	}
}

// isSecuringFrom reports whether a socket from a's host has asked for the transport handshake, and not finished it.
func (ls *connections) isSecuringFrom(a ma.Multiaddr) bool {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	from := origin(a)
	for _, l := range ls.all {
		if l.securing && l.peer == "" && l.from == from {
			return true
		}
	}
	return false
}

// makeRoom evicts a connection if rank r has too many, and returns it for closing.
func (ls *connections) makeRoom(r rank) []io.Closer {
	var held []string
	share := map[netip.Prefix]int{}
	for key, l := range ls.all {
		if l.rank == r {
			held = append(held, key)
			share[l.from]++
		}
	}
	if r == friend || len(held) <= maxSlots {
		return nil
	}
	key := slices.MinFunc(held, func(a, b string) int {
		x, y := ls.all[a], ls.all[b]
		return cmp.Or(share[y.from]-share[x.from], cmp.Compare(x.number, y.number))
	})
	l := ls.all[key]
	l.end.Stop()
	delete(ls.all, key)
	return []io.Closer{l.conn}
}

// drop closes a connection whose peer was not welcomed in time.
func (ls *connections) drop(key string, l *connection) {
	ls.mu.Lock()
	held := ls.all[key] == l
	if held {
		delete(ls.all, key)
	}
	conn := l.conn
	ls.mu.Unlock()
	if held {
		_ = conn.Close()
	}
}

// remove deletes a closed connection from the table.
func (ls *connections) remove(c network.Conn) {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	if l := ls.all[connKey(c)]; l != nil && l.conn == io.Closer(c) {
		l.end.Stop()
		delete(ls.all, connKey(c))
	}
}

// mayOpen reports whether a connection is within its rate limit for new streams.
func (ls *connections) mayOpen(c network.Conn) bool {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	l := ls.all[connKey(c)]
	return l != nil && l.streams.Allow()
}

// settle raises a peer's connections to at least rank r. If waits is true it restarts their
// timeout, and otherwise it stops it. It returns the connections to close.
func (ls *connections) settle(p peer.ID, r rank, waits bool) (out []io.Closer) {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	for _, l := range ls.all {
		if l.peer != p {
			continue
		}
		l.rank = max(l.rank, r)
		if waits {
			l.end.Reset(l.timeout)
		} else {
			l.end.Stop()
		}
	}
	return ls.makeRoom(r)
}

// demote moves a peer's connections to strangers' slots, and returns the connections to close.
func (ls *connections) demote(p peer.ID) (out []io.Closer) {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	for _, l := range ls.all {
		if l.peer == p && l.rank != stranger {
			l.rank = stranger
			out = append(out, ls.makeRoom(stranger)...)
		}
	}
	return out
}

func (ls *connections) stop() {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	for _, l := range ls.all {
		l.end.Stop()
	}
}

// closeEvicted closes connections in the background.
func (n *Net) closeEvicted(out []io.Closer) {
	for _, c := range out {
		n.spawn(func() { _ = c.Close() })
	}
}

// mayOpen reports whether an inbound stream may proceed. A peer that opens streams faster than any
// honest node is disconnected.
func (n *Net) mayOpen(stream network.Stream) bool {
	if n.connections.mayOpen(stream.Conn()) {
		return true
	}
	_ = stream.Reset()
	n.closeEvicted([]io.Closer{stream.Conn()})
	return false
}

// gate reports inbound connections to a [Net] from their first byte.
type gate struct{ n *Net }

// socket returns the means to close a connection during its handshake. A circuit occupies no slot
// at that stage, because it is one of the few streams that its relay may open.
func socket(c network.ConnMultiaddrs) (io.Closer, bool) {
	conn, ok := c.(io.Closer)
	return conn, ok && !relayed(c)
}

// InterceptAccept and the other methods of gate implement connmgr.ConnectionGater. They refuse
// nobody: the table makes room by evicting other connections.
func (g gate) InterceptAccept(c network.ConnMultiaddrs) bool {
	if conn, ok := socket(c); ok {
		_, out := g.n.connections.put(c, conn, stranger, "")
		g.n.closeEvicted(out)
	}
	return true
}

func (g gate) InterceptSecured(dir network.Direction, p peer.ID, c network.ConnMultiaddrs) bool {
	if conn, ok := socket(c); ok && dir == network.DirInbound && g.n.isKnownPeer(p) {
		g.n.connections.put(c, conn, friend, "")
	}
	return true
}

func (gate) InterceptPeerDial(peer.ID) bool { return true }

func (g gate) InterceptAddrDial(_ peer.ID, a ma.Multiaddr) bool {
	g.n.fromHome.noteDial(a)
	return true
}

func (gate) InterceptUpgraded(network.Conn) (bool, control.DisconnectReason) { return true, 0 }

// arrived records a connection that has completed its transport handshake.
func (n *Net) arrived(c network.Conn) {
	p, r := c.RemotePeer(), friend
	if c.Stat().Direction == network.DirInbound && !n.isKnownPeer(p) {
		r = stranger
	}
	l, out := n.connections.put(c, c, r, p)
	n.closeEvicted(out)
	n.mu.Lock()
	s, ok := n.byPeer[p]
	in := ok && (s.allowed || s.peerMustWait)
	n.mu.Unlock()
	if in {
		l.end.Stop() // an additional connection of an accepted or waiting peer
	}
}

// left removes a closed connection. If it was the peer's last, it cancels any scheduled reopening
// of the session.
func (n *Net) left(c network.Conn) {
	n.connections.remove(c)
	n.mu.Lock()
	defer n.mu.Unlock()
	if pause, ok := n.pauses[c.RemotePeer()]; ok &&
		n.host.Network().Connectedness(c.RemotePeer()) != network.Connected {
		pause.Stop()
		delete(n.pauses, c.RemotePeer())
	}
}

// isKnownPeer reports whether a peer is remembered, was welcomed since the start, or has forwarded
// addresses.
func (n *Net) isKnownPeer(p peer.ID) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.welcomedPeers[p] || n.forwarded[p] != nil {
		return true
	}
	if now := time.Now(); now.Sub(n.knownAt) > knownEvery {
		n.knownIDs, n.knownAt = map[string]bool{}, now
		for _, a := range n.cfg.Addrs() {
			if i := strings.LastIndex(a, "/p2p/"); i >= 0 {
				n.knownIDs[a[i+len("/p2p/"):]] = true
			}
		}
	}
	return n.knownIDs[p.String()]
}
