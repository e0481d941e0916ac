package files

import (
	"errors"
	"io/fs"
	"os"
	"syscall"

	"github.com/gofrs/flock"

	"coop/node/store/kvfs"
)

// In a browser, files are those of package kvfs. They have one user and no links.

// NoFollow is a flag for [os.OpenFile] that has no effect.
const NoFollow = 0

// Owner reports that there are no user IDs.
func Owner(fs.FileInfo) (uid int, known bool) { return 0, false }

// Links returns 1.
func Links(fs.FileInfo) uint64 { return 1 }

// Exposed reports false, because only the app's origin can read a file.
func Exposed(fs.FileInfo) bool { return false }

// Close does nothing; see [Exposed].
func Close(string, fs.FileInfo) error { return nil }

// Lock returns a lock that cannot be taken. A Web Lock covers all files instead.
func Lock(dir string) *flock.Flock { return flock.New(dir) }

// Free fails, because a browser does not say reliably how much space is left.
func Free(string) (uint64, error) { return 0, errors.ErrUnsupported }

// SyncDir does nothing, because changes to a directory are durable at once.
func SyncDir(string) error { return nil }

// Purge makes the contents of deleted and replaced files unrecoverable.
func Purge() error {
	kvfs.BeforeErasing()
	return kvfs.Mounted().Purge()
}

func rename(from, to string) error { return os.Rename(from, to) }

func unname(f *os.File) (*os.File, error) { return f, os.Remove(f.Name()) }

// FullErrors lists the errors for a full quota.
var FullErrors = []syscall.Errno{syscall.ENOSPC}
