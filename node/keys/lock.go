package keys

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strconv"

	"coop/crdt/reason"
)

// A fileLock keeps other processes from opening a data directory.
type fileLock interface {
	TryLock() (bool, error)
	Unlock() error
	Close() error
}

// writePID records this process in the lock file, only for the error message of
// other processes. It overwrites the file without truncating it, so that a
// concurrent reader always finds a number.
func (d *DataDir) writePID() {
	if f, err := openOwn(d.path(lockFile), os.O_WRONLY); err == nil {
		_, _ = f.WriteAt(fmt.Appendf(nil, "%-10d\n", os.Getpid()), 0)
		f.Close()
	}
}

// inUseError returns the [InUse] error, with the process that holds the lock.
func (d *DataDir) inUseError() error {
	by := reason.New("process/unknown")
	if pid, err := readOwn(d.path(lockFile)); err == nil && len(bytes.TrimSpace(pid)) > 0 {
		by = reason.New("process/number", string(bytes.TrimSpace(pid)))
	}
	return reason.New(InUse, d.dir, by)
}

// LockHolder returns the ID of the process that has opened the data directory dir
// last, or 0 if that is unknown.
func LockHolder(dir string) int {
	text, _ := readOwn(filepath.Join(dir, lockFile)) // an unreadable file names no process
	pid, _ := strconv.Atoi(string(bytes.TrimSpace(text)))
	return pid
}

// Busy reports whether a process has the data directory dir open. It needs no
// passphrase and creates nothing.
func Busy(dir string) bool {
	lock := newLock(filepath.Join(dir, lockFile), os.O_RDONLY)
	defer lock.Close()
	free, err := lock.TryLock()
	return err == nil && !free
}
