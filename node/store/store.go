package store

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/dgraph-io/badger/v4"
	"github.com/gofrs/flock"

	"coop/crdt/reason"
	"coop/node/files"
)

const (
	syncBytesMax   = 1 << 20 // records written and synced at once; Badger takes 1.2 MB
	syncRecordsMax = 2048    // likewise; Badger takes 13,000 entries

	// So much may wait to be merged. The first bounds how long that mostly takes, the second what a read looks at.
	unmergedBytes  = 48 << 20
	unmergedTables = 16

	tableBytes = 8 << 20  // what Badger holds in memory and in a log before it writes a table
	tendEvery  = 64 << 10 // bytes of records between two looks at those
)

// Store is the open store of one co-op. One goroutine appends; any number read.
type Store struct {
	db    *badger.DB
	dir   string // "" in memory
	lock  *flock.Flock
	noted *os.File // the count file
	count atomic.Int64

	// Synced is called behind each sync of records, if it was set before the first. The bench counts them by it, and
	// plays a slow disk.
	Synced func()

	replaced atomic.Int64              // counts the calls of Replace
	plenty   atomic.Pointer[time.Time] // when the disk was last seen with plentyBytes left

	fixed    error  // why nothing can be written at all: see OpenFixed
	original *Store // what this is a copy of; nil: nothing

	reading sync.RWMutex // held by who reads bodies: Scrub takes them from under a transaction

	mu       sync.Mutex
	broken   error  // why nothing can be appended any more; guarded by mu
	unmerged bool   // a merge failed; guarded by mu
	written  int    // bytes of records since the last look at tables and logs; guarded by mu
	log      string // the last that was given small pages; guarded by mu
}

// Open opens the store in dir, or makes an empty one. Errors are InUse when another
// process has it open, Full, ReadOnly, Forbidden, or Damaged when acknowledged records
// are missing. After Full and ReadOnly OpenFixed can still read it.
func Open(dir string) (*Store, error) {
	if err := checkFormat(dir); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(filepath.Join(dir, recordsDir), 0o700); err != nil {
		return nil, explain(dir, err)
	}
	s := &Store{dir: dir, lock: files.Lock(dir)}
	err := s.open()
	if err == nil {
		return s, nil
	}
	if reason.Is(err, Damaged) {
		keepAside(dir)
	}
	s.Close()
	return nil, err
}

func (s *Store) open() error {
	if err := s.takeLock(); err != nil {
		return err
	}
	if err := s.room(openRoomBytes); err != nil {
		return err
	}
	if err := s.sweep(); err != nil {
		return err
	}
	doubtful, err := prepare(s.dir)
	if err != nil {
		return err
	}
	o := tuned(badger.DefaultOptions(filepath.Join(s.dir, recordsDir)))
	// The store has its own lock. Badger's is given up by closing a file, so it lingers while any child process of
	// this program is being started, and the next Open would take that for damage.
	o.BypassLockGuard = true
	db, err := badger.Open(o)
	if err != nil { // db is not nil then, and not usable
		return explain(s.dir, err)
	}
	s.db = db
	_ = os.WriteFile(s.holderFile(), []byte(strconv.Itoa(os.Getpid())), 0o600) // nothing depends on it
	s.findCount()
	if err := s.settle(doubtful); err != nil {
		return err
	}
	s.merge()
	return explain(s.dir, format.Record(s.dir))
}

// OpenMemory returns an empty store that never touches the disk and keeps no
// caches, for tests.
func OpenMemory() (*Store, error) {
	db, err := badger.Open(tuned(badger.DefaultOptions("").WithInMemory(true)))
	if err != nil {
		return nil, err
	}
	return &Store{db: db}, nil
}

// Close writes what is left in memory and gives the folder free.
func (s *Store) Close() (err error) {
	if s.db != nil {
		err = s.db.Close()
	}
	if s.db != nil && s.dir != "" {
		_ = os.Remove(s.holderFile())
	}
	if s.noted != nil {
		err = errors.Join(err, s.noted.Sync(), s.noted.Close())
	}
	if s.lock != nil {
		err = errors.Join(err, s.lock.Unlock())
	}
	return errors.Join(err, s.closeCopy())
}

// Count returns how many records there are: positions are 0 to Count()-1.
func (s *Store) Count() int { return int(s.count.Load()) }

const (
	recordsDir  = "records"
	logExt      = ".mem"
	countFile   = "count"
	openingDir  = "opening"
	cacheDir    = "cache"
	asideFormat = "aside-20060102-150405.000"
)

// holderFile names the process that has the store open.
func (s *Store) holderFile() string { return filepath.Join(s.dir, recordsDir, "LOCK") }

// takeLock keeps other processes out before anything in the folder is touched.
func (s *Store) takeLock() error {
	ok, err := s.lock.TryLock()
	if err != nil {
		return explain(s.dir, err)
	}
	if !ok {
		by := reason.New("process/unknown")
		if pid, _ := os.ReadFile(s.holderFile()); len(bytes.TrimSpace(pid)) > 0 {
			by = reason.New("process/number", string(bytes.TrimSpace(pid)))
		}
		return reason.New(InUse, s.dir, by)
	}
	return nil
}
