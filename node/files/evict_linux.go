package files

import (
	"os"

	"golang.org/x/sys/unix"
)

// Evict asks the system to drop a synced file from its cache, so that the next read comes from the disk.
func Evict(path string) {
	f, err := os.Open(path)
	if err != nil {
		return
	}
	defer f.Close()
	_ = unix.Fadvise(int(f.Fd()), 0, 0, unix.FADV_DONTNEED) // a length of 0 means the whole file
}
