// Package eraser keeps the disk in step with the state when record bodies are
// erased or arrive late. It rewrites the records, deletes their photos, and
// scrubs erased bodies from the database's files.
//
// A node passes [Eraser.Replace] to the co-op after each commit, and calls
// [Eraser.Scrub] when [Eraser.Due] is true. All calls come from the event loop.
package eraser

import (
	"log/slog"
	"maps"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
	"coop/crdt/rules/listing"
	"coop/node/photos"
	"coop/node/store"
)

const (
	// scrubIntervalFactor is the ratio of the interval between scrubs to the
	// duration of one. A member who erases constantly can thus take only a
	// twentieth of the loop's time.
	scrubIntervalFactor = 20

	// retryAfter is the delay after a failed scrub.
	retryAfter = time.Minute
)

// An Eraser erases content for one node. Set all exported fields, then call
// [Eraser.Resume].
type Eraser struct {
	Store   *store.Store
	Photos  *photos.Photos
	Coop    *coop.Coop
	Device  record.Key // the key of this device
	Log     *slog.Logger
	Changed func() // called when the view has changed
	Recache func() // called after a scrub, which deletes the caches

	pending   bool      // whether a scrub is pending
	notBefore time.Time // the earliest time for it, by the monotonic clock and not the node's
}

// Resume schedules a scrub if the node's last run left one unfinished.
func (e *Eraser) Resume() { e.pending = e.Store.Unscrubbed() }

// Replace stores records whose bodies arrived or were erased, and schedules a
// scrub. It deletes their photos and files first, because afterwards nothing
// identifies them.
func (e *Eraser) Replace(changed map[history.Ref]*record.Record) error {
	var positions []int
	var rs []*record.Record
	var files []attachment.File
	named := map[bool][]listing.Photo{}
	for _, ref := range slices.Sorted(maps.Keys(changed)) {
		was, err := e.Store.Record(int(ref))
		if err != nil {
			return err
		}
		_, ops := document.Of(was)
		positions, rs = append(positions, int(ref)), append(rs, changed[ref])
		own := e.isOwn(e.Coop.History().At(ref).Owner)
		named[own] = append(named[own], listing.PhotosIn(ops)...)
		files = append(files, attachment.FilesIn(ops)...)
	}
	if len(files) > 0 {
		if err := e.Photos.Attachments.Erase(files, e.Coop.State()); err != nil {
			return err
		}
	}
	for own, some := range named {
		if len(some) == 0 {
			continue
		}
		if err := e.Photos.Erase(some, own, e.isOwn, e.Coop.State()); err != nil {
			return err
		}
	}
	e.pending = true
	e.Changed()
	return e.Store.Replace(positions, rs)
}

// isOwn reports whether owner is this device's user.
func (e *Eraser) isOwn(owner record.ID) bool {
	people := e.Coop.People()
	device, _ := people.Devices.Get(e.Device)
	author, known := people.Person(owner)
	return known && author.ID == device.Member
}

// Scrub removes erased bodies from the files, if any are pending. It logs a
// failure and schedules a retry.
func (e *Eraser) Scrub() {
	if !e.pending {
		return
	}
	began := time.Now()
	if err := e.Store.Scrub(); err != nil {
		e.Log.Error("cannot remove erased content from the disk", "error", err)
		e.notBefore = began.Add(retryAfter)
		return
	}
	e.Recache()
	e.pending, e.notBefore = false, began.Add(scrubIntervalFactor*time.Since(began))
}

// Due reports whether [Eraser.Scrub] should be called now.
func (e *Eraser) Due() bool { return e.pending && time.Until(e.notBefore) <= 0 }

// Next returns the time until [Eraser.Scrub] should be called, and whether a
// scrub is pending at all.
func (e *Eraser) Next() (in time.Duration, pending bool) { return time.Until(e.notBefore), e.pending }
