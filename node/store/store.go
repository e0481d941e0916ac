// Package store keeps one co-op on this machine's disk: its records in the
// order in which this node admitted them, a few small values, and caches. It is
// the only package that knows Badger.
//
// # Folder
//
//	records/   the Badger database: records and small values, synced
//	cache/     a file per cache, not synced, thrown away when damaged
//	count      how many records Append returned for: shows when some are gone
//	staging-…  what a pull stages: a file whose name is taken at once
//	opening/   what Open puts aside until it knows that nothing is missing
//	aside-…/   the same, kept after damage
//
// # Keys
//
// Records have positions 0, 1, 2 … Those of 1,024 positions lie together, first
// their bodies, then their headers. So a new record sorts behind all older ones:
// Badger never rewrites old records to make room for new ones.
//
//	'r' block(4) 'b' rest(2)  →  body
//	'r' block(4) 'h' rest(2)  →  signature(64) header; the meta byte says where the body is
//	's' name                  →  a small value
//	'x' key of a body         →  nothing: that body is erased, and may still stand in a file
//
// # Promises
//
// What Append returned for survives a crash at any instant, and positions stay
// a prefix without gaps. What is found missing is damage; nothing is ever
// deleted to make a damaged store open.
package store

import (
	"encoding/binary"
	"errors"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"
	"github.com/gofrs/flock"

	"coop/crdt/reason"
	"coop/crdt/record"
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

// Where the body of a record is.
const (
	bodyStored byte = iota
	bodyEmpty
	bodyHollow
)

const (
	recordPrefix = 'r'
	smallPrefix  = 's'
	erasedPrefix = 'x'
	bodyPart     = 'b'
	headerPart   = 'h' // behind bodyPart: the last key of all records is a header
	blockBits    = 10  // positions that lie together
)

// What can be wrong with a store: codes of reasons. Each has its folder, and why.
const (
	InUse     = "store/in-use"
	Damaged   = "store/damaged"
	Full      = "store/full"
	ReadOnly  = "store/read-only"
	Forbidden = "store/forbidden"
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

// merge merges the tables that were written last, if they are many. Badger would do that by waking 40 times a second
// for ever. There must be room for all tables once more: a body that came late can have them all written anew. If it
// fails the tables stay as they are until the next start, and who reads them finds any damage.
func (s *Store) merge() {
	levels, all := s.db.Levels(), uint64(0)
	if s.unmerged || levels[0].Size < unmergedBytes && levels[0].NumTables < unmergedTables {
		return
	}
	for _, l := range levels[1:] {
		all += uint64(l.Size)
	}
	if s.room(appendRoomBytes+all) == nil {
		s.unmerged = s.db.Flatten(1) != nil // which logs why
	}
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

// tuned sets the sizes of a desktop. Badger's own make sparse files of 2.2 GB
// and take hundreds of megabytes of memory.
func tuned(o badger.Options) badger.Options {
	o.SyncWrites = true
	o.DetectConflicts = false // one writer
	o.MetricsEnabled = false
	o.Logger = logger{}
	o.Compression = options.None // hashes and signatures do not shrink
	o.BlockCacheSize = 0         // the page cache does
	o.ChecksumVerificationMode = options.OnBlockRead
	o.MemTableSize, o.NumMemtables = tableBytes, 2              // a log is twice that, sparse
	o.BaseTableSize, o.BlockSize = 8<<20, 16<<10                // few files, few open descriptors
	o.ValueLogFileSize = 1 << 20                                // unused: every value stands in the tables,
	o.ValueThreshold = 1 << 20                                  // as none is larger
	o.NumCompactors, o.NumLevelZeroTablesStall = 0, math.MaxInt // see merge
	return o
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

// Append writes records at the positions from Count() on, in order, and returns
// when they are on the disk: with one sync for each 1 MiB or 2,048 of them.
// When it fails, or the machine stops in the middle, the store holds some first
// part of rs and nothing behind it; after an error other than Full for want
// of room nothing more can be appended until the store is opened again.
// Small values that came of rs are there when the last of them is.
func (s *Store) Append(rs []*record.Record, with ...Small) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.broken != nil {
		return s.broken
	}
	for len(rs) > 0 {
		n, lenBytes := fitting(rs)
		if s.written += lenBytes; s.written >= tendEvery {
			s.written = 0
			s.merge()
			s.spareDisk()
		}
		if err := s.room(appendRoomBytes); err != nil {
			return err
		}
		var last []Small
		if n == len(rs) {
			last = with
		}
		if err := s.write(rs[:n], last); err != nil {
			s.broken = reason.New("store/stopped", explain(s.dir, err))
			return s.broken
		}
		if s.Synced != nil {
			s.Synced()
		}
		s.count.Add(int64(n))
		s.note()
		rs = rs[n:]
	}
	return nil
}

// spareDisk keeps each sync of Badger's log from writing hundreds of kilobytes. That takes 2 ms for each log, so it is
// done only once much is written: the first pages of a log are small anyway.
func (s *Store) spareDisk() {
	if s.dir == "" {
		return
	}
	dir := filepath.Join(s.dir, recordsDir)
	logs, _ := fs.Glob(os.DirFS(dir), "*"+logExt)
	if n := len(logs); n > 0 && logs[n-1] != s.log {
		s.log = logs[n-1]
		files.SmallPages(filepath.Join(dir, s.log), tableBytes)
	}
}

// fitting returns how many of rs one transaction takes, and about how long they are there.
func fitting(rs []*record.Record) (n, lenBytes int) {
	for i, r := range rs {
		more := len(r.Raw) + len(r.Body) + 192 // signature, two keys, Badger's own
		if i > 0 && (lenBytes+more > syncBytesMax || i == syncRecordsMax) {
			return i, lenBytes
		}
		lenBytes += more
	}
	return len(rs), lenBytes
}

func (s *Store) write(rs []*record.Record, with []Small) error {
	txn := s.db.NewTransaction(true)
	defer txn.Discard()
	for _, v := range with {
		if err := txn.Set(smallKey(v.Name), v.Value); err != nil {
			return err
		}
	}
	for i, r := range rs {
		if err := put(txn, s.Count()+i, r); err != nil {
			return err
		}
	}
	return txn.Commit()
}

func put(txn *badger.Txn, pos int, r *record.Record) error {
	where := bodyStored
	switch {
	case r.Hollow:
		where = bodyHollow
	case len(r.Body) == 0:
		where = bodyEmpty
	default:
		if err := txn.Set(key(pos, bodyPart), r.Body); err != nil {
			return err
		}
	}
	value := append(append(make([]byte, 0, len(r.Sig)+len(r.Raw)), r.Sig[:]...), r.Raw...)
	return txn.SetEntry(badger.NewEntry(key(pos, headerPart), value).WithMeta(where))
}

func key(pos int, part byte) []byte {
	k := append(make([]byte, 0, 8), recordPrefix)
	k = binary.BigEndian.AppendUint32(k, uint32(pos>>blockBits))
	return binary.BigEndian.AppendUint16(append(k, part), uint16(pos&(1<<blockBits-1)))
}

// findCount finds the count from the last key, which is a header.
func (s *Store) findCount() {
	txn := s.db.NewTransaction(false)
	defer txn.Discard()
	it := txn.NewIterator(badger.IteratorOptions{Reverse: true, Prefix: []byte{recordPrefix}})
	defer it.Close()
	if it.Seek([]byte{recordPrefix, 255, 255, 255, 255, 255}); it.Valid() {
		k := it.Item().Key()
		last := int64(binary.BigEndian.Uint32(k[1:]))<<blockBits | int64(binary.BigEndian.Uint16(k[6:]))
		s.count.Store(last + 1)
	}
}
