package replica

import (
	"errors"
	"slices"
	"time"

	"coop/crdt/blob"
	"coop/crdt/record"
	"coop/sync/wire"
)

const (
	// pieceTimeout is how long a peer has to deliver a piece before other peers are asked for the
	// same blob.
	pieceTimeout = 10 * time.Second

	// A peer that lacks a blob may get it later, so it is asked again with exponential backoff.
	firstBlobPause = 2 * time.Second
	maxBlobPause   = 10 * time.Minute

	// maxUnkept is how many received blobs may await [Replica.Kept] before requests stop.
	maxUnkept = 4

	// maxPartialBlobs is how many incomplete blobs are held in memory.
	maxPartialBlobs = 16

	// SoughtMost is the maximum number of blobs that are sought at a time.
	SoughtMost = 4096
)

// Sought is a blob that this node wants to fetch.
type Sought struct {
	ID     record.ID
	Pieces int // the maximum number of pieces; a larger blob is not fetched
}

// Blob is a received blob whose contents match its id.
type Blob struct {
	ID    record.ID
	Bytes []byte // nil if the blob has more pieces than [Sought] allowed
}

// blobs tracks the blobs that this node is fetching.
type blobs struct {
	sought        []Sought             // most wanted first
	missingPieces map[record.ID]int    // the maximum number of pieces of each blob that is still missing
	partial       map[record.ID][]byte // the pieces received so far of incomplete blobs
	unkept        int                  // number of received blobs that await Kept
}

// blobTransfer is the state of blob requests in one session, in both directions.
type blobTransfer struct {
	request *wire.Want // the peer's unanswered request
	slow    bool       // see [Replica.SetSlow]

	asked []record.ID // the blobs in this node's unanswered request, or nil
	at    uint64      // the index of the requested piece
	late  time.Time   // when other peers may be asked for the same blob

	next    int                // index in blobs.sought of the next blob to request
	left    []record.ID        // earlier blobs that were skipped or that the peer did not answer for
	window  int                // number of blobs to list in the next request
	without map[record.ID]bool // blobs that the peer does not have
	pause   time.Duration      // current backoff before asking for those again
	retryAt time.Time          // end of the backoff, or zero if the peer lacks nothing
}

// Seek sets the blobs to fetch, most wanted first. Only the first [SoughtMost] count. Each eligible
// peer is asked for them one at a time.
func (r *Replica) Seek(sought []Sought) {
	b := &r.blobs
	b.sought = sought[:min(len(sought), SoughtMost)]
	b.missingPieces = make(map[record.ID]int, len(b.sought))
	for _, s := range b.sought {
		b.missingPieces[s.ID] = s.Pieces
	}
	for id := range b.partial {
		if _, wanted := b.missingPieces[id]; !wanted {
			delete(b.partial, id)
		}
	}
	r.restartSeeking()
}

func (r *Replica) restartSeeking() {
	for _, s := range r.sessions {
		s.fetching.next = 0
		s.fetching.left = nil
	}
}

// Kept reports that the driver has finished with one blob from [Output.Blobs].
func (r *Replica) Kept() { r.blobs.unkept-- }

// exchangesBlobs reports whether the session is live and both devices are authorized.
func (r *Replica) exchangesBlobs(s *session) bool {
	return s.stage == stageLive && r.joined && r.isAuthorized(s.device) && r.isAuthorized(r.cfg.Device)
}

// askForBlobs sends a request to each eligible peer that has none outstanding.
func (r *Replica) askForBlobs(now time.Time) {
	if len(r.blobs.missingPieces) == 0 || r.blobs.unkept >= maxUnkept {
		return
	}
	sent := map[record.ID]bool{} // blobs with a recent outstanding request
	for _, s := range r.sessions {
		if f := &s.fetching; f.asked != nil && !due(f.late, now, pieceTimeout) {
			sent[f.asked[0]] = true
		}
	}
	for _, id := range r.sessionIDs() {
		s := r.sessions[id]
		f := &s.fetching
		if f.asked != nil || !r.exchangesBlobs(s) {
			continue
		}
		later := func(id record.ID) bool { return sent[id] || (f.slow && r.mayGetNearby(now, id)) }
		f.choose(&r.blobs, later)
		if f.asked != nil {
			f.late = now.Add(pieceTimeout)
			sent[f.asked[0]] = true
			r.send(s, wire.Want{Blobs: f.asked, At: f.at})
		}
	}
}

// choose picks the blobs for the next request: one at first, and more while the peer keeps having
// none of them. An incomplete blob is requested alone.
func (f *blobTransfer) choose(b *blobs, later func(record.ID) bool) {
	f.window = max(f.window, 1)
	f.at = 0
	var left []record.ID
	take := func(id record.ID) (more bool) {
		_, lacking := b.missingPieces[id]
		begun := len(b.partial[id])
		switch {
		case !lacking || f.without[id] || slices.Contains(f.asked, id):
			return true
		case later(id), begun > 0 && f.asked != nil:
			left = append(left, id)
			return true
		}
		f.asked = append(f.asked, id)
		f.at = uint64(begun / blob.PieceLen)
		return begun == 0 && len(f.asked) < f.window
	}
	for i, id := range f.left {
		if !take(id) {
			f.left = append(left, f.left[i+1:]...)
			return
		}
	}
	for f.next < len(b.sought) {
		f.next++
		if !take(b.sought[f.next-1].ID) {
			break
		}
	}
	f.left = left
}

// handlePiece handles the response to a blob request.
func (r *Replica) handlePiece(now time.Time, s *session, m wire.Piece) error {
	f := &s.fetching
	asked := f.asked
	f.asked = nil
	f.late = time.Time{}
	if m.None() {
		f.noteMissing(now, asked)
		f.window = min(8*f.window, wire.MaxWant)
		return nil
	}
	i := slices.Index(asked, m.Blob)
	if i < 0 || m.At != f.at {
		return errors.New("peer sends a piece that nobody asked for")
	}
	f.noteMissing(now, asked[:i])
	f.left = append(slices.Clone(asked[i:]), f.left...) // this blob may have more pieces
	f.window = 1
	f.pause = 0
	r.takePiece(m)
	return nil
}

// noteMissing records blobs that the peer does not have, and starts the backoff.
func (f *blobTransfer) noteMissing(now time.Time, ids []record.ID) {
	if len(ids) > 0 && f.without == nil {
		f.without = map[record.ID]bool{}
		f.pause = min(max(2*f.pause, firstBlobPause), maxBlobPause)
		f.retryAt = now.Add(f.pause)
	}
	for _, id := range ids {
		f.without[id] = true
	}
}

// takePiece appends a piece to its blob, unless the blob is no longer wanted or another peer
// delivered the piece first.
func (r *Replica) takePiece(m wire.Piece) {
	b := &r.blobs
	most, lacking := b.missingPieces[m.Blob]
	if !lacking || int(m.At)*blob.PieceLen != len(b.partial[m.Blob]) {
		return
	}
	came := Blob{ID: m.Blob}
	if len(m.Of) <= most {
		came.Bytes = append(b.partial[m.Blob], m.Bytes...)
		if int(m.At) < len(m.Of)-1 {
			r.keepPartial(came)
			return
		}
	}
	delete(b.partial, m.Blob)
	delete(b.missingPieces, m.Blob)
	b.unkept++
	r.out.Blobs = append(r.out.Blobs, came)
}

// keepPartial stores an incomplete blob. If there are too many, one is discarded and fetched again
// later.
func (r *Replica) keepPartial(part Blob) {
	b := &r.blobs
	if b.partial == nil {
		b.partial = map[record.ID][]byte{}
	}
	if _, known := b.partial[part.ID]; !known && len(b.partial) == maxPartialBlobs {
		ids := make([]record.ID, 0, maxPartialBlobs)
		for id := range b.partial {
			ids = append(ids, id)
		}
		delete(b.partial, slices.MinFunc(ids, record.ID.Compare))
		r.restartSeeking()
	}
	b.partial[part.ID] = part.Bytes
}

// handleWant queues a peer's blob request. An unauthorized device gets an empty response.
func (r *Replica) handleWant(s *session, m wire.Want) {
	if !r.exchangesBlobs(s) {
		m = wire.Want{} // still answered, so that requests do not pile up
	}
	s.fetching.request = &m
	r.out.Ready = append(r.out.Ready, s.id)
}

// Wanted returns and clears the pending blob request of a session's peer. The driver, which has the
// data, responds with a [wire.Piece]. It calls Wanted only when [Replica.Next] has no message, so
// that records never wait for blobs.
func (r *Replica) Wanted(id SessionID) (m wire.Want, ok bool) {
	s, ok := r.sessions[id]
	if !ok || s.stage != stageLive || s.fetching.request == nil {
		return m, false
	}
	m = *s.fetching.request
	s.fetching.request = nil
	return m, true
}

// seekAgain ends expired backoffs, so that those peers are asked again.
func (r *Replica) seekAgain(now time.Time) {
	for _, s := range r.sessions {
		if f := &s.fetching; !f.retryAt.IsZero() && due(f.retryAt, now, maxBlobPause) {
			f.without = nil
			f.retryAt = time.Time{}
			f.window = 1
			f.next = 0
			f.left = nil
		}
	}
}

// nextSeek returns when the next backoff or piece timeout expires, or zero if none is pending.
func (r *Replica) nextSeek(now time.Time) (next time.Time) {
	if len(r.blobs.missingPieces) == 0 {
		return next
	}
	for _, s := range r.sessions {
		for _, at := range []time.Time{s.fetching.retryAt, s.fetching.late} {
			if at.After(now) && (next.IsZero() || at.Before(next)) {
				next = at
			}
		}
	}
	return next
}
