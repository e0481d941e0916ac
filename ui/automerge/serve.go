package automerge

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"net/http"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/ui/api"
	"coop/ui/automerge/engine"
	"coop/ui/web"
)

// tendInterval is how often the bridge looks for changes that have become due for signing.
const tendInterval = 100 * time.Millisecond

// Address tells an app where to find the co-op.
type Address struct {
	Socket string `json:"address"` // the WebSocket URL, which contains the token
	Index  string `json:"index"`   // the URL of the index document
}

// session is the state of one call of [Bridge.Serve].
type session struct {
	listener net.Listener
	token    string
	peerID   string
	coop     record.ID
	me       record.ID     // the user
	tooLarge []byte        // like closed, for the app whose change was the cause
	closed   []byte        // the sync message that marks a document as discarded
	slots    chan struct{} // has an element for each connection

	// The bridge's lock guards the rest.
	joined     int               // the number of connections so far
	signed     map[key]time.Time // when each document's fields were last signed, or that failed
	index      engine.Fields
	keys       map[string]key // the documents of the index, by their IDs
	indexStamp any            // see [stampOf]
}

// Serve accepts apps until ctx ends or the bridge is closed. It calls announce when it is ready, and again if the
// index gets another URL. Before it returns, it signs the edits that have arrived.
func (b *Bridge) Serve(ctx context.Context, announce func(Address)) error {
	select {
	case b.serving <- struct{}{}:
		defer func() { <-b.serving }()
	case <-time.After(time.Second): // in which a session that was just stopped can finish
		return reason.New("automerge/running")
	}
	s := &session{peerID: "coop-" + rand.Text(), slots: make(chan struct{}, maxClients), signed: map[key]time.Time{}}
	if err := b.locked(func() error { return b.begin(s) }); err != nil {
		return err
	}
	defer b.workers.Done()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(b.life, cancel)()
	server := &http.Server{
		Handler:           http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { b.accept(ctx, s, w, r) }),
		ReadHeaderTimeout: 10 * time.Second, IdleTimeout: time.Second,
	}
	b.report(b.locked(b.resume))
	go server.Serve(s.listener)
	for announced := (Address{}); ctx.Err() == nil; {
		at := Address{Socket: fmt.Sprintf("ws://%s/%s", s.listener.Addr(), s.token)}
		b.report(b.locked(func() (err error) {
			at.Index = urlScheme + b.store.documentID(indexKey, s.coop)
			for _, c := range b.copies {
				err = errors.Join(err, b.tend(c))
			}
			return err
		}))
		if at != announced {
			announced = at
			announce(at)
		}
		select {
		case <-ctx.Done():
		case <-time.After(tendInterval):
		}
	}
	server.Close()
	s.listener.Close()     // in case the server had not started
	for range maxClients { // wait for the connections to end
		s.slots <- struct{}{}
	}
	return b.locked(b.finish)
}

// begin makes s the bridge's session.
func (b *Bridge) begin(s *session) error {
	known := b.read(func(pr *api.Presenter) error {
		s.coop = pr.State.People.Coop
		s.me = pr.Me.ID
		return nil
	})
	if err := cmp.Or(b.engine.checkAvailable(), known, b.cfg.Node.KeyLock.Pass()); err != nil {
		return err
	}
	if err := b.openStore(); err != nil {
		return reason.New("automerge/failed", err)
	}
	var err error
	s.closed, err = b.makeNotice(reason.New("automerge/closed"))
	if err == nil {
		s.tooLarge, err = b.makeNotice(reason.New("automerge/closed-large", MaxInputBytes>>20))
	}
	if err == nil {
		s.listener, err = b.store.listen()
	}
	if err != nil {
		b.engine.stop()
		return reason.New("automerge/failed", err)
	}
	s.token = b.store.Token
	b.session = s
	b.workers.Add(1)
	return nil
}

// makeNotice returns the sync message that gives any document the field "closed".
func (b *Bridge) makeNotice(why error) ([]byte, error) {
	r, err := b.engine.call(engine.Request{
		Op: engine.Announce, Fields: engine.Fields{"closed": api.AsError(why).Localized},
	})
	return r.Message, err
}

// listen opens the bridge's usual port, for this user only. If another program has the port, apps may have sent it
// the token, so both change.
func (s *store) listen() (net.Listener, error) {
	if s.Port != 0 && s.Token != "" {
		if l, err := web.Listen(fmt.Sprint("127.0.0.1:", s.Port)); err == nil {
			return l, nil
		}
	}
	l, err := web.Listen("127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	s.Port, s.Token = l.Addr().(*net.TCPAddr).Port, rand.Text()
	if err := s.writeJSON(settingsFile, s.settings); err != nil {
		return nil, errors.Join(err, l.Close())
	}
	return l, nil
}

// resume opens the copies that an earlier session left with unsettled changes.
func (b *Bridge) resume() (all error) {
	for k := range b.store.held {
		_, unsettled, err := b.store.readLog(k)
		if unsettled {
			_, err = b.open(k)
		}
		all = errors.Join(all, err)
	}
	return all
}

// finish ends the session.
func (b *Bridge) finish() (err error) {
	defer func() {
		b.session = nil
		clear(b.copies)
		b.engine.stop()
	}()
	for _, c := range b.copies {
		err = errors.Join(err, b.drain(c))
		b.closeWriter(c)
	}
	return err
}

// dispatch handles an app's sync message for any document.
func (b *Bridge) dispatch(from *client, m message) error {
	s := b.session
	if !belongsTo(m.Document, s.coop) {
		from.send(message{Type: "doc-unavailable", Document: m.Document})
		return nil
	}
	k, err := b.findDocument(from, m.Document)
	if err != nil {
		return err
	}
	if k != "" {
		if !b.store.held[k] && m.hasHeads() { // the copy is lost, and a new one would cover the app's text
			from.sendClosed(m.Document, s.closed)
			return b.discard(k)
		}
		c, err := b.open(k)
		if err != nil {
			return err
		}
		if b.isOpen(c) {
			return b.receive(c, from, m)
		}
	}
	from.sendClosed(m.Document, s.closed)
	return nil
}

// findDocument returns the key for an ID, or "" if that names a copy that has been discarded.
func (b *Bridge) findDocument(from *client, documentID string) (k key, err error) {
	if from.told[documentID] {
		return "", nil
	}
	if b.session.keys[documentID] == "" {
		err = b.read(func(pr *api.Presenter) error { b.indexContent(pr); return nil })
	}
	return b.session.keys[documentID], err
}
