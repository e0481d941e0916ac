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

// Guards protect the secrets from someone who has the disk. None of them
// protects records or photos.
const (
	GuardNone       = "none"
	GuardKeyring    = "keyring"    // the system keyring, which unlocks when the user logs in
	GuardPassphrase = "passphrase" // a passphrase; see also Lock
)

// Reason codes for protected secrets that cannot be decrypted.
const (
	Locked          = "keys/locked"           // the passphrase is required
	OtherPassphrase = "keys/other-passphrase" // the passphrase is wrong
	NoKeyring       = "keys/no-keyring"       // the keyring did not return the key; the argument says why
)

// minPassphraseChars is the minimum length of a passphrase. Each guess costs
// about a second and 256 MiB (scrypt, N = 2^18).
const minPassphraseChars = 10

const keyringService = "coop"

// A wrapping is the envelope in which secrets are stored. They are encrypted
// with AES-256-GCM under a random key, and the guard protects only that key. The
// secrets can therefore change without prompting the user. The zero value stores
// them in plain text.
type wrapping struct {
	Guard   string `json:"guard"`
	Kept    []byte `json:"key"` // the key as an age file, or its name in the keyring
	Wrapped []byte `json:"secrets"`
	key     Secret
}

// newWrapping generates a key and places it under the given guard.
func newWrapping(guard, passphrase string) (w wrapping, err error) {
	w.Guard = guard
	rand.Read(w.key[:]) // never fails
	switch guard {
	case GuardNone:
		return wrapping{}, nil
	case GuardKeyring:
		// Entries are never replaced or deleted, because a copy of this
		// directory may still need the old one.
		w.Kept = []byte(rand.Text())
		key, _ := w.key.MarshalText()
		set := func() (string, error) { return "", keyring.Set(keyringService, string(w.Kept), string(key)) }
		if _, err := askKeyring(set); err != nil {
			return w, reason.New("keys/keyring-refuses", err)
		}
		return w, nil
	case GuardPassphrase:
		w.Kept, err = sealKey(w.key, text.NFC(passphrase))
		return w, err
	}
	return w, reason.New("request/field", "guard")
}

// sealKey encrypts key with a passphrase, as an age file.
func sealKey(key Secret, passphrase string) ([]byte, error) {
	if utf8.RuneCountInString(passphrase) < minPassphraseChars {
		return nil, reason.New("keys/short-passphrase", minPassphraseChars)
	}
	var b bytes.Buffer
	to, err := bundle.SealWith(&b, passphrase)
	if err == nil {
		_, _ = to.Write(key[:]) // Close reports any error
		err = to.Close()
	}
	return b.Bytes(), err
}

// fetchKey obtains the key from the guard.
func (w wrapping) fetchKey(passphrase string) (key Secret, err error) {
	switch {
	case w.Guard == GuardKeyring:
		kept, err := askKeyring(func() (string, error) { return keyring.Get(keyringService, string(w.Kept)) })
		if err != nil {
			return key, reason.New(NoKeyring, err)
		}
		err = key.UnmarshalText([]byte(kept))
		return key, err
	case w.Guard != GuardPassphrase:
		return key, errNewerSecrets
	case passphrase == "":
		return key, reason.New(Locked)
	}
	from, err := bundle.Open(bytes.NewReader(w.Kept), text.NFC(passphrase))
	if err != nil {
		return key, reason.New(OtherPassphrase) // the file's checksum rules out corruption
	}
	_, err = io.ReadFull(from, key[:])
	return key, err
}

func (w wrapping) cipher() cipher.AEAD {
	block, _ := aes.NewCipher(w.key[:])            // the key size is valid
	aead, _ := cipher.NewGCMWithRandomNonce(block) // cannot fail for AES
	return aead
}

// wrap encrypts plain and returns the envelope as JSON.
func (w wrapping) wrap(plain []byte) ([]byte, error) {
	if w.Guard == "" {
		return plain, nil
	}
	w.Wrapped = w.cipher().Seal(nil, nil, plain, nil)
	return json.MarshalIndent(w, "", "\t")
}

// unwrap reverses [wrapping.wrap].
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

// isGuardError reports whether err means that the guard did not release the key.
func isGuardError(err error) bool {
	return reason.Is(err, Locked) || reason.Is(err, OtherPassphrase) || reason.Is(err, NoKeyring)
}

// GuardLike makes an empty directory protect its future secrets in the same way
// as other. Use it when they will share a recovery phrase.
func (d *DataDir) GuardLike(other *DataDir) {
	w := other.currentWrapping()
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.empty {
		d.wrapping = w
	}
}

// WantsPassphrase reports whether the data directory dir is protected by a
// passphrase. It works while another process has the directory open.
func WantsPassphrase(dir string) bool { return isGuardedBy(dir, GuardPassphrase) }

// WantsKeyring is like [WantsPassphrase] for the system keyring.
func WantsKeyring(dir string) bool { return isGuardedBy(dir, GuardKeyring) }

func isGuardedBy(dir, guard string) bool {
	b, _ := readOwn(filepath.Join(dir, secretsFile)) // an unreadable file yields false
	var w wrapping
	return json.NewDecoder(bytes.NewReader(b)).Decode(&w) == nil && w.Guard == guard
}
