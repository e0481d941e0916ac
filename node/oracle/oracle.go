// Package oracle asks Automerge what documents say, and compares that with what this node shows: by PROTOCOL.md 10.4 it
// is the same. Automerge ends the process in which it meets what it does not expect. So another process runs it, which
// has little priority, time and memory, and whose end hurts nobody.
package oracle

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"coop/crdt/document"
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
