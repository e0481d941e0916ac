//go:build unix

package files

import (
	"errors"
	"io/fs"
	"os"
	"syscall"

	"github.com/gofrs/flock"
)

// NoFollow is a flag for [os.OpenFile] that refuses symbolic links and does not
// block on a named pipe.
const NoFollow = syscall.O_NOFOLLOW | syscall.O_NONBLOCK

// Owner returns the user ID of a file's owner, and whether the system has such
// IDs.
func Owner(info fs.FileInfo) (uid int, known bool) {
	return int(info.Sys().(*syscall.Stat_t).Uid), true
}

// Links returns the number of hard links to a file.
func Links(info fs.FileInfo) uint64 { return uint64(info.Sys().(*syscall.Stat_t).Nlink) }

// Exposed reports whether a file's mode grants access to anyone but its owner.
func Exposed(info fs.FileInfo) bool { return info.Mode().Perm()&0o077 != 0 }

// Close restricts the directory dir to its owner.
func Close(dir string, info fs.FileInfo) error {
	if !Exposed(info) {
		return nil // do not write needlessly: the disk may be read-only
	}
	return os.Chmod(dir, 0o700)
}

// Lock returns an advisory lock for the directory dir.
func Lock(dir string) *flock.Flock { return flock.New(dir, flock.SetFlag(os.O_RDONLY)) }

// Free returns the bytes available to this user on the disk that holds dir. It returns [errors.ErrUnsupported]
// for a disk that reports no size, as some network drives do.
func Free(dir string) (uint64, error) {
	var disk syscall.Statfs_t
	if err := syscall.Statfs(dir, &disk); err != nil {
		return 0, err
	}
	if disk.Blocks == 0 {
		return 0, errors.ErrUnsupported
	}
	return uint64(disk.Bavail) * uint64(disk.Bsize), nil
}

// SyncDir makes the entries of dir durable.
func SyncDir(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}

// Map maps the first n bytes of f into memory, read-only. They stay valid until
// [Unmap], even if the file is replaced or deleted.
func Map(f *os.File, n int) ([]byte, error) {
	return syscall.Mmap(int(f.Fd()), 0, n, syscall.PROT_READ, syscall.MAP_SHARED)
}

// Unmap releases a result of [Map], after which reading it crashes the program.
// It ignores other slices.
func Unmap(b []byte) { _ = syscall.Munmap(b) }

func rename(from, to string) error { return os.Rename(from, to) }

func unname(f *os.File) (*os.File, error) { return f, os.Remove(f.Name()) }

// FullErrors lists the system's errors for a full disk.
var FullErrors = []syscall.Errno{syscall.ENOSPC, syscall.EDQUOT}
