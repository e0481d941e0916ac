package store

import (
	"time"

	"coop/crdt/reason"
	"coop/node/files"
)

// Badger writes through memory maps of sparse files: on a full disk that ends
// the process. So a store is not opened with less room than its logs may take,
// nothing is appended with less than a flush and a compaction may take, and with
// less than that nothing is merged.
const (
	openRoomBytes   = 32 << 20
	appendRoomBytes = 96 << 20                // two logs to flush, unmergedBytes and one more table
	beginRoomBytes  = appendRoomBytes + 8<<20 // what was begun with so much left can be appended
)

// A disk with plenty of room is not asked again at once: each write would ask five times, and none fills so fast.
const (
	plentyBytes = 2 << 30
	plentyFor   = 50 * time.Millisecond
)

// Room says that the disk has too little room to begin anything that will be
// appended; the error is Full. There may be room again later.
func (s *Store) Room() error { return s.room(beginRoomBytes) }

// room refuses when the disk has less than need bytes left for this user.
func (s *Store) room(need uint64) error {
	if s.fixed != nil {
		return s.fixed
	}
	if seen := s.plenty.Load(); s.dir == "" || seen != nil && time.Since(*seen) < plentyFor && need < plentyBytes/2 {
		return nil
	}
	switch free, err := files.Free(s.dir); {
	case err == nil && free < need:
		return reason.New(Full, s.dir, reason.New("disk/left", free>>20, need>>20))
	case free >= plentyBytes:
		s.plenty.Store(new(time.Now()))
	}
	return nil
}
