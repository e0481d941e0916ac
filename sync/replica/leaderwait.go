package replica

import (
	"slices"
	"time"

	"coop/crdt/consensus"
)

// A teller's timer cannot wait for a leader whose block travels by file, and a teller who never waits can leave every
// wave just before that block arrives. So once waves keep failing, tellers count exports instead (docs/protocol/log.md
// 9.6).
const (
	// eagerAfterWaves is the number of failed waves from which an export carries the teller's vote for a late leader.
	eagerAfterWaves = 2

	// byFileFor is how long after an export a teller counts as syncing by file, although it has a peer.
	byFileFor = 15 * 24 * time.Hour
)

// LeaderWait counts the sync files that a teller has exported while it waits for a wave's leader. It must outlast the
// process, which may run for only one export.
type LeaderWait struct {
	_           struct{} `cbor:",toarray"`
	Epoch, Wave int
	Exports     int
	Exported    int64 // Unix milliseconds of the latest export while waves were failing
}

// exportsToWait returns how many exports wait for the current wave's leader. It is zero until every teller has had two
// turns to lead, and then grows until it outlasts any rotation.
func (r *Replica) exportsToWait() int {
	failed, tellers := r.coop.Log().FailedWaves()
	return max(0, failed-2*len(tellers)+1)
}

// waitsByExports reports whether only exports may end this teller's wait for a leader, and no timer or ping.
func (r *Replica) waitsByExports(now time.Time) bool {
	if r.coop.Provisional() == 0 || r.exportsToWait() == 0 {
		return false
	}
	_, tellers := r.coop.Log().FailedWaves()
	peers := r.Peers()
	connected := 1
	for _, teller := range tellers {
		if slices.ContainsFunc(peers, func(p Peer) bool { return p.Live && p.Device == teller }) {
			connected++
		}
	}
	exports := now.Sub(time.UnixMilli(r.cfg.LeaderWait.Exported)).Abs() < byFileFor
	return !r.hasLivePeer() || (exports && connected < consensus.Quorum(len(tellers)))
}

// exportsIn returns the number of exports that have waited in a turn's wave.
func (w LeaderWait) exportsIn(turn consensus.Turn) int {
	if w.Epoch != turn.Epoch || w.Wave != turn.Wave {
		return 0
	}
	return w.Exports
}

// exportNeedsAck reports whether a teller must write an acknowledgement before its file leaves.
func (r *Replica) exportNeedsAck() bool {
	if r.coop.Provisional() == 0 {
		return false
	}
	log := r.coop.Log()
	if turn, ok := log.Due(r.cfg.Device); ok {
		return turn.Wait == 0 || r.cfg.LeaderWait.exportsIn(turn) >= r.exportsToWait()
	}
	failed, _ := log.FailedWaves()
	return failed >= eagerAfterWaves && log.OwesVote(r.cfg.Device)
}

// countExport updates the [LeaderWait] for a file that is about to leave.
func (r *Replica) countExport(now time.Time) {
	failed, tellers := r.coop.Log().FailedWaves()
	if failed < eagerAfterWaves || !slices.Contains(tellers, r.cfg.Device) || r.coop.Provisional() == 0 {
		return
	}
	w := LeaderWait{Exported: now.UnixMilli()}
	if turn, withheld := r.coop.Log().Due(r.cfg.Device); withheld {
		w.Epoch = turn.Epoch
		w.Wave = turn.Wave
		w.Exports = r.cfg.LeaderWait.exportsIn(turn) + 1
	}
	r.cfg.LeaderWait = w
	r.out.LeaderWait = &w
}
