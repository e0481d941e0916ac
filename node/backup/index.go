package backup

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/node/files"
)

const (
	indexName     = "index.json"
	maxIndexBytes = 64 << 20

	// maxAge is how long a backup stays unless it is the latest. It has the texts that were erased after it was made.
	maxAge = 30 * 24 * time.Hour
)

// An index says what this device has written to a directory of backups, which it cannot decrypt. It is stored in that
// directory, so that old backups are also deleted from a drive that the user returns to after using another.
type index struct {
	Kept []keptFile `json:"kept"` // oldest first

	// Unlisted has the names of the blobs that the latest backup does not list. Each has the serial number from which
	// on no backup lists it.
	Unlisted map[string]int `json:"unlisted,omitempty"`
}

// A keptFile is an automatic backup that this device has written.
type keptFile struct {
	Name    string    `json:"name"`
	Serial  int       `json:"serial"` // higher than that of all earlier ones; 0 if release 0.10 wrote it
	Sum     record.ID `json:"sum"`    // the SHA-256 of the file
	Time    time.Time `json:"time"`
	Records int       `json:"records"`
}

// readIndex returns the index of dir, which is empty if it cannot be read.
func readIndex(dir string) (x index) {
	b, err := files.Read(filepath.Join(dir, indexName), maxIndexBytes)
	if err != nil || json.Unmarshal(b, &x) != nil {
		return index{}
	}
	x.Kept = slices.DeleteFunc(x.Kept, func(k keptFile) bool { return !isBackupName(k.Name) })
	return x
}

// loadIndex returns the index of p.Dir, together with the backups that only p knows of.
func loadIndex(p plan) index {
	x := readIndex(p.Dir)
	for _, k := range p.Kept {
		if !slices.ContainsFunc(x.Kept, func(other keptFile) bool { return other.Name == k.Name }) {
			x.Kept = append(x.Kept, k)
		}
	}
	slices.SortStableFunc(x.Kept, func(a, b keptFile) int { return cmp.Compare(a.Serial, b.Serial) })
	return x
}

func (x *index) save(dir string) error {
	return replaceFile(filepath.Join(dir, indexName), func(to io.Writer) error { return json.NewEncoder(to).Encode(x) })
}

// add enters a new backup, and gives it its serial number. It does not list the blobs with the names in unlisted.
func (x *index) add(k keptFile, unlisted []string) {
	k.Serial = 1
	if len(x.Kept) > 0 {
		k.Serial += x.Kept[len(x.Kept)-1].Serial
	}
	x.Kept = slices.DeleteFunc(x.Kept, func(gone keptFile) bool { return gone.Name == k.Name })
	x.Kept = append(x.Kept, k)
	before := x.Unlisted
	x.Unlisted = map[string]int{}
	for _, name := range unlisted {
		x.Unlisted[name] = cmp.Or(before[name], k.Serial)
	}
}

// prune deletes the backups that are no longer needed, and then the blobs that only they listed. What cannot be deleted
// stays in the index for the next time.
func (x *index) prune(dir string, now time.Time) {
	before := len(x.Kept) + len(x.Unlisted)
	present := slices.DeleteFunc(slices.Clone(x.Kept), func(k keptFile) bool { return k.isGoneFrom(dir) })
	if len(present) == 0 {
		return // the drive may just have been removed
	}
	x.Kept = nil
	for i, k := range present {
		if isNeeded(k, present[i+1:], now) || !k.removeFrom(dir) {
			x.Kept = append(x.Kept, k)
		}
	}
	maps.DeleteFunc(x.Unlisted, func(name string, since int) bool {
		return since <= x.Kept[0].Serial && removeBlob(dir, name)
	})
	if len(x.Kept)+len(x.Unlisted) < before {
		_ = x.save(dir) // otherwise the next call finds the files gone
	}
}

// isNeeded reports whether a backup stays, given the later ones. The latest always does. The one before it, and the
// last of each day, stay for [maxAge].
func isNeeded(k keptFile, later []keptFile, now time.Time) bool {
	switch {
	case len(later) == 0:
		return true
	case now.Sub(k.Time).Abs() >= maxAge: // one that is dated far ahead must not stay permanently
		return false
	}
	return len(later) == 1 || !isSameDay(k.Time, later[0].Time)
}

func isSameDay(a, b time.Time) bool {
	return a.Local().Format(time.DateOnly) == b.Local().Format(time.DateOnly)
}

func (k keptFile) isGoneFrom(dir string) bool {
	_, err := os.Lstat(filepath.Join(dir, k.Name))
	return errors.Is(err, fs.ErrNotExist)
}

// removeFrom deletes the backup, and reports whether the index can forget it. A file that has changed may be someone
// else's by now, and stays. One that cannot be read, perhaps because it is only in the cloud, is deleted.
func (k keptFile) removeFrom(dir string) bool {
	path := filepath.Join(dir, k.Name)
	if sum, err := hashFile(path); err == nil && sum != k.Sum {
		return true
	}
	return os.Remove(path) == nil
}

// removeBlob deletes a blob, and reports whether the index can forget it.
func removeBlob(dir, name string) bool {
	if !blobFile.MatchString(name) || filepath.Base(name) != name { // the index was damaged
		return true
	}
	err := os.Remove(blobPath(dir, name))
	return err == nil || errors.Is(err, fs.ErrNotExist)
}

// hashFile returns the SHA-256 of a file.
func hashFile(path string) (record.ID, error) {
	f, err := os.OpenFile(path, os.O_RDONLY|files.NoFollow, 0)
	if err != nil {
		return record.ID{}, err
	}
	defer f.Close()
	sum := sha256.New()
	_, err = io.Copy(sum, f)
	return record.ID(sum.Sum(nil)), err
}
