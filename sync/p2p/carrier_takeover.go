package p2p

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"

	"coop/sync/wire"
)

// A carrier may stay connected and withhold records. Other nodes therefore take over the link: soon if confirmations
// stall, and in any case from time to time. No report resets these timers.
const (
	firstPatience = 30 * time.Second // with stalled confirmations; doubles after each takeover that does not help
	patienceEach  = 10 * time.Second // random extra for each neighbour, so that one node goes first
	busyPatience  = 10               // how many times longer a node waits while the link is busy
	minRotation   = 20 * time.Minute
	rotationEvery = time.Hour // on average, for all nodes of both sites together

	takeoverEvery = 3 * time.Second // between checks
	pinTime       = 5 * time.Minute // how long the new crossing outranks the others
)

// takeover decides when this node makes a crossing although there is one. It is guarded by Net.mu.
type takeover struct {
	peer           peer.ID // whom to dial, or ""
	forStall       bool    // whether a stall is the reason for that
	begun, checked time.Time
	rotateIn       time.Duration // remaining time of relying on carriers, or zero if not drawn yet
	patience       time.Duration // remaining time of the stall, or zero if not drawn yet
	tries          int           // takeovers during this stall
	committed      int           // length of the committed log at the last check
}

func (t *takeover) isWith(p peer.ID) bool {
	return t.peer == p && time.Since(t.begun) < maxTurnWait+maxTurn
}

// advance accounts for a time in which this node relied on carriers, and reports whether it should take over.
func (t *takeover) advance(elapsed time.Duration, s site, carried int, stalled bool) bool {
	if t.rotateIn <= 0 {
		t.rotateIn = minRotation + rand.N(2*rotationEvery*time.Duration(1+len(s.neighbours)+carried))
	}
	if t.rotateIn -= elapsed; t.rotateIn <= 0 {
		t.forStall = false
		return true
	}
	if !stalled {
		t.patience, t.tries = 0, 0
		if t.forStall {
			t.peer = ""
		}
		return false
	}
	if t.patience <= 0 {
		t.patience = (firstPatience + rand.N(patienceEach*time.Duration(1+len(s.neighbours)))) << min(t.tries, 8)
	}
	if slices.ContainsFunc(s.routes, func(r route) bool { return r.Busy }) {
		elapsed /= busyPatience
	}
	if t.patience -= elapsed; t.patience > 0 {
		return false
	}
	t.tries, t.forStall = t.tries+1, true
	return true
}

// considerTakeover starts a takeover if one is due. It prefers a peer that is not a carrier, since either end may be at
// fault.
func (n *Net) considerTakeover() {
	n.mu.Lock()
	t, carried := &n.takeover, n.carried()
	elapsed := min(time.Since(t.checked), 2*takeoverEvery)
	n.mu.Unlock()
	if carried == nil || elapsed < takeoverEvery {
		return
	}
	waiting, committed := false, 0
	if h, ok := n.cfg.Handler.(carrierHandler); ok {
		waiting, committed = h.AwaitsTellers()
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	stalled := waiting && committed == t.committed
	t.checked, t.committed = time.Now(), committed
	if !t.advance(elapsed, n.site, len(carried), stalled) {
		return
	}
	isCarrier := func(p peer.ID) bool {
		return slices.ContainsFunc(n.site.routes, func(r route) bool { return r.Far == wire.MarkOf([]byte(p)) })
	}
	if others := slices.DeleteFunc(slices.Clone(carried), isCarrier); len(others) > 0 {
		carried = others
	}
	t.peer, t.begun = carried[rand.N(len(carried))], time.Now()
	n.cfg.Log.Info("taking over a slow link", "peer", t.peer, "stalled", t.forStall)
	n.wakeDialling()
}
