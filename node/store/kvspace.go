package store

import (
	"crypto/rand"
	"errors"
	"time"

	"coop/crdt/reason"
	"coop/node/store/kv"
)

// A browser does not say reliably how much space is left, and a node cannot go on
// after a failed append. A kvStore therefore keeps a file that only takes up room.
// When a write exceeds the quota, the store deletes this reserve to complete the
// write, and reports that it is full until it can create the reserve again.
const (
	reserveBytes = 2 * maxCommitBytes
	reserveEvery = 2 * time.Second // the interval between attempts to create it

	// A browser frees the space of a deleted value a little later.
	maxFreeingWait = 5 * time.Second
	freeingPoll    = 100 * time.Millisecond
)

// errQuotaFull is the error that a browser reports in place of [Full].
var errQuotaFull error = reason.New("storage/full")

func (s *kvStore) Room() error {
	if s.reserved.Load() {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.broken != nil:
		return s.broken
	case time.Now().Before(s.reserveAfter):
		return errQuotaFull
	}
	filling := make([]byte, reserveBytes)
	rand.Read(filling) // so that the browser cannot compress it
	err := s.fs.Write(s.set(kvReserveFile, filling))
	s.reserved.Store(err == nil)
	s.reserveAfter = time.Now().Add(reserveEvery)
	return s.classify(err)
}

// writeFromReserve deletes the reserve and then writes changes. The caller holds mu.
func (s *kvStore) writeFromReserve(changes []kv.Change) error {
	if !s.reserved.Swap(false) {
		return kv.ErrFull
	}
	if err := s.fs.Write(s.remove(kvReserveFile)); err != nil {
		return err
	}
	err := s.fs.Write(changes...)
	for waited := time.Duration(0); errors.Is(err, kv.ErrFull) && waited < maxFreeingWait; waited += freeingPoll {
		time.Sleep(freeingPoll)
		err = s.fs.Write(changes...)
	}
	s.reserveAfter = time.Time{}
	return err
}
