package store

import (
	"errors"
	"io/fs"
	"slices"
	"strings"
	"syscall"

	"github.com/dgraph-io/badger/v4"

	"coop/crdt/reason"
)

// What can be wrong with a store: codes of reasons. Each has its folder, and why.
const (
	InUse     = "store/in-use"
	Damaged   = "store/damaged"
	Full      = "store/full"
	ReadOnly  = "store/read-only"
	Forbidden = "store/forbidden"
)

func damaged(dir string, why error) error { return reason.New(Damaged, dir, why) }

// explain says what an error of the system means for the store; anything else that
// Badger says about its files is damage.
func explain(dir string, err error) error {
	is := func(nos ...syscall.Errno) bool {
		return slices.ContainsFunc(nos, func(no syscall.Errno) bool { // Badger passes on the text only
			return errors.Is(err, no) || strings.Contains(err.Error(), no.Error())
		})
	}
	switch {
	case err == nil:
		return nil
	case is(syscall.EROFS):
		return reason.New(ReadOnly, dir, err)
	case is(syscall.EACCES, syscall.EPERM), errors.Is(err, fs.ErrPermission):
		return reason.New(Forbidden, dir, err)
	case is(syscall.ENOSPC, syscall.EDQUOT):
		return reason.New(Full, dir, err)
	case is(syscall.EMFILE, syscall.ENFILE, syscall.ENOMEM, syscall.ENOTDIR), errors.Is(err, badger.ErrDBClosed),
		errors.Is(err, badger.ErrBlockedWrites):
		return reason.New("store/failed", dir, err)
	}
	return damaged(dir, err)
}
