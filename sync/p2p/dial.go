package p2p

import (
	"cmp"
	"context"
	"net/netip"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"coop/crdt/record"
	"coop/sync/wire"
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
	begun             time.Time // start of the last dial
	stop              func()    // cancels that dial
	next              time.Time // earliest time of the next dial
	busy              bool      // whether a dial is in progress
	last              contact   // the last connection since both sides said welcome
	briefDials        int       // number of brief dials so far
	fellBack          time.Time // when QUIC was last tried as a fallback, or zero if it is worth another try
	announced         bool      // whether it has announced itself since its last full dial or connection
	switched          time.Time // when its session last moved to a shortcut
	distant           bool      // whether its link was slow when last measured
	subnets           []string  // see [routedSubnets]
	turn              turn      // of the dial in progress
	yielded           bool      // whether that dial was given up for another crossing
	waitsUntil        time.Time // when it stops waiting for the turn, or zero if it is not waiting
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
	n.startDial(p, c, plan, func(connected bool) {
		c.noteResult(connected, b, near)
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
	c.busy, c.yielded, c.begun, c.stop = true, false, time.Now(), cancel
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
			c.failed, c.pause, c.next = 0, 0, time.Now().Add(dialFirst)
		} else if parent.Err() == nil {
			c.waitsUntil = time.Time{}
			done(err == nil)
		}
		n.wakeDialling()
	})
}

// noteResult updates the backoff after a dial. Only a friendly peer resets it by accepting the
// connection.
func (c *dialTarget) noteResult(connected bool, b dialPriority, near bool) {
	if b == knownPeer && connected {
		c.failed = 0
		c.pause = 0
		c.next = time.Time{}
		return
	}
	c.failed++
	c.pause = min(max(2*c.pause, dialFirst), b.maxPause(near))
	if c.failed > eagerDials {
		c.pause = max(c.pause, briefEvery)
	}
	c.next = c.begun.Add(c.pause)
}

// PassedOn sets the addresses that other nodes have forwarded, replacing the previous set. The
// network dials these peers too.
func (n *Net) PassedOn(all []wire.AddrTerms) {
	said, devices := map[peer.ID][]ma.Multiaddr{}, map[peer.ID]record.Key{}
	for _, t := range all {
		p, err := peer.IDFromBytes(t.Transport)
		if err != nil || p == n.host.ID() {
			continue
		}
		devices[p] = t.Device
		for _, text := range t.Addrs {
			if a, err := ma.NewMultiaddr(text); err == nil && n.mayDialForwarded(a) {
				said[p] = append(said[p], a)
			}
		}
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	known := n.known()
	for p, addrs := range said {
		c, was := n.dialTargets[p], slices.Concat(n.forwarded[p], known[p])
		fresh := slices.ContainsFunc(addrs, func(a ma.Multiaddr) bool { return !ma.Contains(was, a) })
		if c != nil && c.priority() == knownPeer && fresh && n.byPeer[p] == nil {
			c.moved()
		}
	}
	n.forwarded, n.devices = said, devices
	n.wakeDialling()
}

// moved schedules a prompt dial of a peer that has a new address, at most once a second. It cancels
// a dial of the old address.
func (c *dialTarget) moved() {
	c.moves++
	if c.moves > maxMoves {
		return
	}
	c.distant = false
	c.pause, c.next = 0, c.begun.Add(dialFirst)
	if c.busy {
		c.stop()
	}
}

// Forget treats the peers at addrs as strangers from now on, because they were removed from the
// co-op. Each address must end in a peer id. The peers are no longer dialled, and dials in progress
// are cancelled.
func (n *Net) Forget(addrs []string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, a := range addrs {
		info, err := peer.AddrInfoFromString(a)
		if err != nil {
			continue
		}
		if c := n.dialTargets[info.ID]; c != nil && c.busy {
			c.stop()
		}
		delete(n.dialTargets, info.ID)
		delete(n.forwarded, info.ID)
		delete(n.welcomedPeers, info.ID)
		delete(n.knownIDs, info.ID.String())
		n.host.Peerstore().ClearAddrs(info.ID)
		n.closeEvicted(n.connections.demote(info.ID))
	}
}

// mayDialForwarded reports whether a forwarded address may be dialled. It must be plain unicast TCP or
// QUIC. A loopback address is allowed only if this node listens on nothing but loopback.
func (n *Net) mayDialForwarded(a ma.Multiaddr) bool {
	if !isPlain(a) {
		return false
	}
	ip, err := manet.ToIP(a)
	if err != nil || ip.IsUnspecified() || ip.IsMulticast() || ip.IsLinkLocalUnicast() {
		return false
	}
	far := func(l ma.Multiaddr) bool { return !manet.IsIPLoopback(l) }
	return !ip.IsLoopback() || (len(n.listen) > 0 && !slices.ContainsFunc(n.listen, far))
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
		c.failed, c.pause, c.next = 0, 0, n.staggeredDialTime(p)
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
	e.pause, e.next, e.last, e.announced = 0, n.staggeredDialTime(p), contactOf(c), false
	if time.Since(c.Stat().Opened) < steady {
		e.next = time.Now().Add(dialFirst)
	}
	n.wakeDialling()
	n.query()
}

// noteAnnouncement handles a peer's mDNS announcement. A new or known peer is dialled promptly, but
// at most once a second.
func (n *Net) noteAnnouncement(p peer.ID, addrs []ma.Multiaddr, source netip.Addr) {
	if p == n.host.ID() || len(addrs) == 0 {
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	c := n.dialTargets[p]
	switch {
	case c == nil && !n.roomForFind(source):
		return
	case c == nil:
		c = &dialTarget{source: source, next: n.staggeredDialTime(p)}
		n.dialTargets[p] = c
	case c.priority() != announcedPeer:
		c.pause, c.next = 0, laterOf(n.staggeredDialTime(p), c.begun.Add(dialFirst))
	}
	for _, old := range c.found {
		if !slices.ContainsFunc(addrs, old.Equal) {
			addrs = append(addrs, old)
		}
	}
	c.found, c.announced = addrs[:min(len(addrs), addrsPerPeer)], true
	n.wakeDialling()
}

// roomForFind reports whether source may announce another peer. If the table is full, it evicts the
// announced peer with the most failed dials. The caller holds n.mu.
func (n *Net) roomForFind(source netip.Addr) bool {
	var idle []peer.ID
	all, same := 0, 0
	for p, c := range n.dialTargets {
		if c.priority() != announcedPeer {
			continue
		}
		all++
		if c.source == source {
			same++
		}
		if !c.busy {
			idle = append(idle, p)
		}
	}
	if same >= findsPerSource || (all >= maxFinds && idle == nil) {
		return false
	}
	if all >= maxFinds {
		delete(n.dialTargets, slices.MaxFunc(idle,
			func(a, b peer.ID) int { return cmp.Compare(n.dialTargets[a].failed, n.dialTargets[b].failed) }))
	}
	return true
}

// known returns the remembered peers with their latest addresses, and the always-on node. The caller
// holds n.mu.
func (n *Net) known() map[peer.ID][]ma.Multiaddr {
	known := map[peer.ID][]ma.Multiaddr{}
	for _, s := range n.cfg.Addrs() {
		info, err := peer.AddrInfoFromString(s)
		if err != nil {
			n.cfg.Log.Debug("remembered address", "address", s, "error", err)
		} else if info.ID != n.host.ID() {
			all := append(known[info.ID], info.Addrs...)
			known[info.ID] = all[max(0, len(all)-maxKnownAddrs):]
		}
	}
	for p, addrs := range n.alwaysOn.peers() {
		known[p] = append(known[p], addrs...)
	}
	return known
}

// inBackoff reports whether a peer's backoff after a refused session is still running.
func (n *Net) inBackoff(p peer.ID) bool { return n.backoffLeft(p) > 0 }

// backoffLeft returns how much of a peer's backoff remains.
func (n *Net) backoffLeft(p peer.ID) time.Duration {
	n.mu.Lock()
	defer n.mu.Unlock()
	return time.Until(n.backoffs[p].until)
}
