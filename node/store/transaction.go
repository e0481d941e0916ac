//go:build !js

package store

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/pb"

	"coop/crdt/reason"
)

// A transaction is a Badger transaction that also lists its changes for the
// journal.
type transaction struct {
	*badger.Txn
	changes *pb.KVList // nil if the store has no journal
}

// Set stores value under key.
func (t transaction) Set(key, value []byte) error { return t.SetEntry(badger.NewEntry(key, value)) }

// SetEntry stores a value with its meta byte.
func (t transaction) SetEntry(e *badger.Entry) error {
	if t.changes != nil {
		t.changes.Kv = append(t.changes.Kv, &pb.KV{Key: e.Key, Value: e.Value, UserMeta: []byte{e.UserMeta}})
	}
	return t.Txn.SetEntry(e)
}

// Delete removes key. A change without a meta byte stands for a deletion.
func (t transaction) Delete(key []byte) error {
	if t.changes != nil {
		t.changes.Kv = append(t.changes.Kv, &pb.KV{Key: key})
	}
	return t.Txn.Delete(key)
}

// redo applies changes that another transaction listed.
func (t transaction) redo(changes []*pb.KV) (err error) {
	for _, c := range changes {
		if len(c.UserMeta) == 0 {
			err = t.Delete(c.Key)
		} else {
			err = t.SetEntry(badger.NewEntry(c.Key, c.Value).WithMeta(c.UserMeta[0]))
		}
		if err != nil {
			break
		}
	}
	return err
}

// update runs write in a transaction, and returns when that is durable. Every
// change to the database goes through it.
func (s *Store) update(write func(transaction) error) error {
	s.handle.RLock()
	defer s.handle.RUnlock()
	s.writing.Lock()
	defer s.writing.Unlock()
	if err := s.checkLog(); err != nil {
		return err
	}
	var changes *pb.KVList
	if s.journal != nil {
		changes = &pb.KVList{}
	}
	err := s.db.Update(func(txn *badger.Txn) error { return write(transaction{txn, changes}) })
	if err != nil || changes == nil {
		return err
	}
	return s.journal.append(changes)
}

// view runs read in a read-only transaction.
func (s *Store) view(read func(*badger.Txn) error) error {
	s.handle.RLock()
	defer s.handle.RUnlock()
	return s.guarded(func() error { return s.db.View(read) })
}

// checkLog returns an error if Badger's current log was truncated. Badger writes
// it through a memory map in a goroutine of its own, where the fault would end
// the process. The log's contents are still in memory, and Close saves them.
func (s *Store) checkLog() error {
	if s.dir == "" {
		return nil
	}
	info, err := os.Stat(s.currentLog)
	if errors.Is(err, fs.ErrNotExist) { // Badger has moved on to another
		s.currentLog = s.newestLog()
		info, err = os.Stat(s.currentLog)
	}
	if err == nil && info.Size() < tableBytes && s.currentLog == s.newestLog() {
		return reason.New(failed, s.dir, reason.New("file/cut", recordsDir+"/"+filepath.Base(s.currentLog)))
	}
	return nil
}

// newestLog returns the path of the log that Badger writes to, or "".
func (s *Store) newestLog() string {
	logs, _ := fs.Glob(os.DirFS(s.recordsPath()), "*"+logExt)
	if len(logs) == 0 {
		return ""
	}
	return s.recordsPath(logs[len(logs)-1])
}
