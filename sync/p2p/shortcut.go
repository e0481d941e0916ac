package p2p

import (
	"context"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-yamux/v5"
	ma "github.com/multiformats/go-multiaddr"
)

// A shortcut is a peer's address on another local link than the one that its session uses, as when a cable is plugged
// in beside a radio. The session moves there if that is much faster.
const (
	slowRoundTrip    = 30 * time.Millisecond // a session with a shorter one stays where it is
	maxShortcutPause = 10 * time.Minute
	minStay          = time.Minute // between two moves of one peer
)

// shortcuts is the state of a session's search for a faster link. It is guarded by Net.mu.
type shortcuts struct {
	tried []ma.Multiaddr
	pause time.Duration // before the same addresses are tried again; doubles each time
	next  time.Time
	busy  bool
}

// seekShortcuts tries the shortcuts of slow sessions in the background.
func (n *Net) seekShortcuts() {
	n.mu.Lock()
	defer n.mu.Unlock()
	for p, s := range n.byPeer {
		c := s.stream.Conn()
		target := n.dialTargets[p]
		search := &s.shortcuts
		if !s.live || !s.allowed || search.busy {
			continue
		}
		isSlowAndDirect := !relayed(c) && roundTrip(c) >= slowRoundTrip
		mayMove := target != nil && time.Since(target.switched) >= minStay
		if !isSlowAndDirect || !mayMove {
			continue
		}
		others := slices.DeleteFunc(slices.Clone(n.links), func(l link) bool { return l.has(n.local[c]) })
		near := func(a ma.Multiaddr) bool {
			zone, _ := a.ValueForProtocol(ma.P_IP6ZONE)
			return slices.ContainsFunc(others, func(l link) bool { return l.name == zone || isOn(a, l) })
		}
		addrs := dialable(ma.Unique(ma.FilterAddrs(slices.Concat(target.found, n.forwarded[p]), isTCP, near)), others)
		if !slices.EqualFunc(addrs, search.tried, ma.Multiaddr.Equal) {
			*search = shortcuts{tried: addrs}
		}
		if len(addrs) == 0 || time.Now().Before(search.next) {
			continue
		}
		search.busy, search.pause = true, min(max(2*search.pause, dialFirst), maxShortcutPause)
		n.spawn(func() {
			found := slices.ContainsFunc(addrs, func(a ma.Multiaddr) bool { return n.isMuchFaster(a, c) })
			if found {
				// libp2p does not dial a connected peer. The next dial races its TCP addresses, and the fastest wins.
				_ = c.Close()
			}
			n.mu.Lock()
			defer n.mu.Unlock()
			search.busy, search.next = false, time.Now().Add(search.pause)
			if found {
				target.switched = time.Now()
			}
		})
	}
}

// isMuchFaster reports whether c's peer is also at a, where the three round trips of a handshake take less time than
// one on c.
func (n *Net) isMuchFaster(a ma.Multiaddr, c network.Conn) bool {
	began := time.Now()
	if p, _ := n.identifyWithin(n.ctx, a, min(roundTrip(c), answerTimeout)); p != c.RemotePeer() {
		return false
	}
	if mux := (*yamux.Session)(nil); c.As(&mux) && answersPing(mux, max(time.Since(began), slowRoundTrip)) {
		return false // the round trip was measured at a busy moment
	}
	// Only a complete handshake proves the identity. It comes last because it makes the peer drop c.
	dialer := n.host.swarm.TransportForDialing(a)
	if dialer == nil { // the network has stopped
		return false
	}
	ctx, cancel := context.WithTimeout(n.ctx, answerTimeout)
	defer cancel()
	proof, err := dialer.Dial(ctx, a, c.RemotePeer())
	if err == nil {
		_ = proof.Close()
	}
	return err == nil
}
