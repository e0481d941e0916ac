package p2p

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/transport"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

// An absent peer is given up quickly, but one that answers may be behind a very slow link.
const (
	answerTimeout  = 5 * time.Second // for the first reply from an address
	connectTimeout = time.Minute     // for securing a connection, and again for opening a stream

	patientTimeout = 15 * time.Second // replaces answerTimeout in some dials, because packet radio takes longer
	scoutTimeout   = 3 * time.Second  // for TCP's answer, before QUIC is dialled at a public address

	// Another program that holds a peer's TCP port may accept a dial and say nothing. On a fast link such a dial is
	// given up early, which leaves time for QUIC.
	muteTimeout   = 8 * time.Second
	fastRoundTrip = 50 * time.Millisecond
)

// muteTimerKey is the context key of the timer that ends a dial unless the other side speaks libp2p.
type muteTimerKey struct{}

// trackingUpgrader knows the dials that were answered and are now being secured.
type trackingUpgrader struct {
	transport.Upgrader
	answered sync.Map  // the set of their *peer.AddrInfo
	admit    dialCheck // decides whether one begins its handshake
	finish   dialCheck // decides whether one on a distant link finishes it
}

// A dialCheck ends a dial by returning an error. A nil one allows all.
type dialCheck func(context.Context, manet.Conn, peer.ID) error

func (check dialCheck) run(ctx context.Context, c manet.Conn, p peer.ID) error {
	if check == nil {
		return nil
	}
	return check(ctx, c, p)
}

// Upgrade implements [transport.Upgrader]. Listeners do not call it.
func (u *trackingUpgrader) Upgrade(
	ctx context.Context, t transport.Transport, c manet.Conn, dir network.Direction, p peer.ID,
	scope network.ConnManagementScope,
) (transport.CapableConn, error) {
	dial := &peer.AddrInfo{ID: p, Addrs: []ma.Multiaddr{c.RemoteMultiaddr()}}
	u.answered.Store(dial, nil)
	defer u.answered.Delete(dial)
	if err := u.admit.run(ctx, c, p); err != nil {
		_ = c.Close()
		scope.Done()
		return nil, err
	}
	if dir == network.DirOutbound && isDistant(c) {
		eager := newEagerConn(c, func() error { return u.finish.run(ctx, c, p) })
		return u.Upgrader.Upgrade(ctx, t, eager, dir, p, scope)
	}
	if lowest, _ := tcpRoundTrips(c); lowest > 0 && lowest < fastRoundTrip {
		mute := time.AfterFunc(muteTimeout, func() { _ = c.Close() })
		defer mute.Stop()
		ctx = context.WithValue(ctx, muteTimerKey{}, mute)
	}
	return u.Upgrader.Upgrade(ctx, t, c, dir, p, scope)
}

// isSecuring reports whether a dial of a peer has been answered, and is not finished.
func (u *trackingUpgrader) isSecuring(p peer.ID) bool {
	for key := range u.answered.Range {
		if key.(*peer.AddrInfo).ID == p {
			return true
		}
	}
	return false
}

// answering returns an address of each peer that is connected or has answered a dial.
func (h *leanHost) answering() map[peer.ID]ma.Multiaddr {
	all := map[peer.ID]ma.Multiaddr{}
	for key := range h.upgrader.answered.Range {
		dial := key.(*peer.AddrInfo)
		all[dial.ID] = dial.Addrs[0]
	}
	for _, c := range h.Network().Conns() {
		all[c.RemotePeer()] = c.RemoteMultiaddr()
	}
	return all
}

// dialPlan describes one attempt to reach a peer.
type dialPlan struct {
	addrs     []ma.Multiaddr
	exclusive bool          // whether to leave out the addresses that libp2p has learned from the peer
	fallback  bool          // whether to try QUIC where TCP has failed; see [isFallback]
	wait      time.Duration // how long to wait for the first reply

	// hurry makes the dial patient if it is not nil: the wait lasts until patientTimeout, unless hurry is signalled.
	hurry chan struct{}
}

// connect carries out a plan.
func (n *Net) connect(ctx context.Context, p peer.ID, plan dialPlan) error {
	n.host.swarm.Backoff().Clear(p) // this package decides when to dial
	book := n.host.Peerstore()
	if plan.exclusive {
		book.ClearAddrs(p)
	}
	addrs := dialable(plan.addrs, n.linksNow())
	all := slices.Concat(addrs, book.Addrs(p))
	spare := func(a ma.Multiaddr) bool { return isFallback(a, all) }
	if !plan.fallback {
		book.SetAddrs(p, ma.FilterAddrs(all, spare), 0)
		addrs = slices.DeleteFunc(addrs, spare)
	} else if slices.ContainsFunc(all, spare) {
		plan.wait += answerTimeout
	}
	if !inBrowser && slices.ContainsFunc(all, isPublicTCP) {
		plan.wait += scoutTimeout
	}
	ctx, cancel := context.WithCancel(network.WithDialPeerTimeout(ctx, connectTimeout))
	defer cancel()
	silent := time.AfterFunc(plan.wait, func() {
		if plan.hurry != nil {
			select {
			case <-plan.hurry:
			case <-ctx.Done():
			case <-time.After(patientTimeout - plan.wait):
			}
		}
		isNeedless := n.host.wasDialledBy(p) && !n.host.upgrader.isSecuring(p)
		if isNeedless || n.host.answering()[p] == nil {
			cancel()
		}
	})
	defer silent.Stop()
	err := n.host.Connect(ctx, peer.AddrInfo{ID: p, Addrs: addrs})
	if err != nil && n.host.wasDialledBy(p) {
		return nil
	}
	return err
}

// isPublicTCP reports whether a is a TCP port at a public IP address or at a name.
func isPublicTCP(a ma.Multiaddr) bool { return len(a) == 2 && isTCP(a) && manet.IsPublicAddr(a) }

// Connecting returns an address, with the peer id, of each known peer that has answered and whose handshake is not
// finished. On a slow link that can last a minute or two.
func (n *Net) Connecting() (addrs []string) {
	for p, a := range n.host.answering() {
		if n.awaitsVerdict(p) && n.isKnownPeer(p) {
			addrs = append(addrs, withID(a, p))
		}
	}
	slices.Sort(addrs)
	return addrs
}

// IsConnecting is like [Net.Connecting] for the peer whose id ends addr, even if that is not a known peer.
func (n *Net) IsConnecting(addr string) bool {
	info, err := peer.AddrInfoFromString(addr)
	return err == nil && n.host.answering()[info.ID] != nil && n.awaitsVerdict(info.ID)
}

// awaitsVerdict reports whether the handshake with a peer has neither succeeded, nor been refused or put on hold.
func (n *Net) awaitsVerdict(p peer.ID) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.inHandshake(p)
}

// inHandshake is [Net.awaitsVerdict] for a caller that holds n.mu.
func (n *Net) inHandshake(p peer.ID) bool {
	if s := n.byPeer[p]; s != nil {
		welcomed := s.live && s.allowed
		awaitsApproval := s.peerMustWait || s.mustWait
		return !welcomed && !awaitsApproval && !s.over
	}
	return time.Now().After(n.backoffs[p].until)
}
