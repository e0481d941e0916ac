package p2p

import (
	"bytes"
	"cmp"
	"context"
	"net"
	"net/netip"
	"slices"
	"strings"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"coop/crdt/reason"
)

const (
	linksEvery  = 2 * time.Second        // polling interval for interfaces
	linksSettle = 20 * time.Millisecond  // delay that merges the several events of one change
	linksPause  = 250 * time.Millisecond // minimum time between reactions to changes
)

// link is a local network interface that is up.
type link struct {
	index int
	name  string
	flags net.Flags
	nets  []netip.Prefix // its addresses, each with its prefix length

	neighbour netip.Addr // a host that is on the link although no subnet says so; see [Net.linkOf]
}

// readLinks returns the interfaces that are up now. libp2p's own list can be a minute old.
func readLinks() ([]link, error) {
	all, err := net.Interfaces()
	if err != nil {
		return nil, err
	}
	var links []link
	for _, i := range all {
		if i.Flags&net.FlagUp == 0 {
			continue
		}
		l := link{index: i.Index, name: i.Name, flags: i.Flags}
		addrs, err := i.Addrs()
		if err != nil {
			return nil, err
		}
		for _, a := range addrs {
			if p, err := netip.ParsePrefix(a.String()); err == nil {
				l.nets = append(l.nets, p)
			}
		}
		links = append(links, l)
	}
	return links, nil
}

func sameLink(a, b link) bool {
	return a.index == b.index && a.name == b.name && a.flags == b.flags && slices.Equal(a.nets, b.nets)
}

// has reports whether ip is one of the link's own addresses.
func (l link) has(ip netip.Addr) bool {
	return slices.ContainsFunc(l.nets, func(p netip.Prefix) bool { return p.Addr() == ip })
}

// reaches reports whether ip is in one of the link's subnets, and so needs no router.
func (l link) reaches(ip netip.Addr) bool {
	return slices.ContainsFunc(l.nets, func(p netip.Prefix) bool { return p.Masked().Contains(ip) })
}

// linksNow returns the interfaces as last read.
func (n *Net) linksNow() []link {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Clone(n.links)
}

// keepWatching rereads the interfaces whenever they may have changed, and periodically repairs
// gossip and checks the sessions' links.
func (n *Net) keepWatching() {
	events := n.watchLinks()
	tick := time.NewTicker(linksEvery)
	defer tick.Stop()
	for {
		told := false
		select {
		case <-n.ctx.Done():
			return
		case <-tick.C:
			n.repairGossip()
			n.probeSilent(maxSilence())
			n.seekShortcuts()
			n.fromHome.seekRelays()
			wake(n.siteChanged)
		case <-events:
			told = true
			sleep(n.ctx, linksSettle)
		}
		if n.refreshLinks(told) {
			sleep(n.ctx, linksPause)
		}
	}
}

func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}

// refreshLinks rereads the interfaces, and reports whether it reacted to a change. told means that
// the system signalled one. That counts even if the list looks the same, because a new IPv6 address
// becomes usable only a second after it appears.
func (n *Net) refreshLinks(told bool) bool {
	links, err := readLinks()
	if err != nil {
		n.cfg.Log.Debug("interfaces", "error", err)
		return false
	}
	n.mu.Lock()
	changed := !slices.EqualFunc(links, n.links, sameLink)
	n.links = links
	n.mu.Unlock()
	if !changed && !told {
		return false
	}
	if changed {
		n.closeGone(links)
	}
	n.Probe()
	n.redialAll(changed || inBrowser)
	n.announce()
	return true
}

// closeGone closes connections whose local address no longer exists. An idle connection would not
// notice otherwise.
func (n *Net) closeGone(links []link) {
	for _, c := range n.host.Network().Conns() {
		n.mu.Lock()
		ip, ok := n.local[c]
		n.mu.Unlock()
		if ok && !slices.ContainsFunc(links, func(l link) bool { return l.has(ip) }) {
			n.spawn(func() { _ = c.Close() })
		}
	}
}

// noteLocal records a connection's local address.
func (n *Net) noteLocal(c network.Conn) {
	ip, ok := localIP(c)
	n.mu.Lock()
	defer n.mu.Unlock()
	if ok && !c.IsClosed() {
		n.local[c] = ip
	}
}

// localIP returns a connection's local address. A QUIC socket is bound to all addresses, so for
// QUIC it is the source address of the route to the peer.
func localIP(c network.Conn) (netip.Addr, bool) {
	ip, err := manet.ToIP(c.LocalMultiaddr())
	if err == nil && !ip.IsUnspecified() {
		a, ok := netip.AddrFromSlice(ip)
		return a.Unmap(), ok
	}
	remote, err := manet.ToIP(c.RemoteMultiaddr())
	if err != nil {
		return netip.Addr{}, false
	}
	return sourceFor(remote.String())
}

// sourceFor returns the source address of the route to a host. It sends no packet.
func sourceFor(host string) (netip.Addr, bool) {
	c, err := net.Dial("udp", net.JoinHostPort(host, "9"))
	if err != nil {
		return netip.Addr{}, false
	}
	defer c.Close()
	a, err := netip.ParseAddrPort(c.LocalAddr().String())
	return a.Addr().Unmap(), err == nil
}

// Ranks of a link by how likely peers are to reach it, best first.
const (
	rankRouted  = iota // carries the default route
	rankPlain          // wired or wireless
	rankVirtual        // a container bridge or a tunnel, where newcomers are unlikely to be
	rankDown           // has no carrier
)

// virtual lists the name prefixes of interfaces for containers, virtual machines and tunnels.
var virtual = []string{
	"docker", "br-", "veth", "virbr", "vmnet", "vboxnet", "podman", "cni", "flannel", "cali", "lxc", "lxd", "incus",
	"tun", "tap", "utun", "wg", "ppp", "tailscale", "zt", "bridge1",
}

func (l link) rank(routed []netip.Addr) int {
	switch {
	case l.flags&net.FlagRunning == 0:
		return rankDown
	case l.flags&net.FlagPointToPoint != 0 ||
		slices.ContainsFunc(virtual, func(p string) bool { return strings.HasPrefix(l.name, p) }):
		return rankVirtual
	case slices.ContainsFunc(routed, l.has):
		return rankRouted
	}
	return rankPlain
}

// routed returns the source addresses of the default routes. It finds them by looking up routes to
// addresses that are reserved for documentation.
func routed() []netip.Addr {
	var ips []netip.Addr
	for _, world := range []string{"192.0.2.1", "2001:db8::1"} {
		if ip, ok := sourceFor(world); ok {
			ips = append(ips, ip)
		}
	}
	return ips
}

// place is one of this node's addresses, with its sort keys.
type place struct {
	rank int
	kind int // TCP sorts before QUIC, so that every IP address appears once before any repeats
	ip   netip.Addr
	addr ma.Multiaddr
}

func (p place) compare(q place) int {
	return cmp.Or(cmp.Compare(p.rank, q.rank), cmp.Compare(p.kind, q.kind), cmp.Compare(p.ip.BitLen(), q.ip.BitLen()),
		bytes.Compare(p.addr.Bytes(), q.addr.Bytes()))
}

// placesOn returns this node's listen addresses on a link.
func (n *Net) placesOn(l link, routed []netip.Addr) []place {
	var places []place
	for _, listen := range n.host.Network().ListenAddresses() {
		first, rest := ma.SplitFirst(listen)
		at, err := manet.ToIP(listen)
		if err != nil {
			continue
		}
		for _, p := range l.nets {
			ip := p.Addr()
			if ip.Is4() != (first.Code() == ma.P_IP4) || (!at.IsUnspecified() && !at.Equal(ip.AsSlice())) {
				continue
			}
			text := "/ip4/"
			switch {
			case isLinkLocal6(ip):
				text = "/ip6zone/" + l.name + "/ip6/"
			case ip.Is6():
				text = "/ip6/"
			}
			if a, err := ma.NewMultiaddr(text + ip.String()); err == nil {
				places = append(places, place{l.rank(routed), len(rest), ip, a.Encapsulate(rest)})
			}
		}
	}
	return places
}

func isLinkLocal6(ip netip.Addr) bool { return ip.Is6() && ip.IsLinkLocalUnicast() }

// places returns this node's listen addresses, most useful first, in three groups: those that other
// computers can use, link-local IPv6 addresses whose zone is meaningful only here, and loopback
// addresses.
func (n *Net) places() (far, zoned, near []place) {
	out := routed()
	for _, l := range n.linksNow() {
		for _, p := range n.placesOn(l, out) {
			switch {
			case p.ip.IsLoopback():
				near = append(near, p)
			case isLinkLocal6(p.ip):
				zoned = append(zoned, p)
			default:
				far = append(far, p)
			}
		}
	}
	for _, part := range [][]place{far, zoned, near} {
		slices.SortFunc(part, place.compare)
	}
	return far, zoned, near
}

// Addrs returns this node's current addresses with its peer id, most useful first. Link-local IPv6
// addresses are included only if there are no better ones, and loopback addresses only if there are
// no others at all.
func (n *Net) Addrs() []string {
	far, zoned, near := n.places()
	if far == nil {
		far = zoned
	}
	if far == nil {
		far = near
	}
	var addrs []string
	for _, a := range n.host.announced {
		addrs = append(addrs, withID(a, n.host.ID()))
	}
	for _, p := range far {
		addrs = append(addrs, withID(p.addr, n.host.ID()))
	}
	return addrs
}

// Unreachable returns why no other computer can reach this node, or the zero reason if one can.
func (n *Net) Unreachable() (why reason.Reason) {
	far, zoned, _ := n.places()
	own := slices.ContainsFunc(n.linksNow(),
		func(l link) bool { return l.flags&net.FlagLoopback == 0 && len(l.nets) > 0 })
	switch {
	case far != nil:
		return why
	case zoned != nil:
		return *reason.New("network/one-cable", zoned[0].ip.String())
	case own:
		return *reason.New("network/not-listening")
	}
	return *reason.New("network/none")
}
