//go:build !js

package p2p

import (
	"context"
	"net"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/p2p/transport/quicreuse"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
	"github.com/quic-go/quic-go"

	"coop/crdt/record"
	"coop/sync/fromhome/reach"
	"coop/sync/fromhome/rendezvous"
	"coop/sync/replica"
	"coop/sync/wire"
)

const (
	// noteKeyProtocol passes the key of the co-op's note. A node has it exactly while its switch is on.
	noteKeyProtocol = "/coop/note-key/1"

	maxNotedAddrs = 4096
	routerMemory  = 5 * time.Minute // how long a router may let answers to a packet in
)

// fromHome is a network's part in syncing from home. It implements [rendezvous.Network].
type fromHome struct {
	n     *Net
	on    atomic.Bool
	noted *lru.Cache[netip.AddrPort, struct{}]  // addresses that came from notes
	sent  *lru.Cache[netip.AddrPort, time.Time] // when an address was last knocked at or dialled
	homeRelay
	lookups lookupSocket

	mu           sync.Mutex
	nearby, afar time.Time    // see [rendezvous.Network.Reached]
	reachedAt    []netip.Addr // the source addresses of the default routes at that time
}

func newFromHome(n *Net) *fromHome {
	h := &fromHome{n: n}
	h.noted, _ = lru.New[netip.AddrPort, struct{}](maxNotedAddrs) // the size is valid
	h.sent, _ = lru.New[netip.AddrPort, time.Time](maxNotedAddrs)
	return h
}

// Rendezvous returns the part of the network that a node needs to sync from home.
func (n *Net) Rendezvous() rendezvous.Network { return n.fromHome }

func peerOf(transport record.Key) peer.ID { return peer.ID(wire.TransportIdentity(transport)) }

// transportOf is the inverse of [peerOf]. It reports false for a stranger with another kind of key.
func transportOf(p peer.ID) (key record.Key, ok bool) {
	copy(key[:], p[max(0, len(p)-len(key)):])
	return key, peerOf(key) == p
}

// Open implements [rendezvous.Network].
func (h *fromHome) Open(deliver func([]byte, netip.AddrPort), answer func(record.Key, []byte) ([]byte, error)) {
	h.on.Store(true)
	h.n.host.sockets.deliver.Store(&deliver)
	h.n.serveCalls(noteKeyProtocol, func(id replica.SessionID, offer []byte) ([]byte, error) {
		h.n.mu.Lock()
		s := h.n.sessions[id]
		h.n.mu.Unlock()
		if s == nil {
			return nil, errStranger
		}
		key, ok := transportOf(s.peer)
		if !ok {
			return nil, errStranger
		}
		return answer(key, offer)
	})
}

// Close implements [rendezvous.Network].
func (h *fromHome) Close() {
	h.n.host.RemoveStreamHandler(noteKeyProtocol)
	h.n.host.sockets.deliver.Store(nil)
	h.n.stopHomeRelay()
	for _, p := range h.n.host.Peerstore().PeersWithAddrs() {
		h.n.host.Peerstore().SetAddrs(p, ma.FilterAddrs(h.n.host.Peerstore().Addrs(p), h.hides), 0)
	}
	for _, c := range h.n.host.Network().Conns() {
		if h.hides(c.RemoteMultiaddr()) {
			_ = c.Close()
		}
	}
	h.on.Store(false)
	h.lookups.close()
}

// hides reports whether an address may have come from a note, or from a caller who read one. It must then be neither
// remembered nor put into an invitation. A peer that wants a public address known publishes it in its address list.
func (h *fromHome) hides(a ma.Multiaddr) bool {
	if !h.on.Load() {
		return false
	}
	at, ok := quicAddrPort(a)
	return ok && (reach.IsPublicIP(at.Addr()) || h.noted.Contains(at))
}

// mayHaveReadNote reports whether a connection may be the call of a peer who found this computer in a note. Entries
// outlast the switch, so its source address must not be remembered even while that is off. The peer's switch is unknown
// until it has identified itself.
func (h *fromHome) mayHaveReadNote(c network.Conn) bool {
	at, isQUIC := quicAddrPort(c.RemoteMultiaddr())
	if !isQUIC || c.Stat().Direction == network.DirOutbound {
		return false
	}
	protocols, _ := h.n.host.Peerstore().GetProtocols(c.RemotePeer())
	mayBeOn := len(protocols) == 0 || slices.Contains(protocols, noteKeyProtocol)
	return h.noted.Contains(at) || (reach.IsPublicIP(at.Addr()) && mayBeOn)
}

// quicAddrPort returns the IP address and port of a plain QUIC address.
func quicAddrPort(a ma.Multiaddr) (netip.AddrPort, bool) {
	if !isPlain(a) || isTCP(a) {
		return netip.AddrPort{}, false
	}
	at, err := netip.ParseAddrPort(net.JoinHostPort(a[0].Value(), a[1].Value()))
	return at, err == nil
}

// hasSwitchOn reports whether a peer syncs from home, as far as it has told.
func (h *fromHome) hasSwitchOn(p peer.ID) bool {
	id, _ := h.n.host.Peerstore().FirstSupportedProtocol(p, noteKeyProtocol)
	return id != ""
}

// mayTell reports whether a peer may learn this node's address as the peer of a session sees it. One whose switch is
// off must not dial what was learned from home.
func (h *fromHome) mayTell(p peer.ID, observer *session) bool {
	return !observer.hidden || !h.hasSwitchOn(observer.peer) || h.hasSwitchOn(p)
}

// listener returns the socket that listens for QUIC in one address family, preferring one on all interfaces.
func (h *fromHome) listener(is4 bool) (best *sharedSocket, at netip.AddrPort) {
	for _, udp := range h.n.host.quicAddrs() {
		candidate := netip.AddrPortFrom(udp.AddrPort().Addr().Unmap(), udp.AddrPort().Port())
		isBetter := best == nil || candidate.Addr().IsUnspecified() || at.Addr().IsLoopback()
		if s := h.n.host.sockets.boundTo(udp); s != nil && candidate.Addr().Is4() == is4 && isBetter {
			best, at = s, candidate
		}
	}
	return best, at
}

// Local implements [rendezvous.Network]. Without a route out, the IPv4 address is that of the socket.
func (h *fromHome) Local() (local rendezvous.Addrs) {
	_, local.V4 = h.listener(true)
	_, local.V6 = h.listener(false)
	for _, ip := range routed() {
		for _, at := range []*netip.AddrPort{&local.V4, &local.V6} {
			if at.Addr().IsUnspecified() && at.Addr().Is4() == ip.Is4() {
				*at = netip.AddrPortFrom(ip, at.Port())
			}
		}
	}
	if !reach.IsPublicIP(local.V6.Addr()) {
		local.V6 = netip.AddrPort{}
	}
	return local
}

// Send implements [rendezvous.Network].
func (h *fromHome) Send(packet []byte, to netip.AddrPort) { h.send(packet, to, 0) }

// Knock implements [rendezvous.Network]. Nothing is translated on the way of an IPv6 packet, so it goes all the way.
func (h *fromHome) Knock(to netip.AddrPort, ttl int) {
	h.noted.Add(to, struct{}{})
	h.sent.Add(to, time.Now())
	if to.Addr().Is6() {
		ttl = 0
	}
	h.send([]byte{0}, to, ttl)
}

func (h *fromHome) send(packet []byte, to netip.AddrPort, ttl int) {
	if s, _ := h.listener(to.Addr().Is4()); s != nil && h.on.Load() {
		s.send(packet, to, ttl)
	}
}

// Dial implements [rendezvous.Network]. libp2p forgets the addresses afterwards, because a later dial without a knock
// would spoil the peer's router.
func (h *fromHome) Dial(ctx context.Context, transport record.Key, addrs []netip.AddrPort) error {
	plan := dialPlan{fallback: true, wait: answerTimeout}
	for _, at := range addrs {
		a, err := quicreuse.ToQuicMultiaddr(net.UDPAddrFromAddrPort(at), quic.Version1)
		if err != nil {
			return err
		}
		h.noted.Add(at, struct{}{})
		plan.addrs = append(plan.addrs, a)
	}
	p := peerOf(transport)
	defer h.n.host.Peerstore().SetAddrs(p, plan.addrs, 0)
	ctx, cancel := context.WithTimeout(network.WithForceDirectDial(ctx, "note"), 2*answerTimeout)
	defer cancel()
	h.n.countTypedDial(p, 1) // it does not wait for its turn on a slow link
	defer h.n.countTypedDial(p, -1)
	return h.n.connect(ctx, p, plan)
}

// Links implements [rendezvous.Network].
func (h *fromHome) Links() map[record.Key]rendezvous.Link {
	h.n.mu.Lock()
	defer h.n.mu.Unlock()
	all := map[record.Key]rendezvous.Link{}
	for p, s := range h.n.byPeer {
		accepted := (s.live && s.allowed) || s.mustWait || s.peerMustWait
		if key, ok := transportOf(p); ok && accepted && !s.over {
			all[key] = rendezvous.Link{Session: uint64(s.id), Way: h.wayOf(s), SwitchOn: h.hasSwitchOn(p)}
		}
	}
	return all
}

// wayOf returns how a session's peer is connected. The caller holds n.mu.
func (h *fromHome) wayOf(s *session) reach.Way {
	switch c := s.stream.Conn(); {
	case relayed(c):
		return reach.Relayed
	case inLocalSubnet([]ma.Multiaddr{c.RemoteMultiaddr()}, h.n.links) && !h.isNoted(c.RemoteMultiaddr()):
		return reach.Nearby
	case s.hidden && h.hasSwitchOn(s.peer):
		return reach.Direct
	}
	return reach.Address
}

func (h *fromHome) isNoted(a ma.Multiaddr) bool {
	at, ok := quicAddrPort(a)
	return ok && h.noted.Contains(at)
}

// Call implements [rendezvous.Network].
func (h *fromHome) Call(ctx context.Context, transport record.Key, offer []byte) ([]byte, error) {
	ctx, cancel := context.WithTimeout(network.WithNoDial(ctx, "note key"), callTimeout)
	defer cancel()
	return h.n.call(ctx, noteKeyProtocol, peerOf(transport), offer)
}

// noteDial records that this node has sent to an address, so that a connection from there proves no open port.
func (h *fromHome) noteDial(a ma.Multiaddr) {
	if at, ok := quicAddrPort(a); ok {
		h.sent.Add(at, time.Now())
	}
}

// noteWelcome records that a member has connected, if they did so of their own accord.
func (h *fromHome) noteWelcome(c network.Conn) {
	from := c.RemoteMultiaddr()
	at, _ := quicAddrPort(from)
	sent, _ := h.sent.Peek(at)
	isPublic := manet.IsPublicAddr(from) && !inLocalSubnet([]ma.Multiaddr{from}, h.n.linksNow())
	if c.Stat().Direction != network.DirInbound || relayed(c) || (isPublic && time.Since(sent) < routerMemory) {
		return
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.forgetIfMoved()
	if isPublic {
		h.afar = time.Now()
	} else {
		h.nearby = time.Now()
	}
}

// forgetIfMoved drops the evidence of another network. The caller holds h.mu.
func (h *fromHome) forgetIfMoved() {
	now := slices.DeleteFunc(routed(), netip.Addr.Is6) // IPv6 addresses change daily, for privacy
	if !slices.Equal(now, h.reachedAt) {
		h.reachedAt = now
		h.nearby, h.afar = time.Time{}, time.Time{}
	}
}

// Reached implements [rendezvous.Network].
func (h *fromHome) Reached() (nearby, afar time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if !h.nearby.IsZero() || !h.afar.IsZero() {
		h.forgetIfMoved()
	}
	return h.nearby, h.afar
}
