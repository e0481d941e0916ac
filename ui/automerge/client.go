package automerge

import (
	"bytes"
	"context"
	"crypto/subtle"
	"io"
	"net/http"
	"net/url"
	"slices"
	"sync/atomic"
	"time"

	"github.com/coder/websocket"

	"coop/crdt/reason"
	"coop/ui/api"
	"coop/ui/automerge/engine"
)

// Limits on apps. One that does not read its messages is disconnected.
const (
	maxClients     = 16
	maxQueued      = 1 << 15 // messages that wait to be sent to one
	maxQueuedBytes = 2 * maxCopyBytes
	maxErrorWait   = 5 * time.Second // for sending the last message
)

// client is the connection of one app.
type client struct {
	conn          *websocket.Conn
	hangUp        func()
	number        int
	ownID, peerID string
	queue         chan []byte
	queuedBytes   atomic.Int64
	told          map[string]bool // the documents that it knows to be discarded
}

// checkAccess refuses requests without the token, and those of websites even with it.
func (s *session) checkAccess(r *http.Request) error {
	origin := r.Header.Get("Origin")
	if !isLocal("http://"+r.Host) || (origin != "" && !isLocal(origin)) {
		return reason.New("automerge/foreign")
	}
	if subtle.ConstantTimeCompare([]byte(r.URL.Path), []byte("/"+s.token)) != 1 {
		return reason.New("automerge/token")
	}
	return nil
}

func isLocal(address string) bool {
	u, err := url.Parse(address)
	return err == nil && slices.Contains([]string{"127.0.0.1", "::1", "localhost"}, u.Hostname())
}

// explain words an error for an app's developer.
func explain(err error) string {
	e := api.AsError(err)
	if e.Hint == "" {
		return e.Text
	}
	return e.Text + ": " + e.Hint
}

// accept serves one app until it leaves, sends something wrong, or ctx ends.
func (b *Bridge) accept(ctx context.Context, s *session, w http.ResponseWriter, r *http.Request) {
	if err := s.checkAccess(r); err != nil {
		http.Error(w, explain(err), http.StatusForbidden)
		return
	}
	select {
	case s.slots <- struct{}{}:
		defer func() { <-s.slots }()
	default:
		http.Error(w, explain(reason.New("automerge/many-apps", maxClients)), http.StatusServiceUnavailable)
		return
	}
	conn, err := websocket.Accept(w, r, &websocket.AcceptOptions{InsecureSkipVerify: true}) // the origin is checked
	if err != nil {
		return
	}
	defer conn.CloseNow()
	conn.SetReadLimit(-1) // converse has a limit, and explains it
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	c := &client{
		conn: conn, hangUp: cancel, ownID: s.peerID, queue: make(chan []byte, maxQueued), told: map[string]bool{},
	}
	go c.writeQueued(ctx)
	err = b.converse(ctx, c)
	b.report(b.locked(func() error { b.leave(c); return nil }))
	if err != nil {
		b.cfg.Log.Warn("an Automerge app was disconnected", "error", explain(err))
		defer time.AfterFunc(maxErrorWait, cancel).Stop()
		_ = conn.Write(ctx, websocket.MessageBinary, c.encode(message{Type: "error", Error: explain(err)}))
		conn.Close(websocket.StatusPolicyViolation, api.AsError(err).Code)
	}
}

// converse handles an app's messages. It returns nil when the connection ends.
func (b *Bridge) converse(ctx context.Context, c *client) error {
	for {
		data, rest, ok := c.read(ctx)
		if !ok {
			return nil
		}
		m, err := parseMessage(data, c.peerID == "")
		switch {
		case len(data) > MaxInputBytes && c.peerID != "":
			id := documentOf(io.MultiReader(bytes.NewReader(data), io.LimitReader(rest, maxSkippedBytes)))
			err = b.locked(func() error { return b.refuseCopy(c, id, err) })
		case err != nil:
		case c.peerID == "":
			err = b.locked(func() error { b.session.joined++; c.number = b.session.joined; return nil })
			c.peerID = m.Sender
			c.send(message{Type: "peer", Selected: protocolVersion, Metadata: &metadata{Ephemeral: true}})
		case m.isSync():
			err = b.locked(func() error { return b.dispatch(c, m) })
		}
		if err != nil {
			return err
		}
	}
}

func (b *Bridge) leave(gone *client) {
	for _, c := range b.copies {
		if c.clients[gone] {
			delete(c.clients, gone)
			b.engine.release(engine.Request{Op: engine.Leave, Doc: c.id, Peer: gone.number})
		}
	}
}

// read returns the next message, cut off just above the limit, and the rest of it.
func (c *client) read(ctx context.Context) (data []byte, rest io.Reader, ok bool) {
	_, rest, err := c.conn.Reader(ctx)
	if err == nil {
		data, err = io.ReadAll(io.LimitReader(rest, MaxInputBytes+1))
	}
	return data, rest, err == nil
}

func (c *client) encode(m message) []byte {
	m.Sender, m.Target = c.ownID, c.peerID
	return m.encode()
}

// send queues a message without waiting. Calls must not overlap.
func (c *client) send(m message) {
	if b := c.encode(m); c.queuedBytes.Add(int64(len(b))) > maxQueuedBytes || len(c.queue) == cap(c.queue) {
		c.hangUp()
	} else {
		c.queue <- b
	}
}

// sendSync queues a sync message, unless it is empty.
func (c *client) sendSync(documentID string, data []byte) {
	if len(data) > 0 {
		c.send(message{Type: "sync", Document: documentID, Data: data})
	}
}

// sendClosed sends a message that marks a document as discarded. It does so once, because the app answers each one.
func (c *client) sendClosed(documentID string, notice []byte) {
	if len(c.told) >= maxQueued {
		c.hangUp()
	} else if !c.told[documentID] {
		c.told[documentID] = true
		c.sendSync(documentID, notice)
	}
}

func (c *client) writeQueued(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case b := <-c.queue:
			_ = c.conn.Write(ctx, websocket.MessageBinary, b) // a failure ends the connection
			c.queuedBytes.Add(-int64(len(b)))
		}
	}
}
