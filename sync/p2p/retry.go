package p2p

import (
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

// A route across a mesh returns without notice, and may not last. Between the full dials of an absent peer, a node
// therefore makes brief ones, which cost one TCP packet to one address. A QUIC dial costs 200 times as much.
const (
	briefEvery    = 8 * time.Second
	briefWait     = 900 * time.Millisecond // plus the last round trip; TCP repeats its first packet after a second
	recentContact = 24 * time.Hour         // how long after a contact its address is the one to dial
	guessEvery    = 2 * time.Second        // between brief dials of all the peers without a recent contact
	guessesAtOnce = 4

	eagerDials    = 12 // failed dials after which a peer on a local link is dialled only every briefEvery
	fallbackAfter = 3  // failed dials before QUIC is tried, unless the peer has announced itself
	fallbackEvery = time.Hour
)

// contact describes the last connection to a peer.
type contact struct {
	addr      ma.Multiaddr
	roundTrip time.Duration
	ended     time.Time
}

func contactOf(c network.Conn) contact { return contact{c.RemoteMultiaddr(), roundTrip(c), time.Now()} }

func (c contact) isRecent() bool { return time.Since(c.ended) < recentContact }

// deservesPatience reports whether a full dial that starts now should wait for patientTimeout. TCP repeats its first
// packet ever more slowly, so only every other dial does, and none while a peer on a local link is dialled eagerly.
func (c *dialTarget) deservesPatience(near bool) bool {
	if inBrowser || c.priority() == announcedPeer || (near && c.failed < eagerDials) {
		return false
	}
	return c.failed%2 == 0
}

// isPatientBeside reports whether a patient dial is in progress in a routed subnet of c. One is enough to find a
// distant link, and the repeated packets of many would fill it. The caller holds n.mu.
func (n *Net) isPatientBeside(c *dialTarget) bool {
	for _, other := range n.dialTargets {
		if other.busy && other.hurry != nil && slices.ContainsFunc(c.subnets, other.isIn) {
			return true
		}
	}
	return false
}

// hurryDial ends the patience of a peer's dial, if one is in progress.
func (n *Net) hurryDial(p peer.ID) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if c := n.dialTargets[p]; c != nil {
		wake(c.hurry)
	}
}

// takeFallback reports whether a full dial that starts now should try QUIC where TCP fails.
func (c *dialTarget) takeFallback() bool {
	due := c.failed >= fallbackAfter && time.Since(c.fellBack) >= fallbackEvery
	if isPrivateQUIC(c.last.addr) { // TCP may be blocked, so the pause starts short and doubles
		due = time.Since(c.fellBack) >= min(c.fellBack.Sub(c.last.ended), fallbackEvery)
	}
	if !due && !c.announced {
		return false
	}
	c.fellBack, c.announced = time.Now(), false
	return true
}

// leaveFallback closes a fallback connection to a peer that answers over TCP after all, as one does that started
// between the two dials. The next dial then uses TCP, which is much quieter.
func (n *Net) leaveFallback(p peer.ID, addrs []ma.Multiaddr) {
	for _, c := range n.host.Network().ConnsToPeer(p) {
		answers := func(a ma.Multiaddr) bool {
			if !isFallback(c.RemoteMultiaddr(), []ma.Multiaddr{a}) {
				return false
			}
			found, _ := n.identifyWithin(n.ctx, a, scaleTimeout(answerTimeout, latency(c)))
			return found == p
		}
		if c.Stat().Direction == network.DirOutbound && slices.ContainsFunc(addrs, answers) {
			_ = c.Close()
		}
	}
}

// briefAddrs returns those of a peer's addresses that brief dials try in turn.
func (c *dialTarget) briefAddrs(addrs []ma.Multiaddr) []ma.Multiaddr {
	if inBrowser || c.priority() != knownPeer || c.pause <= briefEvery {
		return nil
	}
	return ma.Unique(ma.FilterAddrs(addrs, isPlain, isTCP, func(a ma.Multiaddr) bool {
		return !manet.IsPublicAddr(a) && (!c.last.isRecent() || sameHost(a, c.last.addr))
	}))
}

// dialBriefly starts a brief dial if one is due, and returns when to ask again. The caller holds n.mu.
func (n *Net) dialBriefly(p peer.ID, c *dialTarget, addrs []ma.Multiaddr) time.Duration {
	if addrs = c.briefAddrs(addrs); len(addrs) == 0 {
		return briefEvery
	}
	if due := time.Until(laterOf(c.begun.Add(briefEvery), n.backoffs[p].until)); due > 0 {
		return due
	}
	if c.last.isRecent() || n.guesses.Allow() {
		c.briefDials++
		plan := dialPlan{addrs: []ma.Multiaddr{addrs[c.briefDials%len(addrs)]}, exclusive: true,
			wait: min(briefWait+c.last.roundTrip, patientTimeout)}
		n.startDial(p, c, plan, func(connected bool) {
			if connected {
				c.noteResult(true, knownPeer, false)
			}
		})
	}
	return briefEvery
}

// isFallback reports whether a is a private QUIC address whose host also has a TCP address among all. Dialling both
// at once would jam a slow link.
func isFallback(a ma.Multiaddr, all []ma.Multiaddr) bool {
	return !inBrowser && isPrivateQUIC(a) &&
		slices.ContainsFunc(all, func(b ma.Multiaddr) bool { return isPlain(b) && isTCP(b) && sameHost(a, b) })
}

func isPrivateQUIC(a ma.Multiaddr) bool { return isPlain(a) && !isTCP(a) && !manet.IsPublicAddr(a) }

func sameHost(a, b ma.Multiaddr) bool { return a[:1].Equal(b[:1]) }
