package dht

import (
	"cmp"
	"context"
	"math"
	"net/netip"
	"slices"
	"sync/atomic"

	"coop/internal/dht/bencode"
)

const (
	replicas    = 8 // nodes that store an item
	minReplicas = 3 // with fewer, the DHT counts as silent

	maxLookupRounds = 12
	maxGoodNodes    = 128 // kept in memory, to shorten lookups
	maxKnownNodes   = 16  // kept for the next start
)

// A lookup is the search for the nodes nearest to a target.
type lookup struct {
	client     *Client
	target     ID
	meter      *atomic.Int64
	candidates []*candidate // nearest first
	online     bool         // whether any node has answered
}

type candidate struct {
	contact
	asked    int
	answered bool
}

// nearest returns the nodes that should store the item at target, or too few if the DHT is silent.
func (c *Client) nearest(ctx context.Context, target ID, meter *atomic.Int64) []netip.AddrPort {
	l := lookup{client: c, target: target, meter: meter}
	c.mu.Lock()
	for _, known := range c.good {
		l.add(known)
	}
	c.mu.Unlock()
	l.candidates = l.candidates[:min(len(l.candidates), 2*replicas)]
	found := l.converge(ctx)
	if len(found) < replicas {
		l.enterAt(ctx, c.cfg.Known)
		found = l.converge(ctx)
	}
	if len(found) < minReplicas && ctx.Err() == nil {
		l.enterAt(ctx, c.cfg.FirstNodes(ctx))
		found = l.converge(ctx)
	}
	return found
}

// enterAt adds nodes whose IDs are unknown, and those that they name. The public entry points store nothing, and may
// answer only find_node.
func (l *lookup) enterAt(ctx context.Context, nodes []netip.AddrPort) {
	nodes = nodes[:min(len(nodes), maxKnownNodes)]
	args := bencode.Dict{"target": string(l.target[:])}
	var replies []reply
	for try := 0; try < 2 && replies == nil; try++ {
		replies = l.ask(ctx, "find_node", nodes, args)
	}
	for _, r := range replies {
		if !r.refused {
			l.add(r.contact)
			l.add(r.nodes...)
		}
	}
}

// ask sends the same query to several addresses, and waits for about half of them.
func (l *lookup) ask(ctx context.Context, method string, nodes []netip.AddrPort, args bencode.Dict) []reply {
	same := func(netip.AddrPort) bencode.Dict { return args }
	half := (len(nodes) + 1) / 2
	replies := l.client.ask(ctx, round{l.client.cfg.SendLookup, method, l.target, nodes, same, half, l.meter})
	if !l.online && len(replies) > 0 {
		l.online = true
		for _, c := range l.candidates {
			c.asked = 0 // this computer may have been offline until now
		}
	}
	return replies
}

// add adds candidates. One host gets one place, however many ports and IDs it claims.
func (l *lookup) add(contacts ...contact) {
	for _, c := range contacts {
		sameHost := func(old *candidate) bool { return isSameHost(old.addr, c.addr) }
		if !slices.ContainsFunc(l.candidates, sameHost) {
			at, _ := slices.BinarySearchFunc(l.candidates, c.id, l.compare)
			l.candidates = slices.Insert(l.candidates, at, &candidate{contact: c})
		}
	}
}

func isSameHost(a, b netip.AddrPort) bool {
	return a == b || (a.Addr() == b.Addr() && !a.Addr().IsLoopback())
}

// compare orders by the distance to the target.
func (l *lookup) compare(c *candidate, id ID) int {
	for i, t := range l.target {
		if c.id[i] != id[i] {
			return cmp.Compare(c.id[i]^t, id[i]^t)
		}
	}
	return 0
}

// converge asks ever nearer candidates, and returns the nearest that have answered. It uses get, so that nodes without
// BEP 44 drop out. The highest sequence number keeps the value out of the replies.
func (l *lookup) converge(ctx context.Context) []netip.AddrPort {
	args := bencode.Dict{"target": string(l.target[:]), "seq": int64(math.MaxInt64)}
	for range maxLookupRounds {
		answered, unasked := l.front(1)
		if len(unasked) == 0 && len(answered) < replicas {
			_, unasked = l.front(2) // a packet may have been lost
		}
		if len(unasked) == 0 {
			break
		}
		replies := l.ask(ctx, "get", unasked, args)
		replies = slices.DeleteFunc(replies, func(r reply) bool { return r.token == "" })
		l.noteResults(unasked, replies)
	}
	answered, _ := l.front(0)
	return answered
}

// front splits the nearest candidates that have answered, or were asked fewer than tries times.
func (l *lookup) front(tries int) (answered, unasked []netip.AddrPort) {
	for _, c := range l.candidates {
		switch {
		case len(answered)+len(unasked) == replicas:
			return answered, unasked
		case c.answered:
			answered = append(answered, c.addr)
		case c.asked < tries:
			unasked = append(unasked, c.addr)
		}
	}
	return answered, unasked
}

func (l *lookup) noteResults(asked []netip.AddrPort, replies []reply) {
	for _, c := range l.candidates {
		if slices.Contains(asked, c.addr) {
			c.asked++
			c.answered = slices.ContainsFunc(replies, func(r reply) bool { return r.addr == c.addr })
		}
	}
	for _, r := range replies {
		l.add(r.nodes...)
	}
	l.client.noteGood(asked, replies)
}

// noteGood remembers the nodes that answered, and forgets those that did not. If none did, the fault is probably here.
func (c *Client) noteGood(asked []netip.AddrPort, replies []reply) {
	if len(replies) == 0 {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.good = slices.DeleteFunc(c.good, func(old contact) bool { return slices.Contains(asked, old.addr) })
	for _, r := range replies {
		c.good = append(c.good, r.contact)
	}
	c.good = c.good[max(0, len(c.good)-maxGoodNodes):]
}

// GoodNodes returns the nodes that have answered most recently, for [Config.Known].
func (c *Client) GoodNodes() (nodes []netip.AddrPort) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, good := range c.good[max(0, len(c.good)-maxKnownNodes):] {
		nodes = append(nodes, good.addr)
	}
	return nodes
}
