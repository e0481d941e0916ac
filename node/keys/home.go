// Package keys keeps what of a co-op must stay on this computer: the device's
// key, the transport key, the network secret, and the 24 words of the root key
// for as long as the person leaves them here.
//
// A home is one folder of one co-op:
//
//	lock      held while a program has the home open; names its process
//	secrets   0600: everything Secrets has, written as a whole and synced; see wrapping
//	marker    the last record this device signed, outside the store
//	peers     addresses of peers, to find them again, each with the device that was there
//	addresses where the co-op's nodes say that they are, as they signed it
//	store/    the records, see package store
//	photos/   of listings, see package album
//	window    on which port the window is, and the key of the browsers that were let in
//	node.sock the node's local interface, while it runs
//	restoring is there while a backup is put back, see Refill
//
// With what stands beside store/, a store that is lost is filled again by the other
// members' nodes. Each of these files has a checksum. A home is its user's alone:
// see closeFolder. What the marker says is also kept outside the home, see witness.
package keys

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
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

	maxPeerAddrs = 1024 // a few for each device of a large co-op
	maxAddrLen   = 256  // bytes; real ones have less than 150
)

// Secret is 32 bytes that only this computer knows, or only the co-op. Printing
// it does not show it.
type Secret [32]byte

func (s Secret) String() string { return "(secret)" }

// MarshalText writes 64 hexadecimal digits.
func (s Secret) MarshalText() ([]byte, error) { return []byte(hex.EncodeToString(s[:])), nil }

// UnmarshalText reads what MarshalText wrote.
func (s *Secret) UnmarshalText(text []byte) error {
	b, err := hex.DecodeString(string(text))
	if err != nil || len(b) != len(s) {
		return errors.New("a secret is not 64 hexadecimal digits")
	}
	*s = Secret(b)
	return nil
}

// Secrets is what a home keeps to itself.
type Secrets struct {
	Coop          record.ID      `json:"coop"`
	Device        Secret         `json:"device"`    // secret bytes of the device's key
	Transport     Secret         `json:"transport"` // of the transport key
	Network       Secret         `json:"network"`   // the co-op's network secret
	Words         string         `json:"words"`     // of the root key; "": not on this computer
	Invite        string         `json:"invite"`    // the code this home was made with; "": it needs none
	Card          []byte         `json:"card"`      // the join card that goes with it
	DeviceInvites []DeviceInvite `json:"device_invites"`
	Port          int            `json:"port"`            // chosen once, so that firewalls can be told
	Relay         bool           `json:"relay,omitempty"` // its person has made the node one
	Kept          Kept           `json:"kept"`
}

// Kept is what a node must still know should its store be lost, or put back from
// a backup: it is no secret, but is kept like one.
type Kept struct {
	Joined  bool        `json:"joined"`  // the node is in its co-op
	Back    bool        `json:"back"`    // its person was in it, is gone, and asks to come back
	Anchors []record.ID `json:"anchors"` // of the minutes, as they were last known
	Copied  bool        `json:"copied"`  // another copy of this home has signed
	Reseat  []byte      `json:"reseat"`  // the terms of the re-seating this node signed, encoded; nil: none
	// the two records, encoded, that prove that this device forked; nil: there is no such proof
	Fork [][]byte `json:"fork"`
}

// String keeps the words out of logs.
func (Secrets) String() string { return "(secrets)" }

// DeviceInvite is a code this node made for another computer of its person.
type DeviceInvite struct {
	Key     record.Key `json:"key"`
	Expires int64      `json:"expires"` // unix milliseconds
}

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

// sweep deletes secrets that a crash left half written: they would stay plain when the others get a guard.
func (h *Home) sweep() {
	left, _ := fs.Glob(os.DirFS(h.dir), files.Unfinished(secretsFile)+"*")
	for _, name := range left {
		_ = os.Remove(h.path(name)) // the disk may be read-only
	}
}

// sayWho tells whoever does not get the lock who holds it; nothing depends on it.
// What stands there is written over, not cut off first: who reads meanwhile finds a
// number.
func (h *Home) sayWho() {
	if f, err := openOwn(h.path(lockFile), os.O_WRONLY); err == nil {
		_, _ = f.WriteAt(fmt.Appendf(nil, "%-10d\n", os.Getpid()), 0)
		f.Close()
	}
}

func (h *Home) lockedBy() error {
	by := reason.New("process/unknown")
	if pid, err := readOwn(h.path(lockFile)); err == nil && len(bytes.TrimSpace(pid)) > 0 {
		by = reason.New("process/number", string(bytes.TrimSpace(pid)))
	}
	return reason.New(InUse, h.dir, by)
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

func (h *Home) read(passphrase string) error {
	path := h.path(secretsFile)
	f, err := openOwn(path, os.O_RDONLY)
	if errors.Is(err, fs.ErrNotExist) {
		h.empty = true
		return h.missing()
	}
	if err != nil {
		return unread(path, err)
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return unread(path, err)
	}
	if files.Exposed(info) {
		return reason.New(Exposed, path, modeText(info.Mode().Perm()))
	}
	b, err := io.ReadAll(f)
	if err != nil {
		return unread(path, err)
	}
	switch err := h.decode(b, passphrase); {
	case guarded(err):
		return err
	case errors.Is(err, errUnknown):
		return reason.New(OtherVersion, path)
	case err != nil:
		return reason.New(Damaged, path, err)
	}
	h.device = record.NewPrivate(h.secrets.Device)
	_ = os.Remove(h.path(refillFile)) // a crash may leave it behind a home that is whole: see Refill
	_ = format.Record(h.dir)          // the disk may be read-only, and a directory without the file is in this format
	return nil
}

// missing says that a home whose secrets are not there had some, or nil.
func (h *Home) missing() error {
	if _, err := os.Lstat(h.path(markerFile)); err == nil {
		return Missing(h.dir)
	}
	return nil
}

// Missing is the error of a home in dir that has no secrets and is not empty.
func Missing(dir string) error {
	if refilling(dir) {
		return reason.New(Unfinished, dir)
	}
	return reason.New(NoSecrets, dir)
}

// errUnknown says that secrets have more in them than this program knows.
var errUnknown = errors.New("unknown fields")

func (h *Home) decode(b []byte, passphrase string) error {
	s := &h.secrets
	b, err := unseal(b)
	if err == nil {
		h.wrapping, b, err = unwrap(b, passphrase)
	}
	if err != nil {
		return err
	}
	if hasUnknownFields(b) {
		return errUnknown
	}
	if err = json.Unmarshal(b, s); err != nil {
		return err
	}
	if !s.hasKeys() {
		return reason.New("file/no-key")
	}
	return nil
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

// write replaces the secrets as a whole: a crash leaves the old or the new.
func (h *Home) write(s Secrets, w wrapping) error {
	b, err := json.MarshalIndent(s, "", "\t")
	if err == nil {
		b, err = w.wrap(b)
	}
	if err != nil {
		return err
	}
	if err := h.replace(secretsFile, append(b, '\n')); err != nil {
		return unwritten(h.path(secretsFile), err)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.secrets, h.device, h.empty, h.wrapping = s, record.NewPrivate(s.Device), false, w
	return nil
}

func (h *Home) wrapped() wrapping {
	h.mu.RLock()
	defer h.mu.RUnlock()
	return h.wrapping
}

// replace writes a sealed file anew. The new one grows up in the home: the system's
// folder for temporary files is no place for secrets.
func (h *Home) replace(name string, b []byte) error {
	err := files.Replace(h.path(name), 0o600, func(to io.Writer) error {
		_, err := to.Write(seal(b))
		return err
	})
	if err != nil {
		return err
	}
	return files.SyncDir(h.dir)
}

// Secrets returns what the home keeps. Its slices must not be changed.
func (h *Home) Secrets() Secrets {
	h.mu.RLock()
	defer h.mu.RUnlock()
	return h.secrets
}

// Device returns the device's key, nil in an empty home.
func (h *Home) Device() *record.Private {
	h.mu.RLock()
	defer h.mu.RUnlock()
	return h.device
}

// change replaces the secrets by what change makes of them, one change after the
// other.
func (h *Home) change(change func(*Secrets)) error {
	h.changing.Lock()
	defer h.changing.Unlock()
	s := h.Secrets()
	change(&s)
	return h.write(s, h.wrapped())
}

// ForgetWords takes the root key off this computer. Of who says what stands on paper, the words that Phrase.Asked names
// must be right; "" asks for none.
func (h *Home) ForgetWords(paper string) error {
	if words := h.Secrets().Words; paper != "" && words != "" {
		p, err := ParsePhrase(words)
		if err == nil {
			err = p.stands(paper)
		}
		if err != nil {
			return err
		}
	}
	return h.change(func(s *Secrets) { s.Words = "" })
}

// TakeCode gives the home of a newcomer another code and the card that goes with
// it. Its keys stay.
func (h *Home) TakeCode(invite string, network Secret, card []byte) error {
	return h.change(func(s *Secrets) { s.Invite, s.Network, s.Card = invite, network, card })
}

// DropCode forgets the code that this home was made with, of a node that is in and found
// somebody: who made it may be put out later, and would be called for ever.
func (h *Home) DropCode() error {
	if h.Secrets().Invite == "" {
		return nil
	}
	return h.change(func(s *Secrets) { s.Invite = "" })
}

// SetPort remembers the port this node listens on.
func (h *Home) SetPort(port int) error { return h.change(func(s *Secrets) { s.Port = port }) }

// SetRelay keeps whether the node is a relay at each start.
func (h *Home) SetRelay(on bool) error { return h.change(func(s *Secrets) { s.Relay = on }) }

// Keep changes what the home keeps for the node.
func (h *Home) Keep(change func(*Kept)) error {
	return h.change(func(s *Secrets) { change(&s.Kept) })
}

// DeviceInvites returns the codes for further computers that were not used.
func (h *Home) DeviceInvites() []DeviceInvite { return h.Secrets().DeviceInvites }

// AddDeviceInvite remembers a code for a further computer.
func (h *Home) AddDeviceInvite(i DeviceInvite) error {
	if slices.ContainsFunc(h.DeviceInvites(), func(has DeviceInvite) bool { return has.Key == i.Key }) {
		return nil
	}
	return h.change(func(s *Secrets) { s.DeviceInvites = append(slices.Clone(s.DeviceInvites), i) })
}

// DropDeviceInvite strikes off a code that was used.
func (h *Home) DropDeviceInvite(key record.Key) error {
	return h.change(func(s *Secrets) {
		used := func(i DeviceInvite) bool { return i.Key == key }
		s.DeviceInvites = slices.DeleteFunc(slices.Clone(s.DeviceInvites), used)
	})
}

// Met is where a device was met.
type Met struct {
	_      struct{} `cbor:",toarray"`
	Addr   string
	Device record.Key
}

// Peers returns what RememberPeer kept, the newest last; nothing if the file is damaged,
// for wrong addresses only cost time.
func (h *Home) Peers() (all []Met) {
	b, err := readOwn(h.path(peersFile))
	if err == nil {
		b, err = unseal(b)
	}
	if err != nil {
		return nil
	}
	for line := range strings.Lines(string(b)) {
		var m Met
		if words := strings.Fields(line); len(words) == 2 && m.Device.UnmarshalText([]byte(words[1])) == nil {
			m.Addr = words[0]
			all = append(all, m)
		}
	}
	return all
}

func (h *Home) setPeers(all []Met) error {
	var b strings.Builder
	for _, m := range all {
		fmt.Fprintln(&b, m.Addr, m.Device)
	}
	return h.replace(peersFile, []byte(b.String()))
}

// PeerAddrs returns the remembered addresses of peers, the newest last.
func (h *Home) PeerAddrs() (addrs []string) {
	for _, m := range h.Peers() {
		addrs = append(addrs, m.Addr)
	}
	return addrs
}

// RememberPeer remembers at which addresses a device was met. What does not fit any
// more, the oldest, is forgotten.
func (h *Home) RememberPeer(device record.Key, addrs []string) error {
	met := make([]Met, len(addrs))
	for i, a := range addrs {
		met[i] = Met{Addr: a, Device: device}
	}
	return h.RememberPeers(met)
}

// RememberPeers is RememberPeer for many devices.
func (h *Home) RememberPeers(met []Met) error {
	old := h.Peers()
	isNew := func(m Met) bool { return !slices.Contains(old[max(0, len(old)-maxPeerAddrs/2):], m) }
	if !slices.ContainsFunc(met, isNew) {
		return nil // none is about to be forgotten. Else each pull would write the file anew, in another order
	}
	again := map[string]bool{}
	for _, m := range met {
		again[m.Addr] = true
	}
	all := slices.DeleteFunc(slices.Clone(old), func(m Met) bool { return again[m.Addr] })
	for _, m := range met {
		if len(m.Addr) <= maxAddrLen && slices.Equal(strings.Fields(m.Addr), []string{m.Addr}) {
			all = append(all, m)
		}
	}
	all = all[max(0, len(all)-maxPeerAddrs):]
	if slices.Equal(all, old) {
		return nil
	}
	return h.setPeers(all)
}

// ForgetPeers forgets where those devices were met that are out, and returns the
// addresses.
func (h *Home) ForgetPeers(isOut func(device record.Key) bool) (gone []string, err error) {
	left := slices.DeleteFunc(h.Peers(), func(m Met) bool {
		out := isOut(m.Device)
		if out {
			gone = append(gone, m.Addr)
		}
		return out
	})
	if len(gone) == 0 {
		return nil, nil
	}
	return gone, h.setPeers(left)
}

// Addresses returns what SetAddresses kept; nothing if the file is damaged, for peers
// bring it again.
func (h *Home) Addresses() (lists [][]byte) {
	b, err := readOwn(h.path(addrsFile))
	if err == nil {
		b, err = unseal(b)
	}
	if err != nil || record.Unmarshal(b, &lists) != nil {
		return nil
	}
	return lists
}

// SetAddresses keeps where nodes say that they are, in place of what was kept.
func (h *Home) SetAddresses(lists [][]byte) error {
	if slices.EqualFunc(lists, h.Addresses(), bytes.Equal) {
		return nil
	}
	return h.replace(addrsFile, record.Marshal(lists))
}
