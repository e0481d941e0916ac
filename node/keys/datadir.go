package keys

import (
	"errors"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/files"
)

// Reason codes for a data directory that cannot be used. The first argument is
// the directory or file. See also [OldFormat].
const (
	InUse     = "home/in-use"     // another process has it open; the second argument says which
	HasCoop   = "home/has-coop"   // it already belongs to a co-op
	Foreign   = "home/foreign"    // another user may have placed a file in it; the second argument says why
	Exposed   = "secrets/exposed" // other users can access the secrets; the second argument is the mode
	Damaged   = "secrets/damaged" // the secrets are corrupt; the second argument says how
	NoSecrets = "secrets/missing" // the secrets have been lost

	Unfinished   = "home/restoring"        // restoring a backup was interrupted
	OtherVersion = "secrets/other-version" // a later version of the program wrote it
)

const (
	secretsFile = "secrets"
	peersFile   = "peers"
	addrsFile   = "addresses"
	lockFile    = "lock"
	socketFile  = "node.sock"

	storeFolder     = "store"
	photosFolder    = "photos"
	pastFolder      = "past"
	remindFolder    = "reminders"
	customersFolder = "customers"
	automergeFolder = "automerge"
	mailboxFolder   = "mailbox"
)

// A DataDir is an open data directory. Only one process can have it open at a time.
// Its secrets may be read and changed concurrently, but the marker and the peer
// addresses must be used from a single goroutine.
type DataDir struct {
	dir  string
	lock fileLock

	changing sync.Mutex // serializes read-modify-write cycles of the secrets

	mu       sync.RWMutex
	secrets  Secrets         // guarded by mu
	device   *record.Private // derived from secrets; guarded by mu
	wrapping wrapping        // guarded by mu
	empty    bool            // guarded by mu

	origin atomic.Pointer[Origin] // nil until it has been read or set

	marker  *os.File // the marker file, opened on first use
	place   [32]byte // the identity of the open marker file; see placeOf
	marked  *Marker  // the marker's contents, or nil if not read yet
	witness *witness // opened on first use

	removed atomic.Bool // set by RemoveOnClose
}

// Open opens and locks the data directory dir, creating it if necessary. A
// directory without a co-op is not an error; see [DataDir.Empty].
//
// The reason codes of its errors include [InUse], [Foreign], [Exposed],
// [Damaged], [NoSecrets], [OldFormat] and [OtherVersion]. A directory in another
// format is left untouched.
func Open(dir string) (*DataDir, error) { return OpenWith(dir, "") }

// OpenWith is like [Open], but decrypts the secrets with passphrase if they need
// one. Further reason codes are [Locked], [OtherPassphrase] and [NoKeyring].
func OpenWith(dir, passphrase string) (*DataDir, error) {
	if err := CheckFormat(dir); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, writeError(dir, err)
	}
	if err := secureDir(dir); err != nil {
		return nil, err
	}
	d := &DataDir{dir: dir, lock: newLock(filepath.Join(dir, lockFile), os.O_CREATE|os.O_RDONLY)}
	ok, err := d.lock.TryLock()
	if err != nil {
		return nil, writeError(dir, err)
	}
	if !ok {
		return nil, d.inUseError()
	}
	d.writePID()
	d.removeTempSecrets()
	if err := d.readSecrets(passphrase); err != nil {
		d.Close()
		return nil, err
	}
	return d, nil
}

// Close releases the directory's lock. After [DataDir.RemoveOnClose] it deletes the
// directory first.
func (d *DataDir) Close() error {
	var err error
	if d.marker != nil {
		err = errors.Join(d.marker.Sync(), d.marker.Close())
	}
	d.witness.close()
	if d.removed.Swap(false) {
		err = errors.Join(err, d.remove(), files.Purge())
	}
	return errors.Join(err, d.lock.Unlock())
}

func (d *DataDir) path(name string) string { return filepath.Join(d.dir, name) }

// Dir returns the path of the data directory.
func (d *DataDir) Dir() string { return d.dir }

// StoreDir returns the directory of the record store.
func (d *DataDir) StoreDir() string { return StoreDir(d.dir) }

// StoreDir returns the directory of the record store in the data directory dir.
func StoreDir(dir string) string { return filepath.Join(dir, storeFolder) }

// PhotosDir returns the directory of the photos.
func (d *DataDir) PhotosDir() string { return d.path(photosFolder) }

// CustomersDir returns the folder in which the data directory dir of a seller keeps customers' requests.
func CustomersDir(dir string) string { return filepath.Join(dir, customersFolder) }

// MailboxDir returns the folder in which the data directory dir of a storefront's host keeps them, encrypted.
func MailboxDir(dir string) string { return filepath.Join(dir, mailboxFolder) }

// RemindersDir returns the folder in which the data directory dir keeps what it needs to send reminders.
func RemindersDir(dir string) string { return filepath.Join(dir, remindFolder) }

// AutomergeDir returns the directory of the documents that are shared with Automerge apps.
func (d *DataDir) AutomergeDir() string { return d.path(automergeFolder) }

// PastDir returns the directory of the imported histories of other co-ops.
func (d *DataDir) PastDir() string { return d.path(pastFolder) }

// Socket returns the path of the socket on which the node of the data directory
// dir listens.
func Socket(dir string) string { return filepath.Join(dir, socketFile) }

// Empty reports whether the directory does not belong to a co-op yet.
func (d *DataDir) Empty() bool {
	d.mu.RLock()
	defer d.mu.RUnlock()
	return d.empty
}

// Taken returns the [HasCoop] error, for callers that need an empty directory.
func (d *DataDir) Taken() error { return reason.New(HasCoop, d.dir) }

// Create stores the first secrets of an empty directory. It returns [HasCoop] if
// the directory is not empty. After any other error the directory is still
// empty.
func (d *DataDir) Create(s Secrets) error {
	if !d.Empty() {
		return d.Taken()
	}
	if err := checkKeepsSecrets(d.dir); err != nil {
		return err
	}
	if err := format.Record(d.dir); err != nil {
		return writeError(d.path(files.FormatFile), err)
	}
	if err := d.writeSecrets(s, d.currentWrapping()); err != nil {
		return err
	}
	if err := d.Mark(0, record.ID{}); err != nil {
		return errors.Join(err, d.Discard())
	}
	return nil
}

// Renew turns the directory into that of a new device: it applies change, which
// must replace the device key, and resets the marker.
func (d *DataDir) Renew(change func(*Secrets)) error {
	if err := d.updateSecrets(change); err != nil {
		return err
	}
	d.witness.close()
	d.witness = nil
	if err := d.Unmark(); err != nil {
		return err
	}
	return d.Mark(0, record.ID{})
}

// Discard undoes [DataDir.Create] after founding or joining has failed. It is safe
// only if nobody else has learned of the keys.
func (d *DataDir) Discard() error {
	if err := d.Unmark(); err != nil {
		return err
	}
	if err := os.Remove(d.path(secretsFile)); err != nil {
		return writeError(d.path(secretsFile), err)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.secrets = Secrets{}
	d.device = nil
	d.empty = true
	return nil
}
