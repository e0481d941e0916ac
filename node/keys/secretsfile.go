package keys

import (
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"os"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/files"
)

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

// change replaces the secrets by what change makes of them, one change after the
// other.
func (h *Home) change(change func(*Secrets)) error {
	h.changing.Lock()
	defer h.changing.Unlock()
	s := h.Secrets()
	change(&s)
	return h.write(s, h.wrapped())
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

// sweep deletes secrets that a crash left half written: they would stay plain when the others get a guard.
func (h *Home) sweep() {
	left, _ := fs.Glob(os.DirFS(h.dir), files.Unfinished(secretsFile)+"*")
	for _, name := range left {
		_ = os.Remove(h.path(name)) // the disk may be read-only
	}
}
