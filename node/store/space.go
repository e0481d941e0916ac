//go:build !js

package store

import (
	"time"

	"coop/crdt/reason"
	"coop/node/files"
)

// Badger writes through memory maps of sparse files, so a full disk would crash
// the process. The store therefore needs enough free space for its logs in order
// to open or close, and enough for a flush and a compaction in order to append
// or compact.
const (
	closeRoomBytes  = 3 * tableBytes // the tables that may still be in memory
	openRoomBytes   = 32 << 20
	appendRoomBytes = 96 << 20                // two logs to flush, maxUnmergedBytes and one more table
	beginRoomBytes  = appendRoomBytes + 8<<20 // work begun with this much left can still be appended
)

// A disk with plenty of space is not queried again for a short time. Each write
// would otherwise query it five times, and no disk fills up that fast.
const (
	plentyBytes = 2 << 30
	plentyFor   = 50 * time.Millisecond
)

// Room returns [Full] if the disk has too little space to start work that will
// append records. The condition may be temporary.
func (s *Store) Room() error { return s.requireSpace(beginRoomBytes) }

// requireSpace returns an error if the store is read-only or was moved, or if
// fewer than need bytes are available to this user.
func (s *Store) requireSpace(need uint64) error {
	if s.fixed != nil {
		return s.fixed
	}
	seen := s.plenty.Load()
	hadPlentyLately := seen != nil && time.Since(*seen) < plentyFor
	if s.dir == "" || (hadPlentyLately && need < plentyBytes/2) {
		return nil
	}
	if err := s.checkInPlace(); err != nil {
		return err
	}
	return s.checkFree(need)
}

// checkFree returns [Full] if fewer than need bytes are available to this user.
func (s *Store) checkFree(need uint64) error {
	freeBytes := files.Free
	if s.Free != nil {
		freeBytes = s.Free
	}
	switch free, err := freeBytes(s.dir); {
	case err == nil && free < need:
		return reason.New(Full, s.dir, reason.New("disk/left", free>>20, need>>20))
	case free >= plentyBytes:
		s.plenty.Store(new(time.Now()))
	}
	return nil
}
