package backup

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/files"
	"coop/node/keys"
)

const (
	// maxKept is the number of automatic backups that stay in a folder.
	maxKept = 2

	// MinFreeBytes is the space that an automatic backup leaves on its disk.
	MinFreeBytes = 256 << 20

	spaceCheckBytes = 1 << 20 // how much is written between two checks of the free space
	maxPathBytes    = 32 << 10
)

// A keptFile is an automatic backup that this device has written.
type keptFile struct {
	Name    string    `json:"name"`
	Sum     record.ID `json:"sum"` // the SHA-256 of the file
	Time    time.Time `json:"time"`
	Records int       `json:"records"`
}

// isIntactIn reports whether dir has the file exactly as it was written.
func (k keptFile) isIntactIn(dir string) bool {
	f, err := os.OpenFile(filepath.Join(dir, k.Name), os.O_RDONLY|files.NoFollow, 0)
	if err != nil {
		return false
	}
	defer f.Close()
	sum := sha256.New()
	_, err = io.Copy(sum, f)
	return err == nil && record.ID(sum.Sum(nil)) == k.Sum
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

// writeNext writes a backup to p.Dir and reads it back. Only then does it save p and delete the oldest one.
func (m *Maker) writeNext(ctx context.Context, p plan, now time.Time) error {
	contents, err := m.fingerprint(ctx) // before writing, so that a change meanwhile leads to another backup
	if err != nil {
		return err
	}
	removeUnfinished(p.Dir, p.Writing)
	p.Writing = freeName(p.Dir, now)
	if m.auto.plan.isOn() && m.auto.plan.Dir == p.Dir {
		if err := m.savePlan(ctx, p); err != nil {
			return err
		}
	}
	path := filepath.Join(p.Dir, p.Writing)
	sum := sha256.New()
	made, err := m.file(ctx, path, func(to io.Writer) io.Writer {
		return &sparingWriter{to: io.MultiWriter(to, sum), check: func(n int) error { return m.checkSpace(p, n) }}
	})
	if err != nil {
		return err
	}
	latest := keptFile{Name: p.Writing, Sum: record.ID(sum.Sum(nil)), Time: now, Records: int(made.Records)}
	if !latest.isIntactIn(p.Dir) {
		_ = os.Remove(path)
		return reason.New("backup-folder/unreadable", p.Folder)
	}
	// A file that has changed may be someone else's by now. It is neither deleted nor counted as a backup.
	good := slices.DeleteFunc(slices.Clone(p.Kept), func(k keptFile) bool {
		return k.Name == latest.Name || !k.isIntactIn(p.Dir)
	})
	good = append(good, latest)
	surplus := good[:max(0, len(good)-maxKept)]
	p.Kept = good[len(surplus):]
	p.Writing = ""
	p.Contents = contents
	p.Current = now
	p.SameDisk = files.SameVolume(p.Dir, m.DataDir.Dir())
	if err := m.savePlan(ctx, p); err != nil {
		return err
	}
	for _, k := range surplus {
		_ = os.Remove(filepath.Join(p.Dir, k.Name)) // one that stays only takes space
	}
	m.recordLast(ctx, made)
	return nil
}

// freeName returns a name for a new backup in dir.
func freeName(dir string, now time.Time) string {
	stem := "coop-" + now.Local().Format("2006-01-02-150405")
	name := stem + ".backup"
	for n := 2; reason.Is(checkAbsent(filepath.Join(dir, name)), "backup/exists"); n++ {
		name = fmt.Sprintf("%s-%d.backup", stem, n)
	}
	return name
}

// removeUnfinished deletes the temporary file that a crash has left of the backup with the given name, if any.
func removeUnfinished(dir, name string) {
	if name == "" {
		return
	}
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), files.Unfinished(name)) {
			_ = os.Remove(filepath.Join(dir, e.Name()))
		}
	}
}

// checkSpace returns an error unless n more bytes leave [MinFreeBytes] on the disk of p.Dir.
func (m *Maker) checkSpace(p plan, n int) error {
	freeBytes := files.Free
	if m.Free != nil {
		freeBytes = m.Free
	}
	free, err := freeBytes(p.Dir)
	switch {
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
