package computer

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/view"
)

const (
	// backupInterval is how old a backup may get before the user is reminded to make another.
	backupInterval = 30 * 24 * time.Hour

	// maxUnsharedAge is how long a record may exist only on this device before that calls for a backup. Most records
	// have synced by then.
	maxUnsharedAge = 24 * time.Hour
)

// BackupDue returns a reminder to make a backup, or nil. It reminds only if the last backup is old and lacks a record
// of the user's that no other device is known to hold. The argument is the result of [peers.Unshared].
func BackupDue(v *view.View, kept []record.ID) *reason.Reason {
	last := time.UnixMilli(v.Backup.Time)
	if since := v.Now.Sub(last); 0 <= since && since < backupInterval { // a backup dated in the future does not count
		return nil
	}
	h := v.Coop.History()
	lost := slices.ContainsFunc(kept, func(id record.ID) bool {
		ref, _ := h.Find(id)
		return uint64(ref) >= v.Backup.Records && v.Now.Sub(time.UnixMilli(h.At(ref).Time)) >= maxUnsharedAge
	})
	switch {
	case !lost:
		return nil
	case v.Backup == (view.Backup{}):
		return reason.New("backup/never")
	}
	return reason.New("backup/old", last)
}
