package dht

import (
	"context"
	"encoding/binary"
	"math/bits"
	"net/netip"
	"slices"

	"coop/sync/fromhome/dht/bencode"
)

const (
	// surveyAfter is how many useless candidates must lie among a walk's results before a survey is worth its queries.
	surveyAfter = 8

	surveyBands   = 3
	surveyPerBand = 2 // nodes asked
)

// survey looks for nodes that the walks cannot find, and reports whether it has asked for any.
//
// A node names only the eight that it knows nearest to a target. If most of those are useless, the rest of an item's
// nodes would be chance finds, which differ for each client. So this asks for the nodes in each band of distance that
// the results reach into, by flipping one bit of the target.
func (l *lookup) survey(ctx context.Context) bool {
	w := l.leadingWalk()
	results := l.storing(w, replicas)
	if len(results) == 0 {
		return false
	}
	tried := slices.DeleteFunc(slices.Clone(l.candidates), func(c *candidate) bool { return !w.includes(c) })
	farthest := slices.Index(tried, l.byHost[hostOf(results[len(results)-1])])
	if farthest+1-len(results) < surveyAfter {
		return false
	}
	targets := map[netip.AddrPort]ID{}
	find := round{send: l.client.cfg.SendLookup, method: "find_node", target: l.target, meter: l.meter}
	inner := l.sharedBits(tried[replicas-1].id)
	outer := max(l.sharedBits(tried[farthest].id), inner-surveyBands)
	for bit := outer; bit <= inner; bit++ {
		flipped := l.target
		flipped[bit/8] ^= 0x80 >> (bit % 8)
		for _, c := range guidesTo(flipped, tried, find.nodes) {
			targets[c.addr] = flipped
			find.nodes = append(find.nodes, c.addr)
		}
	}
	find.enough = max(len(find.nodes)*3/4, 1)
	find.args = func(node netip.AddrPort) bencode.Dict {
		target := targets[node]
		return bencode.Dict{"target": string(target[:])}
	}
	for _, r := range l.client.ask(ctx, find) {
		l.add(r.nodes...)
	}
	return len(find.nodes) > 0
}

// leadingWalk returns the fitting walk if liars may have captured the other: it has found enough nodes, and none of
// them is among the nearest.
func (l *lookup) leadingWalk() *walk {
	fitting := l.storing(&l.fit, replicas)
	if len(without(fitting, l.storing(&l.all, replicas))) == replicas {
		return &l.fit
	}
	return &l.all
}

// sharedBits returns the length of the prefix that a candidate's ID shares with the target.
func (l *lookup) sharedBits(id ID) int {
	return bits.LeadingZeros64(binary.BigEndian.Uint64(id[:]) ^ binary.BigEndian.Uint64(l.target[:]))
}

// guidesTo returns the nodes nearest to a place that have answered, apart from the busy ones.
func guidesTo(place ID, all []*candidate, busy []netip.AddrPort) []*candidate {
	guides := slices.DeleteFunc(slices.Clone(all), func(c *candidate) bool {
		return !c.answered || slices.Contains(busy, c.addr)
	})
	slices.SortFunc(guides, func(a, b *candidate) int { return compareDistances(place, a.id, b.id) })
	return guides[:min(len(guides), surveyPerBand)]
}
