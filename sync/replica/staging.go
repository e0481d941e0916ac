package replica

import (
	"cmp"
	"errors"
	"io"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// StagedMost is the default limit, in bytes, on the records staged from one person's devices. It is
// far more than an honest peer has of unauthorized records.
const StagedMost = 256 << 20

const (
	initialStagingLimit = 32 << 20 // staging limit before any flood, in bytes
	minRecordCost       = 1 << 10  // minimum cost of a record, in bytes, which covers its index entry in memory
	minFloodBytes       = 1 << 20  // a pull that staged fewer bytes is not a flood and causes no pause

	maxPullDuration = 10 * time.Minute // time limit of a pull, plus one second per minPullRate bytes received
	minPullRate     = 2 << 10          // bytes per second; at this rate a full message takes about a minute

	floodPauseFirst = 10 * time.Second // pause before the next pull after a flood; doubles each time
	maxFloodPause   = 10 * time.Minute
	floodExpiry     = 24 * time.Hour // a flood is forgotten after this long without another
	maxFloods       = 1024           // number of people whose floods are remembered
)

// Area is scratch storage for the records that one pull stages, usually a temporary file. Close
// discards the contents. WriteAt may fail when there is no space.
type Area interface {
	io.WriterAt
	io.ReaderAt
	io.Closer
}

// memoryArea is an [Area] in memory.
type memoryArea struct{ b []byte }

func (m *memoryArea) WriteAt(b []byte, at int64) (int, error) {
	m.b = append(m.b[:at], b...)
	return len(b), nil
}

func (m *memoryArea) ReadAt(b []byte, at int64) (int, error) { return copy(b, m.b[at:]), nil }

func (m *memoryArea) Close() error { return nil }

// staging holds received records that cannot be accepted yet, in order of arrival. It lasts for one
// pull, or for as long as some of its records are delayed. The encoded records are in an [Area],
// and only an index stays in memory.
type staging struct {
	open            func() (Area, error)
	area            Area // nil until the first record is written
	limit           int64
	usage           *stagingUsage
	used            int64 // this staging's share of the limit, in bytes
	received        int64 // total cost of the records received in this pull
	end             int64 // offset of the next write to area
	all             []staged
	byID            map[record.ID]int
	delayed         map[record.ID]int    // number of records waiting for each person's quota
	delayReported   bool                 // whether the delay has been reported
	forced          int                  // number of full sweeps in this pull that tried to free space
	sweptAt         uint64               // the state's change counter at the last full sweep
	addedSinceSweep int                  // number of records staged since the last full sweep
	writeErr        error                // the error that prevented staging, such as a full disk
	dropped         int                  // number of records that were not staged or depend on one that was not
	full            bool                 // whether the peer exceeded the limit
	seen            map[[8]byte]struct{} // id prefixes of all records received in this pull
}

// staged is the index entry of a staged record. It has all that is needed to re-evaluate the record
// without reading it.
type staged struct {
	id        record.ID
	claim     coop.Claim
	toll      coop.Toll      // as computed when the record was last read
	parents   []int          // indexes of the staged parents, including prev
	delayedBy *record.ID     // the person whose quota the record waits for, or nil
	record    *record.Record // set until the record is written to the area
	at        int64
	length    int
	waits     bool
}

// stagingUsage is the staging space in use by all devices of one person, who share one limit.
type stagingUsage struct {
	used    int64
	streams int
}

// usageOf returns a person's staging usage, and counts one more stream in it.
func (r *Replica) usageOf(person record.ID) *stagingUsage {
	sh := r.stagingUsage[person]
	if sh == nil {
		sh = &stagingUsage{}
		r.stagingUsage[person] = sh
	}
	sh.streams++
	return sh
}

// sender returns the owner of a peer's device, or the device key itself if the owner is unknown.
func (r *Replica) sender(device record.Key) record.ID {
	return cmp.Or(r.coop.OwnerOf(device), record.ID(device))
}

func newStaging(open func() (Area, error), limit int64, sh *stagingUsage, judged uint64) *staging {
	return &staging{open: open, limit: limit, usage: sh, sweptAt: judged, byID: map[record.ID]int{},
		delayed: map[record.ID]int{}, seen: map[[8]byte]struct{}{}}
}

// markSeen notes that a record arrived in this pull, and reports whether it had arrived before.
func (st *staging) markSeen(id record.ID) bool {
	begins := [8]byte(id[:8])
	_, ok := st.seen[begins]
	st.seen[begins] = struct{}{}
	return ok
}

// countDropped returns the number of records that were lost or that nobody vouches for.
func (st *staging) countDropped() int {
	n := len(st.byID) + st.dropped
	for _, delayed := range st.delayed {
		n -= delayed
	}
	return max(n, st.dropped)
}

// begin resets the counters for a new pull.
func (st *staging) begin() {
	st.received = 0
	st.forced = 0
	clear(st.seen)
}

// add stages a record in memory, unless it is staged already.
func (st *staging) add(r *record.Record) {
	if _, ok := st.byID[r.ID]; !ok {
		st.addedSinceSweep++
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
	st.byID[e.id] = len(st.all)
	st.all = append(st.all, e)
	return &st.all[len(st.all)-1]
}

// sweepFrom returns the index from which to evaluate records after a message whose records start at
// first and cost size. It returns 0, for a full sweep, if that is cheap relative to what has
// arrived or may free space that is needed.
func (st *staging) sweepFrom(first int, size int64) int {
	switch {
	case len(st.all) <= st.addedSinceSweep*sweepShare:
	case !st.fits(size) && st.forced < maxFullSweeps:
		st.forced++
	default:
		return first
	}
	return 0
}

// spill moves the records of the last message that are still waiting from memory to the area. It
// returns an error, which ends the pull, if they exceed the limit. If a write fails, the records
// are only dropped.
func (st *staging) spill(first int) error {
	var left []staged
	for _, e := range st.all[first:] {
		if e.waits {
			left = append(left, e)
			delete(st.byID, e.id)
		}
	}
	clear(st.all[first:])
	st.all = st.all[:first]
	if len(st.byID) == 0 {
		st.restart()
	}
	for _, e := range left {
		if !st.fits(cost(e.record)) {
			st.full = true
			st.dropped++
			return reason.New(HandshakeFlood, st.limit>>20)
		}
		st.addUsage(cost(e.record))
		b := e.record.Encode()
		if st.writeErr == nil {
			st.writeErr = st.write(b)
		}
		if st.writeErr != nil {
			st.dropped++
			continue
		}
		e.at, e.length = st.end, len(b)
		st.put(e).record = nil
		st.end += int64(len(b))
	}
	return nil
}

// fits reports whether size more bytes are within the limit.
func (st *staging) fits(size int64) bool { return st.usage.used+size <= st.limit }

// addUsage adds n bytes, which may be negative, to the space in use.
func (st *staging) addUsage(n int64) {
	st.used += n
	st.usage.used += n
}

// pullDeadline returns when the pull times out if nothing more arrives. Each message extends the
// deadline, but only as far as minPullRate allows, so a peer that trickles data cannot hold
// resources for long.
func (s *session) pullDeadline(now time.Time) time.Time {
	most := s.pullStarted.Add(maxPullDuration + time.Duration(s.staging.received/minPullRate)*time.Second)
	if next := now.Add(s.pace.patience()); next.Before(most) {
		return next
	}
	return most
}

// cost returns the number of bytes that a record counts against limits. That is at least its size
// in the area, and it includes a body that may arrive later.
func cost(r *record.Record) int64 {
	const envelope = 16 // CBOR around header, signature and body
	return int64(max(len(r.Raw)+len(r.Sig)+int(r.BodyLen)+envelope, minRecordCost))
}

// restart reuses the area from its start. No record may be waiting in it.
func (st *staging) restart() {
	if st.writeErr == nil {
		st.addUsage(-st.used)
	}
	st.end = 0
	st.all = nil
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

// read returns a staged record. Data read from the area is trusted only if its id matches.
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

// heads returns the waiting records that are not a parent of another staged record, newest first.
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

// close discards the staged records and releases their share of the limit.
func (st *staging) close() {
	st.usage.used -= st.used
	st.usage.streams--
	if st.area != nil {
		_ = st.area.Close() // the contents are no longer needed
	}
}
