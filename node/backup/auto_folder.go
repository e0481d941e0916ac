package backup

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/files"
	"coop/node/keys"
)

const (
	// MinFreeBytes is the space that an automatic backup leaves on its disk.
	MinFreeBytes = 256 << 20

	spaceCheckBytes = 1 << 20 // how much is written between two checks of the free space
	maxPathBytes    = 32 << 10
)

// The names of a directory of automatic backups, and of the backups in it.
const (
	dirPrefix   = "coop-backups-"
	extension   = ".backup"
	namePattern = "coop-*" + extension
)

func isBackupName(name string) bool {
	matches, _ := filepath.Match(namePattern, name) // the pattern is valid, and * matches no separator
	return matches
}

// checkPlace refuses a folder whose files would be deleted with the data folder, or downloaded by every member.
func (m *Maker) checkPlace(folder string) error {
	if files.IsWithin(folder, m.DataDir.Dir()) {
		return reason.New("backup-folder/in-data", folder)
	}
	shared, _ := files.Read(filepath.Join(m.DataDir.Dir(), keys.SyncFolderFile), maxPathBytes)
	if files.IsWithin(folder, string(shared)) {
		return reason.New("backup-folder/in-sync", folder)
	}
	return nil
}

// checkDir returns an error unless backups may be written to p.Dir now. Only [Maker.ChooseFolder] creates that
// directory, so it is missing from an empty mount point, and from another drive at the same path.
func (m *Maker) checkDir(p plan) error {
	if info, err := os.Lstat(p.Dir); err != nil || !info.IsDir() {
		return reason.New("backup-folder/absent", p.Folder)
	}
	return m.checkPlace(p.Folder)
}

// writeNext adds a backup to p.Dir, and returns the plan that has it. The blobs are written first, so that each
// backup in the directory is whole, whenever the process ends.
func (m *Maker) writeNext(ctx context.Context, p plan, now time.Time) (plan, error) {
	m.auto.attempted = now
	contents, err := m.fingerprint(ctx) // before the snapshot, so that a change meanwhile leads to another backup
	if err != nil {
		return p, err
	}
	s, err := m.takeSnapshot(ctx)
	if err != nil {
		return p, err
	}
	removeUnfinished(p.Dir)
	x := loadIndex(p)
	x.prune(p.Dir, now) // the new backup may need the space, and old ones must go even if it fails
	stored, err := listBlobs(p.Dir)
	if err != nil {
		return p, err
	}
	photos, err := m.copyBlobs(ctx, p, s, m.PhotoStore, stored)
	if err != nil {
		return p, err
	}
	attached, err := m.copyBlobs(ctx, p, s, m.Files, stored)
	if err != nil {
		return p, err
	}
	unlisted := maps.Clone(stored)
	for _, listed := range slices.Concat(photos, attached) {
		delete(unlisted, blobName(s.header.Network, listed.ID))
	}

	latest := keptFile{Name: freeName(p.Dir, now), Time: now, Records: int(s.header.Records)}
	path := filepath.Join(p.Dir, latest.Name)
	err = createFile(path, func(to io.Writer) error {
		sum := sha256.New()
		err := m.write(ctx, m.spare(p, io.MultiWriter(to, sum)), s, listVersion, func(w *writer) error {
			return errors.Join(w.list(partPhotoList, photos), w.list(partFileList, attached))
		})
		if err != nil {
			return err
		}
		// The index gets the backup before that gets its name, so a crash leaves none that would never be deleted.
		latest.Sum = record.ID(sum.Sum(nil))
		x.add(latest, slices.Collect(maps.Keys(unlisted)))
		return x.save(p.Dir)
	})
	if err != nil {
		return p, err
	}
	_ = files.SyncDir(p.Dir) // a USB drive may not support it
	if err := readBack(p, path, latest.Sum); err != nil {
		return p, err
	}
	x.prune(p.Dir, now)
	m.recordLast(ctx, s.header)
	m.auto.checked = now
	p.Kept = x.Kept
	p.Contents = contents
	p.Current = now
	p.SameDisk = files.SameVolume(p.Dir, m.DataDir.Dir())
	return p, nil
}

// readBack checks a new file against the SHA-256 of what was written, and deletes it if they differ.
func readBack(p plan, path string, sum record.ID) error {
	if isIntact(path, sum) {
		return nil
	}
	_ = os.Remove(path)
	return reason.New("backup-folder/unreadable", p.Folder)
}

// isIntact reports whether a file has the given SHA-256. It reads the disk, because the system's cache would hide a
// failing one.
func isIntact(path string, want record.ID) bool {
	files.Evict(path)
	sum, err := hashFile(path)
	return err == nil && sum == want
}

// freeName returns a name for a new backup in dir.
func freeName(dir string, now time.Time) string {
	stem := "coop-" + now.Local().Format("2006-01-02-150405")
	name := stem + extension
	for n := 2; reason.Is(checkAbsent(filepath.Join(dir, name)), "backup/exists"); n++ {
		name = fmt.Sprintf("%s-%d%s", stem, n, extension)
	}
	return name
}

// removeUnfinished deletes the temporary files that a crash has left of a backup or the index.
func removeUnfinished(dir string) {
	for _, pattern := range []string{namePattern, indexName} {
		names, _ := fs.Glob(os.DirFS(dir), files.Unfinished(pattern)+"*") // the pattern is valid
		for _, name := range names {
			_ = os.Remove(filepath.Join(dir, name))
		}
	}
}

// spare returns a writer that fails before it leaves less than [MinFreeBytes] on the disk of p.Dir.
func (m *Maker) spare(p plan, to io.Writer) io.Writer {
	return &sparingWriter{to: to, check: func(n int) error { return m.checkSpace(p, n) }}
}

// checkSpace returns an error unless n more bytes leave [MinFreeBytes] on the disk of p.Dir.
func (m *Maker) checkSpace(p plan, n int) error {
	freeBytes := files.Free
	if m.Free != nil {
		freeBytes = m.Free
	}
	free, err := freeBytes(p.Dir)
	switch {
	case errors.Is(err, errors.ErrUnsupported): // only writing shows whether there is room
	case err != nil:
		return writeError(p.Folder, err)
	case free < MinFreeBytes+uint64(n):
		return reason.New("backup-folder/full", p.Folder)
	}
	return nil
}

// A sparingWriter asks check for room before it writes. The size of a backup is not known in advance, and other
// programs may fill the disk meanwhile.
type sparingWriter struct {
	to      io.Writer
	check   func(n int) error
	allowed int // the bytes that may be written before the next check
}

func (w *sparingWriter) Write(b []byte) (int, error) {
	if len(b) > w.allowed {
		n := max(len(b), spaceCheckBytes)
		if err := w.check(n); err != nil {
			return 0, err
		}
		w.allowed = n
	}
	w.allowed -= len(b)
	return w.to.Write(b)
}
