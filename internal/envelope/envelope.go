// Package envelope encrypts sync files, backups and the keys of sealed texts, in the age format. For the caches of a
// phone, it has [StreamKey].
package envelope

import (
	"crypto/ed25519"
	"errors"
	"io"
	"slices"

	"filippo.io/age"
	"filippo.io/age/agessh"
	"golang.org/x/crypto/ssh"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// Reason codes for a file that [Open] cannot decrypt.
const (
	None            = "bundle/none"             // it is not an envelope
	OtherVersion    = "bundle/version"          // its version is not [Version]
	NotForUs        = "bundle/not-for-us"       // none of the keys is a recipient
	NeedsPassphrase = "bundle/needs-passphrase" // the file needs a passphrase, and none was given
	OtherPassphrase = "bundle/other-passphrase" // the passphrase is wrong
)

const (
	// MaxReaders is the maximum number of recipient devices, which is the limit of the age header.
	MaxReaders = 1024

	// maxWorkFactor is the scrypt work factor that is written, and the highest that is read. It
	// limits the memory that someone else's file can demand to 256 MiB.
	maxWorkFactor = 18
)

// Seal returns a writer that encrypts to at most [MaxReaders] devices, in the age format
// (age-encryption.org/v1). The caller must close it. Each device is an ssh-ed25519 recipient, so
// its signing key also decrypts, and removing a device needs no other change of keys.
// The notes are left out if the header has no room for them.
func Seal(to io.Writer, readers []record.Key, notes ...Note) (io.WriteCloser, error) {
	var recipients []age.Recipient
	for _, device := range readers {
		key, err := ssh.NewPublicKey(ed25519.PublicKey(device[:]))
		if err != nil {
			return nil, err
		}
		//lint:ignore SA1019 Such keys are not post-quantum, but released programs read only this kind of recipient.
		r, err := agessh.NewEd25519Recipient(key)
		if err != nil {
			return nil, err
		}
		recipients = append(recipients, r)
	}
	if 0 < len(readers) && len(readers) < MaxReaders {
		recipients = append(recipients, versionWriter{})
	}
	if len(notes) > 0 && len(recipients) < MaxReaders {
		sealed, err := sealNotes(notes)
		if err != nil {
			return nil, err
		}
		recipients = append(recipients, sealed)
	}
	return age.Encrypt(to, recipients...)
}

// SealWith is like [Seal], but encrypts with a passphrase.
func SealWith(to io.Writer, passphrase string) (io.WriteCloser, error) {
	r, err := age.NewScryptRecipient(passphrase)
	if err != nil {
		return nil, err
	}
	r.SetWorkFactor(maxWorkFactor)
	return age.Encrypt(to, r)
}

// Open returns the plaintext of a file that was sealed for one of keys or, if passphrase is not
// empty, with that passphrase. Errors have the code [None], [OtherVersion], [NotForUs],
// [NeedsPassphrase] or [OtherPassphrase]. See also [NoteIn].
func Open(from io.Reader, passphrase string, keys ...*record.Private) (io.Reader, error) {
	own, err := identities(passphrase, keys)
	if err != nil {
		return nil, err
	}
	cut := &eofWatcher{Reader: from}
	declared := &versionReader{version: Version}
	notes := &noteReader{}
	opened, err := age.Decrypt(cut, append([]age.Identity{declared, notes}, own...)...)
	var none *age.NoIdentityMatchError
	switch {
	case declared.version != Version && (err == nil || errors.As(err, &none)): // not if the header's MAC is wrong
		return nil, VersionError(declared.version)
	case err == nil:
		return truncationReader{opened, cut}, nil
	case !errors.As(err, &none):
		return nil, reason.New(None)
	case !slices.Equal(none.StanzaTypes, []string{"scrypt"}):
		return nil, withNote(reason.New(NotForUs), notes.find(keys))
	case passphrase == "":
		return nil, reason.New(NeedsPassphrase)
	}
	return nil, reason.New(OtherPassphrase)
}

// eofWatcher records whether its reader has reached the end.
type eofWatcher struct {
	io.Reader
	sawEOF bool
}

func (w *eofWatcher) Read(b []byte) (int, error) {
	n, err := w.Reader.Read(b)
	w.sawEOF = w.sawEOF || err == io.EOF
	return n, err
}

// truncationReader reports a decryption error at the end of the file as [io.ErrUnexpectedEOF]. To
// age, a truncated last chunk looks like a damaged one.
type truncationReader struct {
	io.Reader
	from *eofWatcher
}

func (w truncationReader) Read(b []byte) (int, error) {
	n, err := w.Reader.Read(b)
	if err != nil && err != io.EOF && w.from.sawEOF {
		err = io.ErrUnexpectedEOF
	}
	return n, err
}

func identities(passphrase string, keys []*record.Private) (all []age.Identity, err error) {
	for _, key := range keys {
		seed := key.Seed()
		one, err := agessh.NewEd25519Identity(ed25519.NewKeyFromSeed(seed[:]))
		if err != nil {
			return nil, err
		}
		all = append(all, one)
	}
	if passphrase == "" {
		return all, nil
	}
	said, err := age.NewScryptIdentity(passphrase)
	if err != nil {
		return nil, err
	}
	said.SetMaxWorkFactor(maxWorkFactor)
	return append(all, said), nil
}
