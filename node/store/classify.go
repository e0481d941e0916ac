//go:build !js

package store

import (
	"errors"
	"io/fs"
	"runtime"
	"slices"
	"strings"
	"syscall"

	"github.com/dgraph-io/badger/v4"

	"coop/crdt/reason"
	"coop/node/files"
)

// Error numbers of Windows. Package syscall gives the names of Unix to invented numbers there.
const (
	accessDenied     syscall.Errno = 5
	writeProtected   syscall.Errno = 19
	sharingViolation syscall.Errno = 32
	lockViolation    syscall.Errno = 33
	userMappedFile   syscall.Errno = 1224
)

// windowsErrors returns its arguments on Windows, and nothing on systems where the numbers mean something else.
func windowsErrors(numbers ...syscall.Errno) []syscall.Errno {
	if runtime.GOOS != "windows" {
		return nil
	}
	return numbers
}

// classify maps an error of the system to a reason code. Any other error that
// Badger reports about its files counts as damage.
func classify(dir string, err error) error {
	is := func(nos ...syscall.Errno) bool {
		return slices.ContainsFunc(nos, func(no syscall.Errno) bool { // Badger keeps only the error's text
			return errors.Is(err, no) || strings.Contains(err.Error(), no.Error())
		})
	}
	switch {
	case err == nil:
		return nil
	case reason.Is(err, failed), reason.Is(err, Damaged), reason.Is(err, Busy):
		return err
	case is(syscall.EBUSY), is(windowsErrors(sharingViolation, lockViolation, userMappedFile)...):
		return reason.New(Busy, dir, err)
	case is(syscall.EROFS), is(windowsErrors(writeProtected)...):
		return reason.New(ReadOnly, dir, err)
	case is(syscall.EACCES, syscall.EPERM), is(windowsErrors(accessDenied)...), errors.Is(err, fs.ErrPermission):
		return reason.New(Forbidden, dir, err)
	case is(files.FullErrors...):
		return reason.New(Full, dir, err)
	case is(syscall.EMFILE, syscall.ENFILE, syscall.ENOMEM, syscall.ENOTDIR), errors.Is(err, badger.ErrDBClosed),
		errors.Is(err, badger.ErrBlockedWrites):
		return reason.New(failed, dir, err)
	}
	return damaged(dir, err)
}
