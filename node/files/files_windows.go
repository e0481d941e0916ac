package files

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/gofrs/flock"
	"golang.org/x/sys/windows"
)

// NoFollow is a flag for [os.OpenFile] that opens a link itself instead of its
// target.
const NoFollow = windows.FILE_FLAG_OPEN_REPARSE_POINT

// Owner reports false, because Windows has no numeric user IDs.
func Owner(fs.FileInfo) (uid int, known bool) { return 0, false }

// Links returns 1, because a directory listing does not include link counts on
// Windows.
func Links(fs.FileInfo) uint64 { return 1 }

// Exposed returns false. Modes have no meaning on Windows, where files inherit
// the access list that [Close] sets.
func Exposed(fs.FileInfo) bool { return false }

// Close restricts dir and its contents to this user and the system.
func Close(dir string, _ fs.FileInfo) error {
	user, err := windows.GetCurrentProcessToken().GetTokenUser()
	if err != nil {
		return err
	}
	want, err := windows.SecurityDescriptorFromString("D:P(A;OICI;FA;;;" + user.User.Sid.String() + ")(A;OICI;FA;;;SY)")
	if err != nil {
		return err
	}
	has, err := windows.GetNamedSecurityInfo(dir, windows.SE_FILE_OBJECT, windows.DACL_SECURITY_INFORMATION)
	if err == nil && strings.Replace(has.String(), "D:PAI", "D:P", 1) == want.String() {
		return nil // setting it again would visit every photo
	}
	list, _, err := want.DACL()
	if err != nil {
		return err
	}
	return windows.SetNamedSecurityInfo(dir, windows.SE_FILE_OBJECT,
		windows.DACL_SECURITY_INFORMATION|windows.PROTECTED_DACL_SECURITY_INFORMATION, nil, nil, list, nil)
}

// Lock returns an advisory lock for the directory dir, held on a file inside it.
func Lock(dir string) *flock.Flock { return flock.New(filepath.Join(dir, "lock")) }

// Free returns the bytes available to this user on the disk that holds dir. It returns [errors.ErrUnsupported]
// for a disk that reports no size, as some network drives do.
func Free(dir string) (free uint64, err error) {
	var total uint64
	name, err := windows.UTF16PtrFromString(dir)
	if err == nil {
		err = windows.GetDiskFreeSpaceEx(name, &free, &total, nil)
	}
	if err == nil && total == 0 {
		err = errors.ErrUnsupported
	}
	return free, err
}

// SyncDir does nothing. Windows cannot sync directories, and [Replace] writes
// through.
func SyncDir(string) error { return nil }

// rename retries for about two seconds while another process, such as a virus
// scanner, has the old file open.
func rename(from, to string) error {
	a, badFrom := windows.UTF16PtrFromString(from)
	b, badTo := windows.UTF16PtrFromString(to)
	if err := errors.Join(badFrom, badTo); err != nil {
		return err
	}
	for pause := time.Millisecond; ; pause *= 2 {
		err := windows.MoveFileEx(a, b, windows.MOVEFILE_REPLACE_EXISTING|windows.MOVEFILE_WRITE_THROUGH)
		if (err != windows.ERROR_ACCESS_DENIED && err != windows.ERROR_SHARING_VIOLATION) || pause > 2*time.Second {
			return err
		}
		time.Sleep(pause)
	}
}

func unname(f *os.File) (*os.File, error) {
	if err := f.Close(); err != nil {
		return nil, err
	}
	return os.OpenFile(f.Name(), os.O_RDWR|windows.FILE_FLAG_DELETE_ON_CLOSE, 0)
}

// Map always fails, because Windows cannot replace or delete a mapped file.
func Map(*os.File, int) ([]byte, error) { return nil, errors.ErrUnsupported }

// Unmap does nothing.
func Unmap([]byte) {}

// FullErrors lists the system's errors for a full disk.
var FullErrors = []syscall.Errno{
	windows.ERROR_DISK_FULL, windows.ERROR_HANDLE_DISK_FULL, windows.ERROR_DISK_QUOTA_EXCEEDED,
}
