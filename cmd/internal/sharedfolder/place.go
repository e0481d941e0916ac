package sharedfolder

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/node/files"
)

const (
	// placeName is the file in the data folder that holds the [place].
	placeName = "sync-folder-place"

	// maxSiblings bounds the search for a drive at another path.
	maxSiblings = 256

	// The reason codes for a folder that is not there, as when its drive is unplugged, and for the empty folder that
	// such a drive may leave behind.
	absent     = "letterbox/absent"
	emptyMount = "letterbox/empty-mount"
)

func isAbsence(err error) bool { return reason.Is(err, absent) || reason.Is(err, emptyMount) }

// A place identifies the directory behind a path. When a drive is unplugged, the path may remain, and lead to the
// directory on which it was mounted.
type place struct {
	Path  string `json:"path"`
	Mount string `json:"mount"` // the root of its file system
	Inode uint64 `json:"inode"` // 0 if the system has none
}

func placeOf(dir string) place { return place{Path: dir, Mount: mountOf(dir), Inode: inodeOf(dir)} }

// loadPlace returns the saved place of dir, or zero. Without one, an empty folder is taken to be the right one.
func loadPlace(dataDir, dir string) (p place) {
	saved, err := files.Read(filepath.Join(dataDir, placeName), 4*maxPathBytes)
	if err != nil || json.Unmarshal(saved, &p) != nil || p.Path != dir {
		return place{}
	}
	return p
}

func (p place) save(dataDir string) error {
	encoded, err := json.Marshal(p)
	if err != nil {
		return err
	}
	return files.Write(filepath.Join(dataDir, placeName), encoded)
}

// locate returns the chosen path if the folder is there, and otherwise the path at which its drive is mounted now.
func (f *folder) locate() (dir string, err error) {
	missing := f.chosen // the part of the path that a drive may have under another name
	entries, err := os.ReadDir(f.chosen)
	switch {
	case errors.Is(err, fs.ErrPermission):
		return f.chosen, nil // reading it reports that
	case err != nil:
		err = reason.New(absent, f.chosen)
		missing = topmostMissing(f.chosen)
	case f.isMountPoint(entries):
		err = reason.New(emptyMount, f.chosen)
	default:
		return f.chosen, nil
	}
	mount := f.place.Mount
	if strings.HasPrefix(missing, mount+string(filepath.Separator)) && mount != "" && mountOf(mount) != mount {
		missing = mount // the folder was inside a drive whose mount point has remained
	}
	rest := strings.TrimPrefix(f.chosen, missing)
	for _, root := range otherMounts(missing) {
		dir = filepath.Join(root, rest)
		if mountOf(root) != resolve(root) && f.isAnotherDirectory(dir) {
			continue // it is no drive, so it is probably a copy
		}
		if entries, _ := os.ReadDir(dir); slices.ContainsFunc(entries, f.isDevicesFile) {
			return dir, nil
		}
	}
	return "", err
}

// isAnotherDirectory reports whether dir is known not to be the chosen directory under a new name.
func (f *folder) isAnotherDirectory(dir string) bool {
	return f.place.Inode != 0 && inodeOf(dir) != f.place.Inode
}

// isMountPoint reports whether the chosen path, which has the given entries, leads to what a drive has left behind.
// A folder from which somebody has deleted the files is still the same directory, and a new drive is mounted.
func (f *folder) isMountPoint(entries []os.DirEntry) bool {
	isOthersFile := func(e os.DirEntry) bool { return f.isDevicesFile(e) && e.Name() != f.local.ownName }
	if f.place == (place{}) || slices.ContainsFunc(entries, isOthersFile) {
		return false
	}
	now := placeOf(f.chosen)
	if now.Mount != f.place.Mount {
		return len(now.Mount) < len(f.place.Mount)
	}
	isMounted := now.Mount == resolve(f.chosen) || isOnDrive(f.chosen, f.dataDir)
	return len(entries) == 0 && now.Inode != f.place.Inode && !isMounted
}

// isDevicesFile reports whether e is named like the file of one of the co-op's devices.
func (f *folder) isDevicesFile(e os.DirEntry) bool {
	return strings.HasPrefix(e.Name(), "coop-"+f.local.coop.Short()+"-")
}

// topmostMissing returns the shortest prefix of a missing path that is missing too.
func topmostMissing(path string) string {
	for parent := filepath.Dir(path); parent != path; parent = filepath.Dir(path) {
		if _, err := os.Stat(parent); err == nil {
			break
		}
		path = parent
	}
	return path
}

// otherMounts returns where a system may have mounted the drive that used to be at path: under another letter, with a
// number after its name, or beside it.
func otherMounts(path string) (all []string) {
	parent, name := filepath.Dir(path), filepath.Base(path)
	if parent == path {
		return removableRoots()
	}
	entries, _ := os.ReadDir(parent)
	for _, e := range entries[:min(len(entries), maxSiblings)] {
		if !e.IsDir() || e.Name() == name {
			continue
		}
		sibling := filepath.Join(parent, e.Name())
		if withoutNumber(e.Name()) == withoutNumber(name) || mountOf(sibling) == resolve(sibling) {
			all = append(all, sibling)
		}
	}
	return all
}

// withoutNumber removes what Linux and macOS append to the name of a drive if that is taken.
func withoutNumber(name string) string {
	return strings.TrimRight(strings.TrimRight(name, "0123456789"), " ")
}

// resolve returns path without symbolic links, if it exists.
func resolve(path string) string {
	if resolved, err := filepath.EvalSymlinks(path); err == nil {
		return resolved
	}
	return path
}

// isOnDrive reports whether the system says that dir is on a removable drive. That does not count if the data folder
// is on it too, as on a computer that runs from a memory card.
func isOnDrive(dir, dataDir string) bool {
	return isRemovable(dir) && (dataDir == "" || mountOf(dir) != mountOf(dataDir))
}
