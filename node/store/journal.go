//go:build !js

package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/pb"
	"github.com/dgraph-io/badger/v4/table"
	"google.golang.org/protobuf/proto"

	"coop/crdt/reason"
	"coop/node/files"
)

// Badger syncs its logs and tables with msync. Its msync does nothing on Windows,
// and on macOS it leaves the data in the drive's cache. On those systems the
// store trusts only what [os.File.Sync] has covered:
//
//   - A checkpoint closes Badger, which turns its logs into tables, and syncs
//     the new files.
//   - The journal starts with the manifest of the last checkpoint, followed by
//     every transaction since. A write returns when the journal is synced.
//   - Before Badger rewrites tables, the store copies them to undo/.
//
// A store that was closed has no journal. If Open finds one, it returns to the
// checkpoint and applies the transactions again.

// needsJournal reports whether Badger's own syncs are unreliable on this system.
const needsJournal = runtime.GOOS == "windows" || runtime.GOOS == "darwin"

const (
	journalFile = "JOURNAL"
	undoDir     = "undo"

	maxJournalBytes = tableBytes * 3 / 4 // a checkpoint is due at this size, shortly before Badger writes a table
	frameHeadBytes  = 8                  // the length of a frame's payload, and its checksum
)

// A journal is the open journal file: a sequence of frames, of which the first
// holds the manifest and each other one a transaction.
type journal struct {
	file   *os.File
	size   int64             // the length of the frames that are complete
	synced func(path string) // see [Store.noteSynced]
}

func encodeFrame(payload []byte) []byte {
	b := binary.BigEndian.AppendUint32(make([]byte, 0, frameHeadBytes+len(payload)), uint32(len(payload)))
	b = binary.BigEndian.AppendUint32(b, crc32.Checksum(payload, castagnoli)|1) // zeros are never a frame
	return append(b, payload...)
}

// decodeFrames returns the payloads in b up to the first torn or damaged frame.
func decodeFrames(b []byte) (payloads [][]byte) {
	for len(b) >= frameHeadBytes {
		n := binary.BigEndian.Uint32(b)
		sum := binary.BigEndian.Uint32(b[4:])
		rest := b[frameHeadBytes:]
		if uint64(n) > uint64(len(rest)) || crc32.Checksum(rest[:n], castagnoli)|1 != sum {
			break
		}
		payloads = append(payloads, rest[:n])
		b = rest[n:]
	}
	return payloads
}

// append adds a transaction and syncs the file. The next call overwrites whatever
// a failed one has left.
func (j *journal) append(changes *pb.KVList) error {
	payload, err := proto.Marshal(changes)
	if err != nil {
		return err
	}
	n, err := j.file.WriteAt(encodeFrame(payload), j.size)
	if err == nil {
		err = j.file.Sync()
	}
	if err != nil {
		return err
	}
	j.size += int64(n)
	j.synced(j.file.Name())
	return nil
}

// beginJournal starts an empty journal. Badger must be closed and its files synced.
func (s *Store) beginJournal() error {
	manifest, err := os.ReadFile(s.recordsPath(badger.ManifestFilename))
	if err != nil && !errors.Is(err, fs.ErrNotExist) { // a new store has none
		return err
	}
	head := encodeFrame(manifest)
	path := s.recordsPath(journalFile)
	if err := s.replaceFile(path, bytes.NewReader(head)); err != nil {
		return err
	}
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	s.journal = &journal{file: f, size: int64(len(head)), synced: s.noteSynced}
	return os.RemoveAll(s.recordsPath(undoDir))
}

// endJournal syncs the files that Badger has written, and then deletes the
// journal. Badger must have been closed without an error.
func (s *Store) endJournal() error {
	entries, err := os.ReadDir(s.recordsPath())
	if err != nil {
		return err
	}
	for _, f := range entries {
		id, isTable := table.ParseFileID(f.Name())
		alreadySynced := isTable && s.durable[id]
		if f.IsDir() || f.Name() == journalFile || alreadySynced {
			continue
		}
		if err := s.syncFile(s.recordsPath(f.Name())); err != nil {
			return err
		}
	}
	if err := files.SyncDir(s.recordsPath()); err != nil {
		return err
	}
	if err := os.Remove(s.recordsPath(journalFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return errors.Join(files.SyncDir(s.recordsPath()), os.RemoveAll(s.recordsPath(undoDir)))
}

// checkpoint makes Badger's files durable and empties the journal. The caller
// must have locked reading and handle.
func (s *Store) checkpoint() error {
	if err := s.closeDB(); err != nil {
		return err
	}
	return s.openDB()
}

// trimJournal makes a checkpoint if the journal is large, unless a read is in
// progress.
func (s *Store) trimJournal() error {
	if !s.journaled || !s.reading.TryLock() {
		return nil
	}
	defer s.reading.Unlock()
	s.handle.Lock()
	defer s.handle.Unlock()
	if s.journal == nil || s.journal.size < maxJournalBytes {
		return nil
	}
	return s.checkpoint()
}

// rewriteUndoably is [Store.rewriteTables] for a store with a journal.
func (s *Store) rewriteUndoably(keys [][]byte, rewrite func() error) error {
	if err := s.checkpoint(); err != nil {
		return err
	}
	affected := s.affectedTables(keys)
	if err := s.checkTables(affected); err != nil {
		return err
	}
	var size uint64
	for _, t := range affected {
		size += uint64(t.OnDiskSize)
	}
	if err := s.requireSpace(appendRoomBytes + 2*size); err != nil {
		return err
	}
	if err := errors.Join(os.MkdirAll(s.recordsPath(undoDir), 0o700), files.SyncDir(s.recordsPath())); err != nil {
		return err
	}
	for _, t := range affected {
		name := table.IDToFilename(t.ID)
		if err := s.copyDurably(s.recordsPath(name), s.recordsPath(undoDir, name)); err != nil {
			return err
		}
	}
	return errors.Join(rewrite(), s.checkpoint())
}

// rollBack returns Badger's files to the last checkpoint if there is a journal,
// and returns the transactions to apply again. What Badger wrote since is set
// aside. A crash during rollBack or the replay changes nothing for the next one.
func (s *Store) rollBack() (transactions [][]byte, found bool, err error) {
	b, err := os.ReadFile(s.recordsPath(journalFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, false, nil
	}
	if err != nil {
		return nil, false, classify(s.dir, err)
	}
	frames := decodeFrames(b)
	if len(frames) == 0 {
		return nil, false, damaged(s.dir, reason.New("file/cut", recordsDir+"/"+journalFile))
	}
	return frames[1:], true, classify(s.dir, s.restoreCheckpoint(frames[0]))
}

// restoreCheckpoint leaves only the given manifest and its tables in Badger's
// directory.
func (s *Store) restoreCheckpoint(manifest []byte) error {
	entries, err := os.ReadDir(s.recordsPath())
	if err != nil {
		return err
	}
	aside := map[string]func(from, to string) error{}
	for _, f := range entries {
		if _, isTable := table.ParseFileID(f.Name()); !isTable && !f.IsDir() {
			aside[f.Name()] = os.Rename // Badger recreates its bookkeeping files; prepare sees to newer tables
		}
	}
	aside[journalFile] = copyFile
	if err := putAside(s.dir, aside); err != nil {
		return err
	}
	if len(manifest) == 0 { // the store was new, so Badger's first manifest is all that it needs
		return s.restoreEmpty(entries)
	}
	if err := s.replaceFile(s.recordsPath(badger.ManifestFilename), bytes.NewReader(manifest)); err != nil {
		return err
	}
	copies, _ := fs.Glob(os.DirFS(s.recordsPath(undoDir)), "[0-9]*.sst")
	for _, name := range copies {
		if err := s.copyDurably(s.recordsPath(undoDir, name), s.recordsPath(name)); err != nil {
			return err
		}
	}
	return nil
}

// restoreEmpty sets aside the tables among entries.
func (s *Store) restoreEmpty(entries []fs.DirEntry) error {
	aside := map[string]func(from, to string) error{}
	for _, f := range entries {
		if _, isTable := table.ParseFileID(f.Name()); isTable {
			aside[f.Name()] = os.Rename
		}
	}
	return putAside(s.dir, aside)
}

// replay applies the transactions of a journal.
func (s *Store) replay(transactions [][]byte) error {
	for _, b := range transactions {
		var changes pb.KVList
		if err := proto.Unmarshal(b, &changes); err != nil {
			return err
		}
		if err := s.update(func(txn transaction) error { return txn.redo(changes.Kv) }); err != nil {
			return err
		}
	}
	return nil
}

func (s *Store) copyDurably(from, to string) error {
	f, err := os.Open(from)
	if err != nil {
		return err
	}
	defer f.Close()
	return s.replaceFile(to, f)
}

// replaceFile atomically and durably replaces the file at path.
func (s *Store) replaceFile(path string, contents io.Reader) error {
	err := files.Replace(path, 0o600, func(to io.Writer) error {
		_, err := io.Copy(to, contents)
		return err
	})
	if err != nil {
		return err
	}
	s.noteSynced(path)
	return files.SyncDir(filepath.Dir(path))
}

func (s *Store) syncFile(path string) error {
	f, err := os.OpenFile(path, os.O_RDWR, 0) // Windows syncs only files that are open for writing
	if err != nil {
		return err
	}
	if err := errors.Join(f.Sync(), f.Close()); err != nil {
		return err
	}
	s.noteSynced(path)
	return nil
}

// noteSynced tells a test that simulates power failures that a file is durable.
func (s *Store) noteSynced(path string) {
	if s.onFileSynced != nil {
		s.onFileSynced(path)
	}
}
