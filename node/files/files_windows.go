package files

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/gofrs/flock"
	"golang.org/x/sys/windows"
)

// NoFollow has os.OpenFile open a link itself, and not what it leads to.
const NoFollow = windows.FILE_FLAG_OPEN_REPARSE_POINT

// Owner knows nothing: users have no numbers here.
func Owner(fs.FileInfo) (uid int, known bool) { return 0, false }

// Links is not told by a look at a folder.
func Links(fs.FileInfo) uint64 { return 1 }

// Exposed is never so: modes mean nothing here, and files inherit what Close gave their folder.
func Exposed(fs.FileInfo) bool { return false }

// Close keeps everybody but this user and the system out of a folder, and of all that is in it.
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
		return nil // to set it again would visit every photo
	}
	list, _, err := want.DACL()
	if err != nil {
		return err
	}
	return windows.SetNamedSecurityInfo(dir, windows.SE_FILE_OBJECT,
		windows.DACL_SECURITY_INFORMATION|windows.PROTECTED_DACL_SECURITY_INFORMATION, nil, nil, list, nil)
}

// Lock returns the lock of a folder, which is a file in it.
func Lock(dir string) *flock.Flock { return flock.New(filepath.Join(dir, "lock")) }

// Free returns how many bytes this user may still write to the disk of a folder.
func Free(dir string) (free uint64, err error) {
	name, err := windows.UTF16PtrFromString(dir)
	if err == nil {
		err = windows.GetDiskFreeSpaceEx(name, &free, nil, nil)
	}
	return free, err
}

// SyncDir does nothing: folders cannot be synced, and Replace writes through.
func SyncDir(string) error { return nil }

// rename waits up to two seconds for whoever reads the old file, such as a virus scanner.
func rename(from, to string) error {
	a, badFrom := windows.UTF16PtrFromString(from)
	b, badTo := windows.UTF16PtrFromString(to)
	if err := errors.Join(badFrom, badTo); err != nil {
		return err
	}
	for pause := time.Millisecond; ; pause *= 2 {
		err := windows.MoveFileEx(a, b, windows.MOVEFILE_REPLACE_EXISTING|windows.MOVEFILE_WRITE_THROUGH)
		if err != windows.ERROR_ACCESS_DENIED && err != windows.ERROR_SHARING_VIOLATION || pause > 2*time.Second {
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

// Map fails: a file that is mapped could be neither replaced nor deleted.
func Map(*os.File, int) ([]byte, error) { return nil, errors.ErrUnsupported }

// Unmap does nothing.
func Unmap([]byte) {}
