package replica

import (
	"cmp"
	"errors"
	"io"
	"maps"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// StagedMost is how much the streams of one person may stage unless the person says otherwise,
// in bytes: far more than any honest peer has of records that do not stand.
const StagedMost = 256 << 20

const (
	stagedFirst = 32 << 20 // what the first streams of a peer may stage, in bytes
	stagedMin   = 1 << 10  // what a record counts at least: its place in the index, in memory, counts too
	floodMin    = 1 << 20  // a stream that dropped less was no flood, and no reason to wait, in bytes

	slowMax  = 10 * time.Minute // a pull may take so long, and a second more for each slowRate bytes that came
	slowRate = 2 << 10          // an honest message of 160 KiB comes within a minute

	floodPauseFirst = 10 * time.Second // before a peer is pulled from after a flood; doubled each time
	floodPauseMax   = 10 * time.Minute
	floodKept       = 24 * time.Hour // without another flood it is forgotten
	floodsMost      = 1024           // people whose floods are remembered
)

// Area keeps the bytes of what one pull stages, and forgets them when it is
// closed: a file of the node, or memory. It may refuse to write, for want of
// room.
type Area interface {
	io.WriterAt
	io.ReaderAt
	io.Closer
}

// memory is an area for those who have no disk.
type memory struct{ b []byte }

func (m *memory) WriteAt(b []byte, at int64) (int, error) {
	m.b = append(m.b[:at], b...)
	return len(b), nil
}

func (m *memory) ReadAt(b []byte, at int64) (int, error) { return copy(b, m.b[at:]), nil }

func (m *memory) Close() error { return nil }

// staging holds, for one pull or while some are delayed, records that may not be taken yet,
// in the order in which they came. In memory is only where each is.
type staging struct {
	open    func() (Area, error)
	area    Area // nil: nothing was staged yet
	limit   int64
	shared  *shared
	used    int64 // of the limit, by this stream
	brought int64 // what came in all, as the limit counts
	end     int64 // of what is in the area
	all     []staged
	byID    map[record.ID]int
	delayed map[record.ID]int    // how many wait for the allowance of each person
	told    bool                 // that some do
	forced  int                  // sweeps of this pull for want of room
	judged  uint64               // the fold by which all that is staged was judged last
	came    int                  // records that came since
	lost    error                // why some could not be staged: the disk has no room
	dropped int                  // those, and what needs them
	full    bool                 // the peer sent more than the limit
	seen    map[[8]byte]struct{} // how the ids begin of all that came, staged or not
}

// staged is one record: where it is, and all that it takes to judge it again.
type staged struct {
	id      record.ID
	claim   coop.Claim
	toll    coop.Toll      // as it was when the record was last read
	parents []int          // places of those that were staged, with prev
	behind  *record.ID     // the person for whose allowance it waits; nil: nobody's
	record  *record.Record // until its message is over; then it is in the area
	at      int64
	length  int
	waits   bool
}

// shared is what all streams of one person's devices have staged now: their limit is
// one.
type shared struct {
	used    int64
	streams int
}

// sharedBy returns what a new stream of a person shares with others of theirs.
func (r *Replica) sharedBy(person record.ID) *shared {
	sh := r.shared[person]
	if sh == nil {
		sh = &shared{}
		r.shared[person] = sh
	}
	sh.streams++
	return sh
}

// sender returns whose a peer's device is; the device itself, where nobody is known.
func (r *Replica) sender(device record.Key) record.ID {
	return cmp.Or(r.personOf(device), record.ID(device))
}

func newStaging(open func() (Area, error), limit int64, sh *shared, judged uint64) *staging {
	return &staging{open: open, limit: limit, shared: sh, judged: judged, byID: map[record.ID]int{},
		delayed: map[record.ID]int{}, seen: map[[8]byte]struct{}{}}
}

// again reports whether a record came in this pull before, and remembers it.
func (st *staging) again(id record.ID) bool {
	begins := [8]byte(id[:8])
	_, ok := st.seen[begins]
	st.seen[begins] = struct{}{}
	return ok
}

// count returns how many records were lost, or wait for which nobody vouches.
func (st *staging) count() int {
	n := len(st.byID) + st.dropped
	for _, delayed := range st.delayed {
		n -= delayed
	}
	return max(n, st.dropped)
}

// begin is told of each pull.
func (st *staging) begin() {
	st.brought, st.forced = 0, 0
	clear(st.seen)
}

// add stages a record in memory.
func (st *staging) add(r *record.Record) {
	if _, ok := st.byID[r.ID]; !ok {
		st.came++
		st.put(staged{id: r.ID, claim: coop.ClaimOf(r), record: r, waits: true})
	}
}

func (st *staging) put(e staged) *staged {
	e.parents = nil
	for _, id := range append([]record.ID{e.record.Prev}, e.record.Parents...) {
		if p, ok := st.byID[id]; ok {
			e.parents = append(e.parents, p)
		}
	}
	st.byID[e.id], st.all = len(st.all), append(st.all, e)
	return &st.all[len(st.all)-1]
}

// sweepFrom returns from where on records are judged with a message, which begins at first and has a size. All are,
// where that costs little beside what came, or may make room.
func (st *staging) sweepFrom(first int, size int64) int {
	switch {
	case len(st.all) <= st.came*sweepShare:
	case !st.fits(size) && st.forced < rejudgeMost:
		st.forced++
	default:
		return first
	}
	return 0
}

// spill writes what is left of a message into the area. An error ends the stream; that there is no room does not.
func (st *staging) spill(first int) error {
	var left []staged
	for _, e := range st.all[first:] {
		if e.waits {
			left = append(left, e)
			delete(st.byID, e.id)
		}
	}
	clear(st.all[first:])
	if st.all = st.all[:first]; len(st.byID) == 0 {
		st.restart()
	}
	for _, e := range left {
		if !st.fits(cost(e.record)) {
			st.full = true
			st.dropped++
			return reason.New(DoorFlood, st.limit>>20)
		}
		st.uses(cost(e.record))
		b := e.record.Encode()
		if st.lost == nil {
			st.lost = st.write(b)
		}
		if st.lost != nil {
			st.dropped++
			continue
		}
		e.at, e.length = st.end, len(b)
		st.put(e).record, st.end = nil, st.end+int64(len(b))
	}
	return nil
}

// fits reports whether so much may be staged beside what is.
func (st *staging) fits(size int64) bool { return st.shared.used+size <= st.limit }

// uses counts what is staged more; below zero: less.
func (st *staging) uses(n int64) {
	st.used += n
	st.shared.used += n
}

// until is when a pull ends if nothing more comes. What comes gives time, but no more
// than it takes at a slow pace: a peer that drips holds nothing here for long.
func (s *session) until(now time.Time) time.Time {
	most := s.began.Add(slowMax + time.Duration(s.staging.brought/slowRate)*time.Second)
	if next := now.Add(answerMax); next.Before(most) {
		return next
	}
	return most
}

// cost is how much of the limit a record takes: what it takes of the area, or
// more. A body counts that may come later.
func cost(r *record.Record) int64 {
	const envelope = 16 // CBOR around header, signature and body
	return int64(max(len(r.Raw)+len(r.Sig)+int(r.BodyLen)+envelope, stagedMin))
}

// restart uses the area from its beginning: nothing waits in it.
func (st *staging) restart() {
	if st.lost == nil {
		st.uses(-st.used)
	}
	st.end, st.all = 0, nil
}

func (st *staging) write(b []byte) (err error) {
	if st.area == nil {
		if st.area, err = st.open(); err != nil {
			return err
		}
	}
	_, err = st.area.WriteAt(b, st.end)
	return err
}

// read returns a staged record. Nothing but its id is believed of what was read.
func (st *staging) read(e *staged) (*record.Record, error) {
	if e.record != nil {
		return e.record, nil
	}
	b := make([]byte, e.length)
	_, err := st.area.ReadAt(b, e.at)
	var r *record.Record
	if err == nil {
		r, err = record.Decode(b)
	}
	if err == nil && r.ID != e.id {
		err = errors.New("it is another record")
	}
	if err != nil {
		return nil, reason.New("staging/unread", err)
	}
	return r, nil
}

func (st *staging) remove(e *staged) {
	e.waits = false
	delete(st.byID, e.id)
}

// heads returns the records that wait and that no other of them names, the latest first.
func (st *staging) heads() (ids []record.ID) {
	named := make([]bool, len(st.all))
	for i := len(st.all) - 1; i >= 0; i-- {
		for _, p := range st.all[i].parents {
			named[p] = true
		}
		if st.all[i].waits && !named[i] {
			ids = append(ids, st.all[i].id)
		}
	}
	return ids
}

// close forgets what is staged.
func (st *staging) close() {
	st.shared.used -= st.used
	st.shared.streams--
	if st.area != nil {
		_ = st.area.Close() // what is in it is wanted no more
	}
}

// flood is what is remembered of a person whose devices sent much that could not be
// taken.
type flood struct {
	limit int64         // what their streams may stage together
	pause time.Duration // the last
	until time.Time     // before which nothing is pulled from them; zero: pull
	last  time.Time

	delayed map[record.ID]int // of what was dropped, until the pause is over: see staging
}

// limitOf returns what the streams of a person's devices may stage together.
func (r *Replica) limitOf(person record.ID) int64 {
	if f := r.floods[person]; f != nil {
		return f.limit
	}
	return min(stagedFirst, r.cfg.StagedMost)
}

// pausing reports whether a person's devices are not pulled from now.
func (r *Replica) pausing(person record.ID) bool {
	f := r.floods[person]
	return f != nil && !f.until.IsZero()
}

// endPull ends a pull, or the reading of a bundle. What it staged is dropped, the person is told, and
// after a flood the next stream of the peer's person comes later, and may stage more if
// this one had to end.
func (r *Replica) endPull(s *session) {
	st := s.staging
	if st == nil {
		return
	}
	r.tellDelayed(s)
	s.staging = nil
	st.close()
	maps.DeleteFunc(r.shared, func(_ record.ID, sh *shared) bool { return sh.streams == 0 })
	r.checkJoined() // also where no end was heard: what came may be all
	n := st.count()
	if n == 0 {
		return
	}
	e := Event{Kind: EventDropped, Session: s.id, Device: s.device, Count: n}
	if st.used >= floodMin && s.device != (record.Key{}) { // a bundle is nobody's
		f := r.flooded(r.sender(s.device), s.heard)
		if f.delayed = st.delayed; st.full {
			f.limit = min(2*f.limit, r.cfg.StagedMost)
		}
		e.Reason = *reason.New("staging/pause", int64(f.pause/time.Second), f.limit>>20)
	}
	switch {
	case st.lost != nil:
		e.Reason = *reason.New("staging/no-room", st.lost)
	case st.full && len(st.delayed) > 0:
		return // who wrote it was named: the peer may only have passed it on
	}
	r.event(e)
}

// flooded remembers a flood, and for how long it is a reason to wait.
func (r *Replica) flooded(person record.ID, now time.Time) *flood {
	f := r.floods[person]
	if f != nil && now.Sub(f.last) >= floodKept {
		delete(r.floods, person)
		f = nil
	}
	if f == nil {
		if len(r.floods) == floodsMost {
			r.forgetFloods(now)
		}
		f = &flood{limit: r.limitOf(person)}
		r.floods[person] = f
	}
	f.pause = min(max(2*f.pause, floodPauseFirst), floodPauseMax)
	f.until, f.last = now.Add(f.pause), now
	return f
}

// forgetFloods forgets the floods of long ago and, so that there is room for
// another, the earliest.
func (r *Replica) forgetFloods(now time.Time) {
	var earliest record.ID
	for d, f := range r.floods {
		e := r.floods[earliest]
		if e == nil || f.last.Before(e.last) || f.last.Equal(e.last) && d.Compare(earliest) < 0 {
			earliest = d
		}
	}
	delete(r.floods, earliest)
	maps.DeleteFunc(r.floods, func(_ record.ID, f *flood) bool { return now.Sub(f.last) >= floodKept })
}

// endPauses pulls again from those whose pause is over.
func (r *Replica) endPauses(now time.Time) {
	over := false
	for _, f := range r.floods {
		if !f.until.IsZero() && !now.Before(f.until) {
			f.until, f.delayed, over = time.Time{}, nil, true
		}
	}
	if !over {
		return
	}
	for _, id := range r.sessionIDs() {
		if s := r.sessions[id]; s.again && !s.pulling {
			r.pull(id)
		}
	}
}
