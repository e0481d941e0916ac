package keys

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"encoding/json"
	"io"
	"path/filepath"
	"unicode/utf8"

	"github.com/zalando/go-keyring"

	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/sync/bundle"
)

// What guards the secrets of a home against whoever has its disk. Records and photos are guarded by none of them.
const (
	GuardNone       = "none"
	GuardKeyring    = "keyring"    // of the system: it opens when its user logs in
	GuardPassphrase = "passphrase" // see also Latch
)

// The codes of why guarded secrets do not open.
const (
	Locked          = "keys/locked" // they want their passphrase
	OtherPassphrase = "keys/other-passphrase"
	NoKeyring       = "keys/no-keyring" // why
)

// passphraseLeast is in characters. A guess costs about a second and 256 MiB (scrypt, N = 2^18).
const passphraseLeast = 10

const keyringService = "coop"

// wrapping is how secrets lie on the disk: encrypted by AES-256-GCM with a random key, which the guard keeps. So they
// can change without anybody being asked. The zero value leaves them plain.
type wrapping struct {
	Guard   string `json:"guard"`
	Kept    []byte `json:"key"` // the key as a file of age, or the name under which the keyring has it
	Wrapped []byte `json:"secrets"`
	key     Secret
}

func newWrapping(guard, passphrase string) (w wrapping, err error) {
	w.Guard = guard
	rand.Read(w.key[:]) // never fails
	switch guard {
	case GuardNone:
		return wrapping{}, nil
	case GuardKeyring:
		// No entry is ever replaced or deleted: a copy of this home may be the one that goes on.
		w.Kept = []byte(rand.Text())
		key, _ := w.key.MarshalText()
		if err := keyring.Set(keyringService, string(w.Kept), string(key)); err != nil {
			return w, reason.New("keys/keyring-refuses", err)
		}
		return w, nil
	case GuardPassphrase:
		w.Kept, err = sealKey(w.key, text.NFC(passphrase))
		return w, err
	}
	return w, reason.New("request/field", "guard")
}

func sealKey(key Secret, passphrase string) ([]byte, error) {
	if utf8.RuneCountInString(passphrase) < passphraseLeast {
		return nil, reason.New("keys/short-passphrase", passphraseLeast)
	}
	var b bytes.Buffer
	to, err := bundle.SealWith(&b, passphrase)
	if err == nil {
		_, _ = to.Write(key[:]) // Close tells
		err = to.Close()
	}
	return b.Bytes(), err
}

// fetchKey asks the guard for the key.
func (w wrapping) fetchKey(passphrase string) (key Secret, err error) {
	switch {
	case w.Guard == GuardKeyring:
		kept, err := keyring.Get(keyringService, string(w.Kept))
		if err != nil {
			return key, reason.New(NoKeyring, err)
		}
		err = key.UnmarshalText([]byte(kept))
		return key, err
	case w.Guard != GuardPassphrase:
		return key, errUnknown
	case passphrase == "":
		return key, reason.New(Locked)
	}
	from, err := bundle.Open(bytes.NewReader(w.Kept), text.NFC(passphrase))
	if err != nil {
		return key, reason.New(OtherPassphrase) // the file has a checksum, so it is not that
	}
	_, err = io.ReadFull(from, key[:])
	return key, err
}

func (w wrapping) cipher() cipher.AEAD {
	block, _ := aes.NewCipher(w.key[:])            // its size is right
	aead, _ := cipher.NewGCMWithRandomNonce(block) // and it is AES
	return aead
}

func (w wrapping) wrap(plain []byte) ([]byte, error) {
	if w.Guard == "" {
		return plain, nil
	}
	w.Wrapped = w.cipher().Seal(nil, nil, plain, nil)
	return json.MarshalIndent(w, "", "\t")
}

// unwrap reads what wrap wrote.
func unwrap(b []byte, passphrase string) (w wrapping, plain []byte, err error) {
	if err := json.Unmarshal(b, &w); err != nil || w.Guard == "" {
		return wrapping{}, b, err
	}
	if w.key, err = w.fetchKey(passphrase); err != nil {
		return w, nil, err
	}
	plain, err = w.cipher().Open(nil, nil, w.Wrapped, nil)
	return w, plain, err
}

// guarded reports whether an error says that a guard did not give the secrets.
func guarded(err error) bool {
	return reason.Is(err, Locked) || reason.Is(err, OtherPassphrase) || reason.Is(err, NoKeyring)
}

// GuardLike has the secrets that an empty home will get guarded like those of another, whose words they have.
func (h *Home) GuardLike(other *Home) {
	w := other.wrapped()
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.empty {
		h.wrapping = w
	}
}

// WantsPassphrase reports whether the home in dir does, also while another program has it open.
func WantsPassphrase(dir string) bool {
	b, _ := readOwn(filepath.Join(dir, secretsFile)) // what cannot be read wants none
	var w wrapping
	return json.NewDecoder(bytes.NewReader(b)).Decode(&w) == nil && w.Guard == GuardPassphrase
}
