// Package photostore stores photos in the data directory, one file per rendition,
// named by the hash of its content.
//
//	photos/own/ID  added on this device; deleted only when its listing is erased
//	photos/ID      received from peers; can be fetched again
//
// The blobs of attached files are in a second album, photos/attachments.
//
// The name serves as the checksum: a file that does not match it is damaged, is
// never returned, and is fetched again. Photos are not in the store, because its
// database would sync each one and copy it in every compaction.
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
	a := &Store{dir: dir, held: map[record.ID]Photo{}}
	return a, errors.Join(a.index(false), a.index(true))
}

// OpenAttachments opens the album for attached files that belongs to the photos in dir.
func OpenAttachments(dir string) (*Store, error) { return Open(filepath.Join(dir, "attachments")) }

func (a *Store) index(own bool) error {
	files, err := os.ReadDir(a.folder(own))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return reason.New("file/unread", a.folder(own), err)
	}
	for _, f := range files {
		if strings.HasPrefix(f.Name(), ".") { // see files.Unfinished
			_ = os.Remove(filepath.Join(a.folder(own), f.Name())) // fails on a read-only disk
		}
		id, err := record.ParseID(f.Name())
		if err != nil {
			continue
		}
		if info, err := f.Info(); err == nil {
			a.held[id] = Photo{id, own, info.Size(), info.ModTime()}
		}
	}
	return nil
}

func (a *Store) folder(own bool) string {
	if own {
		return filepath.Join(a.dir, ownDir)
	}
	return a.dir
}

func (a *Store) path(id record.ID, own bool) string { return filepath.Join(a.folder(own), id.String()) }

// Has reports whether a photo is stored, without reading the disk.
func (a *Store) Has(id record.ID) bool {
	_, ok := a.lookup(id)
	return ok
}

func (a *Store) lookup(id record.ID) (Photo, bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	p, ok := a.held[id]
	return p, ok
}

// Read returns a photo's bytes, or nil if it is missing or unreadable. It
// deletes a damaged file, so that the photo is fetched again.
func (a *Store) Read(id record.ID) []byte {
	for {
		p, ok := a.lookup(id)
		if !ok {
			return nil
		}
		b, err := files.Read(a.path(id, p.Own), blob.MaxLen)
		switch {
		case err == nil && 0 < len(b) && len(b) <= blob.MaxLen && blob.Name(b) == id:
			return b
		case err != nil && !errors.Is(err, fs.ErrNotExist) && !reason.Is(err, files.TooLarge), a.drop(p):
			return nil
		} // otherwise the file has just been moved, so try again
	}
}

// Add durably stores a photo that the user added, and returns its ID.
func (a *Store) Add(b []byte) (record.ID, error) { return a.keep(b, true) }

// Keep stores a photo received from a peer. A power failure may lose it.
func (a *Store) Keep(b []byte) error {
	_, err := a.keep(b, false)
	return err
}

func (a *Store) keep(b []byte, own bool) (record.ID, error) {
	id := blob.Name(b)
	a.writing.Lock()
	defer a.writing.Unlock()
	before, twice := a.lookup(id)
	if twice && (before.Own || !own) {
		return id, nil
	}
	if err := a.write(id, b, own); err != nil {
		return id, reason.New("file/unwritten", a.path(id, own), err)
	}
	a.mu.Lock()
	a.held[id] = Photo{id, own, int64(len(b)), time.Now()}
	a.mu.Unlock()
	if twice {
		_ = os.Remove(a.path(id, false))
	}
	return id, nil
}

// write creates the photo's file atomically.
func (a *Store) write(id record.ID, b []byte, own bool) error {
	if err := os.MkdirAll(a.folder(own), 0o700); err != nil {
		return err
	}
	if err := files.Write(a.path(id, own), b); err != nil || !own {
		return err
	}
	return files.SyncDir(a.folder(own))
}

// Drop deletes a photo, if it is stored.
func (a *Store) Drop(id record.ID) {
	if p, ok := a.lookup(id); ok {
		a.drop(p)
	}
}

// Erase durably deletes a photo, so that a power failure cannot bring it back. A
// photo that was added on this device is deleted only if own is set.
func (a *Store) Erase(id record.ID, own bool) error {
	p, ok := a.lookup(id)
	if !ok || (p.Own && !own) {
		return nil
	}
	path := a.path(p.ID, p.Own)
	if err := os.Remove(path); err != nil && !os.IsNotExist(err) {
		return err
	}
	a.drop(p)
	return files.SyncDir(filepath.Dir(path))
}

// drop deletes p unless it has been replaced, and reports whether it did.
func (a *Store) drop(p Photo) bool {
	a.writing.Lock()
	defer a.writing.Unlock()
	if now, ok := a.lookup(p.ID); !ok || now != p {
		return false
	}
	_ = os.Remove(a.path(p.ID, p.Own)) // if this fails, the next start finds the file again
	a.mu.Lock()
	defer a.mu.Unlock()
	delete(a.held, p.ID)
	return true
}

// All returns the stored photos in no particular order.
func (a *Store) All() []Photo {
	a.mu.Lock()
	defer a.mu.Unlock()
	return slices.Collect(maps.Values(a.held))
}

// Others returns the photos received from peers, in no particular order.
func (a *Store) Others() []Photo {
	return slices.DeleteFunc(a.All(), func(p Photo) bool { return p.Own })
}
