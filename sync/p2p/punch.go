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
	punchMax   = 2 * time.Second // for each of libp2p's three tries
	punchFirst = 5 * time.Second // before they are made again, growing
	punchLast  = time.Hour

	seenAs = "coop/seen-as" // in the peer store: from where a peer sees this node call
)

// startPunching lets two that a relay connects call each other at the same moment, so that each router takes the call
// for an answer (libp2p's DCUtR).
func (n *Net) startPunching() error {
	identified, err := n.host.EventBus().Subscribe(new(event.EvtPeerIdentificationCompleted))
	if err != nil {
		return err
	}
	context.AfterFunc(n.ctx, func() { identified.Close() })
	n.spawn(func() {
		for e := range identified.Out() {
			e := e.(event.EvtPeerIdentificationCompleted)
			_ = n.host.Peerstore().Put(e.Peer, seenAs, e.ObservedAddr) // memory does not fail
		}
	})
	// The service would poll for an address before it begins. FilterLocal has the real ones when they are needed.
	atOnce := func() []ma.Multiaddr { return []ma.Multiaddr{circuit} }
	p := puncher{guarded{n.host, n}}
	n.punches, err = holepunch.NewService(p, n.host.IDService(), atOnce,
		holepunch.WithAddrFilter(p), holepunch.DirectDialTimeout(punchMax))
	if err == nil {
		n.host.parts = append(n.host.parts, n.punches)
	}
	return err
}

// punch tries for a direct connection as long as a session runs through a relay. Who was called begins.
func (n *Net) punch(s *session) {
	if s.stream.Conn().Stat().Direction != network.DirInbound || !s.reaches(s.letIn) {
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

// leaveCircuits ends the circuits with a peer, once its session runs on a direct connection.
func (n *Net) leaveCircuits(direct network.Conn) {
	for _, c := range n.host.Network().ConnsToPeer(direct.RemotePeer()) {
		if relayed(c) && !relayed(direct) {
			_ = c.Close()
		}
	}
}

// puncher is the host as hole punching sees it. Who was not let in learns no address by it, and is not called.
type puncher struct{ guarded }

// Connect is that of host.Host.
func (p puncher) Connect(ctx context.Context, to peer.AddrInfo) error {
	if !p.n.welcomed(to.ID) {
		return errStranger
	}
	if len(to.Addrs) == 0 {
		// libp2p begins with a plain call. A router that saw it would give the hole another port.
		return network.ErrNoRemoteAddrs
	}
	p.Peerstore().ClearAddrs(to.ID) // but those that FilterRemote passed
	return p.Host.Connect(ctx, to)
}

// NewStream is that of host.Host.
func (p puncher) NewStream(ctx context.Context, to peer.ID, ids ...protocol.ID) (network.Stream, error) {
	if !p.n.welcomed(to) {
		return nil, errStranger
	}
	return p.guarded.NewStream(ctx, to, ids...)
}

// FilterLocal is that of holepunch.AddrFilter: where relays see this node, then where it listens. Holes are punched
// with QUIC, which calls from the port it listens on.
func (p puncher) FilterLocal(peer.ID, []ma.Multiaddr) []ma.Multiaddr {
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
		case !isPlain(a) || len(own) == 0:
		case isTCP(a): // most routers keep the number of a port
			seen = append(seen, slices.Concat(a[:1], own[0][1:]))
		default:
			seen = append(seen, a)
		}
	}
	return append(seen, own[:min(len(own), addrsPerPeer)]...)
}

// FilterRemote is that of holepunch.AddrFilter. A member may say anything.
func (p puncher) FilterRemote(_ peer.ID, addrs []ma.Multiaddr) []ma.Multiaddr {
	addrs = ma.FilterAddrs(addrs, p.n.mayBeTold)
	return addrs[:min(len(addrs), addrsPerPeer)]
}
