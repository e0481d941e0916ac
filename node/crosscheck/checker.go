// Package crosscheck checks the node's documents against Automerge, and
// exports them in its format. docs/protocol/documents.md 10.4 requires both to produce the same
// content.
//
// Automerge aborts the process on unexpected input, so it runs in a child
// process with low priority and limited time and memory. The node uses a
// [Checker], and the child runs [Main].
package crosscheck

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/store"
	"coop/node/view"
)

const (
	// maxBuildTime limits the time for building one document. The largest take
	// seconds.
	maxBuildTime = 2 * time.Minute

	// checkInterval is how often changed documents are compared. The timer fires
	// every pollInterval, because a computer may sleep. That also delays the
	// first check until peers have had time to sync.
	checkInterval = 24 * time.Hour
	pollInterval  = 10 * time.Minute

	// recordsPerRead is the number of records scanned in one pass of the event
	// loop.
	recordsPerRead = 256

	// maxFindings limits the mismatches that are kept. A check stops at that
	// number, which is enough to show the fault and alert the user. The same
	// number of unbuildable documents is kept for a retry, but more do not stop
	// a check: otherwise anyone who can write one could disable checking.
	maxFindings = 16
)

// Config holds the dependencies of an [Checker].
type Config struct {
	Program Program // starts the child process; nil if Automerge is unavailable
	Store   *store.Store
	Read    func(context.Context, func(*view.View)) error // runs a query in the event loop
	Changed func()                                        // called in the loop when findings change
	Now     func() time.Time
	Log     *slog.Logger
}

// A Checker cross-checks the documents of one node. It is safe for concurrent
// use.
type Checker struct {
	cfg      Config
	life     context.Context // cancelled by Close
	end      func()
	checking sync.Mutex // held during a check

	mu               sync.Mutex
	saved            progress // guarded by mu; its slices are replaced, never modified
	scanned, records int      // guarded by mu; see [Checker.Progress]

	spare spare // the child process of the last export
}

// progress is the stored outcome of all checks so far.
type progress struct {
	_     struct{} `cbor:",toarray"`
	Upto  int      // the number of records scanned, in the order of admission
	Time  int64    // when the last check ended, in Unix milliseconds
	Found []view.Differing
}

const progressName = "oracle"

// Open loads the results of earlier checks. The node's loop need not be running
// yet.
func Open(cfg Config) (*Checker, error) {
	if !document.HasAutomerge {
		cfg.Program = nil
	}
	c := &Checker{cfg: cfg}
	c.life, c.end = context.WithCancel(context.Background())
	b, err := cfg.Store.Small(progressName)
	if b != nil && err == nil {
		err = record.Unmarshal(b, &c.saved)
	}
	return c, err
}

// Close cancels a running check and waits for it to end.
func (c *Checker) Close() {
	c.end()
	c.spare.close()
	c.checking.Lock() // a running check may still write to the store
	defer c.checking.Unlock()
}

// Found returns the documents that differ or could not be built. The caller must
// not modify the result.
func (c *Checker) Found() []view.Differing {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.saved.Found
}

// Progress returns how many of the co-op's records the running check has
// scanned. Both numbers are zero if no check is running.
func (c *Checker) Progress() (scanned, records int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.scanned, c.records
}

func (c *Checker) setProgress(scanned, records int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.scanned, c.records = scanned, records
}

// Start runs a check once a day until [Checker.Close].
func (c *Checker) Start() {
	if c.cfg.Program == nil {
		return
	}
	go func() {
		for {
			select {
			case <-c.life.Done():
				return
			case <-time.After(pollInterval):
				c.checkDaily()
			}
		}
	}()
}

func (c *Checker) checkDaily() {
	c.mu.Lock()
	since := c.cfg.Now().Sub(time.UnixMilli(c.saved.Time))
	c.mu.Unlock()
	if 0 <= since && since < checkInterval {
		return
	}
	if _, err := c.Look(c.life); err != nil && c.life.Err() == nil {
		c.cfg.Log.Warn("cannot compare documents with Automerge", "error", err)
	}
}

// Look checks the documents that changed since the last check, and those that it
// found at fault. It returns the number of documents compared.
func (c *Checker) Look(ctx context.Context) (compared int, err error) {
	if c.cfg.Program == nil {
		return 0, reason.New("oracle/none")
	}
	c.checking.Lock()
	defer c.checking.Unlock()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(c.life, cancel)()
	l := check{Checker: c, builder: builder{start: c.cfg.Program}, state: c.saved, seen: map[record.ID]bool{}}
	defer l.stop()
	defer c.setProgress(0, 0)
	err = l.run(ctx)
	return len(l.seen), err
}

// Export returns a document as an Automerge file. It fails if that file's
// content would differ from the node's.
func (c *Checker) Export(ctx context.Context, s document.Steps) ([]byte, error) {
	built, err := c.buildOnce(ctx, task{Steps: &s})
	if err == nil && s.Mismatches(built) != nil {
		return nil, reason.New("document/other-in-automerge", s.Doc)
	}
	return built.File, err
}

// ExportPage returns a page as an Automerge file.
func (c *Checker) ExportPage(ctx context.Context, p document.Page) ([]byte, error) {
	built, err := c.buildOnce(ctx, task{Page: p})
	return built.File, err
}

// buildOnce runs t in a child process that does nothing else meanwhile.
func (c *Checker) buildOnce(ctx context.Context, t task) (document.Built, error) {
	if c.cfg.Program == nil {
		return document.Built{}, reason.New("document/no-automerge", t.about())
	}
	b := c.spare.take()
	if b == nil {
		b = &builder{start: c.cfg.Program}
	}
	built, err := b.build(ctx, t)
	if ctx.Err() != nil { // which may have ended the process after it answered
		b.stop()
	}
	c.spare.keep(b)
	return built, err
}
