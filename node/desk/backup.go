package desk

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
)

const (
	// backupEvery is how old a backup may get before somebody is reminded of another.
	backupInterval = 30 * 24 * time.Hour

	// aloneFor is how long something may be on this computer alone without a word: most is with others by then.
	maxUnsharedAge = 24 * time.Hour
)

// Backup is what is known of the last one that this computer made; zero: it made none.
type Backup struct {
	_       struct{} `cbor:",toarray"`
	Time    int64    // unix milliseconds
	Records uint64   // how many were in it: the first that came here
}

// BackupDue reminds of a backup; nil where that is not worth a word. It is where something that this person signed
// would be lost with this computer: by what is known here nobody else holds it, and the last backup, which is not of
// late, lacks it. Kept is what Kept returns.
func (d *Desk) BackupDue(kept []record.ID) *reason.Reason {
	last := time.UnixMilli(d.Backup.Time)
	if since := d.Now.Sub(last); 0 <= since && since < backupInterval { // by a clock that was ahead it says nothing
		return nil
	}
	h := d.Coop.History()
	lost := slices.ContainsFunc(kept, func(id record.ID) bool {
		ref, _ := h.Find(id)
		return uint64(ref) >= d.Backup.Records && d.Now.Sub(time.UnixMilli(h.At(ref).Time)) >= maxUnsharedAge
	})
	switch {
	case !lost:
		return nil
	case d.Backup == (Backup{}):
		return reason.New("backup/never")
	}
	return reason.New("backup/old", last)
}
