package photos

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	"coop/crdt/blob"
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
	"coop/crdt/rules/member"
	"coop/node/photostore"
	"coop/sync/replica"
)

const (
	cacheShare     = 4       // the cache of attachments is this many times smaller than the quota for photos
	memberShare    = 4       // one member's files that are not booked fill at most this part of the cache
	minChargeBytes = 4 << 10 // what a tiny file costs on disk
)

// Attachments manages the files of attachment documents. It is safe for concurrent use.
//
// A node keeps its user's own files for good, and a [Names.keepsBooks] node also all booked ones. It caches the newest
// of the rest. The blobs have their own store, so that bytes that were never validated are never served as a photo.
type Attachments struct {
	store      *photostore.Store
	cacheBytes int64
	wake       func()

	erasing sync.Mutex // keeps a blob from being made permanent while it is erased

	mu        sync.Mutex
	requested []attachment.File // the files that the user last asked for and did not get; guarded by mu

	// These belong to the goroutine of [Photos.Start].
	sought    map[record.ID]chunk // the result of the last scan
	oversized map[record.ID]int   // for each rejected blob, the size that it exceeds
	carried   []record.ID         // the blobs that are fetched for peers
}

// A chunk describes a blob of an attached file.
type chunk struct {
	priority
	maxBytes int
	rank     int // its place in the order of fetching
}

// Store returns the underlying storage.
func (a *Attachments) Store() *photostore.Store { return a.store }

// Has reports whether all of a file is stored here, without reading the disk.
func (a *Attachments) Has(f attachment.File) bool {
	return !slices.ContainsFunc(f.Blobs, func(id record.ID) bool { return !a.store.Has(id) })
}

func (a *Attachments) request(f attachment.File) {
	a.mu.Lock()
	defer a.mu.Unlock()
	others := slices.DeleteFunc(a.requested, func(o attachment.File) bool { return slices.Equal(o.Blobs, f.Blobs) })
	a.requested = append(others[max(0, len(others)+1-maxViewed):], f)
	a.wake()
}

// Erase deletes the files of erased documents, except for blobs that another document refers to.
func (a *Attachments) Erase(files []attachment.File, s *coop.State) error {
	needed := (&Names{State: s}).chunks(0)
	a.erasing.Lock()
	defer a.erasing.Unlock()
	for _, f := range files {
		for _, id := range f.Blobs {
			if needed[id].priority != priorityNone {
				continue
			}
			if err := a.store.Erase(id, true); err != nil {
				return err
			}
		}
	}
	return nil
}

// keepsBooks reports whether this device keeps every booked file, whatever its quota.
func (s *Names) keepsBooks() bool {
	me, _ := s.State.People.Members.Get(s.Me)
	return !s.Phone && (me.Status == member.StatusArchive || me.Holds(member.Treasurer) || me.Holds(member.Auditor))
}

// chunks returns the blobs of all attached files. Those that are kept for good have priorityOwn, and the newest others
// that fit into cacheBytes have priorityHigh.
func (s *Names) chunks(cacheBytes int64) map[record.ID]chunk {
	all, cachedOf := map[record.ID]chunk{}, map[record.ID]int64{}
	room, keepsBooks := cacheBytes, s.keepsBooks()
	for doc, files := range s.State.WithFiles() {
		owner, _ := s.State.People.Person(doc.Owner)
		booked := s.State.Attachments.Booked(doc.ID)
		for _, f := range files {
			p := priorityLow
			switch size := int64(max(f.Size, minChargeBytes)); {
			case owner.ID == s.Me && !s.Phone, booked && keepsBooks:
				p = priorityOwn
			case size > room || s.Phone: // a phone may pay for its data
			case booked:
				p, room = priorityHigh, room-size
			case cachedOf[owner.ID]+size <= cacheBytes/memberShare:
				p, room = priorityHigh, room-size
				cachedOf[owner.ID] += size
			}
			for i, id := range f.Blobs {
				c := all[id]
				all[id] = chunk{max(c.priority, p), max(c.maxBytes, f.BlobLen(i)), cmp.Or(c.rank, len(all)+1)}
			}
		}
	}
	return all
}

// wanted is like [Names.chunks], and puts the files that the user asked for first.
func (a *Attachments) wanted(at *Names) map[record.ID]chunk {
	all := at.chunks(a.cacheBytes)
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, f := range a.requested {
		for _, id := range f.Blobs {
			if c, ok := all[id]; ok {
				all[id] = chunk{max(c.priority, priorityHigh), c.maxBytes, 0}
			}
		}
	}
	return all
}

// scan tidies the cache and returns the blobs to fetch, most wanted first. For asked, see [Photos.Carry].
func (a *Attachments) scan(at *Names, diskHasRoom bool, asked ...record.ID) (sought []replica.Sought) {
	all := a.wanted(at)
	a.carried = addCarried(a.carried, asked, func(id record.ID) priority { return all[id].priority })
	for _, id := range a.carried {
		if c := all[id]; c.priority == priorityLow {
			all[id] = chunk{priorityHigh, c.maxBytes, 0}
		}
	}
	a.tidy(all)
	maps.DeleteFunc(a.oversized, func(id record.ID, limit int) bool { return all[id].maxBytes != limit })
	a.sought = map[record.ID]chunk{}
	for id, c := range all {
		if diskHasRoom && c.priority >= priorityHigh && a.oversized[id] == 0 && !a.store.Has(id) {
			a.sought[id] = c
			sought = append(sought, replica.Sought{ID: id, Pieces: blob.MaxPieces})
		}
	}
	slices.SortFunc(sought, func(x, y replica.Sought) int {
		p, q := all[x.ID], all[y.ID]
		return cmp.Or(cmp.Compare(min(p.rank, 1), min(q.rank, 1)), cmp.Compare(q.priority, p.priority),
			cmp.Compare(p.rank, q.rank), x.ID.Compare(y.ID))
	})
	return sought
}

// tidy takes the blobs that are kept for good out of the cache, so that they outlast the user's role. It deletes those
// that nothing refers to, and the oldest unwanted ones while the cache is too full.
func (a *Attachments) tidy(all map[record.ID]chunk) {
	var cached []photostore.Photo
	for _, stored := range a.store.Others() {
		if all[stored.ID].priority == priorityOwn {
			a.makePermanent(stored.ID)
		} else {
			cached = append(cached, stored)
		}
	}
	evict(a.store, cached, a.cacheBytes, func(id record.ID) priority { return all[id].priority })
}

func (a *Attachments) makePermanent(id record.ID) {
	a.erasing.Lock()
	defer a.erasing.Unlock()
	if b := a.store.Read(id); b != nil {
		_, _ = a.store.Add(b) // on failure the cached copy stays, and the next scan tries again
	}
}

// keep stores a blob from a peer if it was sought. One that is longer than its reference says would evade the limits.
func (a *Attachments) keep(b replica.Blob) error {
	switch c, sought := a.sought[b.ID]; {
	case !sought || b.Bytes == nil:
		return nil
	case len(b.Bytes) > c.maxBytes:
		a.oversized[b.ID] = c.maxBytes
		return nil
	}
	return a.store.Keep(b.Bytes)
}

// Taker is like [Photos.Taker] for the blobs of attached files.
func (a *Attachments) Taker(at *Names) func(b []byte) (kept bool, err error) {
	all, room := a.wanted(at), a.cacheBytes
	for _, stored := range a.store.Others() {
		room -= stored.Len
	}
	return func(b []byte) (bool, error) {
		id := blob.Name(b)
		c := all[id]
		if len(b) > c.maxBytes || a.store.Has(id) || (c.priority < priorityHigh && int64(len(b)) > room) {
			return false, nil
		}
		if c.priority != priorityOwn {
			room -= int64(len(b))
		}
		defer a.wake()
		return true, a.store.Keep(b)
	}
}
