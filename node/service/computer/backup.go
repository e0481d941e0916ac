package computer

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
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
// of the user's that no other device is known to hold. The argument is the result of [peers.Kept].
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

// Reaches reports whether held contains the last of the anchors stored in the data directory. If not, the store was
// lost or rolled back.
func Reaches(held *coop.Coop, anchors []record.ID) bool {
	if held.History().Len() == 0 {
		return false
	}
	if len(anchors) == 0 {
		return true
	}
	_, there := held.History().Find(anchors[len(anchors)-1])
	return there
}

// Refilled reports whether held has the same history as the node had when it stored anchors. The check is needed
// because the keys of former tellers could sign a different history.
func Refilled(held *coop.Coop, anchors []record.ID) bool {
	if held.History().Len() == 0 || len(anchors) == 0 {
		return held.History().Len() > 0
	}
	return Holds(held, member.Invite{Leader: anchors[len(anchors)-1], Anchors: AnchorsHash(anchors)})
}

// Holds reports whether c has the history that an invitation names: the same anchors, and its leader committed. A
// forged history cannot satisfy both.
func Holds(c *coop.Coop, invite member.Invite) bool {
	if c.History().Len() == 0 {
		return false
	}
	leader, ok := c.History().Find(invite.Leader)
	if !ok || !c.Log().Committed(leader) {
		return false
	}
	anchors := c.Log().Anchors()
	for n := range len(anchors) + 1 {
		if AnchorsHash(anchors[:n]) == invite.Anchors {
			return true
		}
	}
	return false
}

// AnchorsHash returns the hash by which an invitation names its issuer's anchors.
func AnchorsHash(anchors []record.ID) [32]byte {
	return record.DomainAnchors.Hash(record.Marshal(anchors))
}
