package backup

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"coop/crdt/reason"
)

// A File is an open backup, through which [Read] also finds the blobs beside it. The caller must close it.
type File struct {
	*os.File
	dir string
}

// Open opens the backup at path. If path is a folder of automatic backups, or the directory that they have in it, Open
// takes the latest.
func Open(path string) (*File, error) {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		if path, err = findLatest(path); err != nil {
			return nil, err
		}
	}
	f, err := os.Open(path)
	if err != nil {
		return nil, reason.New("backup/unopened", path, withoutPath(err))
	}
	if target, err := filepath.EvalSymlinks(path); err == nil { // it fails for a pipe
		path = target
	}
	return &File{f, filepath.Dir(path)}, nil
}

// findLatest returns the path of the latest automatic backup in folder, or in its only directory of backups.
func findLatest(folder string) (string, error) {
	candidates, _ := fs.Glob(os.DirFS(folder), dirPrefix+"*") // the pattern is valid
	var found []string
	for _, dir := range append(candidates, ".") {
		dir = filepath.Join(folder, dir)
		if name := latestIn(dir); name != "" {
			found = append(found, filepath.Join(dir, name))
		}
	}
	switch len(found) {
	case 0:
		return "", reason.New("backup/none-in-folder", folder)
	case 1:
		return found[0], nil
	}
	return "", reason.New("backup/several", found)
}

// latestIn returns the name of the latest automatic backup in dir, or "".
func latestIn(dir string) string {
	names, _ := fs.Glob(os.DirFS(dir), namePattern) // the pattern is valid
	// The index comes first, because the times in the names go back when the clock or the time zone changes.
	for _, k := range slices.Backward(readIndex(dir).Kept) {
		if slices.Contains(names, k.Name) {
			return k.Name
		}
	}
	if len(names) == 0 {
		return ""
	}
	return slices.MaxFunc(names, func(a, b string) int {
		return strings.Compare(strings.TrimSuffix(a, extension), strings.TrimSuffix(b, extension))
	})
}
