//go:build cgo

package automerge

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/automerge/automerge-go"
	"github.com/coder/websocket"
	"github.com/fxamacker/cbor/v2"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/crosscheck"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/automerge/engine"
	"coop/ui/words"
)

func TestMain(m *testing.M) {
	if len(os.Args) == 2 && os.Args[1] == "engine" {
		check(engine.Main())
		return
	}
	nodetest.RunDir()(m.Run())
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}

// eventually waits until the JSON of what get returns contains all of want.
func eventually(t testing.TB, get func() any, want ...string) {
	t.Helper()
	for end := time.Now().Add(time.Minute); ; time.Sleep(10 * time.Millisecond) {
		got, missing := jsonOf(get()), ""
		for _, part := range want {
			if !strings.Contains(got, part) {
				missing = part
			}
		}
		if missing == "" {
			return
		} else if time.Now().After(end) {
			t.Fatalf("%s is not in %.3000s", missing, got)
		}
	}
}

func jsonOf(v any) string { return string(must(json.Marshal(v))) }

func textIs(text string) string { return `"text":` + jsonOf(text) }

// rig is a node with a bridge. The bridge's clock advances by step whenever it is read.
type rig struct {
	*nodetest.House
	t         testing.TB
	bridge    *Bridge
	at        Address
	now, step atomic.Int64
	realTime  bool
}

func newRig(t testing.TB, h *nodetest.House) *rig {
	r := &rig{House: h, t: t}
	r.step.Store(int64(minRest))
	r.create()
	t.Cleanup(func() { r.bridge.Close() })
	return r
}

func (r *rig) dir() string { return r.DataDir.AutomergeDir() }

func (r *rig) create() {
	now := func() time.Time {
		if r.realTime {
			return time.Now()
		}
		return time.Unix(0, r.now.Add(r.step.Load()))
	}
	r.bridge = New(Config{
		Node: r.Node, Dir: r.dir(), Engine: crosscheck.Run(must(os.Executable()), "engine"), Now: now,
		Log: slog.New(slog.NewTextHandler(r.t.Output(), nil)),
	})
}

func (r *rig) serve() *rig {
	b, ready, failed := r.bridge, make(chan Address, 8), make(chan error, 1)
	go func() { failed <- b.Serve(context.Background(), func(a Address) { ready <- a }) }()
	select {
	case r.at = <-ready:
	case err := <-failed:
		r.t.Fatal(err)
	}
	return r
}

// restart stops the bridge, calls meanwhile, and serves again.
func (r *rig) restart(meanwhile func()) {
	r.bridge.Close()
	meanwhile()
	r.create()
	r.serve()
}

// crash calls last, and then restarts the bridge and the node without letting the bridge finish anything.
func (r *rig) crash(last func(*Bridge)) {
	b := r.bridge
	b.mu.Lock()
	last(b)
	b.engine.stop()
	b.engine.start, b.store.dir = nil, r.t.TempDir()
	clear(b.copies)
	b.mu.Unlock()
	r.restart(func() { r.Close(); r.Reopen() })
}

// hold makes the bridge store the next changes to a copy, but not settle them while its clock stands still.
func (r *rig) hold(k key) {
	r.step.Store(0)
	r.bridge.mu.Lock()
	defer r.bridge.mu.Unlock()
	r.bridge.copies[k].failure = &api.Localized{}
	r.bridge.session.signed[k] = r.bridge.cfg.Now()
}

// awaitUnsettled waits until an app's change has arrived but is not signed.
func (r *rig) awaitUnsettled(k key) {
	r.t.Helper()
	eventually(r.t, func() any { _, unsettled, _ := r.bridge.store.readLog(k); return unsettled }, "true")
}

// filesWith returns the number of the bridge's files whose name or content includes one of texts.
func (r *rig) filesWith(texts ...string) (n int) {
	for _, e := range must(os.ReadDir(r.dir())) {
		b, _ := os.ReadFile(filepath.Join(r.dir(), e.Name()))
		for _, text := range texts {
			n += strings.Count(e.Name()+string(b), text)
		}
	}
	return n
}

func alone(t testing.TB) *nodetest.House {
	return nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
}

func ask[A any](h *nodetest.House, route api.Route[api.IDRequest, A], id record.ID) A {
	return nodetest.Ask(h, func(v *view.View) A {
		return must(route.Answer(api.NewPresenter(v, words.Speaker{Language: words.English}), api.IDRequest{ID: id.String()}))
	})
}

func countEdits(h *nodetest.House, doc record.ID) int {
	return nodetest.Ask(h, func(v *view.View) int { return len(v.Coop.Library().History(doc)) - 1 })
}

func offer(title string) market.AddListing {
	return market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: &title, Text: new("Fresh.")}}
}

// rewrite edits a draft as its page does.
func rewrite(h *nodetest.House, id record.ID, from, to string) {
	d := ask(h, decideapi.DraftRoute, id)
	h.Does(decide.EditText{Draft: id.String(), Base: d.Version, Text: strings.Replace(d.Text, from, to, 1)})
}

// mergedText returns a document's text as editors show it.
func mergedText(h *nodetest.House, id record.ID) string {
	return nodetest.Ask(h, func(v *view.View) string {
		value, _ := v.Coop.Library().Value(id)
		return value.Text("text")
	})
}

func awaitDraft(t testing.TB, h *nodetest.House, id record.ID, text string) {
	t.Helper()
	eventually(t, func() any { return ask(h, decideapi.DraftRoute, id) }, textIs(text))
}

// app is a client in Go with one document.
type app struct {
	rig *rig
	id  string

	mu    sync.Mutex
	doc   *automerge.Doc
	conn  *websocket.Conn // nil while it is offline
	state *automerge.SyncState
}

func (r *rig) openURL(url string) *app {
	a := &app{rig: r, id: strings.TrimPrefix(url, urlScheme), doc: automerge.New()}
	a.connect()
	r.t.Cleanup(a.disconnect)
	a.await(`{"`)
	return a
}

func (r *rig) urlOf(section string, name any) string {
	r.t.Helper()
	index := r.openURL(r.at.Index)
	defer index.disconnect()
	index.await(fmt.Sprint(name))
	return index.fields()[section].(engine.Fields)[fmt.Sprint(name)].(string)
}

func (r *rig) open(section string, name any) *app { return r.openURL(r.urlOf(section, name)) }

func (r *rig) join() *websocket.Conn {
	conn, _, err := websocket.Dial(r.t.Context(), r.at.Socket, nil)
	check(err)
	conn.SetReadLimit(-1)
	check(conn.Write(r.t.Context(), websocket.MessageBinary, message{Type: "join", Sender: "test"}.encode()))
	must(nextMessage(conn))
	return conn
}

func nextMessage(conn *websocket.Conn) (m message, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	_, b, err := conn.Read(ctx)
	if err == nil {
		err = cbor.Unmarshal(b, &m)
	}
	return m, err
}

func (a *app) connect() {
	a.disconnect()
	conn := a.rig.join()
	a.mu.Lock()
	defer a.mu.Unlock()
	a.conn, a.state = conn, automerge.NewSyncState(a.doc)
	a.push()
	go func() {
		for m, err := nextMessage(conn); err == nil && m.isSync(); m, err = nextMessage(conn) {
			if a.mu.Lock(); a.conn == conn {
				must(a.state.ReceiveMessage(m.Data))
				a.push()
			}
			a.mu.Unlock()
		}
	}()
}

func (a *app) disconnect() {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.conn != nil {
		a.conn.CloseNow()
		a.conn = nil
	}
}

func (a *app) push() {
	if m, ok := a.state.GenerateMessage(); ok && a.conn != nil {
		b := message{Type: "sync", Sender: "test", Document: a.id, Data: m.Bytes()}.encode()
		_ = a.conn.Write(context.Background(), websocket.MessageBinary, b) // the bridge may have stopped
	}
}

func (a *app) fields() engine.Fields {
	a.mu.Lock()
	defer a.mu.Unlock()
	return fieldsOf(a.doc)
}

func fieldsOf(doc *automerge.Doc) engine.Fields {
	out := engine.Fields{}
	for name, v := range must(doc.RootMap().Values()) {
		out[name] = v.Interface()
		runtime.KeepAlive(v) // the binding does not keep a text alive while it reads it
	}
	return out
}

func (a *app) await(want ...string) {
	a.rig.t.Helper()
	eventually(a.rig.t, func() any { return a.fields() }, want...)
}

func (a *app) change(edit func()) {
	a.mu.Lock()
	defer a.mu.Unlock()
	edit()
	must(a.doc.Commit(""))
	a.push()
}

func (a *app) set(value any, path ...any) { a.change(func() { check(a.doc.Path(path...).Set(value)) }) }

func (a *app) replace(from, to string) { a.change(func() { replaceIn(a.doc, from, to) }) }

func (a *app) splice(at, del int, typed string) {
	a.change(func() {
		text := must(a.doc.RootMap().Get("text")).Text()
		check(text.Splice(at, del, typed))
		runtime.KeepAlive(text)
	})
}

// replaceIn changes only the characters that differ, as typing does.
func replaceIn(doc *automerge.Doc, from, to string) {
	text := must(doc.RootMap().Get("text")).Text()
	was := must(text.Get())
	at, old, typed := utf8.RuneCountInString(was[:strings.Index(was, from)]), []rune(from), []rune(to)
	for len(old) > 0 && len(typed) > 0 && old[0] == typed[0] {
		at, old, typed = at+1, old[1:], typed[1:]
	}
	check(text.Splice(at, len(old), string(typed)))
	runtime.KeepAlive(text)
}
