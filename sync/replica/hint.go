package replica

import (
	"time"

	"coop/crdt/record"
	"coop/sync/wire"
)

// While many nodes write at once, no two have the same digest. If each one announced every change
// and pulled from every peer that differs, a full mesh would exchange a number of messages that is
// cubic in its size. So a node announces its digest once gossip has settled, and pulls from one
// peer at a time.
const (
	hintAfter    = time.Second            // how long the state must be unchanged before a hint
	maxHintDelay = 5 * time.Second        // how long further changes can put off a hint
	gossipGrace  = 200 * time.Millisecond // how long a gossiped record waits for its ancestors to be gossiped too
	maxPullDelay = time.Second            // how long other pulls can put off a pull
)

// hints holds the timers for announcing the frontier digest.
type hints struct {
	at         time.Time // when to announce it, or zero if peers know it
	latest     time.Time // the time past which at is not moved
	lastGossip time.Time // when gossip last brought a new record
}

// queuedPull is a reason to pull from a peer that waits for other pulls to end, since they may bring
// the same records.
type queuedPull struct {
	since   time.Time // when the pull was queued, or zero if none is
	differs bool      // whether the peer has hinted at a digest other than this node's
	gossip  record.ID // the last record that the peer gossiped before its ancestors, or zero
}

// planHint schedules a hint after a state change.
func (r *Replica) planHint(now time.Time) {
	h := &r.duty.hints
	if h.at.IsZero() {
		h.latest = now.Add(maxHintDelay)
	}
	h.at = now.Add(hintAfter)
	if h.at.After(h.latest) {
		h.at = h.latest
	}
}

// hintIfDue sends the hint that planHint scheduled.
func (r *Replica) hintIfDue(now time.Time) {
	if h := &r.duty.hints; !h.at.IsZero() && due(h.at, now, hintAfter) {
		h.at = time.Time{}
		r.hint()
	}
}

// hintAtPulled tells peers of pulled records at once, because nobody gossips those. While gossip is
// arriving, it leaves them to the scheduled hint: peers are probably about to get them that way.
func (r *Replica) hintAtPulled(now time.Time) {
	if due(r.duty.hints.lastGossip.Add(hintAfter), now, hintAfter) {
		r.hint()
	}
}

// hint sends the current digest to each live peer that has not heard it. It also lets users see
// that all nodes are in sync.
func (r *Replica) hint() {
	digest := r.coop.History().Digest()
	for _, id := range r.sessionIDs() {
		if s := r.sessions[id]; s.stage == stageLive && s.ownDigest != digest {
			s.ownDigest = digest
			r.send(s, wire.Hint{Digest: digest})
		}
	}
}

func (r *Replica) handleHint(now time.Time, s *session, m wire.Hint) {
	s.digest = m.Digest
	switch {
	case m.Digest == r.coop.History().Digest():
		s.delays = false
	case s.pulling:
		r.pull(s.id) // the response may have begun before the change
	default:
		s.queuePull(now).differs = true
	}
}

// pullAncestors queues a pull from a peer that gossiped a record whose ancestors are missing.
func (r *Replica) pullAncestors(now time.Time, from SessionID, id record.ID) {
	if s, ok := r.sessions[from]; ok {
		s.queuePull(now).gossip = id
	}
}

func (s *session) queuePull(now time.Time) *queuedPull {
	if s.queued.since.IsZero() {
		s.queued.since = now
	}
	return &s.queued
}

// delay returns how long after since the pull starts, given whether another is outstanding.
func (q queuedPull) delay(busy bool) time.Duration {
	switch {
	case busy:
		return maxPullDelay
	case q.differs:
		return 0
	}
	return gossipGrace
}

// startQueuedPulls starts the queued pulls that are due. It drops those whose records have arrived
// meanwhile.
func (r *Replica) startQueuedPulls(now time.Time) {
	h := r.coop.History()
	busy := r.IsPulling()
	for _, id := range r.sessionIDs() {
		s := r.sessions[id]
		q := s.queued
		if q.since.IsZero() || !due(q.since.Add(q.delay(busy)), now, maxPullDelay) {
			continue
		}
		s.queued = queuedPull{}
		_, held := h.Find(q.gossip)
		stillDiffers := q.differs && s.digest != h.Digest()
		stillMissing := q.gossip != (record.ID{}) && !held
		if stillDiffers || stillMissing {
			r.pull(id)
			busy = busy || s.pulling
		}
	}
}

// IsPulling reports whether any of this node's pulls is outstanding.
func (r *Replica) IsPulling() bool {
	for _, s := range r.sessions {
		if s.pulling {
			return true
		}
	}
	return false
}
