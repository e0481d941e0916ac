package files

import (
	"os"

	"golang.org/x/sys/unix"
)

// adviceLen is the number of bytes that Linux reads for one fadvise call on any
// disk.
const adviceLen = 128 << 10

// SmallPages advises the system to cache the first lenBytes of a file in the
// smallest pages, where they are not cached yet. Sequential writes through a
// memory map otherwise get ever larger pages, up to 2 MiB, and each sync writes
// a whole page.
func SmallPages(path string, lenBytes int64) {
	f, err := os.Open(path)
	if err != nil {
		return
	}
	defer f.Close()
	for at := int64(0); at < lenBytes; at += adviceLen {
		_ = unix.Fadvise(int(f.Fd()), at, adviceLen, unix.FADV_WILLNEED)
	}
}
