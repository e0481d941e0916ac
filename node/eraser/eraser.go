// Package eraser has a home follow the fold where bodies went or came late: its records, its photos, and the files in
// which an erased body still stands. It belongs to the node's loop.
package eraser

import (
	"log/slog"
	"maps"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/listing"
	"coop/crdt/record"
	"coop/node/photos"
	"coop/node/store"
)

const (
	// scrubShare is how many times as long as a scrub took the next one waits: who erases without end takes a
	// twentieth of the loop's time.
	scrubShare = 20

	// retryAfter is the wait behind a scrub that failed.
	retryAfter = time.Minute
)

// Eraser is that of one node.
type Eraser struct {
	Store   *store.Store
	Photos  *photos.Photos
	Coop    *coop.Coop
	Device  record.Key // of this computer
	Log     *slog.Logger
	News    func() // what is shown has changed
	Recache func() // the cached fold is gone, or of other bodies

	owed bool      // a scrub
	next time.Time // not before; by the time that has passed, whatever the node's clock says
}

// Resume takes up what the node left undone when it last ran.
func (e *Eraser) Resume() { e.owed = e.Store.Unscrubbed() }

// Replace stores records whose body came or went. Photos go first: afterwards nothing says which they were.
func (e *Eraser) Replace(changed map[history.Ref]*record.Record) error {
	var positions []int
	var rs []*record.Record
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
	}
	for own, some := range named {
		if len(some) == 0 {
			continue
		}
		if err := e.Photos.Erase(some, own, e.isOwn, e.Coop.State()); err != nil {
			return err
		}
	}
	e.owed = true
	e.News()
	return e.Store.Replace(positions, rs)
}

// isOwn reports whether the owner of a record is this computer's person.
func (e *Eraser) isOwn(owner record.ID) bool {
	people := e.Coop.People()
	device, _ := people.Devices.Get(e.Device)
	author, known := people.Person(owner)
	return known && author.ID == device.Member
}

// Scrub takes what is erased out of the files, if that is still to be done.
func (e *Eraser) Scrub() {
	if !e.owed {
		return
	}
	began := time.Now()
	if err := e.Store.Scrub(); err != nil {
		e.Log.Error("what was erased is still on the disk", "error", err)
		e.next = began.Add(retryAfter)
		return
	}
	e.Recache()
	e.owed, e.next = false, began.Add(scrubShare*time.Since(began))
}

// Due reports whether it is time to Scrub.
func (e *Eraser) Due() bool { return e.owed && time.Until(e.next) <= 0 }

// Next returns the time until [Eraser.Scrub] should be called, and whether a
// scrub is pending at all.
func (e *Eraser) Next() (in time.Duration, pending bool) { return time.Until(e.next), e.owed }

// Wait shortens wait so that it ends when the next scrub is due.
//
// Deprecated: Use [Eraser.Next].
func (e *Eraser) Wait(wait time.Duration) time.Duration {
	if in, pending := e.Next(); pending {
		return min(wait, in)
	}
	return wait
}
