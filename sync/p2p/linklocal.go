package p2p

import (
	"net"
	"net/netip"
	"slices"

	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

// libp2p's swarm discards link-local IPv6 addresses, although its TCP transport can dial them. They pass through the
// swarm escaped, with their zone written twice.

func isEscaped(a ma.Multiaddr) bool {
	return len(a) == 4 && a[0].Code() == ma.P_IP6ZONE && a[1].Code() == ma.P_IP6ZONE &&
		manet.IsIP6LinkLocal(a[1:]) && isTCP(a)
}

func unescaped(a ma.Multiaddr) ma.Multiaddr {
	if isEscaped(a) {
		return a[1:]
	}
	return a
}

// dialable returns addrs with the link-local ones escaped. One whose zone is missing, or names an interface of another
// computer, is tried on every link.
func dialable(addrs []ma.Multiaddr, links []link) (all []ma.Multiaddr) {
	for _, a := range addrs {
		if !manet.IsIP6LinkLocal(a) {
			all = append(all, a)
			continue
		}
		zone, _ := a.ValueForProtocol(ma.P_IP6ZONE)
		own := slices.ContainsFunc(links, func(l link) bool { return l.name == zone && l.hasLinkLocal() })
		for _, l := range links {
			escaped := l.withZone(l.withZone(withoutZone(a)))
			if l.hasLinkLocal() && (!own || l.name == zone) && isEscaped(escaped) {
				all = append(all, escaped)
			}
		}
	}
	return all
}

func (l link) hasLinkLocal() bool {
	return l.flags&net.FlagLoopback == 0 &&
		slices.ContainsFunc(l.nets, func(p netip.Prefix) bool { return isLinkLocal6(p.Addr()) })
}

// withZone puts the link's name before a link-local address. It leaves any other as it is.
func (l link) withZone(a ma.Multiaddr) ma.Multiaddr {
	zone, err := ma.NewComponent("ip6zone", l.name)
	if err != nil || !manet.IsIP6LinkLocal(a) {
		return a
	}
	return zone.Encapsulate(a)
}

func withoutZone(a ma.Multiaddr) ma.Multiaddr {
	if len(a) > 0 && a[0].Code() == ma.P_IP6ZONE {
		return a[1:]
	}
	return a
}
