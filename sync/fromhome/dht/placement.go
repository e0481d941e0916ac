package dht

import (
	"net/netip"
	"slices"
)

const (
	replicas        = 8 // the nearest nodes that store an item
	fittingReplicas = 5 // the nearest whose IDs fit their addresses
	minReplicas     = 3 // with fewer, a group does not count
	maxNeighbours   = 24
)

// A placement holds the nodes of an item, in two groups that usually overlap. Liars can take over the nearest group,
// but not the fitting one. Where few IDs fit, two clients may find different fitting nodes, but the same nearest ones.
type placement struct {
	nearest, fitting []netip.AddrPort // nearest first
	neighbours       []contact        // nodes that answered the lookup, whether or not they store items
}

// groups returns those that count, the nearest last.
func (p placement) groups() [][]netip.AddrPort {
	isTooSmall := func(group []netip.AddrPort) bool { return len(group) < minReplicas }
	return slices.DeleteFunc([][]netip.AddrPort{p.fitting, p.nearest}, isTooSmall)
}

func (p placement) isUsable() bool { return len(p.groups()) > 0 }

// isComplete reports whether entering the DHT elsewhere is unlikely to find better nodes.
func (p placement) isComplete() bool {
	return len(p.nearest) == replicas && len(p.fitting) >= minReplicas
}

// nodes returns the nodes of both groups, the fitting ones first.
func (p placement) nodes() []netip.AddrPort {
	return slices.Concat(p.fitting, without(p.nearest, p.fitting))
}

// hasMajority reports whether some nodes are more than half of either group.
func (p placement) hasMajority(nodes []netip.AddrPort) bool {
	return slices.ContainsFunc(p.groups(), func(group []netip.AddrPort) bool {
		return 2*len(without(group, nodes)) < len(group)
	})
}

// veryNearest returns the few nodes that every client finds.
func (p placement) veryNearest() []netip.AddrPort {
	groups := p.groups()
	return groups[len(groups)-1][:minReplicas]
}

// polled returns the two nodes for the poll with a given number. The first is one of the very nearest. The second is
// one of the rest, and of the fitting group if that is mostly elsewhere.
func (p placement) polled(number int) []netip.AddrPort {
	first := p.veryNearest()
	rest := without(p.fitting, first)
	if len(rest) < minReplicas {
		rest = without(p.nodes(), first)
	}
	if len(rest) == 0 {
		return []netip.AddrPort{first[number%minReplicas], first[(number+1)%minReplicas]}
	}
	return []netip.AddrPort{first[number%minReplicas], rest[number%len(rest)]}
}

// believes reports whether a node's claim about the client's address counts.
func (p placement) believes(node contact) bool { return node.fits() || len(p.fitting) < minReplicas }

// drop takes nodes out of both groups.
func (p *placement) drop(nodes []netip.AddrPort) {
	p.nearest = without(p.nearest, nodes)
	p.fitting = without(p.fitting, nodes)
}

// without returns a copy of all that lacks some nodes.
func without(all, some []netip.AddrPort) []netip.AddrPort {
	return slices.DeleteFunc(slices.Clone(all), func(node netip.AddrPort) bool { return slices.Contains(some, node) })
}
