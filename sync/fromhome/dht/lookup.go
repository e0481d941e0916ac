package dht

import (
	"cmp"
	"context"
	"math"
	"net/netip"
	"slices"
	"sync/atomic"
	"time"

	"coop/sync/fromhome/dht/bencode"
)

const (
	maxWalkQueries = 240
	maxParallel    = 6  // queries of one walk that are not overdue
	startNodes     = 16 // remembered nodes with which a walk begins

	// widenEvery is how often a lookup with a usable but incomplete result may enter the DHT again.
	widenEvery = time.Hour
)

// A lookup is the search for the nodes that should store an item. It takes two walks towards the target at once, one
// for each group of a [placement]. They share their candidates.
type lookup struct {
	client *Client
	target ID
	meter  *atomic.Int64

	candidates []*candidate                  // nearest first
	byHost     map[netip.AddrPort]*candidate // see [hostOf]
	all, fit   walk

	arrivals     chan received
	transactions []transaction
	replies      int
	roundTrips   time.Duration // the sum over those replies
}

type candidate struct {
	contact
	fitting  bool // the result of [contact.fits]
	tries    int
	askedAt  time.Time // of the latest try
	answered bool
	stores   bool // whether it gave a token, which nodes without BEP 44 do not
}

// A walk asks ever nearer candidates, until it has found [replicas] storing nodes and tried all that are nearer.
type walk struct {
	onlyFitting bool
	queries     int
	gaveUp      bool // whether it ran out of queries before it converged
}

func (w *walk) includes(c *candidate) bool { return c.fitting || !w.onlyFitting }

// place finds the nodes for the item at target, beginning with those of an earlier placement. The result is not usable
// if the DHT is silent.
func (c *Client) place(ctx context.Context, target ID, earlier placement, meter *atomic.Int64) placement {
	l := lookup{
		client: c, target: target, meter: meter, byHost: map[netip.AddrPort]*candidate{},
		fit: walk{onlyFitting: true}, arrivals: make(chan received, 2*maxWalkQueries),
	}
	defer l.finish()
	c.mu.Lock()
	remembered := slices.Concat(earlier.neighbours, c.good)
	mayWiden := c.widenedAt.IsZero() || time.Since(c.widenedAt) >= widenEvery
	c.mu.Unlock()
	l.startFrom(remembered)

	found := l.converge(ctx)
	known := func(context.Context) []netip.AddrPort { return c.cfg.Known }
	for _, entrances := range []func(context.Context) []netip.AddrPort{known, c.cfg.FirstNodes} {
		if found.isComplete() || (found.isUsable() && !mayWiden) || ctx.Err() != nil {
			return found
		}
		l.enterAt(ctx, entrances(ctx))
		found = l.converge(ctx)
	}
	if found.isUsable() && !found.isComplete() {
		c.mu.Lock()
		c.widenedAt = time.Now()
		c.mu.Unlock()
	}
	return found
}

// startFrom adds the nearest of the remembered nodes, and the nearest of those that fit.
func (l *lookup) startFrom(remembered []contact) {
	slices.SortFunc(remembered, func(a, b contact) int { return compareDistances(l.target, a.id, b.id) })
	remembered = slices.Compact(remembered)
	l.add(remembered[:min(len(remembered), startNodes)]...)
	fitting := slices.DeleteFunc(remembered, func(c contact) bool { return !c.fits() })
	l.add(fitting[:min(len(fitting), startNodes)]...)
}

// enterAt adds nodes whose IDs are unknown, and those that they name. The public entry points store nothing, and may
// answer only find_node.
func (l *lookup) enterAt(ctx context.Context, nodes []netip.AddrPort) {
	nodes = nodes[:min(len(nodes), maxKnownNodes)]
	args := func(netip.AddrPort) bencode.Dict { return bencode.Dict{"target": string(l.target[:])} }
	half := (len(nodes) + 1) / 2
	var replies []reply
	for try := 0; try < 2 && replies == nil; try++ {
		replies = l.client.ask(ctx, round{l.client.cfg.SendLookup, "find_node", l.target, nodes, args, half, l.meter})
	}
	for _, r := range replies {
		l.noteOnline()
		if !r.refused() && !r.isImplausiblyNear(l.target) {
			l.add(r.contact)
			l.add(r.nodes...)
		}
	}
}

// noteOnline gives the overdue candidates another chance if no query has been answered so far, because this computer
// may have been offline.
func (l *lookup) noteOnline() {
	if l.replies > 0 {
		return
	}
	for _, c := range l.candidates {
		if time.Since(c.askedAt) >= l.overdueAfter() {
			c.tries = 0
		}
	}
}

// add adds candidates. One host gets one place, however many ports and IDs it claims. A fitting ID replaces another
// that has not been tried, so that a liar cannot hide a node by naming it first.
func (l *lookup) add(contacts ...contact) {
	for _, c := range contacts {
		if c.isImplausiblyNear(l.target) || l.client.isAvoided(c.addr) {
			continue
		}
		old := l.byHost[hostOf(c.addr)]
		switch {
		case old == nil:
			l.insert(new(candidate), c)
		case old.askedAt.IsZero() && !old.fitting && c.fits():
			l.move(old, c)
		}
	}
}

func (l *lookup) insert(c *candidate, at contact) {
	c.contact = at
	c.fitting = at.fits()
	byDistance := func(other *candidate, id ID) int { return compareDistances(l.target, other.id, id) }
	index, _ := slices.BinarySearchFunc(l.candidates, at.id, byDistance)
	l.candidates = slices.Insert(l.candidates, index, c)
	l.byHost[hostOf(at.addr)] = c
}

func (l *lookup) move(c *candidate, to contact) {
	l.candidates = slices.DeleteFunc(l.candidates, func(other *candidate) bool { return other == c })
	l.insert(c, to)
}

// hostOf returns an address without its port, except on loopback.
func hostOf(node netip.AddrPort) netip.AddrPort {
	if node.Addr().IsLoopback() {
		return node
	}
	return netip.AddrPortFrom(node.Addr(), 0)
}

// compareDistances orders two IDs by their distance to a target.
func compareDistances(target, a, b ID) int {
	for i, t := range target {
		if a[i] != b[i] {
			return cmp.Compare(a[i]^t, b[i]^t)
		}
	}
	return 0
}

// lostAfter returns how long a walk waits for a reply before it ends without it.
func (l *lookup) lostAfter() time.Duration {
	if l.replies == 0 {
		return replyTimeout
	}
	return min(max(4*l.roundTrips/time.Duration(l.replies), minGrace), replyTimeout)
}

// overdueAfter returns how long a query keeps a walk from asking others.
func (l *lookup) overdueAfter() time.Duration { return l.lostAfter() / 2 }

// converge returns the best placement that the present candidates lead to.
func (l *lookup) converge(ctx context.Context) placement {
	l.finishWalks(ctx)
	if l.survey(ctx) {
		l.finishWalks(ctx)
	}
	if ctx.Err() != nil {
		return placement{}
	}
	return placement{l.storing(&l.all, replicas), l.storing(&l.fit, fittingReplicas), l.neighbours()}
}

// finishWalks takes both walks to their ends. Most contacts in the real DHT may be dead, so it does not work in rounds.
func (l *lookup) finishWalks(ctx context.Context) {
	for ctx.Err() == nil {
		fitIsOpen := l.advance(ctx, &l.fit)
		allIsOpen := l.advance(ctx, &l.all)
		if !fitIsOpen && !allIsOpen && len(l.arrivals) == 0 {
			return
		}
		select {
		case got := <-l.arrivals:
			l.noteReply(got)
		case <-time.After(l.overdueAfter() / 2):
		case <-ctx.Done():
		}
		for len(l.arrivals) > 0 {
			l.noteReply(<-l.arrivals)
		}
	}
}

// advance sends the queries that a walk needs now. It reports false if the walk has ended. It uses get, which shows who
// stores items. The highest sequence number keeps the value out of the replies.
func (l *lookup) advance(ctx context.Context, w *walk) (isOpen bool) {
	due, waits := l.front(w)
	w.gaveUp = w.queries+len(due) > maxWalkQueries
	if w.gaveUp || len(due) == 0 {
		return waits
	}
	w.queries += len(due)
	get := round{send: l.client.cfg.SendLookup, method: "get", target: l.target, meter: l.meter}
	get.args = func(netip.AddrPort) bencode.Dict {
		return bencode.Dict{"target": string(l.target[:]), "seq": int64(math.MaxInt64)}
	}
	for _, c := range due {
		get.nodes = append(get.nodes, c.addr)
	}
	l.transactions = append(l.transactions, l.client.post(ctx, get, l.arrivals)...)
	for _, c := range due {
		c.tries++
		c.askedAt = time.Now()
	}
	return true
}

// front returns the candidates that a walk should ask now, and whether it is waiting for others. The nearest get a
// second try, because a packet may have been lost.
func (l *lookup) front(w *walk) (due []*candidate, waits bool) {
	var storing, underWay, useless int
	for _, c := range l.candidates {
		if !w.includes(c) {
			continue
		}
		hoped := underWay + len(due)
		if storing == replicas || hoped == maxParallel || storing+hoped >= replicas+useless {
			break
		}
		waited := time.Since(c.askedAt)
		switch {
		case c.stores:
			storing++
		case c.answered:
			useless++
		case c.tries == 0:
			due = append(due, c)
		case waited < l.overdueAfter():
			underWay++
			waits = true
		case c.tries == 1 && storing+hoped+useless < replicas:
			due = append(due, c)
		default:
			useless++
			waits = waits || waited < l.lostAfter()
		}
	}
	return due, waits
}

// noteReply follows the referrals of a reply, also of a node that stores nothing. A node's own word on its ID replaces
// that of whoever named it.
func (l *lookup) noteReply(got received) {
	l.noteOnline()
	l.replies++
	l.roundTrips += got.roundTrip
	c := l.byHost[hostOf(got.addr)]
	c.answered = true
	if got.refused() || got.isImplausiblyNear(l.target) {
		return
	}
	if got.id != c.id {
		l.move(c, got.contact)
	}
	c.stores = got.token != ""
	l.add(got.nodes...)
}

// storing returns the result of a walk. One that gave up has none, because no reader would come to the same nodes.
func (l *lookup) storing(w *walk, most int) (nodes []netip.AddrPort) {
	for _, c := range l.candidates {
		if c.stores && w.includes(c) && len(nodes) < most && !w.gaveUp {
			nodes = append(nodes, c.addr)
		}
	}
	return nodes
}

// neighbours returns the nearest nodes that have answered, the fitting ones first.
func (l *lookup) neighbours() (nodes []contact) {
	for _, fitting := range []bool{true, false} {
		for _, c := range l.candidates {
			if c.answered && c.fitting == fitting && len(nodes) < maxNeighbours {
				nodes = append(nodes, c.contact)
			}
		}
	}
	return nodes
}

// finish stops expecting replies, and remembers the storing nodes: only the fitting ones, if there are enough of them.
func (l *lookup) finish() {
	l.client.stopExpecting(l.transactions)
	takesAny := len(l.storing(&l.fit, fittingReplicas)) < fittingReplicas
	var asked []netip.AddrPort
	var good []contact
	for _, c := range l.candidates {
		if !c.askedAt.IsZero() {
			asked = append(asked, c.addr)
		}
		if c.stores && (c.fitting || takesAny) {
			good = append(good, c.contact)
		}
	}
	l.client.noteGood(asked, good)
}
