package keys

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"

	"github.com/gofrs/flock"

	"coop/crdt/reason"
	"coop/node/files"
)

// sayWho tells whoever does not get the lock who holds it; nothing depends on it.
// What stands there is written over, not cut off first: who reads meanwhile finds a
// number.
func (h *Home) sayWho() {
	if f, err := openOwn(h.path(lockFile), os.O_WRONLY); err == nil {
		_, _ = f.WriteAt(fmt.Appendf(nil, "%-10d\n", os.Getpid()), 0)
		f.Close()
	}
}

func (h *Home) lockedBy() error {
	by := reason.New("process/unknown")
	if pid, err := readOwn(h.path(lockFile)); err == nil && len(bytes.TrimSpace(pid)) > 0 {
		by = reason.New("process/number", string(bytes.TrimSpace(pid)))
	}
	return reason.New(InUse, h.dir, by)
}

// Busy reports whether a program has the home in dir open. No guard is asked, and nothing is made.
func Busy(dir string) bool {
	lock := flock.New(filepath.Join(dir, lockFile), flock.SetFlag(os.O_RDONLY|files.NoFollow))
	defer lock.Close()
	free, err := lock.TryLock()
	return err == nil && !free
}
