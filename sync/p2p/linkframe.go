package p2p

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"sync"
	"time"

	"coop/crdt/record"
	"coop/sync/wire"
)

// A session also has link frames, which the replica never sees. Each is a kind, a length of two bytes and a payload.
// The frames of package wire start with a zero byte.
const (
	frameReport   = 1 + iota // a [report]
	frameOffer               // the id of a blob that the sender now has
	framePart                // a part of the frame of a [wire.Piece]
	frameLastPart            // its last part
	framePartRead            // acknowledges the oldest unacknowledged part
)

// What is written to a socket cannot be overtaken, and a piece takes a minute on a radio link. So it is written in
// parts, of which only enough are under way to keep the link full.
const (
	minPartBytes   = 1 << 10
	maxPartBytes   = 32 << 10
	partsPerWindow = 3
	maxQueueDelay  = time.Second // that a window larger than the smallest may add to the round trip

	maxQueuedOffers = 64
	maxUnreadParts  = 1024 // acknowledgements that may wait for the writer
)

var errLinkFrame = errors.New("malformed or unexpected link frame")

// frameQueue holds the link frames that a session has yet to write. It is safe for concurrent use.
type frameQueue struct {
	ready chan struct{} // signals the writer

	mu        sync.Mutex
	report    []byte
	offers    []record.ID
	partsRead int           // number of the peer's parts to acknowledge
	piece     []byte        // the rest of the frame that is being sent in parts
	sent      []sentPart    // unacknowledged parts, oldest first
	inFlight  int           // their total size
	window    int           // the limit for inFlight
	fastest   time.Duration // the shortest time in which a part was acknowledged
}

type sentPart struct {
	at             time.Time
	size, inFlight int // the latter includes this part
}

// change runs f under the lock, and wakes the writer.
func (q *frameQueue) change(f func()) {
	q.mu.Lock()
	defer q.mu.Unlock()
	f()
	wake(q.ready)
}

func (q *frameQueue) queueReport(b []byte) { q.change(func() { q.report = b }) }

func (q *frameQueue) queueOffer(blob record.ID) {
	q.change(func() { q.offers = append(q.offers[max(0, len(q.offers)+1-maxQueuedOffers):], blob) })
}

// queuePiece reports false if the peer has asked for this piece before it had the last one.
func (q *frameQueue) queuePiece(frame []byte) (ok bool) {
	q.change(func() {
		if ok = len(q.piece) == 0; ok {
			q.piece = frame
		}
	})
	return ok
}

// queuePartRead reports false if the peer sends parts without reading the acknowledgements.
func (q *frameQueue) queuePartRead() (ok bool) {
	q.change(func() { q.partsRead++; ok = q.partsRead <= maxUnreadParts })
	return ok
}

// acknowledge fits the window to the rate at which the oldest part and those before it arrived. It reports false if no
// part was under way.
func (q *frameQueue) acknowledge(now time.Time) (ok bool) {
	q.change(func() {
		if ok = len(q.sent) > 0; !ok {
			return
		}
		part := q.sent[0]
		q.sent, q.inFlight = q.sent[1:], q.inFlight-part.size
		took := max(now.Sub(part.at), time.Millisecond)
		if q.fastest == 0 || took < q.fastest {
			q.fastest = took
		}
		target := q.fastest + maxQueueDelay
		fits := int(float64(part.inFlight) * float64(target) / float64(took))
		if took < q.fastest+maxQueueDelay/3 { // the link is far from full
			fits = max(fits, 3*part.inFlight)
		}
		if took > target || fits > q.window {
			q.window = min(fits, wire.MaxFrameLen)
		}
	})
	return ok
}

// take returns the encoded frames that may be written now.
func (q *frameQueue) take(now time.Time) (b []byte) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.report != nil {
		b = appendLinkFrame(b, frameReport, q.report)
	}
	for _, id := range q.offers {
		b = appendLinkFrame(b, frameOffer, id[:])
	}
	for range q.partsRead {
		b = appendLinkFrame(b, framePartRead, nil)
	}
	q.report = nil
	q.offers = nil
	q.partsRead = 0
	window := max(q.window, partsPerWindow*minPartBytes)
	size := min(len(q.piece), window/partsPerWindow, maxPartBytes)
	if size == 0 || q.inFlight+size > window {
		return b
	}
	q.inFlight += size
	q.sent = append(q.sent, sentPart{now, size, q.inFlight})
	if size == len(q.piece) {
		b, q.piece = appendLinkFrame(b, frameLastPart, q.piece), nil
		return b
	}
	b, q.piece = appendLinkFrame(b, framePart, q.piece[:size]), q.piece[size:]
	wake(q.ready) // one part for each write, because Noise delivers a write only as a whole
	return b
}

func appendLinkFrame(b []byte, kind byte, payload []byte) []byte {
	return append(binary.BigEndian.AppendUint16(append(b, kind), uint16(len(payload))), payload...)
}

// writeLinkFrames writes the link frames that are due.
func (n *Net) writeLinkFrames(s *session) error {
	b := s.frames.take(time.Now())
	if b == nil {
		return nil
	}
	if err := s.extendWriteDeadline(); err != nil {
		return err
	}
	sent, err := s.stream.Write(b)
	n.Sent.Add(int64(sent))
	return err
}

// sendsInParts reports whether a message would hold up others for long.
func (s *session) sendsInParts(m wire.Message) bool {
	piece, ok := m.(wire.Piece)
	if !ok || len(piece.Bytes) <= minPartBytes {
		return false
	}
	c := s.stream.Conn()
	if d := distance(c); d > 0 {
		return isSlow(d, c.RemoteMultiaddr())
	}
	return roundTrip(c) >= farDistance
}

func (s *session) writeInParts(codec *wire.Codec, m wire.Message) error {
	var frame bytes.Buffer
	if _, err := codec.WriteFrame(&frame, m); err != nil || s.frames.queuePiece(frame.Bytes()) {
		return err
	}
	return wire.ErrUnexpected
}

// frameReader separates the link frames of a stream from the others.
type frameReader struct {
	in       io.Reader
	queue    *frameQueue
	allowed  func() bool // whether the peer may send link frames now
	onReport func(report)
	onOffer  func(record.ID)
	parts    []byte
}

func (n *Net) newFrameReader(s *session, in io.Reader) *frameReader {
	return &frameReader{
		in: in, queue: &s.frames,
		allowed: func() bool {
			n.mu.Lock()
			defer n.mu.Unlock()
			return s.live && (s.allowed || s.over) // a frame may cross this node's bye
		},
		onReport: func(r report) {
			n.mu.Lock()
			defer n.mu.Unlock()
			s.heard = &r
			wake(n.siteChanged)
		},
		onOffer: func(blob record.ID) {
			if h, ok := n.cfg.Handler.(carrierHandler); ok {
				h.Offered(s.id, blob)
			}
		},
	}
}

// read handles link frames until it has a message. Its arguments are as for [wire.Codec.ReadFrame].
func (r *frameReader) read(codec *wire.Codec, expects func() wire.Expected) (wire.Message, error) {
	for {
		var head [3]byte
		if _, err := io.ReadFull(r.in, head[:]); err != nil {
			return nil, err
		}
		if head[0] == 0 || !r.allowed() { // the codec rejects a link frame for its length
			return codec.ReadFrame(io.MultiReader(bytes.NewReader(head[:]), r.in), expects)
		}
		payload := make([]byte, binary.BigEndian.Uint16(head[1:]))
		if _, err := io.ReadFull(r.in, payload); err != nil {
			return nil, err
		}
		if !r.handle(head[0], payload) {
			return nil, errLinkFrame
		}
		if head[0] != frameLastPart {
			continue
		}
		whole := bytes.NewReader(r.parts)
		r.parts = nil
		m, err := codec.Share().ReadFrame(whole, func() wire.Expected { return expects() & wire.Expect(wire.Piece{}) })
		if err == nil && whole.Len() > 0 {
			return nil, errLinkFrame
		}
		return m, err
	}
}

// handle acts on a link frame, and reports whether it is valid.
func (r *frameReader) handle(kind byte, payload []byte) (ok bool) {
	switch kind {
	case frameReport:
		var heard report
		if ok = record.Unmarshal(payload, &heard) == nil && heard.withinLimits(); ok {
			r.onReport(heard)
		}
	case frameOffer:
		if ok = len(payload) == len(record.ID{}); ok {
			r.onOffer(record.ID(payload))
		}
	case framePart, frameLastPart:
		r.parts = append(r.parts, payload...)
		ok = len(payload) > 0 && len(r.parts) <= wire.MaxFrameLen && r.queue.queuePartRead()
	case framePartRead:
		ok = len(payload) == 0 && r.queue.acknowledge(time.Now())
	}
	return ok
}
