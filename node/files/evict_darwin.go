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
	// F_NOCACHE would not do, because reads still use the pages that are cached already.
	pages, err := Map(f, int(Remaining(f)))
	if err != nil {
		return
	}
	defer Unmap(pages)
	_ = unix.Msync(pages, unix.MS_INVALIDATE)
}
