// Package oracle asks Automerge what documents say, and compares that with what this node shows: by PROTOCOL.md 10.4 it
// is the same. Automerge ends the process in which it meets what it does not expect. So another process runs it, which
// has little priority, time and memory, and whose end hurts nobody.
package oracle

import (
	"context"
	"encoding/json"
	"io"
	"log/slog"
	"slices"
	"sync"
	"time"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/store"
)

const (
	// timeMost is how long a document may take to be built. The largest take seconds.
	timeMost = 2 * time.Minute

	// lookEvery is how often documents that changed are compared. Whether it is time again is asked every dueEvery: a
	// computer may sleep. The first time is a while after the start, when others have been given what they lack.
	lookEvery = 24 * time.Hour
	dueEvery  = 10 * time.Minute

	// portion is how many records are gone through in one trip through the node's loop.
	portion = 256

	// foundMost is how many documents are kept that differ. With more, a look ends: what is wrong shows by these, and
	// people are told. Of those that could not be built as many are looked at again, and more end nothing: else who
	// knows how to write one could end all comparing.
	foundMost = 16
)

// Config is what an oracle needs of its node.
type Config struct {
	Program Program // nil: this program has no Automerge
	Store   *store.Store
	Read    func(context.Context, func(*desk.Desk)) error // has something look at the desk, in the node's loop
	News    func()                                        // something else was found; called in the loop
	Now     func() time.Time
	Log     *slog.Logger
}

// Oracle compares the documents of a node. Its methods may be called by any goroutine.
type Oracle struct {
	cfg     Config
	life    context.Context // ends when the node does
	end     func()
	looking sync.Mutex // held during a look

	mu   sync.Mutex
	kept kept // guarded by mu; its lists are replaced and never changed
}

// kept is what the store keeps of all looks.
type kept struct {
	_     struct{} `cbor:",toarray"`
	Upto  int      // so many records, in this node's order of admission, were gone through
	Time  int64    // when the last look ended, in unix milliseconds
	Found []desk.Differing
}

const keptName = "oracle"

// Open returns the oracle of a node. The node may still be about to start.
func Open(cfg Config) (*Oracle, error) {
	if !document.HasAutomerge {
		cfg.Program = nil
	}
	o := &Oracle{cfg: cfg}
	o.life, o.end = context.WithCancel(context.Background())
	b, err := cfg.Store.Small(keptName)
	if b != nil && err == nil {
		err = record.Unmarshal(b, &o.kept)
	}
	return o, err
}

// Close ends what is being looked at.
func (o *Oracle) Close() {
	o.end()
	o.looking.Lock() // until then something may still be written
	defer o.looking.Unlock()
}

// Found returns the documents that differ, and those that could not be built. They must not be changed.
func (o *Oracle) Found() []desk.Differing {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.kept.Found
}

// Start has documents compared once a day from now on.
func (o *Oracle) Start() {
	if o.cfg.Program == nil {
		return
	}
	go func() {
		for {
			select {
			case <-o.life.Done():
				return
			case <-time.After(dueEvery):
				o.lookDaily()
			}
		}
	}()
}

func (o *Oracle) lookDaily() {
	o.mu.Lock()
	since := o.cfg.Now().Sub(time.UnixMilli(o.kept.Time))
	o.mu.Unlock()
	if 0 <= since && since < lookEvery {
		return
	}
	if _, err := o.Look(o.life); err != nil && o.life.Err() == nil {
		o.cfg.Log.Warn("documents are not compared with Automerge", "error", err)
	}
}

// Look compares the documents that changed since the last look, and those that it found. It returns how many they were.
func (o *Oracle) Look(ctx context.Context) (compared int, err error) {
	if o.cfg.Program == nil {
		return 0, reason.New("oracle/none")
	}
	o.looking.Lock()
	defer o.looking.Unlock()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(o.life, cancel)()
	l := look{Oracle: o, builder: builder{start: o.cfg.Program}, kept: o.kept, seen: map[record.ID]bool{}}
	defer l.drop()
	err = l.all(ctx)
	return len(l.seen), err
}

// look is one of them.
type look struct {
	*Oracle
	builder
	kept kept
	seen map[record.ID]bool // documents that were compared
}

func (l *look) all(ctx context.Context) error {
	before := l.kept.Found
	l.kept.Found = nil
	for _, d := range before {
		if err := l.compare(ctx, d.Doc); err != nil {
			return err
		}
	}
	for more := true; more && l.found(true) < foundMost; {
		var docs []record.ID
		var upto int
		err := l.cfg.Read(ctx, func(d *desk.Desk) { docs, upto, more = changed(d, l.kept.Upto) })
		for _, doc := range docs {
			if err == nil && !l.seen[doc] {
				err = l.compare(ctx, doc)
			}
		}
		if err != nil {
			return err
		}
		l.kept.Upto = upto
		if err := l.keep(ctx); err != nil {
			return err
		}
	}
	l.kept.Time = l.cfg.Now().UnixMilli()
	return l.keep(ctx)
}

// changed returns the documents that the records behind a place made or changed, up to which place, and whether there
// are more behind that.
func changed(d *desk.Desk, from int) (docs []record.ID, upto int, more bool) {
	h := d.Coop.History()
	if from > h.Len() { // the records came back in another order
		from = 0
	}
	upto = min(from+portion, h.Len())
	for ref := history.Ref(from); int(ref) < upto; ref++ {
		at := h.At(ref)
		switch at.Kind {
		case document.KindCreate, document.KindCreateText:
			docs = append(docs, at.ID)
		case document.KindEdit, document.KindEditText:
			if e, err := document.DecodeEdit(d.Load(ref).Body); err == nil {
				docs = append(docs, e.Doc)
			}
		}
	}
	return docs, upto, upto < h.Len()
}

// compare compares one document. One that cannot be built is noted, and is no error.
func (l *look) compare(ctx context.Context, doc record.ID) error {
	var steps document.Steps
	var none error
	if err := l.cfg.Read(ctx, func(d *desk.Desk) { steps, none = d.Coop.Library().Steps(doc) }); err != nil {
		return err
	}
	if none != nil { // nothing of the record counts
		return nil
	}
	l.seen[doc] = true
	built, err := l.build(ctx, task{Steps: &steps})
	switch {
	case reason.Is(err, "document/not-built"):
		l.cfg.Log.Warn("Automerge did not build a document", "document", doc)
	case err != nil:
		return err
	}
	found := desk.Differing{Doc: doc, Time: l.cfg.Now().UnixMilli()}
	if err == nil {
		found.Fields = steps.Mismatches(built)
	}
	if found.Fields != nil || err != nil && l.found(false) < foundMost {
		l.kept.Found = append(l.kept.Found, found)
	}
	return nil
}

// found returns how many documents differ, or how many could not be built.
func (l *look) found(differ bool) (n int) {
	for _, d := range l.kept.Found {
		if (d.Fields != nil) == differ {
			n++
		}
	}
	return n
}

// keep notes how far a look has come.
func (l *look) keep(ctx context.Context) (err error) {
	k := l.kept
	k.Found = slices.Clone(k.Found)
	asked := l.cfg.Read(ctx, func(*desk.Desk) {
		if err = l.cfg.Store.SetSmall(keptName, record.Marshal(k)); err != nil {
			return
		}
		l.mu.Lock()
		news := len(l.Oracle.kept.Found) != len(k.Found)
		l.Oracle.kept = k
		l.mu.Unlock()
		if news {
			l.cfg.News()
		}
	})
	if asked != nil {
		return asked
	}
	return err
}

// Export returns a document in the format of Automerge, if that says what this node shows.
func (o *Oracle) Export(ctx context.Context, s document.Steps) ([]byte, error) {
	built, err := o.once(ctx, task{Steps: &s})
	if err == nil && s.Mismatches(built) != nil {
		return nil, reason.New("document/other-in-automerge", s.Doc)
	}
	return built.File, err
}

// ExportPage returns a page in the format of Automerge.
func (o *Oracle) ExportPage(ctx context.Context, p document.Page) ([]byte, error) {
	built, err := o.once(ctx, task{Page: p})
	return built.File, err
}

func (o *Oracle) once(ctx context.Context, t task) (document.Built, error) {
	if o.cfg.Program == nil {
		return document.Built{}, reason.New("document/no-automerge", t.about())
	}
	b := builder{start: o.cfg.Program}
	defer b.drop()
	return b.build(ctx, t)
}

// about is the document, or what the page names first.
func (t task) about() record.ID {
	if t.Steps != nil {
		return t.Steps.Doc
	}
	return t.Page[0].Names
}

// builder has the other process build one thing after the other. Where it ends, the next begins with a new one.
type builder struct {
	start   Program
	process io.ReadWriteCloser // nil: none runs
	in      *json.Encoder
	out     *json.Decoder
}

func (b *builder) build(ctx context.Context, t task) (built document.Built, err error) {
	if b.process == nil {
		if b.process, err = b.start(); err != nil {
			return built, reason.New("oracle/no-start", err)
		}
		b.in, b.out = json.NewEncoder(b.process), json.NewDecoder(b.process)
	}
	limited, cancel := context.WithTimeout(ctx, timeMost)
	defer cancel()
	process := b.process
	defer context.AfterFunc(limited, func() { process.Close() })()
	if err = b.in.Encode(t); err == nil {
		err = b.out.Decode(&built)
	}
	if err == nil {
		return built, nil
	}
	b.drop()
	if ctx.Err() != nil {
		return document.Built{}, ctx.Err()
	}
	return document.Built{}, reason.New("document/not-built", t.about())
}

// drop ends the process that runs.
func (b *builder) drop() {
	if b.process != nil {
		b.process.Close()
		b.process = nil
	}
}
