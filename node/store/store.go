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
	maxSyncBytes   = 1 << 20 // per transaction; Badger allows 1.2 MB
	maxSyncRecords = 2048    // per transaction; Badger allows 13,000 entries

	// Limits on the tables that await compaction. The first bounds the usual
	// duration of a compaction, the second the number of tables that a read
	// consults.
	maxUnmergedBytes  = 48 << 20
	maxUnmergedTables = 16

	tableBytes       = 8 << 20  // what Badger buffers in memory and in a log before writing a table
	maintenanceBytes = 64 << 10 // bytes appended between two checks of the tables and logs
)

// A Store is an open store. One goroutine may append while any number read.
type Store struct {
	db        *badger.DB
	dir       string // "" for a store in memory
	lock      *flock.Flock
	countFile *os.File // the open count file
	count     atomic.Int64

	// Synced, if set before the first append, is called after each sync of
	// records. Benchmarks use it to count syncs and to simulate a slow disk.
	Synced func()

	replaced atomic.Int64              // the number of calls of Replace
	plenty   atomic.Pointer[time.Time] // when the disk last had plentyBytes available

	fixed    error  // why the store is read-only, or nil; see OpenFixed
	original *Store // the locked store of which this is a copy, or nil

	reading sync.RWMutex // held while reading bodies, because Scrub ignores transactions

	mu            sync.Mutex
	broken        error  // why appends fail until the store is reopened; guarded by mu
	compactFailed bool   // whether a compaction has failed; guarded by mu
	written       int    // bytes appended since the tables and logs were checked; guarded by mu
	log           string // the last log passed to files.SmallPages; guarded by mu
}

// Open opens the store in dir, creating it if necessary. The reason codes of its
// errors include [InUse], [Full], [ReadOnly], [Forbidden], [OtherVersion], and
// [Damaged] if acknowledged records are missing. After [Full] or [ReadOnly],
// [OpenFixed] can still read the store.
func Open(dir string) (*Store, error) {
	if err := checkFormat(dir); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(filepath.Join(dir, recordsDir), 0o700); err != nil {
		return nil, classify(dir, err)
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
	if err := s.requireSpace(openRoomBytes); err != nil {
		return err
	}
	if err := s.removeStaging(); err != nil {
		return err
	}
	doubtful, err := prepare(s.dir)
	if err != nil {
		return err
	}
	o := desktopOptions(badger.DefaultOptions(filepath.Join(s.dir, recordsDir)))
	// The store has its own lock. Badger's lock is released by closing a file,
	// so it lingers while this program is starting a child process, and the next
	// Open would mistake that for damage.
	o.BypassLockGuard = true
	db, err := badger.Open(o)
	if err != nil { // db is non-nil but unusable
		return classify(s.dir, err)
	}
	s.db = db
	_ = os.WriteFile(s.pidFile(), []byte(strconv.Itoa(os.Getpid())), 0o600) // only for error messages
	s.findCount()
	if err := s.checkComplete(doubtful); err != nil {
		return err
	}
	s.compact()
	return classify(s.dir, format.Record(s.dir))
}

// OpenMemory returns an empty store for tests. It never touches the disk and
// keeps no caches.
func OpenMemory() (*Store, error) {
	db, err := badger.Open(desktopOptions(badger.DefaultOptions("").WithInMemory(true)))
	if err != nil {
		return nil, err
	}
	return &Store{db: db}, nil
}

// Close flushes buffered data and unlocks the directory.
func (s *Store) Close() (err error) {
	if s.db != nil {
		err = s.db.Close()
	}
	if s.db != nil && s.dir != "" {
		_ = os.Remove(s.pidFile())
	}
	if s.countFile != nil {
		err = errors.Join(err, s.countFile.Sync(), s.countFile.Close())
	}
	if s.lock != nil {
		err = errors.Join(err, s.lock.Unlock())
	}
	return errors.Join(err, s.closeCopy())
}

// Count returns the number of records. Their positions are 0 to Count()-1.
func (s *Store) Count() int { return int(s.count.Load()) }

const (
	recordsDir  = "records"
	logExt      = ".mem"
	countFile   = "count"
	openingDir  = "opening"
	cacheDir    = "cache"
	asideFormat = "aside-20060102-150405.000"
)

// pidFile returns the file that holds the ID of the process that has the store
// open.
func (s *Store) pidFile() string { return filepath.Join(s.dir, recordsDir, "LOCK") }

// takeLock locks the directory against other processes. It must precede any
// change to the data.
func (s *Store) takeLock() error {
	ok, err := s.lock.TryLock()
	if err != nil {
		return classify(s.dir, err)
	}
	if !ok {
		by := reason.New("process/unknown")
		if pid, _ := os.ReadFile(s.pidFile()); len(bytes.TrimSpace(pid)) > 0 {
			by = reason.New("process/number", string(bytes.TrimSpace(pid)))
		}
		return reason.New(InUse, s.dir, by)
	}
	return nil
}
