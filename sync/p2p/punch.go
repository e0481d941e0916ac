package p2p

import (
	"context"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/event"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"
	"github.com/libp2p/go-libp2p/p2p/protocol/holepunch"
	ma "github.com/multiformats/go-multiaddr"
)

const (
	punchTimeout = 2 * time.Second // timeout of each of libp2p's three attempts
	punchFirst   = 5 * time.Second // first pause between rounds of attempts; grows each time
	punchLast    = time.Hour

	seenAs = "coop/seen-as" // peer store key for this node's address as a peer observes it
)

// startPunching enables hole punching (libp2p's DCUtR). Two nodes that are connected through a
// relay dial each other at the same moment, so that each router treats the incoming packets as
// replies.
func (n *Net) startPunching() error {
	if inBrowser {
		return nil
	}
	identified, err := n.host.EventBus().Subscribe(new(event.EvtPeerIdentificationCompleted))
	if err != nil {
		return err
	}
	context.AfterFunc(n.ctx, func() { identified.Close() })
	n.spawn(func() {
		for e := range identified.Out() {
			e := e.(event.EvtPeerIdentificationCompleted)
			_ = n.host.Peerstore().Put(e.Peer, seenAs, e.ObservedAddr) // the in-memory store cannot fail
		}
	})
	// The service polls until it has an address, so give it a placeholder. FilterLocal supplies the
	// real addresses when they are needed.
	atOnce := func() []ma.Multiaddr { return []ma.Multiaddr{circuit} }
	p := puncher{guarded{n.host, n}}
	n.punches, err = holepunch.NewService(p, n.host.IDService(), atOnce,
		holepunch.WithAddrFilter(p), holepunch.DirectDialTimeout(punchTimeout))
	if err == nil {
		n.host.parts = append(n.host.parts, n.punches)
	}
	return err
}

// punch keeps trying for a direct connection while a session runs through a relay. The side that
// accepted the connection initiates.
func (n *Net) punch(s *session) {
	if inBrowser || s.stream.Conn().Stat().Direction != network.DirInbound || !s.await(s.accepted) {
		return
	}
	for pause := punchFirst; ; pause = min(4*pause, punchLast) {
		if err := n.punches.DirectConnect(s.peer); err != nil {
			n.cfg.Log.Debug("no hole", "peer", s.peer, "error", err)
		}
		select {
		case <-s.closing:
			return
		case <-time.After(pause):
		}
	}
}

// leaveCircuits closes the relayed connections to a peer once its session uses a direct one.
func (n *Net) leaveCircuits(direct network.Conn) {
	for _, c := range n.host.Network().ConnsToPeer(direct.RemotePeer()) {
		if relayed(c) && !relayed(direct) {
			_ = c.Close()
		}
	}
}

// puncher is the host as the hole punching service sees it. Peers that were not welcomed learn no
// addresses through it and are not dialled.
type puncher struct{ guarded }

// Connect implements host.Host.
func (p puncher) Connect(ctx context.Context, to peer.AddrInfo) error {
	if !p.n.welcomed(to.ID) {
		return errStranger
	}
	if len(to.Addrs) == 0 {
		// Skip libp2p's initial direct dial. A router that saw it would map the hole to another
		// port.
		return network.ErrNoRemoteAddrs
	}
	p.Peerstore().ClearAddrs(to.ID) // dial only the addresses that passed FilterRemote
	return p.Host.Connect(ctx, to)
}

// NewStream implements host.Host.
func (p puncher) NewStream(ctx context.Context, to peer.ID, ids ...protocol.ID) (network.Stream, error) {
	if !p.n.welcomed(to) {
		return nil, errStranger
	}
	return p.guarded.NewStream(ctx, to, ids...)
}

// FilterLocal implements [holepunch.AddrFilter]. It returns this node's addresses as relays observe
// them, followed by its listen addresses. Hole punching uses QUIC, which dials from its listening
// port.
func (p puncher) FilterLocal(to peer.ID, _ []ma.Multiaddr) []ma.Multiaddr {
	var own, seen []ma.Multiaddr
	far, _, near := p.n.places()
	for _, at := range slices.Concat(far, near) {
		if !isTCP(at.addr) {
			own = append(own, at.addr)
		}
	}
	p.n.mu.Lock()
	defer p.n.mu.Unlock()
	for _, s := range p.n.relays() {
		kept, _ := p.Peerstore().Get(s.peer, seenAs)
		switch a, _ := kept.(ma.Multiaddr); {
		case !isPlain(a) || len(own) == 0 || !p.n.fromHome.mayTell(to, s):
		case isTCP(a): // guess the QUIC address, since most routers preserve the port
			seen = append(seen, slices.Concat(a[:1], own[0][1:]))
		default:
			seen = append(seen, a)
		}
	}
	return append(seen, own[:min(len(own), addrsPerPeer)]...)
}

// FilterRemote implements [holepunch.AddrFilter]. It restricts the peer's addresses, which are not
// trusted.
func (p puncher) FilterRemote(_ peer.ID, addrs []ma.Multiaddr) []ma.Multiaddr {
	addrs = ma.FilterAddrs(addrs, p.n.mayDialForwarded)
	return addrs[:min(len(addrs), addrsPerPeer)]
}
