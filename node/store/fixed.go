//go:build !js

package store

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/node/files"
)

const (
	memoryDir   = "/dev/shm"   // a memory-backed directory on Linux
	copyPrefix  = "coop-read-" // starts the directory name of a copy
	minStaleAge = time.Minute  // a younger copy may be in the making and not locked yet
)

// OpenFixed opens a read-only view of a store whose disk cannot be written. The
// argument why is the error from [Open], and all writes fail with it. Because
// Badger writes even when it only reads, OpenFixed works on a temporary copy, in
// memory where possible.
func OpenFixed(dir string, why error) (*Store, error) {
	if err := checkFormat(dir); err != nil {
		return nil, err
	}
	s, err := openCopy(dir)
	if err != nil {
		return nil, reason.New("store/unread", why, err)
	}
	s.fixed = why
	return s, nil
}

// Fixed returns the reason why the store is read-only, or nil.
func (s *Store) Fixed() error { return s.fixed }

// openCopy locks the store in dir and opens a temporary copy of it.
func openCopy(dir string) (*Store, error) {
	original := &Store{dir: dir, lock: files.Lock(dir)}
	if err := original.takeLock(); err != nil {
		return nil, err
	}
	in := os.TempDir()
	if info, err := os.Stat(memoryDir); err == nil && info.IsDir() {
		in = memoryDir
	}
	removeStaleCopies(in)
	scratch, err := os.MkdirTemp(in, copyPrefix)
	if err == nil {
		err = copyStore(dir, scratch)
	}
	var s *Store
	if err == nil {
		s, err = Open(scratch)
	}
	if err != nil {
		return nil, errors.Join(err, os.RemoveAll(scratch), original.Close())
	}
	s.original = original
	return s, nil
}

// removeStaleCopies deletes copies whose process was killed, since they contain
// members' data and use memory. A copy in use is locked, and those of other
// users cannot be opened.
func removeStaleCopies(in string) {
	all, _ := filepath.Glob(filepath.Join(in, copyPrefix+"*"))
	for _, dir := range all {
		info, err := os.Lstat(dir)
		if err != nil || !info.IsDir() || time.Since(info.ModTime()) < minStaleAge {
			continue
		}
		lock := files.Lock(dir)
		if ok, err := lock.TryLock(); err == nil && ok {
			_ = os.RemoveAll(dir)
		}
		_ = lock.Close()
	}
}

// closeCopy deletes the copy and unlocks the original.
func (s *Store) closeCopy() error {
	if s.original == nil {
		return nil
	}
	return errors.Join(os.RemoveAll(s.dir), s.original.Close())
}

// copyStore copies the files that [Open] reads, and keeps logs sparse.
func copyStore(from, to string) error {
	return filepath.WalkDir(from, func(path string, d fs.DirEntry, err error) error {
		rel, _ := filepath.Rel(from, path)
		switch first, _, _ := strings.Cut(filepath.ToSlash(rel), "/"); {
		case err != nil:
			return err
		case rel == ".":
			return nil
		case first != recordsDir && first != cacheDir && first != countFile:
			if d.IsDir() {
				return fs.SkipDir
			}
			return nil
		case d.IsDir():
			return os.Mkdir(filepath.Join(to, rel), 0o700)
		}
		if err := copyFile(path, filepath.Join(to, rel)); err != nil {
			return err
		}
		info, err := d.Info()
		if err != nil {
			return err
		}
		return os.Truncate(filepath.Join(to, rel), info.Size())
	})
}
