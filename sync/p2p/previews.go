package p2p

import (
	"context"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	bucket "golang.org/x/time/rate"

	"coop/sync/replica"
)

// Previews of unsigned typing travel beside the session (docs/protocol/writing.md).
// Each side opens one stream when it first needs it, and there each of its previews gets one answer.
const (
	previewProtocol   = "/coop/preview/1"
	previewsPerSecond = 40              // that are read from one peer; it has to wait with the others
	previewRetry      = 5 * time.Second // the pause after opening a stream, before another may be opened
)

var errNoPreviews = errors.New("the session carries no previews now")

// Previews answers the previews of welcomed peers, and returns a function that sends one and waits for its answer.
// Neither happens on a slow link. If answer fails, the peer gets an empty answer.
func (n *Net) Previews(
	answer func(from replica.SessionID, preview []byte) ([]byte, error),
) (send func(ctx context.Context, to replica.SessionID, preview []byte) ([]byte, error)) {
	p := &previews{n: n, answer: answer, links: map[*session]*previewLink{}}
	guarded{n.host, n}.SetStreamHandler(previewProtocol, p.serve)
	return p.send
}

type previews struct {
	n      *Net
	answer func(replica.SessionID, []byte) ([]byte, error)
	links  map[*session]*previewLink // guarded by Net.mu
}

// A previewLink carries the previews of one session.
type previewLink struct {
	life    context.Context // ends with the session
	inbound *bucket.Limiter

	mu       sync.Mutex     // held from a preview until its answer
	stream   network.Stream // the outbound one, or nil
	openedAt time.Time
}

// linkOf returns the link of s, or nil if s is nil, over or slow. The caller holds Net.mu.
func (p *previews) linkOf(s *session) *previewLink {
	if s == nil || s.over || s.slow || s.peerFindsSlow() {
		return nil
	}
	if p.links[s] == nil {
		life, end := context.WithCancel(p.n.ctx)
		p.links[s] = &previewLink{life: life, inbound: bucket.NewLimiter(previewsPerSecond, previewsPerSecond)}
		go func() {
			s.await(life.Done())
			end()
			p.n.mu.Lock()
			defer p.n.mu.Unlock()
			delete(p.links, s)
		}()
	}
	return p.links[s]
}

// serve answers the previews on a peer's stream, until the session ends or turns out to be slow.
func (p *previews) serve(stream network.Stream) {
	defer func() { _ = stream.Reset() }()
	p.n.mu.Lock()
	s := p.n.byPeer[stream.Conn().RemotePeer()]
	link := p.linkOf(s)
	p.n.mu.Unlock()
	if link == nil {
		return
	}
	stop := context.AfterFunc(link.life, func() { _ = stream.Reset() })
	defer stop()
	for link.inbound.Wait(link.life) == nil {
		preview, err := readPreview(stream)
		if err != nil || !p.carries(s) {
			return
		}
		answer, err := p.answer(s.id, preview)
		if err != nil {
			answer = nil
		}
		if writePreview(stream, answer) != nil {
			return
		}
	}
}

func (p *previews) carries(s *session) bool {
	p.n.mu.Lock()
	defer p.n.mu.Unlock()
	return p.linkOf(s) != nil
}

func (p *previews) send(ctx context.Context, to replica.SessionID, preview []byte) (answer []byte, err error) {
	p.n.mu.Lock()
	s := p.n.sessions[to]
	link := p.linkOf(s)
	p.n.mu.Unlock()
	if link == nil {
		return nil, errNoPreviews
	}
	link.mu.Lock()
	defer link.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	if link.stream == nil {
		if time.Since(link.openedAt) < previewRetry { // a peer disconnects a node that opens many streams
			return nil, errNoPreviews
		}
		link.openedAt = time.Now()
		stream, err := guarded{p.n.host, p.n}.NewStream(ctx, s.peer, previewProtocol)
		if err != nil {
			return nil, err
		}
		link.stream = stream
		context.AfterFunc(link.life, func() { _ = stream.Reset() })
	}
	stream := link.stream
	stop := context.AfterFunc(ctx, func() { _ = stream.Reset() })
	defer stop()
	err = writePreview(stream, preview)
	if err == nil {
		answer, err = readPreview(stream)
	}
	if err != nil {
		_ = stream.Reset()
		link.stream = nil
	}
	return answer, err
}

// writePreview writes a message behind its length in two bytes, which is also the limit on its size.
func writePreview(w io.Writer, message []byte) error {
	if len(message) > math.MaxUint16 {
		return errors.New("the preview is too long")
	}
	_, err := w.Write(append(binary.BigEndian.AppendUint16(nil, uint16(len(message))), message...))
	return err
}

func readPreview(r io.Reader) ([]byte, error) {
	var length [2]byte
	if _, err := io.ReadFull(r, length[:]); err != nil {
		return nil, err
	}
	message := make([]byte, binary.BigEndian.Uint16(length[:]))
	_, err := io.ReadFull(r, message)
	return message, err
}
