package live

import (
	"context"
	"crypto/rand"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
)

const (
	maxIdle = time.Minute // after which a writer that makes no call is closed

	minClientLen, maxClientLen = 8, 64 // bytes in the name of a client

	maxQueued = 4096 // changes that may wait for a writer before it is closed
)

// A Hub holds the sessions of a node. The methods that take a context are safe for concurrent use, and must not be
// called in the host's event loop. Those in loop.go are for that loop only.
//
// The caller must check that the user may see a document before it opens one.
type Hub struct {
	host Host

	// The event loop owns the rest.
	sessions map[record.ID]*session
	writers  map[string]*writer
	unstored map[string]int // the receipts of the current batch: the last signed push, by name
	records  int            // the number of records that the host had at the last pass
	surveyed time.Time      // when statuses and peers were last read
	peers    []Peer
	previews uint64 // the number of the last preview that was sent
}

// NewHub returns a hub without sessions.
func NewHub(host Host) *Hub {
	return &Hub{
		host: host, sessions: map[record.ID]*session{}, writers: map[string]*writer{}, unstored: map[string]int{},
	}
}

// A writer is one client's connection to a session.
type writer struct {
	id, client string
	session    *session
	watches    bool // whether it is a person's editor, which shows previews and the status
	called     time.Time

	changes []Change      // those that it has not fetched yet
	hasNews bool          // whether its next update differs from the last
	wake    chan struct{} // signalled when hasNews is set, or the writer is closed
}

func (w *writer) notify() {
	w.hasNews = true
	select {
	case w.wake <- struct{}{}:
	default:
	}
}

// Open connects a client to a document, and returns the name of its writer and the first update. It closes the client's
// earlier writer, so that a delayed push of that one has no effect.
//
// A client that was connected before passes what it has kept. Open signs the pushes among it that the node lacks, so
// all of them are then confirmed, and the update's changes start from the text after the last step. After an error,
// none was applied.
func (h *Hub) Open(ctx context.Context, doc record.ID, client string, kept *Kept) (string, Update, error) {
	return h.open(ctx, doc, client, kept, true)
}

func (h *Hub) open(
	ctx context.Context, doc record.ID, client string, kept *Kept, watches bool,
) (id string, first Update, err error) {
	if len(client) < minClientLen || len(client) > maxClientLen {
		return "", first, reason.New("writing/bad-splice")
	}
	if kept != nil && watches {
		if err := kept.checkSize(); err != nil {
			return "", first, err
		}
	}
	err = h.host.Run(ctx, kept.hasPushes(), func() error {
		s, err := h.sessionOf(doc)
		if err != nil {
			return err
		}
		w := &writer{id: rand.Text(), client: client, session: s, watches: watches, wake: make(chan struct{}, 1)}
		if err := s.admit(w, kept); err != nil {
			return err
		}
		h.surveyed = time.Time{} // find the peers to greet
		id = w.id
		first = s.update(w)
		first.Text = new(string(s.text))
		return nil
	})
	return id, first, err
}

// Applied returns the number of a client's last push that the node has, or 0. The client's later typing is in no text.
func (h *Hub) Applied(ctx context.Context, doc record.ID, client string) (seq int, err error) {
	err = h.host.Run(ctx, false, func() (err error) {
		seq, err = h.lastApplied(doc, client)
		return err
	})
	return seq, err
}

// sessionOf returns the session of a document, and starts one if there is none. [Hub.Tick] ends it again.
func (h *Hub) sessionOf(doc record.ID) (*session, error) {
	if s, ok := h.sessions[doc]; ok {
		return s, s.catchUp()
	}
	s, err := newSession(h, doc)
	if err == nil {
		h.sessions[doc] = s
	}
	return s, err
}

// with calls f in the event loop with an open writer.
func (h *Hub) with(ctx context.Context, id string, writes bool, f func(*writer) error) error {
	return h.host.Run(ctx, writes, func() error {
		w, ok := h.writers[id]
		if !ok {
			return reason.New(Closed)
		}
		w.called = h.host.Now()
		return f(w)
	})
}

// Push applies a writer's typing, which its next update confirms. Repeating a push has no effect. A push that is
// refused with a reason was not applied.
func (h *Hub) Push(ctx context.Context, id string, p Push) error {
	return h.with(ctx, id, p.Seq != 0, func(w *writer) error { return w.session.push(w, p) })
}

// Poll returns a writer's next update, even if nothing has changed.
func (h *Hub) Poll(ctx context.Context, id string) (u Update, err error) {
	err = h.with(ctx, id, false, func(w *writer) error {
		u = w.session.update(w)
		return nil
	})
	return u, err
}

// Wait returns when a writer's next update has changes. It keeps the writer open meanwhile.
func (h *Hub) Wait(ctx context.Context, id string) error {
	for {
		var wake chan struct{}
		err := h.with(ctx, id, false, func(w *writer) error {
			if !w.hasNews {
				wake = w.wake
			}
			return nil
		})
		if err != nil || wake == nil {
			return err
		}
		select {
		case <-wake:
		case <-time.After(maxIdle / 3):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// Next is [Hub.Wait] followed by [Hub.Poll].
func (h *Hub) Next(ctx context.Context, id string) (Update, error) {
	if err := h.Wait(ctx, id); err != nil {
		return Update{}, err
	}
	return h.Poll(ctx, id)
}

// Close disconnects a writer. If it was a document's last, the typing is signed without the usual delay.
func (h *Hub) Close(id string) {
	_ = h.with(context.Background(), id, false, func(w *writer) error { // a writer that is closed already is fine
		w.session.remove(w)
		return nil
	})
}

// Flush signs the typing in a document, and returns its latest version once that is durable.
func (h *Hub) Flush(ctx context.Context, doc record.ID) (version []record.ID, err error) {
	err = h.host.Run(ctx, true, func() error {
		s, err := h.sessionOf(doc)
		if err == nil {
			err = s.flush()
		}
		version = h.host.Library().Version(doc)
		return err
	})
	return version, err
}
