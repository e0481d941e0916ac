package files_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"

	"coop/node/files"
)

func TestFreeSpaceIsUnknownOnADiskWithoutASize(t *testing.T) {
	if free, err := files.Free("/proc"); !errors.Is(err, errors.ErrUnsupported) {
		t.Errorf("Free = %d, %v", free, err)
	}
}

func TestEvictedFileIsNotInTheCache(t *testing.T) {
	dir := t.TempDir()
	var disk unix.Statfs_t
	if err := unix.Statfs(dir, &disk); err != nil || disk.Type != unix.EXT4_SUPER_MAGIC {
		t.Skip("only ext4 is known to drop the pages at once")
	}
	const pages = 64
	path := filepath.Join(dir, "file")
	if err := files.Write(path, make([]byte, pages*os.Getpagesize())); err != nil {
		t.Fatal(err)
	}
	files.Evict(path)

	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	mapped, err := files.Map(f, pages*os.Getpagesize())
	if err != nil {
		t.Fatal(err)
	}
	defer files.Unmap(mapped)
	var resident [pages]byte
	_, _, errno := unix.Syscall(unix.SYS_MINCORE,
		uintptr(unsafe.Pointer(&mapped[0])), uintptr(len(mapped)), uintptr(unsafe.Pointer(&resident)))
	cached := 0
	for _, flags := range resident {
		cached += int(flags & 1)
	}
	if errno != 0 || cached == pages { // Linux may keep a few pages that are busy
		t.Errorf("%d of %d pages are cached: %v", cached, pages, errno)
	}
}
