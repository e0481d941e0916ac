// Package automerge lets Automerge apps on this computer read and edit a co-op's documents as the node's user
// (docs/reference/automerge.md). It serves automerge-repo's WebSocket protocol, and imports edited files.
//
// Records remain the source of truth. Each document that an app opens gets a long-lived Automerge *copy*. The bridge
// checks what apps change in it, passes their typing to the node's live session, and signs their other edits itself.
// It then edits the copy until it shows what the user's editor would. That one step brings in other members' edits
// and undoes what was refused. Package [engine] defines the terms.
//
// Two rules make a crash harmless. A change is on disk before any app hears of it, and a [journal] names an edit
// before it is signed or passed on.
package automerge

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"runtime/debug"
	"sync"
	"time"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/node"
	"coop/node/crosscheck"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/words"
)

// Config holds the dependencies of a [Bridge].
type Config struct {
	Node   *node.Node
	Dir    string             // the folder for the copies, which is created when it is needed
	Engine crosscheck.Program // starts a process that runs [engine.Main]; may be nil
	Now    func() time.Time
	Log    *slog.Logger
}

// A Bridge belongs to one node. Until it serves, it only deletes the copies of erased and hidden documents.
// It is safe for concurrent use.
type Bridge struct {
	cfg     Config
	life    context.Context // cancelled by Close
	end     func()
	workers sync.WaitGroup
	serving chan struct{} // has an element while Serve runs

	switching sync.Mutex // guards keeper; taken before mu
	keeper    *keeper    // nil unless the bridge is on in the background

	mu      sync.Mutex // guards the rest, and the files
	engine  child
	store   *store           // nil until the folder exists
	copies  map[key]*docCopy // those that are open
	session *session         // nil unless it is serving
}

// New returns the bridge of a node. The caller must close it before the node.
func New(cfg Config) *Bridge {
	b := &Bridge{cfg: cfg, serving: make(chan struct{}, 1), copies: map[key]*docCopy{}}
	b.life, b.end = context.WithCancel(context.Background())
	if document.HasAutomerge {
		b.engine.start = cfg.Engine
	}
	if _, err := os.Stat(cfg.Dir); err == nil {
		b.report(b.locked(b.openStore))
	}
	return b
}

// Close stops serving, and deletes the copies of what has just been erased.
func (b *Bridge) Close() {
	b.mu.Lock()
	b.end()
	b.mu.Unlock()
	b.switching.Lock()
	b.stopKeeper()
	b.switching.Unlock()
	b.workers.Wait()
	b.report(b.locked(b.sweep))
}

// locked runs f with the lock held. A panic becomes an error, because no app may stop the node.
func (b *Bridge) locked(f func() error) (err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	defer func() {
		if p := recover(); p != nil {
			b.cfg.Log.Error("bug in the Automerge bridge", "panic", p, "stack", string(debug.Stack()))
			err = reason.New("bug/command")
		}
	}()
	return f()
}

// report logs an error that has no caller to go to.
func (b *Bridge) report(err error) {
	if err != nil && !errors.Is(err, node.ErrClosed) {
		b.cfg.Log.Warn("the Automerge bridge failed", "error", err)
	}
}

// read runs f in the node's event loop, with the view of the user's pages.
func (b *Bridge) read(f func(*api.Presenter) error) (err error) {
	asked := b.cfg.Node.Read(context.Background(), func(v *view.View) {
		err = v.NotIn
		if v.State != nil && v.Known {
			err = f(api.NewPresenter(v.ForPages(), words.Speaker{Language: words.English}))
		}
	})
	if asked != nil {
		return asked
	}
	return err
}

// openStore creates the folder if necessary, and follows the node from then on.
func (b *Bridge) openStore() error {
	if b.store != nil || b.life.Err() != nil {
		return b.life.Err()
	}
	changed, err := b.cfg.Node.Follow(b.life)
	if err != nil {
		return err
	}
	if b.store, err = openStore(b.cfg.Dir); err == nil {
		b.workers.Go(func() { b.follow(changed) })
	}
	return err
}

// minRefreshPause is the least time between two passes over the copies.
const minRefreshPause = 20 * time.Millisecond

// follow keeps the copies in step with the node. It rests for as long as it worked, so a busy node stays responsive.
func (b *Bridge) follow(changed <-chan struct{}) {
	for b.life.Err() == nil {
		began := time.Now()
		b.report(b.locked(func() error { return errors.Join(b.sweep(), b.refreshAll()) }))
		select {
		case <-b.life.Done():
		case <-time.After(max(minRefreshPause, time.Since(began))):
		}
		select {
		case <-b.life.Done():
		case <-changed:
		}
	}
}

// sweep discards the copies, open or not, of documents that the user's pages no longer show.
func (b *Bridge) sweep() error {
	if b.store == nil || len(b.store.held) == 0 {
		return nil
	}
	var gone []key
	err := b.read(func(pr *api.Presenter) error {
		for k := range b.store.held {
			if !isVisible(pr, k) {
				gone = append(gone, k)
			}
		}
		return nil
	})
	for _, k := range gone {
		err = errors.Join(err, b.discard(k))
	}
	return err
}
