package p2p

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"coop/crdt/record"
	"coop/sync/replica"
	"coop/sync/wire"
)

const (
	nearDistance = 40 * time.Millisecond  // a peer with a shorter [distance] is a neighbour
	farDistance  = 400 * time.Millisecond // longer than on any fast route, also across the internet

	minCrossingAge = time.Second      // before it is closed, so that a user who dialled it sees the success
	maxSpareTime   = 30 * time.Second // how long to wait for the other end to agree; outlasts a check of neighbours
	busyWithin     = 10 * time.Second // see [crossing.Busy]
	reviewPause    = 20 * time.Millisecond
)

// carrierHandler is a [Handler] that can use a shared slow link well.
type carrierHandler interface {
	// SetSlow and Offered correspond to the methods of [replica.Replica].
	SetSlow(id replica.SessionID, slow bool)
	Offered(id replica.SessionID, blob record.ID)
	// AwaitsTellers reports whether acts are pending although the tellers seem reachable, and the log's length.
	AwaitsTellers() (waiting bool, committed int)
}

// sharing is a session's part in sharing slow links. It is guarded by Net.mu.
type sharing struct {
	near, slow  bool      // by this node's measurement; an ordinary internet route is neither
	heard       *report   // the peer's last report, or nil
	told        []byte    // this node's last report, or nil
	since       time.Time // when it was first measured after both welcomes, or zero
	spareSince  time.Time // zero unless the crossing is spare
	pinnedUntil time.Time
}

func (s *session) peerFindsSlow() bool { return s.heard != nil && s.heard.Slow }
func (s *session) isNeighbour() bool   { return s.near && !s.peerFindsSlow() }
func (s *session) isCrossing() bool    { return s.slow && s.peerFindsSlow() }

// isSlow reports whether a link with the given [distance] is worth sharing.
func isSlow(d time.Duration, remote ma.Multiaddr) bool {
	return d >= farDistance || (d >= nearDistance && !manet.IsPublicAddr(remote))
}

// startSharing includes a session that has become live. On a slow link it queues the first report at once, before a
// backlog can get ahead of it.
func (n *Net) startSharing(s *session) {
	if c := s.stream.Conn(); isSlow(distance(c), c.RemoteMultiaddr()) {
		n.mu.Lock()
		n.reviewSite()
		n.mu.Unlock()
	}
	wake(n.siteChanged)
}

// keepSharing reviews the site whenever a session or a report has changed.
func (n *Net) keepSharing() {
	var crossings []*session
	for {
		select {
		case <-n.ctx.Done():
			return
		case <-n.siteChanged:
		}
		n.mu.Lock()
		now := n.reviewSite()
		n.mu.Unlock()
		n.markCrossings(crossings, now, false)
		n.markCrossings(now, crossings, true)
		crossings = now
		n.considerTakeover()
		sleep(n.ctx, reviewPause)
	}
}

// markCrossings tells gossipsub and the handler whether sessions are crossings. gossipsub forwards every message to a
// direct peer, whereas its random mesh could leave out the only way to the other site.
func (n *Net) markCrossings(sessions, except []*session, crosses bool) {
	for _, s := range sessions {
		if slices.Contains(except, s) {
			continue
		}
		if crosses {
			_ = n.gossip.AddDirectPeer(peer.AddrInfo{ID: s.peer}) // these fail only after a stop
		} else {
			_ = n.gossip.RemoveDirectPeer(s.peer)
		}
		if h, ok := n.cfg.Handler.(carrierHandler); ok {
			h.SetSlow(s.id, crosses)
		}
	}
}

// reviewSite measures the sessions, updates n.site, sends the reports that have changed and closes spare crossings. It
// returns this node's crossings. The caller holds n.mu.
func (n *Net) reviewSite() (crossings []*session) {
	was, own := n.site, report{Turn: n.ownTurn()}
	n.site = site{}
	sessions := n.measureSessions()
	for _, s := range sessions {
		switch {
		case s.isCrossing() && len(crossings) < maxCrossings:
			crossings, own.Crossings = append(crossings, s), append(own.Crossings, s.describeCrossing())
		case s.isNeighbour() && len(n.site.neighbours) < maxNeighbours:
			n.site.neighbours = append(n.site.neighbours, s.mark)
			if s.heard != nil {
				n.site.add(s.mark, *s.heard)
			}
		}
	}
	n.site.add(n.mark, own)
	for _, s := range sessions {
		switch spare := n.closeIfSpare(s); {
		case s.slow || s.peerFindsSlow():
			s.tell(report{Slow: s.slow, Pinned: time.Now().Before(s.pinnedUntil), Spare: spare,
				Neighbours: n.site.neighbours})
		case s.near && (own.Turn != noTurn || own.Crossings != nil):
			s.tell(own)
		case s.told != nil:
			s.tell(report{})
		}
	}
	sameReach := func(a, b route) bool { return a.Far == b.Far && slices.Equal(a.Behind, b.Behind) }
	if was.turnIsFree() != n.site.turnIsFree() || !slices.EqualFunc(was.routes, n.site.routes, sameReach) {
		n.wakeDialling()
	}
	return crossings
}

// measureSessions classifies the live sessions that exchange reports, and returns them in a stable order. The caller
// holds n.mu.
func (n *Net) measureSessions() (all []*session) {
	for p, s := range n.byPeer {
		s.near, s.slow = false, false
		if !s.live || !s.allowed {
			continue
		}
		c := s.stream.Conn()
		d := distance(c)
		s.near, s.slow = 0 < d && d < nearDistance, isSlow(d, c.RemoteMultiaddr())
		if target := n.dialTargets[p]; target != nil && d > 0 {
			target.distant, target.waitsUntil = s.slow, time.Time{}
		}
		if s.since.IsZero() {
			s.since = time.Now()
			if n.takeover.isWith(p) {
				s.pinnedUntil, n.takeover.peer = s.since.Add(pinTime), ""
			}
		}
		all = append(all, s)
	}
	slices.SortFunc(all, func(a, b *session) int { return cmp.Compare(a.mark, b.mark) })
	return all
}

func (s *session) describeCrossing() crossing {
	c, m := s.stream.Conn(), (*meter)(nil)
	return crossing{Far: s.mark, Behind: s.heard.Neighbours, Subnet: subnetOf(c.RemoteMultiaddr()),
		Pinned: s.heard.Pinned || time.Now().Before(s.pinnedUntil),
		Busy:   c.As(&m) && time.Since(m.heardAt()) < busyWithin}
}

// closeIfSpare reports whether s is a spare crossing, and closes it once the other end agrees. That report may be stuck
// behind a backlog, so the wait is limited. The always-on node's services need a session with each device. The caller
// holds n.mu.
func (n *Net) closeIfSpare(s *session) bool {
	servesAlwaysOn := n.cfg.Name != "" || n.alwaysOn.is(s.peer)
	isYoung := time.Since(s.since) < minCrossingAge
	if !s.isCrossing() || servesAlwaysOn || isYoung || !n.site.isSpare(route{s.describeCrossing(), n.mark}) {
		s.spareSince = time.Time{}
		return false
	}
	if s.spareSince.IsZero() {
		s.spareSince = time.Now()
		for _, other := range n.byPeer {
			if other.isNeighbour() && other.heard != nil && len(other.heard.Crossings) > 0 {
				other.checkAlive() // the peer may have dialled because this carrier is gone
			}
		}
	}
	if s.heard.Spare || time.Since(s.spareSince) >= maxSpareTime {
		n.spawn(func() { _ = n.host.Network().ClosePeer(s.peer) })
	}
	return true
}

// tell sends a report unless the peer has it. The caller holds Net.mu.
func (s *session) tell(r report) {
	if b := record.Marshal(r); !bytes.Equal(b, s.told) {
		s.told = b
		s.frames.queueReport(b)
	}
}

// Carried returns the devices that are online beyond a slow link, according to its carriers. This node syncs
// with them through those carriers, and has no connection to them.
func (n *Net) Carried() (devices []record.Key) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, p := range n.carried() {
		if device, ok := n.devices[p]; ok {
			devices = append(devices, device)
		}
	}
	slices.SortFunc(devices, record.Key.Compare)
	return devices
}

// carried returns the peers for [Net.Carried]. The caller holds n.mu.
func (n *Net) carried() (all []peer.ID) {
	for p := range n.dialTargets {
		if n.isCarried(p) && n.host.Network().Connectedness(p) != network.Connected {
			all = append(all, p)
		}
	}
	return all
}

func (n *Net) isCarried(p peer.ID) bool {
	return n.site.routes != nil && n.site.reaches(wire.MarkOf([]byte(p)))
}

// Offer tells the peers that depend on this node as a carrier that it now has a blob.
func (n *Net) Offer(blob record.ID) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, s := range n.byPeer {
		if s.isNeighbour() || s.isCrossing() {
			s.frames.queueOffer(blob)
		}
	}
}
