package live_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/live"
)

// A world is some devices that share one draft. They have real histories and libraries, and one simulated clock.
type world struct {
	t       testing.TB
	mu      sync.Mutex // held by the event loop of any device
	now     time.Time
	devices []*device
	doc     record.ID
	maxLen  int
	linked  bool // whether the devices exchange previews
}

// A device implements [live.Host].
type device struct {
	w        *world
	no       int
	key      *record.Private
	history  *history.History
	library  *document.Library
	records  []*record.Record
	signedAt []time.Time // when it signed each of its edits
	stored   map[string][]byte
	hub      *live.Hub

	refusal  error    // what Permit returns
	failure  error    // what Sign returns
	attested bool     // what Attested returns
	received [][]byte // the previews that peers sent to it
}

func newWorld(t testing.TB, devices int, text string) *world {
	return newLimitedWorld(t, devices, text, 300_000)
}

func newLimitedWorld(t testing.TB, devices int, text string, maxLen int) *world {
	w := &world{t: t, now: time.Unix(1_800_000_000, 0), maxLen: maxLen}
	schema := document.Schema{Name: "draft", Lasts: true, Fields: []document.Field{
		{Name: "text", Type: document.Text, MaxLen: maxLen, Write: document.ByAnyone},
	}}
	var keys []*record.Private
	for i := range devices {
		keys = append(keys, record.NewPrivate([32]byte{byte(i), 7}))
	}
	founding, err := record.New(record.Header{Seq: 1, Depth: 1, Kind: "coop/found"}, nil, keys[0])
	check(t, err)
	for i, key := range keys {
		d := &device{w: w, no: i, key: key, history: history.New(admit(keys)), stored: map[string][]byte{}}
		body := func(ref history.Ref) ([]byte, bool) { return d.records[ref].Body, true }
		d.library = document.NewLibrary(d.history, body, []document.Schema{schema})
		d.hub = live.NewHub(d)
		d.add(founding)
		w.devices = append(w.devices, d)
	}
	create := document.Create{Schema: schema.Name, Ops: document.Diff("text", "", text)}
	w.doc = w.devices[0].write(document.KindCreateText, create.Encode())
	w.sync()
	return w
}

// admit returns rules under which the founding record introduces all keys.
func admit(keys []*record.Private) history.Rules {
	introduces := func(r *record.Record) (all []history.Introduction) {
		for i, key := range keys {
			if r.Kind == "coop/found" {
				all = append(all, history.Introduction{Member: record.ID{byte(i + 1)}, Device: key.Public()})
			}
		}
		return all
	}
	return history.Rules{Introduces: introduces, Content: document.Erasable}
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func checkRefused(t testing.TB, err error, code string) {
	t.Helper()
	if !reason.Is(err, code) {
		t.Fatalf("the error is %v, want %s", err, code)
	}
}

func (d *device) add(r *record.Record) {
	ref, fresh, err := d.history.Admit(r)
	check(d.w.t, err)
	if !fresh {
		return
	}
	d.records = append(d.records, r)
	if r.Kind != "coop/found" {
		_, err = d.library.Add(ref)
		check(d.w.t, err)
	}
}

func (d *device) write(kind string, body []byte) record.ID {
	header := record.Header{Coop: d.records[0].ID, Seq: 1, Kind: kind}
	if tips := d.history.TipsOf(d.Device()); len(tips) > 0 {
		header.Seq = d.history.At(tips[0]).Seq + 1
		header.Prev = d.history.ID(tips[0])
	}
	for _, ref := range d.history.Heads() {
		head := d.history.At(ref)
		header.Depth = max(header.Depth, head.Depth+1)
		if head.ID != header.Prev {
			header.Parents = append(header.Parents, head.ID)
		}
	}
	header.Parents = record.SortIDs(header.Parents)
	r, err := record.New(header, body, d.key)
	check(d.w.t, err)
	d.add(r)
	return r.ID
}

// pass runs f in one pass of the device's event loop.
func (d *device) pass(f func()) {
	d.w.mu.Lock()
	defer d.w.mu.Unlock()
	f()
	d.hub.SignDue()
	d.hub.Tick(len(d.records))
	for _, r := range d.hub.TakeReceipts() {
		d.stored[r.Name] = r.Value
	}
}

// kill loses all that the device has not stored.
func (d *device) kill() { d.hub = live.NewHub(d) }

func (d *device) pull(from *device) {
	d.pass(func() {
		for _, r := range from.records {
			d.add(r)
		}
	})
}

// sync gives every device all records.
func (w *world) sync() {
	for _, d := range w.devices[1:] {
		w.devices[0].pull(d)
	}
	for _, d := range w.devices[1:] {
		d.pull(w.devices[0])
	}
}

// wait lets time pass on all devices.
func (w *world) wait(d time.Duration) {
	const step = 100 * time.Millisecond
	for ; d > 0; d -= step {
		w.devices[0].pass(func() { w.now = w.now.Add(min(d, step)) })
		for _, other := range w.devices[1:] {
			other.pass(func() {})
		}
	}
}

// merged returns the signed text as editors show it.
func (d *device) merged() string {
	v, _ := d.library.Value(d.w.doc)
	return v.Text("text")
}

// read returns the signed text as readers see it.
func (d *device) read() string {
	passages, err := d.library.Passages(d.w.doc, nil, "text")
	check(d.w.t, err)
	return document.Flat(passages)
}

func (d *device) Run(_ context.Context, _ bool, f func() error) (err error) {
	d.pass(func() { err = f() })
	return err
}

func (d *device) Now() time.Time                          { return d.w.now }
func (d *device) Device() record.Key                      { return d.key.Public() }
func (d *device) Library() *document.Library              { return d.library }
func (d *device) Permit(record.ID) error                  { return d.refusal }
func (d *device) Stored(name string) ([]byte, error)      { return d.stored[name], nil }
func (d *device) Attested(record.ID, []record.ID) bool    { return d.attested }
func (d *device) Status(record.ID, record.ID) live.Status { return live.Status{} }
func (d *device) Signer(ref history.Ref) record.Key       { return d.history.At(ref).Device }

func (d *device) Describe(record.ID) (live.Kind, error) {
	return live.Kind{MaxLen: d.w.maxLen, Draft: true}, nil
}

func (d *device) Sign(_ live.Kind, e document.Edit) (last record.ID, err error) {
	if d.failure != nil {
		return last, d.failure
	}
	if err := d.library.CheckEdit(d.Device(), record.ID{}, e); err != nil {
		return last, err
	}
	for _, part := range e.Parts() {
		last = d.write(document.KindEditText, part.Encode())
		d.signedAt = append(d.signedAt, d.w.now)
	}
	return last, nil
}

func (d *device) Person(key record.Key) live.Person {
	no := slices.IndexFunc(d.w.devices, func(other *device) bool { return other.Device() == key })
	return live.Person{ID: record.ID{byte(no + 1)}, Name: []string{"Ana", "Bo", "Chiara", "Dan"}[no]}
}

func (d *device) Peers() (all []live.Peer) {
	for _, other := range d.w.devices {
		if other != d && d.w.linked {
			all = append(all, live.Peer{Session: uint64(other.no), Device: other.Device()})
		}
	}
	return all
}

func (d *device) Call(ctx context.Context, to live.Peer, preview []byte) ([]byte, error) {
	peer := d.w.devices[to.Session]
	peer.pass(func() { peer.received = append(peer.received, preview) })
	return peer.hub.Receive(ctx, uint64(d.no), preview)
}

// A tab is an editor with a caret. It applies the changes that it is told of to a text of its own.
type tab struct {
	*device
	client *live.Client
	text   []rune
	caret  int
	last   live.Update
}

func (d *device) open() *tab {
	b := &tab{device: d, client: live.NewClient()}
	b.client.Watch = true
	u, err := b.client.Open(context.Background(), d.hub, d.w.doc)
	check(d.w.t, err)
	b.text = []rune(b.client.Text())
	b.last = u
	return b
}

// splice types without telling the node yet.
func (b *tab) splice(at, del int, text string) *tab {
	check(b.w.t, b.client.Type(live.Splice{At: at, Del: del, Text: text}))
	b.text = slices.Replace(b.text, at, at+del, []rune(text)...)
	b.caret = at + len([]rune(text))
	return b
}

func (b *tab) show(u live.Update) {
	for _, c := range u.Changes {
		for _, s := range c.Splices {
			b.text = slices.Replace(b.text, s.At, s.At+s.Del, []rune(s.Text)...)
			if s.At < b.caret {
				b.caret += len([]rune(s.Text)) - min(s.Del, b.caret-s.At)
			}
		}
	}
	b.last = u
	if want := b.client.Text(); string(b.text) != want {
		b.w.t.Fatalf("the changes lead to %q, but the client has %q", string(b.text), want)
	}
}

// try exchanges changes with the node, and reconnects if necessary.
func (b *tab) try() error {
	u, err := b.client.Sync(context.Background(), b.hub)
	b.show(u)
	if reason.Is(err, live.Closed) {
		u, err = b.client.Open(context.Background(), b.hub, b.w.doc)
		b.show(u)
	}
	return err
}

func (b *tab) sync() *tab {
	b.w.t.Helper()
	check(b.w.t, b.try())
	return b
}

// reload keeps only what a browser would have stored.
func (b *tab) reload() {
	stored, err := json.Marshal(b.client)
	check(b.w.t, err)
	b.client = new(live.Client)
	check(b.w.t, json.Unmarshal(stored, b.client))
}

func (b *tab) checkText(want string) {
	b.w.t.Helper()
	if got := string(b.sync().text); got != want {
		b.w.t.Fatalf("the editor shows %q, want %q", got, want)
	}
}

// clashes describes the clashes that the tab shows.
func (b *tab) clashes() (all []string) {
	for _, c := range b.sync().last.Clashes {
		var wordings []string
		for _, w := range c.Wordings {
			for _, by := range w.By {
				w.Text += fmt.Sprintf(" (%s)", by.Name)
			}
			wordings = append(wordings, w.Text)
		}
		slices.Sort(wordings)
		all = append(all, wordings...)
	}
	return all
}
