// Package cacher writes what spares a node's next start some work: its graph, its fold and its allowances. It belongs
// to the node's loop: everybody waits while they are written.
package cacher

import (
	"cmp"
	"io"
	"log/slog"
	"runtime/debug"
	"time"

	"coop/crdt/coop"
	"coop/node/keys"
	"coop/node/store"
	"coop/sync/replica"
)

const (
	// uncachedLeast is how many records may be held beyond those that the caches cover: what a start after a crash has
	// to fold again. It grows with what is held, so that a long catch-up does not write everything again and again.
	uncachedLeast = 2000

	quietFor     = time.Second // no record must have come for so long before they are cached
	busyMost     = time.Minute // so long that is waited for at most
	uncachedMost = 100_000     // records, which a start folds in seconds: with more it is not waited for

	// heapLeast is how many records the co-op may have in the heap before it goes on from its caches: some 40 MB. It
	// grows with what is held, for a cache that was gone on from takes its room on the disk until the program ends.
	heapLeast = 20_000

	// unsavedShare: a node that stops leaves one in so many records out of the caches rather than write those anew.
	// Else each command would write hundreds of megabytes in a large co-op.
	unsavedShare = 1000
)

// Cacher is that of one node. When it writes, all that the co-op holds must be stored.
type Cacher struct {
	Store  *store.Store
	Coop   *coop.Coop
	Log    *slog.Logger
	Home   *keys.Home
	Load   coop.Source
	Covers int // records that the caches have; 0: they are of no use

	replica *replica.Replica
	kept    int       // records that the co-op reads from a cache
	failed  bool      // the last save
	owed    time.Time // since when something is; zero: nothing
	came    time.Time // when the last records did; by the time that has passed, whatever the node's clock says
}

// Restore has the co-op go on from the store, and from its caches as far as they go.
func (c *Cacher) Restore() (err error) {
	c.Covers, err = c.Coop.Restore(coop.Stored{Load: c.Load, Records: c.Store.Count(),
		Anchors: c.Home.Secrets().Kept.Anchors, Graph: c.Store.Cache(store.Graph), Fold: c.Store.Cache(store.Fold)})
	c.kept = c.Covers
	return err
}

const allowancesCache = "allowances"

// Resume has a replica go on with the allowances of the last run.
func (c *Cacher) Resume(r *replica.Replica, now time.Time) {
	c.replica = r
	r.ResumeAllowances(now, c.Store.Cache(allowancesCache))
}

// Came is told of records.
func (c *Cacher) Came() { c.came = time.Now() }

func (c *Cacher) uncached() int { return c.Coop.History().Len() - c.Covers }

// heavy reports whether the co-op had better go on from its caches.
func (c *Cacher) heavy() bool { return c.Coop.History().Len()-c.kept >= max(heapLeast, c.kept/2) }

// Due returns in how long SeeTo is to be called; false if nothing is owed.
func (c *Cacher) Due() (in time.Duration, owed bool) {
	switch {
	case !c.heavy() && c.uncached() < max(uncachedLeast, c.Covers/2):
		c.owed = time.Time{}
		return 0, false
	case c.owed.IsZero():
		c.owed = time.Now()
	}
	if c.uncached() >= max(uncachedMost, c.Covers/2) {
		return 0, true
	}
	return c.patience(), true
}

func (c *Cacher) patience() time.Duration {
	return min(quietFor-time.Since(c.came), busyMost-time.Since(c.owed))
}

// SeeTo does what is due. An error is that of Restore.
func (c *Cacher) SeeTo() (err error) {
	if c.uncached() > 0 {
		c.save()
	}
	if c.heavy() && c.patience() <= 0 {
		if !c.failed {
			err = c.Restore()
			debug.FreeOSMemory() // an idle program collects only every two minutes
		}
		c.kept = c.Coop.History().Len() // also where it did not work: that is not tried again at once
	}
	return err
}

// SaveAll saves what is worth it to the next start. Allowances that cannot be written are full then.
func (c *Cacher) SaveAll() {
	_ = c.Store.PutCache(allowancesCache, func(w io.Writer) { w.Write(c.replica.Allowances()) })
	if c.uncached() > c.Covers/unsavedShare {
		c.save()
	}
}

// save caches graph and fold. Where that fails, it is tried again once there is as much more.
func (c *Cacher) save() {
	err := cmp.Or(c.Store.PutCache(store.Graph, c.Coop.SaveGraph), c.Store.PutCache(store.Fold, c.Coop.SaveFold))
	if c.failed = err != nil; c.failed {
		c.Log.Warn("the fold could not be cached", "error", err)
	}
	c.Covers = c.Coop.History().Len()
}
