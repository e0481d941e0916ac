//go:build !js

package store

import (
	"os"
	"path/filepath"

	"coop/node/files"
)

// stagingRoomBytes is the space that staging leaves free, so that a peer's data
// cannot keep this node from writing.
const stagingRoomBytes = beginRoomBytes + 64<<20

const stagingFormat = "staging-*"

// Staging is a temporary file for records that cannot be accepted yet. It has no
// name, so it disappears when it is closed or the process ends.
type Staging struct {
	*os.File
	store *Store
}

// Stage returns a new, empty [Staging] file.
func (s *Store) Stage() (*Staging, error) {
	if err := s.requireSpace(stagingRoomBytes); err != nil {
		return nil, err
	}
	f, err := files.Nameless(s.dir, stagingFormat)
	if err != nil {
		return nil, classify(s.dir, err)
	}
	return &Staging{f, s}, nil
}

// WriteAt is like [os.File.WriteAt], but returns [Full] before the disk fills
// up.
func (s *Staging) WriteAt(b []byte, at int64) (int, error) {
	if err := s.store.requireSpace(stagingRoomBytes); err != nil {
		return 0, err
	}
	n, err := s.File.WriteAt(b, at)
	return n, classify(s.store.dir, err)
}

// removeStaging deletes staging files that a crash left between creation and
// unlinking.
func (s *Store) removeStaging() error {
	left, err := filepath.Glob(filepath.Join(s.dir, stagingFormat))
	for _, path := range left {
		if err == nil {
			err = os.Remove(path)
		}
	}
	return classify(s.dir, err)
}
