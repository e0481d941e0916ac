// Package cacher writes what spares a node's next start some work: its graph, its fold and its allowances. It belongs
// to the node's loop: everybody waits while they are written.
package cacher

import (
	"cmp"
	"errors"
	"io"
	"log/slog"
	"runtime"
	"runtime/debug"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/node/keys"
	"coop/node/store"
	"coop/sync/replica"
)

const (
	// uncachedLeast is how many records may be held beyond those that the caches cover: what a start after a crash has
	// to fold again. It grows with what is held, so that a long catch-up does not write everything again and again.
	uncachedLeast = 2000

	quietFor = time.Second // no record must have come for so long before they are cached
	busyMost = time.Minute // so long that is waited for at most

	// unsavedShare: a node that stops leaves one in so many records out of the caches rather than write those anew.
	// Else each command would write hundreds of megabytes in a large co-op.
	unsavedShare = 1000
)

// heapMost returns how many records a co-op may have in the heap, at 3 to 6 kB each, beside so many that it reads from
// its caches. Then it goes on from new ones; a quiet one does at half. The number grows slowly, for each time all is
// written anew: a million records take 25 times.
func heapMost(kept int) int { return max(heapLeast, kept/32) }

var heapLeast = 40_000 // tests have fewer

// Cacher is that of one node. When it writes, all that the co-op holds must be stored.
type Cacher struct {
	Store   *store.Store
	Coop    *coop.Coop
	Log     *slog.Logger
	Home    *keys.Home
	Load    coop.Source
	Reading func(done, all int) // is told before each step of a start; it may be nil

	// Covers is the number of records that the caches cover, or 0 if they are
	// unusable.
	//
	// Deprecated: The Cacher maintains this count. Use [Cacher.Invalidate] to reset it.
	Covers int

	replica *replica.Replica
	files   *files    // that the co-op reads
	kept    int       // records that the co-op reads from a cache
	failed  bool      // the last save
	owed    time.Time // since when something is; zero: nothing
	came    time.Time // when the last records did; by the time that has passed, whatever the node's clock says
}

// files are the caches as they were at some time.
type files struct{ graph, fold []byte }

// retire gives up their memory, and their room on the disk, once no state reads them any more.
func (f *files) retire() {
	runtime.AddCleanup(f, func(was files) { store.Release(was.graph); store.Release(was.fold) }, *f)
	debug.FreeOSMemory() // an idle program collects only every two minutes
}

// Restore has the co-op go on from the store, and from its caches as far as they go. Where they lack much, it writes
// them first.
func (c *Cacher) Restore() error {
	s := coop.Stored{Records: c.Store.Count(), Anchors: c.Home.Secrets().Kept.Anchors}
	if c.Store.Fixed() == nil {
		s.Most = 2 * heapMost(s.Records) // a crash leaves less
	}
	_, err := c.restore(s)
	if errors.Is(err, coop.ErrMany) {
		c.cacheInSteps(s.Anchors)
		s.Most = 0
		_, err = c.restore(s)
	}
	return err
}

// restore is coop.Restore with the caches as they are now.
func (c *Cacher) restore(s coop.Stored) (covers int, err error) {
	f := &files{c.Store.Cache(store.Graph), c.Store.Cache(store.Fold)}
	s.Load, s.Graph, s.Fold, s.Owner = c.Load, f.graph, f.fold, f
	if covers, err = c.Coop.Restore(s); err == nil {
		c.Covers, c.kept, c.files, f = covers, covers, f, c.files
	}
	if f != nil {
		f.retire()
	}
	return covers, err
}

// cacheInSteps folds the store as its records came, and caches each step. It does without the stored anchors, for with
// them nothing is final before they are held. So it ends where it comes to other anchors or other bodies than the home
// has, and where a cache is of no use. What it leaves undone is folded at once.
func (c *Cacher) cacheInSteps(stored []record.ID) {
	all := c.Store.Count()
	done, _ := c.restore(coop.Stored{Records: all, Most: 1}) // by a start that was cut short
	for ; done < all; done = c.Covers {
		if c.Reading != nil {
			c.Reading(done, all)
		}
		if had, err := c.restore(coop.Stored{Records: min(done+heapMost(done), all)}); err != nil || had < done {
			return
		}
		c.Coop.Changed() // lets the minutes catch up
		reached := c.Coop.Minutes().Anchors()
		if len(reached) > len(stored) || !slices.Equal(reached, stored[:len(reached)]) || c.Coop.BodiesChanged() {
			return
		}
		if c.save(); c.failed {
			return
		}
	}
}

const allowancesCache = "allowances"

// Resume has a replica go on with the allowances of the last run.
func (c *Cacher) Resume(r *replica.Replica, now time.Time) {
	c.replica = r
	r.ResumeAllowances(now, c.Store.Cache(allowancesCache))
}

// Invalidate marks the caches as unusable, so that the next save rewrites them.
// The caller must invoke it when the state changes in a way that replaying newer
// records on top of the caches would not reproduce.
func (c *Cacher) Invalidate() { c.Covers = 0 }

// Came is told of records.
func (c *Cacher) Came() { c.came = time.Now() }

func (c *Cacher) uncached() int { return c.Coop.History().Len() - c.Covers }

// heavy reports whether the co-op had better go on from its caches; full, that it must.
func (c *Cacher) heavy() bool { return c.Coop.History().Len()-c.kept >= heapMost(c.kept)/2 }
func (c *Cacher) full() bool  { return c.Coop.History().Len()-c.kept >= heapMost(c.kept) }

// Due returns in how long SeeTo is to be called; false if nothing is owed.
func (c *Cacher) Due() (in time.Duration, owed bool) {
	switch {
	case !c.heavy() && c.uncached() < max(uncachedLeast, c.Covers/2):
		c.owed = time.Time{}
		return 0, false
	case c.owed.IsZero():
		c.owed = time.Now()
	}
	if c.full() {
		return 0, true
	}
	return c.patience(), true
}

func (c *Cacher) patience() time.Duration {
	return min(quietFor-time.Since(c.came), busyMost-time.Since(c.owed))
}

// SeeTo does what is due. An error is that of coop.Restore.
func (c *Cacher) SeeTo() (err error) {
	if c.uncached() > 0 {
		c.save()
	}
	if c.heavy() {
		if !c.failed {
			_, err = c.restore(coop.Stored{Records: c.Store.Count(), Anchors: c.Coop.Minutes().Anchors()})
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
