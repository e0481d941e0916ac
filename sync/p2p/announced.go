package p2p

import (
	"context"
	"net"
	"net/netip"
	"slices"

	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"coop/crdt/reason"
)

// examineAnnounced checks that each announced address still leads to this node. One does if it belongs to this
// computer, if peers see this computer there, or if this node answers there. Many routers do not allow the last test
// from inside, so an address is called stale only if another public one is known.
func (n *Net) examineAnnounced(ctx context.Context) *reason.Reason {
	own := n.ownIPs()
	for _, a := range n.host.announced {
		if !isTCP(a) || isSocket(a) {
			continue // it has the same host as a TCP address
		}
		host := a[0].Value()
		ips, err := lookUp(ctx, host)
		if err != nil {
			return reason.New("host/unknown", host)
		}
		isOwn := func(ip netip.Addr) bool { return slices.Contains(own, ip) }
		answers := func(ip netip.Addr) bool {
			at, _ := manet.FromIP(ip.AsSlice())
			p, _ := n.identify(ctx, at.Encapsulate(a[1:]))
			return p == n.host.ID()
		}
		if slices.ContainsFunc(ips, isOwn) || slices.ContainsFunc(ips, answers) {
			continue
		}
		for _, ip := range own {
			if at, _ := manet.FromIP(ip.AsSlice()); manet.IsPublicAddr(at) && ip.Is4() == ips[0].Is4() {
				return reason.New("network/stale", host, ip.String())
			}
		}
		return reason.New("network/unconfirmed", host)
	}
	return nil
}

// lookUp returns the addresses of a host, of which there is at least one.
func lookUp(ctx context.Context, host string) ([]netip.Addr, error) {
	ctx, cancel := context.WithTimeout(ctx, answerTimeout)
	defer cancel()
	ips, err := net.DefaultResolver.LookupNetIP(ctx, "ip", host)
	for i, ip := range ips {
		ips[i] = ip.Unmap()
	}
	return ips, err
}

// ownIPs returns the addresses at which directly connected members see this computer, and those of its interfaces.
func (n *Net) ownIPs() (own []netip.Addr) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for p, s := range n.byPeer {
		kept, _ := n.host.Peerstore().Get(p, seenAs)
		if a, _ := kept.(ma.Multiaddr); len(a) > 0 && s.allowed && !isCircuit(a) {
			if ip, err := netip.ParseAddr(a[0].Value()); err == nil {
				own = append(own, ip)
			}
		}
	}
	for _, l := range n.links {
		for _, p := range l.nets {
			own = append(own, p.Addr())
		}
	}
	return own
}
