package rendezvous

import (
	"context"
	"net/netip"
	"slices"
	"time"

	"coop/sync/fromhome/reach"
)

const (
	knockEvery = 10 * time.Second // routers forget an unanswered packet after 30 seconds
	knocks     = 7                // for a minute
	longKnocks = 4                // they arrive, and the other router must have forgotten them by the next attempt

	// The TTLs of knocks. See [knockTTL].
	pastOneRouter    = 2
	pastThreeRouters = 4
	allTheWay        = 0

	deadSessionFor = 20 * time.Second // after a change of address
	routersForget  = 35 * time.Second

	followFor   = 40 * time.Second // outlasts a dead connection to the peer's previous address
	dialsPerTry = 2
	redialPause = 10 * time.Second
	openRedials = 2 // open entries that are dialled again with each write while alone

	// A dial that nobody answers sends about 10 kB to an address that whoever holds the key can choose.
	failedDialsAtOnce  = 32
	failedDialsPerHour = 30

	// With enoughLinks sessions, a computer dials only the writers of the nextTurns after its own.
	enoughLinks = 16
	nextTurns   = 3

	maxSighted = 1024
)

// A sighting is the latest entry of a peer in any note.
type sighting struct {
	entry
	firstSeen time.Time // when the last attempts to meet it began
	runningAt time.Time // when it was last seen to have written after this computer, or zero
}

// knockTTL returns how far the knocks of an attempt to meet go.
//
// A Linux router that gets a packet before its own computer has sent one assigns that computer another port. So a knock
// must pass every NAT on this side, and should die before the other side's. Neither distance is known, so the attempts
// take turns. Addresses that begin alike may have one provider, and only one router between them.
func knockTTL(attempt int, from, to netip.Addr) int {
	order := []int{pastThreeRouters, allTheWay, pastOneRouter, allTheWay}
	if netip.PrefixFrom(from, 8).Contains(to) {
		order = []int{pastOneRouter, allTheWay, pastThreeRouters, allTheWay}
	}
	return order[attempt%len(order)]
}

// startKnocking knocks at the counterparts now and for the next minute. The caller holds n.mu.
func (n *note) startKnocking(ctx context.Context) {
	attempt := n.writes + n.earlierAttempts()
	others := n.counterparts()
	own := n.own
	knock := func(number int) {
		for _, e := range others {
			for _, to := range own.targets(e.place) {
				ttl := knockTTL(attempt, own.V4.Addr(), to.Addr())
				// Only a call that was not invited shows that an open port works.
				provesPort := ttl != allTheWay && own.has(flagOpen) && to.Addr().Is4()
				isOver := ttl == allTheWay && number > longKnocks
				if !provesPort && !isOver && !n.isDirect(e) {
					n.network.Knock(to, ttl)
				}
			}
		}
	}
	knock(1)
	n.stopKnocking()
	ctx, n.stopKnocking = context.WithCancel(ctx)
	n.running.Go(func() {
		for number := 2; number <= knocks; number++ {
			sleep(ctx, knockEvery, nil)
			if ctx.Err() != nil {
				return
			}
			n.mu.Lock()
			knock(number)
			n.mu.Unlock()
		}
	})
}

// untilRoutersForget returns how long this computer must keep a new address out of the notes. Its dead sessions have
// sent from there to the peers' routers, which would give a dial another port. The caller holds r.mu.
func (r *run) untilRoutersForget() time.Duration {
	if r.place().has(flagOpen) {
		return 0
	}
	sinceLastPacket := max(time.Since(r.directAt), time.Since(r.movedAt)-deadSessionFor)
	return max(0, routersForget-sinceLastPacket)
}

// isDirect reports whether an entry's writer is connected without a relay. The caller holds r.mu.
func (r *run) isDirect(e entry) bool {
	way := r.links[e.peer].Way
	return way.Connected() && way != reach.Relayed
}

// follow acts on a new entry. It is dialled if its port is open, or if its writer saw this computer's entry and so has
// knocked. The caller holds n.mu.
func (n *note) follow(e entry) {
	isLater := n.own.turn > 0 && e.turn > n.own.turn
	n.noteSighting(e, isLater)
	device, isKnown := n.coop.Owners[e.peer]
	if isKnown && n.origin == n.memory.Key.Secret && !e.has(flagVisitor) {
		n.noteHolder(device)
	}
	_, stillListed := n.entries[n.peer]
	hasKnocked := isLater && (stillListed || e.turn-n.own.turn < maxEntries)
	isNext := isLater && e.turn-n.own.turn <= nextTurns
	if len(n.links) >= enoughLinks && !isNext && n.role != inviter {
		return
	}
	useless := func(to netip.AddrPort) bool {
		if to.Addr().Is6() {
			return !hasKnocked
		}
		return !e.has(flagOpen) && (!hasKnocked || e.has(flagPortsVary))
	}
	n.startDialling(e, slices.DeleteFunc(n.place().targets(e.place), useless))
}

// noteSighting keeps an entry for the status. The caller holds r.mu.
func (r *run) noteSighting(e entry, isLater bool) {
	seen, known := r.sighted[e.peer]
	now := r.cfg.Now()
	pause := e.written(now).Sub(seen.written(now))
	if (known && pause < 0) || (!known && len(r.sighted) >= maxSighted) {
		return
	}
	keepsTrying := known && seen.place == e.place && pause <= maxAlonePause+time.Minute
	if !keepsTrying {
		seen.firstSeen = wallNow()
	}
	if isLater {
		seen.runningAt = wallNow()
	}
	seen.entry = e
	r.sighted[e.peer] = seen
}

// redialOpen dials the latest open entries again if none of the counterparts is connected. Behind a symmetric NAT,
// nothing else restores a lost connection. The caller holds n.mu.
func (n *note) redialOpen() {
	others := n.counterparts()
	if slices.ContainsFunc(others, n.isDirect) {
		return
	}
	open := slices.DeleteFunc(others, func(e entry) bool { return !e.has(flagOpen) })
	for _, e := range open[:min(len(open), openRedials)] {
		n.startDialling(e, n.place().targets(place{Addrs: Addrs{V4: e.V4}}))
	}
}

// startDialling dials an entry in the background, in place of an earlier one of the same peer. It outlasts the note,
// which may be retired as soon as another connection brings a better key. The caller holds r.mu.
func (r *run) startDialling(e entry, addrs []netip.AddrPort) {
	if len(addrs) == 0 {
		return
	}
	if earlier := r.following[e.peer]; earlier != nil {
		earlier.stop()
	}
	ctx, stop := context.WithTimeout(r.ctx, followFor)
	f := &following{stop}
	r.following[e.peer] = f
	r.running.Go(func() {
		defer stop()
		r.keepDialling(ctx, e, addrs)
		r.mu.Lock()
		defer r.mu.Unlock()
		if r.following[e.peer] == f {
			delete(r.following, e.peer)
		}
	})
}

// following is a series of dials in progress.
type following struct{ stop func() }

// keepDialling dials a peer whenever it is not connected directly, a few times.
func (r *run) keepDialling(ctx context.Context, e entry, addrs []netip.AddrPort) {
	for dials := 0; dials < dialsPerTry && ctx.Err() == nil; {
		if !r.chargeDial(e) {
			sleep(ctx, stepEvery, nil)
			continue
		}
		dials++
		err := r.network.Dial(ctx, e.peer, addrs)
		if err == nil {
			r.mu.Lock()
			r.dialBudget.spend(-1)
			r.mu.Unlock()
			wake(r.stepDue)
		} else {
			r.cfg.Log.Debug("cannot reach a note's writer", "error", err)
		}
		sleep(ctx, redialPause, nil)
	}
}

// chargeDial reports whether a peer is to be dialled now, and if so charges the budget for a failure.
func (r *run) chargeDial(e entry) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.isDirect(e) || r.dialBudget.isSpent() || r.coop.Out {
		return false
	}
	r.dialBudget.spend(1)
	return true
}
