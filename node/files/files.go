// Package files provides the file operations that differ between operating
// systems: permissions, locks, memory maps and durable replacement. It also
// reads and writes the version of a directory's layout; see [Format].
package files

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// Unfinished returns the name prefix of the temporary file that [Replace] uses
// for path.
func Unfinished(path string) string { return "." + filepath.Base(path) + "-" }

// Replace atomically replaces the file at path with the output of write. It
// writes and syncs a temporary file in the same directory and then renames it,
// so a crash leaves the old file or the new one. The rename is durable only
// after [SyncDir]. If the temporary file cannot be created, write is not called.
func Replace(path string, mode fs.FileMode, write func(io.Writer) error) error {
	f, err := os.CreateTemp(filepath.Dir(path), Unfinished(path))
	if err != nil {
		return err
	}
	if err = write(f); err == nil {
		err = f.Sync()
	}
	_ = f.Chmod(mode) // it is private already, and some USB drives have no permissions
	closed := f.Close()
	if err == nil {
		err = closed
	}
	if err == nil {
		err = rename(f.Name(), path)
	}
	if err != nil {
		_ = os.Remove(f.Name())
	}
	return err
}

// Write is like [Replace] for a byte slice, with mode 0600.
func Write(path string, b []byte) error {
	return Replace(path, 0o600, func(to io.Writer) error {
		_, err := to.Write(b)
		return err
	})
}

// Nameless creates a file in dir that disappears when it is closed or the
// process ends. The pattern of its temporary name is that of [os.CreateTemp].
func Nameless(dir, pattern string) (*os.File, error) {
	f, err := os.CreateTemp(dir, pattern)
	if err != nil {
		return nil, err
	}
	nameless, err := unname(f)
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return nameless, nil
}
