// Package album keeps the bytes of photos in the home, a file for each, named by what is in it.
//
//	photos/own/ID   what was added on this computer: synced, and deleted only when its listing is erased
//	photos/ID       what came from others: can be had again
//
// So a file needs no checksum: what does not have the name that it is called by is damaged, is never
// returned, and is fetched again. They do not lie in the store, whose database would copy them about as it
// merges its tables, and sync each.
package album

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

// Album is the folder of one home. Its methods may be called by any goroutine.
type Album struct {
	dir string

	writing sync.Mutex // held as long as files change

	mu   sync.Mutex // held for a moment: Has never waits for the disk
	held map[record.ID]Photo
}

// Photo is what is known of a photo without reading it.
type Photo struct {
	ID   record.ID
	Own  bool // it was added on this computer
	Len  int64
	Came time.Time
}

// Open looks at what is in a folder, which may be absent, and removes what was never finished.
func Open(dir string) (*Album, error) {
	a := &Album{dir: dir, held: map[record.ID]Photo{}}
	return a, errors.Join(a.look(false), a.look(true))
}

func (a *Album) look(own bool) error {
	files, err := os.ReadDir(a.folder(own))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return reason.New("file/unread", a.folder(own), err)
	}
	for _, f := range files {
		if strings.HasPrefix(f.Name(), ".") { // see files.Unfinished
			_ = os.Remove(filepath.Join(a.folder(own), f.Name())) // on a disk that is only read it stays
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

func (a *Album) folder(own bool) string {
	if own {
		return filepath.Join(a.dir, ownDir)
	}
	return a.dir
}

func (a *Album) path(id record.ID, own bool) string { return filepath.Join(a.folder(own), id.String()) }

// Has reports whether a photo is here. It reads no file.
func (a *Album) Has(id record.ID) bool {
	_, ok := a.known(id)
	return ok
}

func (a *Album) known(id record.ID) (Photo, bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	p, ok := a.held[id]
	return p, ok
}

// Read returns the bytes of a photo, nil if it is not here or cannot be read. One that is damaged is deleted, so
// that it is fetched again.
func (a *Album) Read(id record.ID) []byte {
	for {
		p, ok := a.known(id)
		if !ok {
			return nil
		}
		b, err := os.ReadFile(a.path(id, p.Own))
		switch {
		case err == nil && 0 < len(b) && len(b) <= blob.MaxLen && blob.Name(b) == id:
			return b
		case err != nil && !errors.Is(err, fs.ErrNotExist), a.drop(p):
			return nil
		} // else it was just put elsewhere
	}
}

// Add keeps what this person adds, and returns its name once it is on the disk.
func (a *Album) Add(b []byte) (record.ID, error) { return a.keep(b, true) }

// Keep keeps what came from others. After a power cut it may be gone.
func (a *Album) Keep(b []byte) error {
	_, err := a.keep(b, false)
	return err
}

func (a *Album) keep(b []byte, own bool) (record.ID, error) {
	id := blob.Name(b)
	a.writing.Lock()
	defer a.writing.Unlock()
	before, twice := a.known(id)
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

// write puts a file in its place as a whole.
func (a *Album) write(id record.ID, b []byte, own bool) error {
	if err := os.MkdirAll(a.folder(own), 0o700); err != nil {
		return err
	}
	if err := files.Write(a.path(id, own), b); err != nil || !own {
		return err
	}
	return files.SyncDir(a.folder(own))
}

// Drop deletes a photo; it may be absent.
func (a *Album) Drop(id record.ID) {
	if p, ok := a.known(id); ok {
		a.drop(p)
	}
}

// Erase is Drop for good: once it has succeeded, no power cut brings the file back. One that was added here stays
// unless own is set.
func (a *Album) Erase(id record.ID, own bool) error {
	p, ok := a.known(id)
	if !ok || p.Own && !own {
		return nil
	}
	path := a.path(p.ID, p.Own)
	if err := os.Remove(path); err != nil && !os.IsNotExist(err) {
		return err
	}
	a.drop(p)
	return files.SyncDir(filepath.Dir(path))
}

// drop deletes a photo, unless another file took its place.
func (a *Album) drop(p Photo) bool {
	a.writing.Lock()
	defer a.writing.Unlock()
	if now, ok := a.known(p.ID); !ok || now != p {
		return false
	}
	_ = os.Remove(a.path(p.ID, p.Own)) // what cannot be deleted is found again at the next start
	a.mu.Lock()
	defer a.mu.Unlock()
	delete(a.held, p.ID)
	return true
}

// All returns what is here, in no order.
func (a *Album) All() []Photo {
	a.mu.Lock()
	defer a.mu.Unlock()
	return slices.Collect(maps.Values(a.held))
}

// Others returns what came from others, in no order.
func (a *Album) Others() []Photo {
	return slices.DeleteFunc(a.All(), func(p Photo) bool { return p.Own })
}
