// Package files is what systems do differently with files: who may use them, how they are locked, and how they become
// durable.
package files

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// Unfinished is how the name of a file begins while Replace writes it.
func Unfinished(path string) string { return "." + filepath.Base(path) + "-" }

// Replace writes a file beside the one that it replaces, has it reach the disk, and then puts it in its place: a crash
// leaves the old one or the new one. Only after SyncDir is it the new one for sure. Write is not called where the
// folder takes no file.
func Replace(path string, mode fs.FileMode, write func(io.Writer) error) error {
	f, err := os.CreateTemp(filepath.Dir(path), Unfinished(path))
	if err != nil {
		return err
	}
	if err = write(f); err == nil {
		err = f.Sync()
	}
	_ = f.Chmod(mode) // it was made for its owner alone; some sticks know no users
	if closed := f.Close(); err == nil {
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

// Write is Replace for bytes that are at hand, and for their owner alone.
func Write(path string, b []byte) error {
	return Replace(path, 0o600, func(to io.Writer) error {
		_, err := to.Write(b)
		return err
	})
}

// Nameless returns a new file in a folder that is gone when it is closed, or the program ends in whatever way. Its
// name, while it has one, is made as by os.CreateTemp.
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
