//go:build !js

package store

import (
	"errors"
	"io/fs"
	"os"

	"coop/crdt/reason"
)

// checkInPlace returns an error if the store's path no longer leads to the
// directory that was opened. Badger creates its files by path, so they would
// fail or end up in another store, while its open manifest lists them.
func (s *Store) checkInPlace() error {
	if s.opened == nil {
		return nil
	}
	now, err := os.Stat(s.dir)
	if errors.Is(err, fs.ErrNotExist) || (err == nil && !os.SameFile(now, s.opened)) {
		return reason.New("store/moved", s.dir)
	}
	return nil
}

// closeBadger closes the database. If it cannot write its last table, the
// records stay in its log or in the journal, as after a crash.
func (s *Store) closeBadger() error {
	if err := s.checkInPlace(); err != nil {
		return err
	}
	l := s.db.Opts().Logger.(*logger)
	if l.closing.Swap(true) {
		return nil // it was abandoned, and another store may have taken over its files
	}
	if s.dir != "" {
		if err := s.checkFree(closeRoomBytes); err != nil {
			return err // Badger would fault while it writes the table, and cannot close without doing so
		}
	}
	err := s.db.Close()
	return errors.Join(err, l.abandoned)
}
