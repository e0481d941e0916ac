package files

import (
	"os"

	"golang.org/x/sys/windows"
)

// Evict asks the system to drop a synced file from its cache, so that the next read comes from the disk.
func Evict(path string) {
	// Opening a file without buffering purges its cached pages.
	if f, err := os.OpenFile(path, os.O_RDONLY|windows.FILE_FLAG_NO_BUFFERING, 0); err == nil {
		f.Close()
	}
}
