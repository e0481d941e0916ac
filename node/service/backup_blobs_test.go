package service_test

import (
	"bytes"
	"image/color"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"coop/crdt/rules/attachment"
	"coop/internal/lab/nodetest"
	"coop/node/backup"
	"coop/node/service/market"
)

// newBackedUpWithFiles returns a founder whose latest backup has a photo in two sizes, and a receipt of two blobs.
func newBackedUpWithFiles(t *testing.T) (b backedUp, receipt attachment.File) {
	b = newBackedUp(t)
	b.Offers("Jam", nodetest.Picture(color.White))
	receipt, _ = b.Uploads("rent.pdf", nodetest.PDF(300<<10))
	b.must(b.nextDay())
	if blobs := b.blobs(); len(blobs) != 4 {
		t.Fatalf("the folder has the blobs %q, want 4", blobs)
	}
	return b, receipt
}

func TestPhotosAndReceiptsAreWrittenOnce(t *testing.T) {
	b, receipt := newBackedUpWithFiles(t)
	written := map[string]os.FileInfo{}
	for _, path := range b.blobs() {
		info, err := os.Stat(path)
		b.must(err)
		written[path] = info
		if content, _ := os.ReadFile(path); bytes.Contains(content, []byte("%PDF")) {
			t.Errorf("%s is not encrypted", path)
		}
	}
	b.must(b.nextDay())
	for path, before := range written {
		if now, err := os.Stat(path); err != nil || !os.SameFile(before, now) {
			t.Errorf("%s was written again: %v", path, err)
		}
	}
	if info, err := os.Stat(b.latest()); err != nil || info.Size() > int64(receipt.Size) {
		t.Errorf("the backup seems to contain the receipt: %v", err)
	}

	restored, held := b.restore(b.latest())
	if held.Incomplete || held.Photos != 2 || !restored.See().HasAttachment(receipt) {
		t.Errorf("the restored computer lacks files: incomplete %t, %d photos", held.Incomplete, held.Photos)
	}
	single := nodetest.Restore(t, nodetest.NewStreet(), b.Backup(), b.Phrase(), "spare")
	if !single.See().HasAttachment(receipt) {
		t.Error("a single backup lacks the receipt")
	}
}

func TestErasedPhotoStaysOnlyWhileABackupListsIt(t *testing.T) {
	b := newBackedUp(t)
	jam, _ := b.Offers("Jam", nodetest.Picture(color.White))
	b.must(b.nextDay())
	withPhoto := b.latest()
	b.Does(market.Erase{ID: jam.String()})
	b.must(b.nextDay())
	b.must(b.changeAfter(28 * day))
	if _, held := b.restore(withPhoto); held.Incomplete || held.Photos != 2 {
		t.Errorf("the older backup has %d photos, want 2", held.Photos)
	}
	b.Sleep(2 * day)
	b.must(b.Backups.WriteIfDue(t.Context()))
	if blobs := b.blobs(); len(blobs) > 0 || slices.Contains(b.files(), withPhoto) {
		t.Errorf("the folder still has %q and %q", blobs, b.files())
	}
}

func TestMissingBlobsAreReportedAndWrittenAgain(t *testing.T) {
	b, _ := newBackedUpWithFiles(t)
	blobs := b.blobs()
	whole, err := os.ReadFile(blobs[0])
	b.must(err)
	b.must(os.WriteFile(blobs[1], whole, 0o600))
	if _, held := b.restore(b.folder); !held.Incomplete {
		t.Error("a blob was accepted in place of another")
	}
	b.must(os.Remove(blobs[1]))
	b.must(os.Truncate(blobs[2], 100))
	b.Sleep(day)
	b.must(b.Backups.WriteIfDue(t.Context()))
	if _, held := b.restore(b.folder); held.Incomplete {
		t.Error("the daily check has not replaced the blobs")
	}
}

func TestAutomaticBackupIsNotRestoredWithoutItsFolder(t *testing.T) {
	b, _ := newBackedUpWithFiles(t)
	alone, err := os.ReadFile(b.latest())
	b.must(err)
	_, _, err = nodetest.TryRestore(t, nodetest.NewStreet(), bytes.NewReader(alone), b.Phrase(), "desk")
	nodetest.Refuse(t, err, "backup/needs-folder")
}

func TestRestoreTakesTheLatestBackupOfOneComputer(t *testing.T) {
	b := newBackedUp(t)
	b.must(b.changeAfter(-day / 2)) // so the latest has the earlier name
	f, err := backup.Open(filepath.Dir(b.latest()))
	b.must(err)
	b.must(f.Close())
	if f.Name() != b.latest() {
		t.Errorf("the folder opens %s, want %s", f.Name(), b.latest())
	}

	_, err = backup.Open(t.TempDir())
	nodetest.Refuse(t, err, "backup/none-in-folder")
	restored, _ := b.restore(b.folder)
	b.must(restored.Backups.ChooseFolder(t.Context(), b.folder))
	_, err = backup.Open(b.folder)
	nodetest.Refuse(t, err, "backup/several")
}
