//go:build unix

package files

import (
	"errors"
	"io/fs"
	"os"
	"syscall"

	"github.com/gofrs/flock"
)

// NoFollow has os.OpenFile follow no link, and not wait for the other end of what is no file.
const NoFollow = syscall.O_NOFOLLOW | syscall.O_NONBLOCK

// Owner returns whose a file is; false where the system has no numbers for users.
func Owner(info fs.FileInfo) (uid int, known bool) {
	return int(info.Sys().(*syscall.Stat_t).Uid), true
}

// Links returns how many names a file has.
func Links(info fs.FileInfo) uint64 { return uint64(info.Sys().(*syscall.Stat_t).Nlink) }

// Exposed reports whether the mode of a file lets others than its owner use it.
func Exposed(info fs.FileInfo) bool { return info.Mode().Perm()&0o077 != 0 }

// Close keeps everybody but its owner out of a folder.
func Close(dir string, info fs.FileInfo) error {
	if !Exposed(info) {
		return nil // the disk may be read-only
	}
	return os.Chmod(dir, 0o700)
}

// Lock returns the lock of a folder.
func Lock(dir string) *flock.Flock { return flock.New(dir, flock.SetFlag(os.O_RDONLY)) }

// Free returns how many bytes this user may still write to the disk of a folder.
func Free(dir string) (uint64, error) {
	var disk syscall.Statfs_t
	err := syscall.Statfs(dir, &disk)
	return uint64(disk.Bavail) * uint64(disk.Bsize), err
}

// SyncDir makes the names in a folder durable.
func SyncDir(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}

// Map returns the first bytes of a file without reading them. They stay until Unmap, whatever becomes of the
// file's name.
func Map(f *os.File, n int) ([]byte, error) {
	return syscall.Mmap(int(f.Fd()), 0, n, syscall.PROT_READ, syscall.MAP_SHARED)
}

// Unmap ends what Map returned: to read it then ends the program. Other bytes are left as they are.
func Unmap(b []byte) { _ = syscall.Munmap(b) }

func rename(from, to string) error { return os.Rename(from, to) }

func unname(f *os.File) (*os.File, error) { return f, os.Remove(f.Name()) }
