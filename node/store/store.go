//go:build !js

package store

import (
	"bytes"
	"errors"
	"io/fs"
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
	dir       string      // "" for a store in memory
	opened    fs.FileInfo // dir when it was opened, or nil; see checkInPlace
	lock      *flock.Flock
	countFile *os.File // the open count file
	count     atomic.Int64

	// Synced, if set before the first append, is called after each sync of
	// records. Benchmarks use it to count syncs and to simulate a slow disk.
	Synced func()

	// Free, if not nil, replaces [files.Free]. Tests use it to simulate a disk that fills up.
	Free func(dir string) (uint64, error)

	replaced atomic.Int64              // the number of calls of Replace
	plenty   atomic.Pointer[time.Time] // when the disk last had plentyBytes available

	fixed    error  // why the store is read-only, or nil; see OpenFixed
	original *Store // the locked store of which this is a copy, or nil

	damage damage

	journaled    bool              // whether the store keeps a journal; see [needsJournal]
	journal      *journal          // the open journal, or nil
	durable      map[uint64]bool   // the IDs of the tables of the last checkpoint
	onFileSynced func(path string) // see [Store.noteSynced]

	// The locks are taken in the order mu, reading, handle, writing. Replacing db
	// and journal takes the first three.
	reading sync.RWMutex // held while reading bodies, because Scrub ignores transactions
	handle  sync.RWMutex // held during all other transactions

	writing    sync.Mutex // held during a transaction that writes
	currentLog string     // the path of Badger's log when it was last looked for; guarded by writing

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
	s := &Store{dir: dir, journaled: needsJournal}
	if err := s.start(); err != nil {
		return nil, err
	}
	return s, nil
}

// start opens the store in s.dir. After an error, it is closed.
func (s *Store) start() error {
	if err := checkFormat(s.dir); err != nil {
		return err
	}
	if err := os.MkdirAll(s.recordsPath(), 0o700); err != nil {
		return classify(s.dir, err)
	}
	s.lock = files.Lock(s.dir)
	s.opened, _ = os.Stat(s.dir)
	if s.opened != nil {
		os.SameFile(s.opened, s.opened) // Windows reads a directory's identity only when it is first compared
	}
	err := s.open()
	if err == nil {
		s.resumeDamage()
		return nil
	}
	if reason.Is(err, Damaged) {
		keepAside(s.dir)
	}
	s.Close()
	return err
}

func (s *Store) open() error {
	if err := s.takeLock(); err != nil {
		return err
	}
	if err := s.requireSpace(openRoomBytes); err != nil {
		return err
	}
	if err := errors.Join(s.removeStaging(), classify(s.dir, s.finishRebuild())); err != nil {
		return err
	}
	doubtful, err := s.recoverDB()
	if err != nil {
		return err
	}
	if err := s.guarded(func() error { s.findCount(); return nil }); err != nil {
		return err
	}
	if err := s.checkComplete(doubtful); err != nil {
		return err
	}
	s.compact()
	return classify(s.dir, format.Record(s.dir))
}

// recoverDB opens Badger after a shutdown of any kind. It reports whether files
// were set aside; see [prepare].
func (s *Store) recoverDB() (doubtful bool, err error) {
	transactions, rolledBack, err := s.rollBack()
	if err == nil {
		doubtful, err = prepare(s.dir)
	}
	if err != nil {
		return false, err
	}
	if rolledBack || (doubtful && s.journaled) { // a journal can begin only at a checkpoint
		if err = s.openBadger(); err == nil {
			err = s.replay(transactions)
			err = errors.Join(err, s.closeBadger())
		}
		if err == nil {
			err = s.endJournal()
		}
	}
	if err == nil {
		err = s.openDB()
	}
	return doubtful, classify(s.dir, err)
}

// openDB opens Badger, and a journal if the store needs one.
func (s *Store) openDB() error {
	if s.journaled {
		if err := s.beginJournal(); err != nil {
			return err
		}
	}
	return s.openBadger()
}

func (s *Store) openBadger() error {
	o := desktopOptions(badger.DefaultOptions(s.recordsPath()))
	// The store has its own lock. Badger's lock is released by closing a file,
	// so it lingers while this program is starting a child process, and the next
	// Open would mistake that for damage.
	o.BypassLockGuard = true
	o.SyncWrites = o.SyncWrites && !s.journaled
	db, err := badger.Open(o)
	if err != nil { // db is non-nil but unusable
		return err
	}
	s.db = db
	s.durable = map[uint64]bool{}
	s.log = ""
	s.currentLog = ""
	if s.journal != nil {
		for _, t := range db.Tables() {
			s.durable[t.ID] = true
		}
	}
	_ = os.WriteFile(s.pidFile(), []byte(strconv.Itoa(os.Getpid())), 0o600) // only for error messages
	return nil
}

// closeDB closes Badger and the journal, if they are open.
func (s *Store) closeDB() (err error) {
	j := s.journal
	s.journal = nil
	if j != nil {
		err = j.file.Close()
	}
	if s.db == nil || s.db.IsClosed() {
		return err
	}
	err = errors.Join(err, s.closeBadger())
	if s.dir != "" && s.checkInPlace() == nil {
		_ = os.Remove(s.pidFile())
	}
	if err != nil || j == nil {
		return err
	}
	return s.endJournal()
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
	s.handle.Lock()
	err = s.closeDB()
	s.handle.Unlock()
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

// recordsPath returns the path of Badger's directory, or of a file in it.
func (s *Store) recordsPath(names ...string) string {
	return filepath.Join(s.dir, recordsDir, filepath.Join(names...))
}

// pidFile returns the file that holds the ID of the process that has the store
// open.
func (s *Store) pidFile() string { return s.recordsPath("LOCK") }

// takeLock locks the directory against other processes. It must precede any
// change to the data.
func (s *Store) takeLock() error {
	ok, err := s.lock.TryLock()
	if err != nil {
		return classify(s.dir, err)
	}
	if !ok {
		by := reason.New("process/unknown")
		if pid, _ := files.Read(s.pidFile(), 64); len(bytes.TrimSpace(pid)) > 0 {
			by = reason.New("process/number", string(bytes.TrimSpace(pid)))
		}
		return reason.New(InUse, s.dir, by)
	}
	return nil
}
