// Package snapshot saves snapshots that speed up a node's next start: the causal
// graph, the state, and the peers' quotas. It also bounds memory, by switching a
// large co-op from records in the heap to memory-mapped snapshots.
//
// A node calls [Saver.Restore] and [Saver.Resume] when it starts,
// [Saver.Came] for new records, [Saver.SeeTo] when [Saver.Due] says so, and
// [Saver.SaveAll] when it stops. All calls come from the event loop, which is
// blocked while a snapshot is written.
package snapshot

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
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/keys"
	"coop/node/snapshot/internal/heaplimit"
	"coop/node/store"
	"coop/sync/replica"
)

const (
	idleDelay    = time.Second // a save waits until no record has arrived for this long
	maxSaveDelay = time.Minute // but it waits no longer than this

	// At shutdown, the caches are not rewritten if at most one record in
	// unsavedRatio is missing from them. Otherwise every command would write
	// hundreds of megabytes in a large co-op.
	unsavedRatio = 1000
)

// maxActsInHeap is a second limit, for operations, whose state takes most of an initial sync's memory. It grows with
// the co-op until [maxInHeap] takes over, so that all switches together write a few times the final caches.
func maxActsInHeap(kept int) int { return max(heaplimit.Acts, kept/3) }

// A Saver manages the caches of one node. Set the exported fields, except
// Covers, before the first call. All records of the co-op must be in the store
// whenever it saves.
type Saver struct {
	Store   *store.Store
	Coop    *coop.Coop
	Log     *slog.Logger
	DataDir *keys.DataDir
	Load    coop.Source
	Reading func(done, all int) // if not nil, called before each step of a long start
	Damaged func()              // if not nil, called when a save has found the caches damaged and replaced them

	replica     *replica.Replica
	current     *snapshot // the caches that the co-op currently reads
	covers      int       // the number of records that the caches cover, or 0 if they are unusable
	mapped      int       // the number of records that the co-op reads from them
	counted     int       // the number of records that countActs has read or skipped
	acts        int       // its latest result
	saveFailed  bool      // whether the most recent save failed
	dueSince    time.Time // when a save became due, or zero if none is due
	lastArrival time.Time // when records last arrived, by the monotonic clock and not the node's
}

// A snapshot is one generation of the graph and state caches.
type snapshot struct{ graph, fold store.Sealed }

// retire releases the snapshot's memory and disk space once no state refers to
// it.
func (f *snapshot) retire() {
	runtime.AddCleanup(f, func(was snapshot) { was.graph.Release(); was.fold.Release() }, *f)
	debug.FreeOSMemory() // an idle process collects garbage only every two minutes
}

// Restore loads the co-op from the caches and replays the records that they do
// not cover. If there are too many of those for the heap, it first rebuilds the
// caches step by step.
func (s *Saver) Restore() error {
	stored := coop.Stored{Records: s.Store.Count(), Anchors: s.DataDir.Secrets().Kept.Anchors}
	if s.Store.Fixed() == nil {
		stored.Most = 2 * maxInHeap(stored.Records) // more than a crash can leave uncached
	}
	_, err := s.restore(stored)
	if errors.Is(err, coop.ErrMany) {
		s.cacheInSteps(stored.Anchors)
		stored.Most = 0
		_, err = s.restore(stored)
	}
	return err
}

// restore calls [coop.Coop.Restore] with the current caches.
func (s *Saver) restore(stored coop.Stored) (covers int, err error) {
	f := &snapshot{s.Store.OpenCache(store.Graph), s.Store.OpenCache(store.Fold)}
	stored.Load = s.Load
	stored.Graph = f.graph.Bytes
	stored.GraphPages = f.graph.Pages()
	stored.Fold = f.fold.Bytes
	stored.FoldPages = f.fold.Pages()
	stored.Owner = f
	if covers, err = s.Coop.Restore(stored); err == nil {
		s.covers = covers
		s.mapped = covers
		s.current, f = f, s.current
		s.counted, s.acts = s.Coop.History().Len(), 0
	}
	if f != nil {
		f.retire()
	}
	return covers, err
}

// cacheInSteps replays the store in the order of admission and saves the caches
// after each step. It ignores the stored anchors, because with them nothing is
// committed until their records are held. It therefore stops when it reaches
// anchors or bodies that differ from the stored ones, or when a cache is
// unusable. The caller replays the rest at once.
func (s *Saver) cacheInSteps(stored []record.ID) {
	all := s.Store.Count()
	done, _ := s.restore(coop.Stored{Records: all, Most: 1}) // progress of an interrupted start
	for ; done < all; done = s.covers {
		if s.Reading != nil {
			s.Reading(done, all)
		}
		if had, err := s.restore(coop.Stored{Records: min(done+maxInHeap(done), all)}); err != nil || had < done {
			return
		}
		s.Coop.Changed() // brings the log up to date
		reached := s.Coop.Log().Anchors()
		if len(reached) > len(stored) || !slices.Equal(reached, stored[:len(reached)]) || s.Coop.BodiesChanged() {
			return
		}
		s.save()
		if s.saveFailed {
			return
		}
	}
}

// Intact reports whether the caches that the co-op reads still match their
// checksums. If they do not, its state may be wrong until [Saver.Restore].
func (s *Saver) Intact() bool {
	return s.current == nil || (s.current.graph.Intact() && s.current.fold.Intact())
}

// Truncated reports whether the co-op would fault on reading its caches.
func (s *Saver) Truncated() bool {
	return s.current != nil && (s.current.graph.Truncated() || s.current.fold.Truncated())
}

const quotasCache = "allowances"

// Resume restores the quotas that r's peers had when the node last stopped.
func (s *Saver) Resume(r *replica.Replica, now time.Time) {
	s.replica = r
	r.ResumeAllowances(now, s.Store.Cache(quotasCache))
}

// Covers returns the number of records that the caches cover.
func (s *Saver) Covers() int { return s.covers }

// Invalidate marks the caches as unusable, so that the next save rewrites them.
// The caller must invoke it when the state changes in a way that replaying newer
// records on top of the caches would not reproduce.
func (s *Saver) Invalidate() { s.covers = 0 }

// Came notes that records have arrived, which postpones a save.
func (s *Saver) Came() { s.lastArrival = time.Now() }

func (s *Saver) uncached() int { return s.Coop.History().Len() - s.covers }

// shouldSwitch reports whether the co-op should switch to new caches when the
// node is idle, and mustSwitch whether it must do so now.
func (s *Saver) shouldSwitch() bool {
	return s.Coop.History().Len()-s.mapped >= maxInHeap(s.mapped)/2 || s.mustSwitch()
}

func (s *Saver) mustSwitch() bool {
	return s.Coop.History().Len()-s.mapped >= maxInHeap(s.mapped) || s.countActs() >= maxActsInHeap(s.mapped)
}

// countActs returns how many operations have arrived since the start or the last switch.
func (s *Saver) countActs() int {
	for h := s.Coop.History(); s.counted < h.Len(); s.counted++ {
		kind := h.At(history.Ref(s.counted)).Kind
		if kind != coop.KindAck && !document.Creates(kind) && !document.Edits(kind) {
			s.acts++
		}
	}
	return s.acts
}

// Due returns the time until [Saver.SeeTo] should be called, and whether there
// is any work for it.
func (s *Saver) Due() (in time.Duration, owed bool) {
	switch {
	case !s.shouldSwitch() && s.uncached() < max(minUncached, s.covers/uncachedRatio):
		s.dueSince = time.Time{}
		return 0, false
	case s.dueSince.IsZero():
		s.dueSince = time.Now()
	}
	if s.mustSwitch() {
		return 0, true
	}
	return s.remainingDelay(), true
}

// remainingDelay returns how much longer a due save may wait for the node to
// become idle.
func (s *Saver) remainingDelay() time.Duration {
	return min(idleDelay-time.Since(s.lastArrival), maxSaveDelay-time.Since(s.dueSince))
}

// SeeTo saves the caches, and switches the co-op to them if the heap has grown
// large. An error comes from [coop.Coop.Restore].
func (s *Saver) SeeTo() (err error) {
	if s.uncached() > 0 {
		if err := s.saveOrRebuild(); err != nil {
			return err
		}
	}
	if s.shouldSwitch() {
		if !s.saveFailed {
			_, err = s.restore(coop.Stored{Records: s.Store.Count(), Anchors: s.Coop.Log().Anchors()})
		}
		s.mapped = s.Coop.History().Len() // even after a failure, to avoid an immediate retry
		s.counted, s.acts = s.mapped, 0
	}
	return err
}

// SaveAll saves the quotas, and the caches if enough has changed. Quotas that
// cannot be saved are full at the next start.
func (s *Saver) SaveAll() {
	_ = s.Store.PutCache(quotasCache, func(w io.Writer) { w.Write(s.replica.Allowances()) })
	if s.uncached() > s.covers/unsavedRatio {
		if err := s.saveOrRebuild(); err != nil {
			s.Log.Error("cannot rebuild the state", "error", err)
		}
	}
}

// saveOrRebuild saves the caches, after rebuilding the state from the records if
// the old caches are damaged.
func (s *Saver) saveOrRebuild() error {
	if s.save() {
		return nil
	}
	if err := s.Restore(); err != nil {
		return err
	}
	s.save()
	if s.Damaged != nil {
		s.Damaged()
	}
	return nil
}

// save writes the graph and state caches. After a failure, the next attempt
// waits for the usual number of new records.
//
// Most of a new cache is copied from the old one, and would give any damage a
// valid checksum. So save keeps nothing, and reports false, unless the old caches
// are intact both before and after.
//
// A state that a bug has affected is not saved. The old caches stay, so that a
// fixed program replays from there.
func (s *Saver) save() (intact bool) {
	if !s.Intact() {
		s.saveFailed = true
		return false
	}
	if !s.Coop.Cacheable() {
		s.saveFailed, s.covers = true, s.Coop.History().Len()
		return true
	}
	err := cmp.Or(s.Store.PutCache(store.Graph, s.Coop.SaveGraph), s.Store.PutCache(store.Fold, s.Coop.SaveFold))
	if s.saveFailed = err != nil; s.saveFailed {
		s.Log.Warn("cannot cache the state", "error", err)
	}
	s.covers = s.Coop.History().Len()
	if intact = s.Intact(); !intact {
		s.saveFailed = true
		if err := errors.Join(s.Store.DeleteCache(store.Graph), s.Store.DeleteCache(store.Fold)); err != nil {
			s.Log.Error("cannot delete the damaged caches", "error", err)
		}
	}
	return intact
}
