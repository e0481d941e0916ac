package service_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/backup"
	"coop/node/keys"
	"coop/node/service/computer"
	"coop/node/service/peers"
	"coop/node/view"
)

// A backedUp is a founder who has chosen a backup folder.
type backedUp struct {
	*nodetest.House
	t      *testing.T
	folder string
}

func newBackedUp(t *testing.T) backedUp {
	b := backedUp{nodetest.Found(t, nodetest.NewStreet(), "Ana"), t, t.TempDir()}
	year, month, today := b.Now().Date()
	b.Sleep(time.Date(year, month, today+1, 12, 0, 0, 0, time.Local).Sub(b.Now())) // so that no test passes midnight
	b.must(b.Backups.ChooseFolder(t.Context(), b.folder))
	return b
}

func (b backedUp) must(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

func (b backedUp) glob(pattern string) []string {
	paths, err := filepath.Glob(filepath.Join(b.folder, "*", pattern))
	b.must(err)
	return paths
}

// files returns the paths of the backups in the folder's directories, including unfinished ones.
func (b backedUp) files() []string { return b.glob("*.backup*") }

// blobs returns the paths of the photos and attached files beside them.
func (b backedUp) blobs() []string { return b.glob("files/*/*") }

func (b backedUp) latest() string { return b.Backups.Auto().Latest }

// changeAfter makes a change, and tries a backup after a pause.
func (b backedUp) changeAfter(pause time.Duration) error {
	b.Offers("Soup")
	b.Sleep(pause)
	return b.Backups.WriteIfDue(b.t.Context())
}

func (b backedUp) nextDay() error { return b.changeAfter(day) }

// restore restores the backup or the folder at path on a new computer.
func (b backedUp) restore(path string) (*nodetest.House, backup.Held) {
	b.t.Helper()
	f, err := backup.Open(path)
	b.must(err)
	defer f.Close()
	restored, held, err := nodetest.TryRestore(b.t, nodetest.NewStreet(), f, b.Phrase(), "desk")
	b.must(err)
	return restored, held
}

// unplug takes the folder's drive away, and leaves an empty mount point.
func (b backedUp) unplug() (plugIn func()) {
	drive := filepath.Join(b.t.TempDir(), "drive")
	b.must(os.Rename(b.folder, drive))
	b.must(os.Mkdir(b.folder, 0o700))
	return func() {
		b.must(os.Remove(b.folder))
		b.must(os.Rename(drive, b.folder))
	}
}

func (b backedUp) wantUnsaved(want int) {
	b.t.Helper()
	got := nodetest.Ask(b.House, func(v *view.View) int {
		changes, _ := computer.ChangesInNoBackup(v)
		return changes
	})
	if got != want {
		b.t.Errorf("%d changes are in no backup, want %d", got, want)
	}
}

func (b backedUp) wantFiles(want ...string) {
	b.t.Helper()
	slices.Sort(want)
	if got := b.files(); !slices.Equal(got, want) {
		b.t.Errorf("the folder has %q, want %q", got, want)
	}
}

func wantBackupAdvice(t *testing.T, h *nodetest.House, want string) {
	t.Helper()
	got := nodetest.Ask(h, func(v *view.View) *reason.Reason { return computer.BackupDue(v, peers.Unshared(v)) })
	if got == nil {
		got = &reason.Reason{}
	}
	if got.Code != want {
		t.Errorf("%s is told %q, want %q", h.Name, got.Code, want)
	}
}

func TestAutoBackupFollowsChangesWithinMinutes(t *testing.T) {
	b := newBackedUp(t)
	first := b.latest()
	b.Sleep(9 * day)
	b.must(b.Backups.WriteIfDue(t.Context()))
	b.wantFiles(first) // nothing has changed
	wantBackupAdvice(t, b.House, "")

	b.must(b.changeAfter(0))
	b.wantUnsaved(0)
	b.must(b.changeAfter(0))
	b.wantUnsaved(1) // the last backup is too recent for another
	b.must(b.changeAfter(backup.Interval))
	b.wantUnsaved(0)

	kept := b.files()
	restored, _ := b.restore(b.folder)
	if n := restored.See().State.Listings.Len(); n != 3 {
		t.Errorf("the latest backup has %d listings, want 3", n)
	}
	restored.Sleep(2 * day)
	b.must(restored.Backups.WriteIfDue(t.Context()))
	b.wantFiles(kept...) // nobody has chosen that folder on the new computer
	wantBackupAdvice(t, restored, "backup-folder/choose")

	b.must(b.Backups.TurnOff(t.Context()))
	b.must(b.nextDay())
	b.must(b.BackUpBeforeClosing(t.Context()))
	b.wantFiles(kept...)
}

func TestAutoBackupIsWrittenWhenItsDriveAppears(t *testing.T) {
	b := newBackedUp(t)
	plugIn := b.unplug()
	b.must(b.changeAfter(0))
	b.wantUnsaved(1)
	plugIn()
	b.must(b.Backups.WriteIfDue(t.Context()))
	b.wantUnsaved(0)
}

func TestLastBackupIsWrittenAlsoJustAfterAReboot(t *testing.T) {
	b := newBackedUp(t)
	b.Offers("Soup")
	b.must(b.BackUpBeforeClosing(t.Context()))
	b.wantUnsaved(0)

	b.Offers("Bread")
	b.Close()
	t.Setenv("XDG_RUNTIME_DIR", t.TempDir()) // a reboot empties it
	b.Reopen()
	b.must(b.BackUpBeforeClosing(t.Context()))
	b.wantUnsaved(0)
}

func TestOlderBackupsStayForThirtyDays(t *testing.T) {
	b := newBackedUp(t)
	b.must(b.changeAfter(time.Hour))
	lastOfFirstDay := b.latest()
	b.must(b.nextDay())
	b.must(b.changeAfter(time.Hour))
	b.must(b.changeAfter(time.Hour))
	previous := b.latest()
	b.Reopen()
	b.must(b.changeAfter(time.Hour))
	b.wantFiles(lastOfFirstDay, previous, b.latest())

	// Nothing changes any more.
	b.Sleep(28 * day)
	b.must(b.Backups.WriteIfDue(t.Context()))
	b.wantFiles(lastOfFirstDay, previous, b.latest())
	b.Sleep(day)
	b.must(b.Backups.WriteIfDue(t.Context()))
	b.wantFiles(previous, b.latest())
	b.Sleep(99 * day)
	b.must(b.Backups.WriteIfDue(t.Context()))
	b.wantFiles(b.latest())
}

func TestOldBackupsAreDeletedFromAFolderThatIsChosenAgain(t *testing.T) {
	b := newBackedUp(t)
	b.must(b.Backups.ChooseFolder(t.Context(), t.TempDir()))
	b.Sleep(31 * day)
	b.must(b.Backups.ChooseFolder(t.Context(), b.folder))
	b.wantFiles(b.latest())
}

func TestOldBackupThatCannotBeReadIsStillDeleted(t *testing.T) {
	b := newBackedUp(t)
	first := b.latest()
	b.must(os.Remove(first))
	b.must(os.Symlink("nowhere", first)) // it is listed and cannot be opened, like a file that is only in the cloud
	b.must(b.nextDay())
	b.must(b.changeAfter(29*day + time.Hour))
	if slices.Contains(b.files(), first) {
		t.Error("the backup was forgotten")
	}
}

func TestAutomaticBackupsOfRelease010AreKeptAndThenDeleted(t *testing.T) {
	b := newBackedUp(t)
	dir := filepath.Dir(b.latest())
	b.must(os.RemoveAll(dir))
	b.must(os.Mkdir(dir, 0o700))
	old := filepath.Join(dir, "coop-2026-12-24-120000.backup")
	single := b.Backup()
	b.must(os.WriteFile(old, single, 0o600))
	plan, err := json.Marshal(map[string]any{
		"folder": b.folder, "dir": dir, "writing": "", "current": b.Now(),
		"kept": []any{map[string]any{
			"name": filepath.Base(old), "sum": record.ID(sha256.Sum256(single)), "time": b.Now(), "records": 1,
		}},
	})
	b.must(err)
	b.must(b.Store.SetSmall("backup-folder", plan))
	b.Reopen()
	b.restore(b.folder)

	b.must(b.nextDay())
	second := b.latest()
	b.wantFiles(old, second)
	b.must(b.changeAfter(29*day + time.Hour))
	b.wantFiles(second, b.latest())
}

func TestAutoBackupReplacesADeletedOne(t *testing.T) {
	b := newBackedUp(t)
	b.must(os.Remove(b.latest()))
	b.Sleep(2 * day)
	b.must(b.Backups.WriteIfDue(t.Context()))
	b.wantFiles(b.latest())
}

func TestAutoBackupDeletesNeitherForeignFilesNorTheLastGoodOne(t *testing.T) {
	b := newBackedUp(t)
	overwritten := b.latest()
	b.must(os.WriteFile(overwritten, []byte("a letter"), 0o600))
	foreign := filepath.Join(filepath.Dir(overwritten), "coop-2001-01-01-000000.backup")
	b.must(os.WriteFile(foreign, []byte("someone else's"), 0o600))
	b.must(b.nextDay())
	good := b.latest()

	b.Backups.Free = func(string) (uint64, error) { return 0, nil }
	nodetest.Refuse(t, b.changeAfter(31*day), "backup-folder/full")
	b.wantFiles(foreign, overwritten, good)
	b.Backups.Free = nil
	b.must(b.nextDay())
	b.wantFiles(foreign, overwritten, b.latest())
}

func TestAutoBackupSparesAnEmptyMountPoint(t *testing.T) {
	b := newBackedUp(t)
	plugIn := b.unplug()
	nodetest.Refuse(t, b.nextDay(), "backup-folder/absent")
	if entries, _ := os.ReadDir(b.folder); len(entries) > 0 {
		t.Errorf("the mount point has %v", entries)
	}
	wantBackupAdvice(t, b.House, "")
	b.Sleep(7 * day)
	wantBackupAdvice(t, b.House, "backup-folder/failing")
	b.Reopen()
	wantBackupAdvice(t, b.House, "backup-folder/late")

	plugIn()
	b.must(b.Backups.WriteIfDue(t.Context()))
	wantBackupAdvice(t, b.House, "")
}

func TestAutoBackupLeavesSpaceOnItsDisk(t *testing.T) {
	b := newBackedUp(t)
	first := b.latest()
	b.Backups.Free = func(string) (uint64, error) { return backup.MinFreeBytes + 100, nil }
	nodetest.Refuse(t, b.nextDay(), "backup-folder/full")
	b.wantFiles(first)

	other := t.TempDir()
	nodetest.Refuse(t, b.Backups.ChooseFolder(t.Context(), other), "backup-folder/full")
	if entries, _ := os.ReadDir(other); len(entries) > 0 || b.Backups.Auto().Folder != b.folder {
		t.Errorf("a failed choice has left %v, and the folder %s", entries, b.Backups.Auto().Folder)
	}
}

func TestAutoBackupUsesADriveThatReportsNoSize(t *testing.T) {
	b := newBackedUp(t)
	b.Backups.Free = func(string) (uint64, error) { return 0, errors.ErrUnsupported }
	b.must(b.nextDay())
	b.wantUnsaved(0)
}

func TestAutoBackupAvoidsTheDataAndSyncFolders(t *testing.T) {
	b := newBackedUp(t)
	first := b.latest()
	link := filepath.Join(t.TempDir(), "link")
	b.must(os.Symlink(b.DataDir.StoreDir(), link))
	nodetest.Refuse(t, b.Backups.ChooseFolder(t.Context(), link), "backup-folder/in-data")

	shared := filepath.Dir(b.folder)
	b.must(os.WriteFile(filepath.Join(b.DataDir.Dir(), keys.SyncFolderFile), []byte(shared), 0o600))
	nodetest.Refuse(t, b.Backups.ChooseFolder(t.Context(), b.folder), "backup-folder/in-sync")
	nodetest.Refuse(t, b.nextDay(), "backup-folder/in-sync")
	b.wantFiles(first)
}

func TestCopiedDataFolderWritesNoBackup(t *testing.T) {
	b := newBackedUp(t)
	first := b.latest()
	saved, err := os.ReadFile(first)
	b.must(err)
	b.Offers("Soup")
	b.Close()
	copied := filepath.Join(t.TempDir(), "copy")
	b.must(os.CopyFS(copied, os.DirFS(b.DataDir.Dir())))
	b.must(os.Chmod(filepath.Join(copied, "secrets"), 0o600))
	b.At(copied)
	b.Reopen()
	b.Sleep(2 * day)
	nodetest.Refuse(t, b.Backups.WriteIfDue(t.Context()), "home/moved")
	b.wantFiles(first)
	if now, _ := os.ReadFile(first); !bytes.Equal(now, saved) {
		t.Error("the backup has changed")
	}
}

func TestBackupFolderIsAskedOnceOfThoseWhoNeedIt(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	wantBackupAdvice(t, ana, "backup-folder/choose")
	wantBackupAdvice(t, others[0], "")
	nodetest.Refuse(t, nodetest.Ask(ana, computer.CheckAutoBackup), "backup-folder/phrase-first")
	if err := ana.Backups.TurnOff(t.Context()); err != nil {
		t.Fatal(err)
	}
	ana.Reopen()
	wantBackupAdvice(t, ana, "")
}
