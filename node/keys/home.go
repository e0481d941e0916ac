package keys

import (
	"errors"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"

	"github.com/gofrs/flock"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/files"
)

// What can be wrong with a home: codes of reasons. Each has the folder or the file first.
const (
	InUse     = "home/in-use"     // by which process
	HasCoop   = "home/has-coop"   // it is no home for another co-op
	Foreign   = "home/foreign"    // why: something in it may be somebody else's doing
	Exposed   = "secrets/exposed" // the mode of the file
	Damaged   = "secrets/damaged" // why
	NoSecrets = "secrets/missing"

	Unfinished   = "home/restoring"        // a backup was being put back into it
	OtherVersion = "secrets/other-version" // the file is whole, and has what this program does not know
)

const (
	secretsFile = "secrets"
	peersFile   = "peers"
	addrsFile   = "addresses"
	lockFile    = "lock"
	socketFile  = "node.sock"

	storeFolder  = "store"
	photosFolder = "photos"
	pastFolder   = "past"
)

// Home is an open home. One program has it open at a time. Any goroutine may read
// and change the secrets; one alone marks and remembers peers.
type Home struct {
	dir  string
	lock *flock.Flock

	changing sync.Mutex // held from reading the secrets to writing them

	mu       sync.RWMutex
	secrets  Secrets         // guarded by mu
	device   *record.Private // of the secrets; guarded by mu
	wrapping wrapping        // likewise
	empty    bool            // likewise

	marker  *os.File // nil until it is needed
	place   [32]byte // of the open marker
	marked  *Marker  // what is in it, nil if unknown
	witness *witness // nil until it is needed

	removed atomic.Bool // see RemoveOnClose
}

// Open opens the home in dir, which it makes if it is not there. Errors are InUse while
// another program has it open, Foreign, Exposed, Damaged and NoSecrets, among others. An
// empty home is no error: see Empty.
func Open(dir string) (*Home, error) { return OpenWith(dir, "") }

// OpenWith is Open with a passphrase, should the home want one: see Locked for more errors.
func OpenWith(dir, passphrase string) (*Home, error) {
	if err := CheckFormat(dir); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, unwritten(dir, err)
	}
	if err := closeFolder(dir); err != nil {
		return nil, err
	}
	h := &Home{dir: dir, lock: flock.New(filepath.Join(dir, lockFile),
		flock.SetFlag(os.O_CREATE|os.O_RDONLY|files.NoFollow), flock.SetPermissions(0o600))}
	ok, err := h.lock.TryLock()
	if err != nil {
		return nil, unwritten(dir, err)
	}
	if !ok {
		return nil, h.lockedBy()
	}
	h.sayWho()
	h.sweep()
	if err := h.read(passphrase); err != nil {
		h.Close()
		return nil, err
	}
	return h, nil
}

// Close lets other programs open the home, unless it was to be removed.
func (h *Home) Close() error {
	var err error
	if h.marker != nil {
		err = errors.Join(h.marker.Sync(), h.marker.Close())
	}
	h.witness.close()
	if h.removed.Swap(false) {
		err = errors.Join(err, h.remove())
	}
	return errors.Join(err, h.lock.Unlock())
}

func (h *Home) path(name string) string { return filepath.Join(h.dir, name) }

// Dir is the folder of the home.
func (h *Home) Dir() string { return h.dir }

// StoreDir is where the home's store is.
func (h *Home) StoreDir() string { return h.path(storeFolder) }

// PhotosDir is where the home's photos are.
func (h *Home) PhotosDir() string { return h.path(photosFolder) }

// PastDir is where the histories of other co-ops are.
func (h *Home) PastDir() string { return h.path(pastFolder) }

// Socket is where a node of the home in dir listens.
func Socket(dir string) string { return filepath.Join(dir, socketFile) }

// Empty reports whether the home has no co-op yet.
func (h *Home) Empty() bool {
	h.mu.RLock()
	defer h.mu.RUnlock()
	return h.empty
}

// Taken says that the home has a co-op, where an empty one is needed.
func (h *Home) Taken() error { return reason.New(HasCoop, h.dir) }

// Create fills an empty home. The error is Taken where it has a co-op; after any other
// the home is empty again.
func (h *Home) Create(s Secrets) error {
	if !h.Empty() {
		return h.Taken()
	}
	if err := format.Record(h.dir); err != nil {
		return unwritten(h.path(files.FormatFile), err)
	}
	if err := h.write(s, h.wrapped()); err != nil {
		return err
	}
	if err := h.Mark(0, record.ID{}); err != nil {
		return errors.Join(err, h.Discard())
	}
	return nil
}

// Renew changes what a home keeps to itself to that of another device, which has
// signed nothing yet.
func (h *Home) Renew(change func(*Secrets)) error {
	if err := h.change(change); err != nil {
		return err
	}
	h.witness.close()
	h.witness = nil
	if err := h.Unmark(); err != nil {
		return err
	}
	return h.Mark(0, record.ID{})
}

// Discard empties a home again whose co-op came to nothing: nobody was told of
// these keys.
func (h *Home) Discard() error {
	if err := h.Unmark(); err != nil {
		return err
	}
	if err := os.Remove(h.path(secretsFile)); err != nil {
		return unwritten(h.path(secretsFile), err)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.secrets, h.device, h.empty = Secrets{}, nil, true
	return nil
}
