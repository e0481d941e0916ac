package minutes

import (
	"sort"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
)

// How long a teller waits for the leader of a wave.
const (
	pauseFirst  = 40 * time.Millisecond // a few times a hop on a local network
	pauseFactor = 8                     // fast enough that no rhythm of meetings keeps up with it
	maxPause    = 24 * time.Hour        // people who meet at all are back then
)

// Progress tells people what a record that is not minuted waits for.
type Progress struct {
	Needs  int          // how many tellers must have seen it, and each other
	Of     int          // how many there are
	SeenBy []record.Key // the tellers who wrote since they saw it, in the order of their seats
}

// Status returns what a record waits for. It is meant for records that are not
// minuted.
func (m *Minutes) Status(ref history.Ref) Progress {
	e := m.top()
	var seen [MaxTellers]bool
	for _, br := range e.branches {
		if m.h.InPast(ref, br.blocks.At(br.blocks.Len()-1).ref) {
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

// Turn is when a teller may write.
type Turn struct {
	Epoch, Wave int           // what its next block would be in
	Wait        time.Duration // since it could first write in that wave of that epoch
}

// Due tells when this device should write an ack, if it holds an act that is not
// minuted: Wait after it was first due in the Turn's wave. It is false if the
// device is no teller or an ack would have no higher round than its last block.
func (m *Minutes) Due(device record.Key) (Turn, bool) {
	e := m.top()
	next := e.nextRound(e.top)
	for seat, teller := range e.tellers {
		if teller == device && next > int(e.top[seat]) {
			wave := e.wave(next)
			return Turn{len(m.base) + len(m.epochs) - 1, wave, e.pause(wave, seat)}, true
		}
	}
	return Turn{}, false
}

// pause returns how long a teller waits for the leader of a wave.
func (e *epoch) pause(wave, seat int) time.Duration {
	if e.leaderSeat(wave) == seat || len(e.leadersIn(wave).leaders) > 0 {
		return 0
	}
	waves := wave
	if e.last != nil {
		waves -= e.last.wave + 1
	}
	pause := pauseFirst
	for ; waves > 0 && pause < maxPause; waves-- {
		pause *= pauseFactor
	}
	return min(pause, maxPause)
}

// InBatch returns the number of the batch a record is in, counted as Batches
// does: the same on every node. It is 0 for what is in no batch of these
// minutes, or before a re-seating that began them.
func (m *Minutes) InBatch(ref history.Ref) int {
	if m.h.InPast(ref, m.epochs[0].from) {
		return 0
	}
	in, before := 0, m.batches
	for k := len(m.epochs) - 1; k >= 0; k-- {
		leaders := m.epochs[k].handed
		before -= len(leaders)
		if i := m.firstWith(ref, leaders); i < len(leaders) {
			in = before + i + 1
		}
	}
	return in
}

// firstWith returns the place of the first of some committed leaders that has a record in its past, or their number.
func (m *Minutes) firstWith(ref history.Ref, leaders []history.Ref) int {
	return sort.Search(len(leaders), func(i int) bool { return m.h.InPast(ref, leaders[i]) })
}
