package consensus

import (
	"slices"
	"sort"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
)

// The backoff with which a teller waits for a wave's leader.
const (
	pauseFirst  = 40 * time.Millisecond // a few hops on a local network
	pauseFactor = 8                     // grows fast enough to outlast any periodic pattern of meetings
	maxPause    = 24 * time.Hour        // tellers who meet at all have done so by then
)

// Progress describes how close an uncommitted record is to being committed.
type Progress struct {
	Needs  int          // the quorum: how many tellers must see it and each other's records
	Of     int          // the number of tellers
	SeenBy []record.Key // the tellers that have acknowledged it, in seat order
}

// Status returns the progress of an uncommitted record.
func (l *Log) Status(ref history.Ref) Progress {
	e := l.top()
	var seen [MaxTellers]bool
	for _, br := range e.branches {
		if l.h.InPast(ref, br.blocks.At(br.blocks.Len()-1).ref) {
			seen[br.seat] = true
		}
	}
	w := Progress{Needs: e.q, Of: len(e.tellers)}
	for seat, t := range e.tellers {
		if seen[seat] {
			w.SeenBy = append(w.SeenBy, t)
		}
	}
	return w
}

// Turn says when a teller may write its next acknowledgement.
type Turn struct {
	Epoch, Wave int           // the epoch and wave of its next block
	Wait        time.Duration // the delay from when it could first write in that wave
}

// Due returns when a device that holds an uncommitted act should write an
// acknowledgement (docs/protocol/log.md 9.6). It returns false if the device is not a
// teller, or if the acknowledgement would not reach a higher round than its last
// block.
func (l *Log) Due(device record.Key) (Turn, bool) {
	e := l.top()
	next := e.nextRound(e.top)
	for seat, teller := range e.tellers {
		if teller == device && next > int(e.top[seat]) {
			wave := e.wave(next)
			return Turn{len(l.base) + len(l.epochs) - 1, wave, e.pause(wave, seat)}, true
		}
	}
	return Turn{}, false
}

// pause returns how long the teller in a seat waits for a wave's leader.
func (e *epoch) pause(wave, seat int) time.Duration {
	if e.leaderSeat(wave) == seat || len(e.leadersIn(wave).leaders) > 0 {
		return 0
	}
	pause := pauseFirst
	for waves := e.failedBefore(wave); waves > 0 && pause < maxPause; waves-- {
		pause *= pauseFactor
	}
	return min(pause, maxPause)
}

// failedBefore returns the number of waves between that of the latest final leader and the given one.
func (e *epoch) failedBefore(wave int) int {
	if e.last == nil {
		return wave
	}
	return max(0, wave-e.last.wave-1)
}

// FailedWaves returns how many waves in a row have ended without a final leader, and the current
// tellers. The caller must not modify the slice.
func (l *Log) FailedWaves() (n int, tellers []record.Key) {
	e := l.top()
	return e.failedBefore(e.wave(e.nextRound(e.top))), e.tellers
}

// OwesVote reports whether a teller's next block would be its first to see, or to ratify, a leader
// block of an undecided wave. That can help to commit even if it does not raise the teller's round.
func (l *Log) OwesVote(device record.Key) bool {
	e := l.top()
	tips := l.h.TipsOf(device)
	if len(tips) != 1 || e.block(tips[0]) == nil {
		return false
	}
	unseen := func(other *leader) bool { return !l.h.InPast(other.ref, tips[0]) }
	unratified := func(l *leader) bool { return !e.ratifies(tips[0], l) }
	for wave := e.numWaves() - e.failedBefore(e.numWaves()); wave < e.numWaves(); wave++ {
		w := e.leadersIn(wave)
		if slices.ContainsFunc(w.leaders, unseen) || slices.ContainsFunc(w.approved, unratified) {
			return true
		}
	}
	return false
}

// InBatch returns the number of the batch that contains a record, counted like
// [Log.Batches] and equal on every node. It returns 0 if the record is
// uncommitted or precedes the start of this log.
func (l *Log) InBatch(ref history.Ref) int {
	if l.h.InPast(ref, l.epochs[0].from) {
		return 0
	}
	in := 0
	before := l.batches
	for k := len(l.epochs) - 1; k >= 0; k-- {
		leaders := l.epochs[k].handed
		before -= len(leaders)
		if i := l.firstWith(ref, leaders); i < len(leaders) {
			in = before + i + 1
		}
	}
	return in
}

// firstWith returns the index of the first leader that descends from ref, or
// len(leaders) if none does.
func (l *Log) firstWith(ref history.Ref, leaders []history.Ref) int {
	return sort.Search(len(leaders), func(i int) bool { return l.h.InPast(ref, leaders[i]) })
}
