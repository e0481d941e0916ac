package computer

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/service/peers"
	"coop/node/view"
)

const (
	// backupInterval is how old a backup may get before the user is reminded to make another.
	backupInterval = 30 * 24 * time.Hour

	// maxUnsharedAge is how long a record may exist only on this device before that calls for a backup. Most records
	// have synced by then.
	maxUnsharedAge = 24 * time.Hour

	// maxAutoBackupAge is how long automatic backups may go without success before the user is warned.
	maxAutoBackupAge = 7 * 24 * time.Hour
)

// BackupDue says what the user should do about backups, or returns nil. The argument is the result of
// [peers.Unshared].
func BackupDue(v *view.View, kept []record.ID) *reason.Reason {
	switch {
	case v.AutoBackup.Folder != "":
		return lateAutoBackup(v)
	case AsksForBackupFolder(v):
		return reason.New("backup-folder/choose")
	}
	return manualBackupDue(v, kept)
}

// AsksForBackupFolder reports whether the user has yet to decide on automatic backups, and keeps what no other computer
// may have: a treasurer's receipts and statements, or all records.
func AsksForBackupFolder(v *view.View) bool {
	isDecided := v.AutoBackup.Folder != "" || v.AutoBackup.Declined
	if isDecided || v.Sample || v.Me.Status != member.StatusMember || v.Coop.IsPhone(v.Device) {
		return false
	}
	if v.Me.Holds(member.Treasurer) {
		return true
	}
	for key := range v.State.People.Devices.All() {
		if key != v.Device && v.State.People.Stands(key) && !v.Coop.IsPhone(key) {
			return false
		}
	}
	return true
}

// CheckAutoBackup returns an error if the user may not choose a backup folder yet. A backup is useless if the only
// copy of the phrase that opens it is lost with the computer.
func CheckAutoBackup(v *view.View) error {
	switch {
	case v.Coop.IsPhone(v.Device):
		return reason.New("backup-folder/phone")
	case v.Words && !HasTypedPhrase(v):
		return reason.New("backup-folder/phrase-first")
	}
	return nil
}

// ChangesInNoBackup returns how many changes have arrived since the latest backup, whether automatic or not. It
// reports false if this device has made none.
func ChangesInNoBackup(v *view.View) (changes int, hasBackup bool) {
	saved := max(int(v.Backup.Records), v.AutoBackup.Records)
	if saved == 0 {
		return 0, false
	}
	return peers.CountChanges(v, saved), true
}

// lateAutoBackup returns a warning if the folder has lacked changes for [maxAutoBackupAge], or nil.
func lateAutoBackup(v *view.View) *reason.Reason {
	auto := v.AutoBackup
	switch {
	case v.Now.Sub(auto.Current).Abs() < maxAutoBackupAge:
		return nil
	case auto.Failure != nil:
		return reason.New("backup-folder/failing", auto.Written, auto.Failure)
	case v.Coop.History().Len() > auto.Records:
		return reason.New("backup-folder/late", auto.Written)
	}
	return nil
}

// manualBackupDue reminds a user without automatic backups if their last backup is old, and lacks a record or a file
// of theirs that no other device is known to hold.
func manualBackupDue(v *view.View, kept []record.ID) *reason.Reason {
	last := time.UnixMilli(v.Backup.Time)
	if since := v.Now.Sub(last); 0 <= since && since < backupInterval { // a backup dated in the future does not count
		return nil
	}
	if v.UnsentFiles > 0 {
		kept = slices.Concat(kept, v.UnsentWith(v.State))
	}
	h := v.Coop.History()
	lost := slices.ContainsFunc(kept, func(id record.ID) bool {
		ref, found := h.Find(id)
		return found && uint64(ref) >= v.Backup.Records && v.Now.Sub(time.UnixMilli(h.At(ref).Time)) >= maxUnsharedAge
	})
	switch {
	case !lost:
		return nil
	case v.Backup == (view.Backup{}):
		return reason.New("backup/never")
	}
	return reason.New("backup/old", last)
}
