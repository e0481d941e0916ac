package p2p

import (
	"slices"
	"time"

	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

// With eight computers at each end, even the first packets of all pairs fill a radio link. Peers in one routed private
// subnet are therefore taken to be behind the same link.

// subnetOf returns the /24 or /64 of a private address, or nil for any other.
func subnetOf(a ma.Multiaddr) []byte {
	switch ip, err := manet.ToIP(a); {
	case err != nil || manet.IsPublicAddr(a) || !ip.IsGlobalUnicast():
		return nil
	case ip.To4() != nil:
		return ip.To4()[:3]
	default:
		return ip[:8]
	}
}

// routedSubnets returns the private subnets of a peer's addresses, or nil if one of those is on a local link.
func routedSubnets(addrs []ma.Multiaddr, links []link) (all []string) {
	for i, a := range addrs {
		switch subnet := string(subnetOf(a)); {
		case subnet == "" || slices.Contains(all, subnet):
		case inLocalSubnet(addrs[i:i+1], links):
			return nil
		default:
			all = append(all, subnet)
		}
	}
	return all
}

func (c *dialTarget) isIn(subnet string) bool { return slices.Contains(c.subnets, subnet) }

// atOtherSite reports whether a peer seems to be beyond a slow link that has a carrier. The caller holds n.mu.
func (n *Net) atOtherSite(c *dialTarget) bool {
	return slices.ContainsFunc(n.site.routes, func(r route) bool { return c.isIn(string(r.Subnet)) })
}

// anyBeside reports whether f holds for another peer in a subnet of c. It is false for a node without neighbours, whose
// dials are too few to matter. The caller holds n.mu.
func (n *Net) anyBeside(c *dialTarget, f func(*dialTarget) bool) bool {
	if c.subnets == nil || n.site.neighbours == nil {
		return false
	}
	for _, other := range n.dialTargets {
		if other != c && f(other) && slices.ContainsFunc(c.subnets, other.isIn) {
			return true
		}
	}
	return false
}

// noteSlowSubnet makes the other peers in the subnet of a slow address wait for the turn too, and gives up their
// unanswered dials. The caller holds n.mu.
func (n *Net) noteSlowSubnet(a ma.Multiaddr) {
	subnet, answering := string(subnetOf(a)), n.host.answering()
	for p, c := range n.dialTargets {
		if !c.isIn(subnet) || answering[p] != nil {
			continue
		}
		c.distant = true
		if c.busy {
			c.yielded = true
			c.stop()
		}
	}
}

// mayFallBack reports whether a dial may try QUIC, which would fill a slow link for seconds. The caller holds n.mu.
func (n *Net) mayFallBack(c *dialTarget) bool {
	if c.announced || isPrivateQUIC(c.last.addr) {
		return true
	}
	return n.site.turnIsFree() && !n.atOtherSite(c) &&
		!n.anyBeside(c, func(other *dialTarget) bool { return time.Since(other.fellBack) < dialFar })
}
