package p2p

import (
	"cmp"
	"net/netip"
	"slices"

	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"coop/crdt/record"
	"coop/sync/wire"
)

// This file keeps track of whom to dial: remembered peers, forwarded addresses and mDNS announcements.

// PassedOn sets the addresses that other nodes have forwarded, replacing the previous set. The
// network dials these peers too.
func (n *Net) PassedOn(all []wire.AddrTerms) {
	said := map[peer.ID][]ma.Multiaddr{}
	devices := map[peer.ID]record.Key{}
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
		c := n.dialTargets[p]
		was := slices.Concat(n.forwarded[p], known[p])
		fresh := slices.ContainsFunc(addrs, func(a ma.Multiaddr) bool { return !ma.Contains(was, a) })
		if c != nil && c.priority() == knownPeer && fresh && n.byPeer[p] == nil {
			c.moved()
		}
	}
	n.forwarded = said
	n.devices = devices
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
	c.pause = 0
	c.next = c.begun.Add(dialFirst)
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
		c.pause = 0
		c.next = laterOf(n.staggeredDialTime(p), c.begun.Add(dialFirst))
		wake(c.hurry)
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
