package dht

import (
	"context"
	"net/netip"
	"slices"

	"coop/sync/fromhome/dht/bencode"
)

const (
	// MinClaims is how many nodes should name this computer's address, so that one liar is outvoted.
	MinClaims = 3

	maxPingRounds = 3
)

// AskAddress pings nodes near the item, and returns this computer's address as each claims to see it. Some programs
// tell that in replies to ping but not to get. It stops once it has the wanted number of claims, and asks the same
// nodes first next time.
func (it *Item) AskAddress(ctx context.Context, wanted int) (claims []netip.AddrPort) {
	p := &it.placement
	waiting := slices.DeleteFunc(slices.Clone(p.neighbours), func(c contact) bool { return !p.believes(c) })
	noArgs := func(netip.AddrPort) bencode.Dict { return bencode.Dict{} }
	for pass := 0; pass < maxPingRounds && len(claims) < wanted; pass++ {
		asked := waiting[:min(len(waiting), (2*wanted-1)<<pass)]
		waiting = waiting[len(asked):]
		ping := round{it.client.cfg.Send, "ping", it.target, addrsOf(asked), noArgs, len(asked)/2 + 1, &it.bytes}
		for _, r := range it.client.ask(ctx, ping) {
			if r.seenAs.IsValid() {
				claims = append(claims, r.seenAs)
				p.moveToFront(r.addr)
			}
		}
	}
	return claims
}

// moveToFront makes a neighbour the first.
func (p *placement) moveToFront(node netip.AddrPort) {
	index := slices.IndexFunc(p.neighbours, func(c contact) bool { return c.addr == node })
	first := p.neighbours[index]
	p.neighbours = slices.Insert(slices.Delete(p.neighbours, index, index+1), 0, first)
}
