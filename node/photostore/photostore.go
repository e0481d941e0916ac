// Package photostore stores photos in the data directory, one file per rendition,
// named by the hash of its content.
//
//	photos/own/ID  added on this device; deleted only when its listing is erased
//	photos/ID      received from peers; can be fetched again
//
// The blobs of attached files are in a second [Store], photos/attachments.
//
// The name serves as the checksum: a file that does not match it is damaged, is
// never returned, and is fetched again. Photos are not in the node's database,
// which would sync each one and copy it in every compaction.
package photostore

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"coop/crdt/blob"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/files"
)

const ownDir = "own"

// A Store is a directory of photos. It is safe for concurrent use.
type Store struct {
	dir string

	writing sync.Mutex // held while files change

	mu   sync.Mutex // guards held; never held during I/O, so Has does not block
	held map[record.ID]Photo
}

// Photo is the metadata of a stored rendition.
type Photo struct {
	ID   record.ID
	Own  bool      // whether it was added on this device
	Len  int64     // in bytes
	Came time.Time // when it was stored
}

// Open indexes dir, which need not exist, and removes incomplete files.
func Open(dir string) (*Store, error) {
	s := &Store{dir: dir, held: map[record.ID]Photo{}}
	return s, errors.Join(s.index(false), s.index(true))
}

// OpenAttachments opens the store for attached files that belongs to the photos in dir.
func OpenAttachments(dir string) (*Store, error) { return Open(filepath.Join(dir, "attachments")) }

func (s *Store) index(own bool) error {
	files, err := os.ReadDir(s.folder(own))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return reason.New("file/unread", s.folder(own), err)
	}
	for _, f := range files {
		if strings.HasPrefix(f.Name(), ".") { // see files.Unfinished
			_ = os.Remove(filepath.Join(s.folder(own), f.Name())) // fails on a read-only disk
		}
		id, err := record.ParseID(f.Name())
		if err != nil {
			continue
		}
		if info, err := f.Info(); err == nil {
			s.held[id] = Photo{id, own, info.Size(), info.ModTime()}
		}
	}
	return nil
}

func (s *Store) folder(own bool) string {
	if own {
		return filepath.Join(s.dir, ownDir)
	}
	return s.dir
}

func (s *Store) path(id record.ID, own bool) string { return filepath.Join(s.folder(own), id.String()) }

// Has reports whether a photo is stored, without reading the disk.
func (s *Store) Has(id record.ID) bool {
	_, ok := s.lookup(id)
	return ok
}

func (s *Store) lookup(id record.ID) (Photo, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	p, ok := s.held[id]
	return p, ok
}

// Read returns a photo's bytes, or nil if it is missing or unreadable. It
// deletes a damaged file, so that the photo is fetched again.
func (s *Store) Read(id record.ID) []byte {
	for {
		p, ok := s.lookup(id)
		if !ok {
			return nil
		}
		b, err := files.Read(s.path(id, p.Own), blob.MaxLen)
		switch {
		case err == nil && 0 < len(b) && len(b) <= blob.MaxLen && blob.Name(b) == id:
			return b
		case err != nil && !errors.Is(err, fs.ErrNotExist) && !reason.Is(err, files.TooLarge), s.drop(p):
			return nil
		} // otherwise the file has just been moved, so try again
	}
}

// Add durably stores a photo that the user added, and returns its ID.
func (s *Store) Add(b []byte) (record.ID, error) { return s.keep(b, true) }

// Keep stores a photo received from a peer. A power failure may lose it.
func (s *Store) Keep(b []byte) error {
	_, err := s.keep(b, false)
	return err
}

func (s *Store) keep(b []byte, own bool) (record.ID, error) {
	id := blob.Name(b)
	s.writing.Lock()
	defer s.writing.Unlock()
	before, twice := s.lookup(id)
	if twice && (before.Own || !own) {
		return id, nil
	}
	if err := s.write(id, b, own); err != nil {
		return id, reason.New("file/unwritten", s.path(id, own), err)
	}
	s.mu.Lock()
	s.held[id] = Photo{id, own, int64(len(b)), time.Now()}
	s.mu.Unlock()
	if twice {
		_ = os.Remove(s.path(id, false))
	}
	return id, nil
}

// write creates the photo's file atomically.
func (s *Store) write(id record.ID, b []byte, own bool) error {
	if err := os.MkdirAll(s.folder(own), 0o700); err != nil {
		return err
	}
	if err := files.Write(s.path(id, own), b); err != nil || !own {
		return err
	}
	return files.SyncDir(s.folder(own))
}

// Drop deletes a photo, if it is stored.
func (s *Store) Drop(id record.ID) {
	if p, ok := s.lookup(id); ok {
		s.drop(p)
	}
}

// Erase durably deletes a photo, so that a power failure cannot bring it back. A
// photo that was added on this device is deleted only if own is set.
func (s *Store) Erase(id record.ID, own bool) error {
	p, ok := s.lookup(id)
	if !ok || (p.Own && !own) {
		return nil
	}
	path := s.path(p.ID, p.Own)
	if err := os.Remove(path); err != nil && !os.IsNotExist(err) {
		return err
	}
	s.drop(p)
	return files.SyncDir(filepath.Dir(path))
}

// drop deletes p unless it has been replaced, and reports whether it did.
func (s *Store) drop(p Photo) bool {
	s.writing.Lock()
	defer s.writing.Unlock()
	if now, ok := s.lookup(p.ID); !ok || now != p {
		return false
	}
	_ = os.Remove(s.path(p.ID, p.Own)) // if this fails, the next start finds the file again
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.held, p.ID)
	return true
}

// All returns the stored photos in no particular order.
func (s *Store) All() []Photo {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Collect(maps.Values(s.held))
}

// Others returns the photos received from peers, in no particular order.
func (s *Store) Others() []Photo {
	return slices.DeleteFunc(s.All(), func(p Photo) bool { return p.Own })
}
