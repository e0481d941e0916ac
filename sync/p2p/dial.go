package p2p

import (
	"context"
	"net/netip"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

const (
	dialFirst         = time.Second      // first pause between two dials of a peer; doubles each time
	maxLocalPause     = 5 * time.Second  // longest pause for a local peer; a switch can return without notice
	dialFar           = time.Minute      // longest pause for other peers
	maxForwardedPause = 10 * time.Minute // longest pause for peers known only from forwarded addresses

	friendsAtOnce     = 32 // concurrent dials of remembered peers
	maxForwardedDials = 16 // concurrent dials of forwarded addresses, which a member can invent
	maxAnnouncedDials = 16 // concurrent dials of mDNS announcements, which anyone can send

	// enoughPeers is the number of connected peers from which forwarded addresses are no longer
	// dialled. Each peer costs memory, and fewer are enough to keep the mesh connected.
	enoughPeers = 32

	maxKnownAddrs = dialsPerPeer / 2 // remembered addresses dialled per peer; leaves room for forwarded ones

	maxMoves = 3 // address changes that may cut a pause short before the peer is met again

	maxFinds       = 256 // peers discovered by mDNS that are remembered
	findsPerSource = 16  // of those, from one source address; a computer may run several nodes
	findTries      = 6   // dials before such a peer is forgotten, unless met; about a minute

	steady = 5 * time.Second        // a connection that lasted this long was healthy
	yield  = 200 * time.Millisecond // head start for the side that opens the stream
)

// dialTarget is a peer that is dialled whenever it is not connected.
type dialTarget struct {
	found             []ma.Multiaddr // addresses announced by mDNS, newest first
	source            netip.Addr     // the source of the first announcement
	remembered        bool           // whether its addresses are remembered
	hasForwardedAddrs bool           // whether peers have forwarded its addresses
	handshakeDone     bool           // whether both sides have said welcome
	failed            int            // number of consecutive unsuccessful dials
	moves             int            // pauses cut short by address changes since it was last met
	pause             time.Duration
	begun             time.Time     // start of the last dial
	stop              func()        // cancels that dial
	next              time.Time     // earliest time of the next dial
	hurry             chan struct{} // see [dialPlan]; nil unless the last dial was patient
	busy              bool          // whether a dial is in progress
	last              contact       // the last connection since both sides said welcome
	briefDials        int           // number of brief dials so far
	fellBack          time.Time     // when QUIC was last tried as a fallback, or zero if it is worth another try
	announced         bool          // whether it has announced itself since its last full dial or connection
	switched          time.Time     // when its session last moved to a shortcut
	distant           bool          // whether its link was slow when last measured
	subnets           []string      // see [routedSubnets]
	turn              turn          // of the dial in progress
	yielded           bool          // whether that dial was given up for another crossing
	waitsUntil        time.Time     // when it stops waiting for the turn, or zero if it is not waiting
}

// dialPriority says how a peer is known, which decides how eagerly it is dialled.
type dialPriority int

const (
	knownPeer     dialPriority = iota // met since the start, or remembered
	forwardedPeer                     // known from forwarded addresses
	announcedPeer                     // known only from an mDNS announcement
)

func (c *dialTarget) priority() dialPriority {
	switch {
	case c.handshakeDone || c.remembered:
		return knownPeer
	case c.hasForwardedAddrs:
		return forwardedPeer
	}
	return announcedPeer
}

// keepDialling dials disconnected peers with exponential backoff until the network stops. Dials are
// concurrent, so an unresponsive peer delays no other.
func (n *Net) keepDialling() {
	for {
		again := time.NewTimer(n.dialAll())
		select {
		case <-n.ctx.Done():
		case <-n.redial:
		case <-again.C:
		}
		again.Stop()
		if n.ctx.Err() != nil {
			return
		}
	}
}

// dialAll starts the dials that are due, and returns the time until the next one.
func (n *Net) dialAll() time.Duration {
	links := n.linksNow()
	n.mu.Lock()
	defer n.mu.Unlock()
	known := n.known() // under the lock, or a peer forgotten meanwhile would be dialled again
	for _, all := range []map[peer.ID][]ma.Multiaddr{known, n.forwarded} {
		for p := range all {
			if n.dialTargets[p] == nil {
				n.dialTargets[p] = &dialTarget{}
				// it may be about to dial this node
				if known[p] == nil || (n.cfg.MDNS && inLocalSubnet(known[p], links)) {
					n.dialTargets[p].next = n.staggeredDialTime(p)
				}
			}
		}
	}
	room := map[dialPriority]int{knownPeer: friendsAtOnce,
		forwardedPeer: min(maxForwardedDials, enoughPeers-len(n.host.Network().Peers())),
		announcedPeer: maxAnnouncedDials}
	for p, c := range n.dialTargets {
		c.remembered, c.hasForwardedAddrs = len(known[p]) > 0, len(n.forwarded[p]) > 0
		if c.busy {
			room[c.priority()]--
		}
	}
	if inBrowser {
		limitBrowserDials(room, len(n.host.Network().Peers()))
	}
	wait := maxLocalPause
	crowded := false
	for p, c := range n.dialTargets { // random order, so that a flood of announcements starves nobody
		addrs, b := slices.Concat(c.found, known[p], n.forwarded[p]), c.priority()
		c.subnets = routedSubnets(addrs, links)
		due := time.Until(laterOf(c.next, n.backoffs[p].until))
		switch {
		case c.busy || n.host.Network().Connectedness(p) == network.Connected:
		case len(addrs) == 0 || (b == announcedPeer && c.failed >= findTries):
			delete(n.dialTargets, p)
		case n.holdsDial(p, c):
		case due > 0:
			wait = min(wait, due)
			if room[b] > 0 {
				wait = min(wait, n.dialBriefly(p, c, addrs))
			}
		case room[b] > 0 || n.alwaysOn.is(p):
			room[b]--
			n.dial(p, c, addrs, b, inLocalSubnet(addrs, links))
		case b == knownPeer || len(n.host.Network().Peers()) < enoughPeers:
			crowded = true
		}
	}
	if crowded {
		for _, c := range n.dialTargets {
			wake(c.hurry)
		}
	}
	return wait
}

func laterOf(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// inLocalSubnet reports whether any of the addresses is in a subnet of one of the links.
func inLocalSubnet(addrs []ma.Multiaddr, links []link) bool {
	return slices.ContainsFunc(addrs, func(a ma.Multiaddr) bool {
		ip, err := manet.ToIP(a)
		if err != nil {
			return false
		}
		at, _ := netip.AddrFromSlice(ip)
		return slices.ContainsFunc(links, func(l link) bool { return l.reaches(at.Unmap()) })
	})
}

// maxPause returns the longest pause between dials of such a peer.
func (b dialPriority) maxPause(near bool) time.Duration {
	switch {
	case b == forwardedPeer:
		return maxForwardedPause
	case b == knownPeer && near:
		return maxLocalPause
	case b == knownPeer && inBrowser:
		return dialBrowser
	}
	return dialFar
}

// dial dials all of a peer's addresses in the background. The caller holds n.mu.
func (n *Net) dial(p peer.ID, c *dialTarget, addrs []ma.Multiaddr, b dialPriority, near bool) {
	if b != announcedPeer {
		addrs = append(addrs, n.circuits()...)
	}
	// The addresses that an unknown peer reported itself could point anywhere.
	plan := dialPlan{addrs: addrs, exclusive: b != knownPeer, wait: answerTimeout}
	plan.fallback = n.mayFallBack(c) && c.takeFallback()
	if !plan.fallback && c.deservesPatience(near) && !n.isPatientBeside(c) {
		plan.hurry = make(chan struct{}, 1)
	}
	n.startDial(p, c, plan, func(connected bool) {
		c.noteResult(connected, b, near)
		if !connected && time.Since(c.begun) >= patientTimeout {
			c.failed = max(c.failed, fallbackAfter) // it took as long as that many, and must not put off QUIC
		}
		if connected && plan.fallback {
			n.spawn(func() { n.leaveFallback(p, addrs) })
		}
		if n.alwaysOn.is(p) && c.pause > maxAlwaysOnPause {
			c.next = c.begun.Add(maxAlwaysOnPause)
		}
	})
}

// startDial carries out a plan in the background. Unless all dials are restarted meanwhile, it then calls done under
// n.mu. The caller holds n.mu.
func (n *Net) startDial(p peer.ID, c *dialTarget, plan dialPlan, done func(connected bool)) {
	parent, timeout := n.dialling, connectTimeout
	if c.priority() == announcedPeer {
		timeout = strangerTimeout
	}
	ctx, cancel := context.WithTimeout(parent, timeout)
	c.busy = true
	c.yielded = false
	c.begun = time.Now()
	c.stop = cancel
	c.hurry = plan.hurry
	n.spawn(func() {
		defer cancel()
		err := n.connect(ctx, p, plan)
		if err != nil {
			n.cfg.Log.Debug("cannot reach", "peer", p, "error", err)
		}
		if clocksDiffer(err) {
			n.cfg.Log.Warn("cannot reach", "why", dialError(p.String(), err))
		}
		n.mu.Lock()
		defer n.mu.Unlock()
		if c.turn != noTurn {
			wake(n.siteChanged)
		}
		c.busy, c.turn = false, noTurn
		if c.yielded {
			c.resetBackoff(time.Now().Add(dialFirst))
		} else if parent.Err() == nil {
			c.waitsUntil = time.Time{}
			done(err == nil)
		}
		n.wakeDialling()
	})
}

// resetBackoff forgets the failed dials, and allows the next one from a time on.
func (c *dialTarget) resetBackoff(next time.Time) {
	c.failed = 0
	c.pause = 0
	c.next = next
}

// noteResult updates the backoff after a dial. Only a friendly peer resets it by accepting the
// connection.
func (c *dialTarget) noteResult(connected bool, b dialPriority, near bool) {
	if b == knownPeer && connected {
		c.resetBackoff(time.Time{})
		return
	}
	c.failed++
	c.pause = min(max(2*c.pause, dialFirst), b.maxPause(near))
	if c.failed > eagerDials {
		c.pause = max(c.pause, briefEvery)
	}
	c.next = c.begun.Add(c.pause)
}

// staggeredDialTime returns when to dial a peer that may be dialling this node too. One side waits briefly,
// because two simultaneous connections are wasteful.
func (n *Net) staggeredDialTime(p peer.ID) time.Time {
	if n.host.ID() > p {
		return time.Now().Add(yield)
	}
	return time.Now()
}

func (n *Net) wakeDialling() { wake(n.redial) }

// wake signals a channel of capacity one without blocking.
func wake(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// redialAll resets the backoff of all peers. If restart is true, it also restarts the dials in progress,
// whose route may be gone.
func (n *Net) redialAll(restart bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if restart {
		n.stopDialling()
		n.dialling, n.stopDialling = context.WithCancel(n.ctx)
	}
	for p, c := range n.dialTargets {
		c.resetBackoff(n.staggeredDialTime(p))
		wake(c.hurry)
		if restart {
			c.fellBack, c.distant = time.Time{}, false
		}
	}
	n.wakeDialling()
}

// meet records that a peer and this node have welcomed each other.
func (n *Net) meet(p peer.ID) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if c := n.dialTargets[p]; c != nil {
		c.handshakeDone = true
		c.failed = 0
		c.moves = 0
		c.pause = 0
		c.fellBack = time.Time{}
	}
}

// lost handles a closed connection. If it was the peer's last and had been healthy, the peer is
// dialled again at once.
func (n *Net) lost(c network.Conn) {
	p := c.RemotePeer()
	n.mu.Lock()
	defer n.mu.Unlock()
	delete(n.local, c)
	delete(n.versions, c)
	e := n.dialTargets[p]
	if e == nil || !e.handshakeDone || n.host.Network().Connectedness(p) == network.Connected {
		return
	}
	e.pause = 0
	e.next = n.staggeredDialTime(p)
	e.last = contactOf(c)
	e.announced = false
	if time.Since(c.Stat().Opened) < steady {
		e.next = time.Now().Add(dialFirst)
	}
	n.wakeDialling()
	n.query()
}

// inBackoff reports whether a peer's backoff after a refused session is still running.
func (n *Net) inBackoff(p peer.ID) bool { return n.backoffLeft(p) > 0 }

// backoffLeft returns how much of a peer's backoff remains.
func (n *Net) backoffLeft(p peer.ID) time.Duration {
	n.mu.Lock()
	defer n.mu.Unlock()
	return time.Until(n.backoffs[p].until)
}
