package p2p

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

// Setting up a session takes about 7 kB, so sixteen at once never finish on a radio link. TCP's own handshake takes
// three small packets and shows that the link is slow. A node goes further only when it has its site's turn.
const (
	turnDistance = 90 * time.Millisecond  // TCP's handshake takes longer than this at 9.6 kbit/s
	claimTime    = 300 * time.Millisecond // for simultaneous claims to reach each other
	maxTurn      = 2 * time.Minute        // after which a handshake no longer holds up others
	maxTurnWait  = 10 * time.Minute       // so that no neighbour can keep the turn permanently
)

var errLeftToCarrier = errors.New("another connection uses the slow link")

// needsTurn reports whether handshakes over a link must take turns. A laptop that saves power on the local Wi-Fi can
// take 300 ms to answer its first packet. The caller holds n.mu.
func (n *Net) needsTurn(d time.Duration, remote ma.Multiaddr) bool {
	return d >= farDistance ||
		(d >= turnDistance && isSlow(d, remote) && !inLocalSubnet([]ma.Multiaddr{remote}, n.links))
}

// ownTurn returns how far this node is in setting up a crossing, whichever end dialled. The caller holds n.mu.
func (n *Net) ownTurn() (t turn) {
	for p, target := range n.dialTargets {
		t = max(t, target.turn)
		if target.priority() == announcedPeer {
			continue
		}
		s := n.byPeer[p]
		awaitsReport := s != nil && s.live && s.allowed && s.heard == nil
		holdsTurn := func(c network.Conn) bool {
			return time.Since(c.Stat().Opened) < maxTurn && n.needsTurn(distance(c), c.RemoteMultiaddr())
		}
		if (awaitsReport || n.inHandshake(p)) && slices.ContainsFunc(n.host.Network().ConnsToPeer(p), holdsTurn) {
			return usingTurn
		}
	}
	return t
}

// leavesToCarrier reports whether this node needs no crossing of its own to a peer. The caller holds n.mu.
func (n *Net) leavesToCarrier(p peer.ID) bool {
	return n.isCarried(p) && !n.takeover.isWith(p) && !n.alwaysOn.is(p)
}

// holdsDial reports whether a dial that is due must wait. Only this node's own measurement makes a peer distant, so no
// report can keep it from a peer on a fast link. The caller holds n.mu.
func (n *Net) holdsDial(p peer.ID, c *dialTarget) bool {
	switch {
	case c.announced: // it may be on a new cable
		return false
	case c.distant && n.leavesToCarrier(p):
		c.waitsUntil = time.Time{}
		return true
	case c.distant && !n.site.turnIsFree() && c.awaitsTurn():
		return true
	case n.takeover.isWith(p) || n.alwaysOn.is(p):
		return false
	case (c.distant || (c.failed > 0 && !c.last.isRecent())) &&
		n.anyBeside(c, func(o *dialTarget) bool { return o.busy }):
		return true
	}
	// An absent peer at the other site is found by its neighbours there, and dials this node if it is not.
	absent := c.failed > 0 && time.Since(c.begun) < maxForwardedPause && n.atOtherSite(c)
	if absent {
		c.waitsUntil = time.Time{}
	}
	return absent
}

// admitDial decides whether an answered dial goes on to its handshake. If not, it cancels the dial of the peer's other
// addresses too. A dial that the user asked for always goes on.
func (n *Net) admitDial(ctx context.Context, conn manet.Conn, p peer.ID) error {
	d, _ := tcpRoundTrips(conn)
	if !isSlow(d, conn.RemoteMultiaddr()) {
		return nil
	}
	n.mu.Lock()
	c := n.dialTargets[p]
	if c == nil || !c.busy || c.turn != noTurn || c.priority() == announcedPeer {
		n.mu.Unlock()
		return nil
	}
	c.distant = true
	n.reviewSite()
	needsTurn := n.needsTurn(d, conn.RemoteMultiaddr())
	if needsTurn {
		n.noteSlowSubnet(conn.RemoteMultiaddr())
	}
	admitted := !n.leavesToCarrier(p) && (!needsTurn || n.takeTurn(ctx, p, c))
	if admitted || n.typedDials[p] > 0 {
		n.mu.Unlock()
		return nil
	}
	c.yielded = true
	c.stop()
	n.mu.Unlock()
	sleep(ctx, answerTimeout) // until the cancellation arrives; after an earlier error, libp2p would try QUIC
	return errLeftToCarrier
}

// takeTurn tries to get the site's turn for a dial. The caller holds n.mu, which is released while neighbours answer.
func (n *Net) takeTurn(ctx context.Context, p peer.ID, c *dialTarget) bool {
	if c.awaitsTurn() {
		if !n.site.turnIsFree() {
			return false
		}
		c.turn = claimingTurn
		n.reviewSite()
		if len(n.host.Network().Peers()) > 0 {
			n.mu.Unlock()
			sleep(ctx, claimTime)
			n.mu.Lock()
			n.reviewSite()
		}
		if c.turn != claimingTurn || !n.site.winsTurn(n.mark) || n.leavesToCarrier(p) {
			return false
		}
	}
	c.turn, c.waitsUntil = usingTurn, time.Time{}
	n.reviewSite()
	return true
}

// awaitsTurn starts the wait for the turn if necessary, and reports whether it is still within its limit.
func (c *dialTarget) awaitsTurn() bool {
	if c.waitsUntil.IsZero() {
		c.waitsUntil = time.Now().Add(maxTurn + rand.N(maxTurnWait-maxTurn))
	}
	return time.Now().Before(c.waitsUntil)
}
