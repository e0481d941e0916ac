package bundle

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

// The codes of what does not open.
const (
	NotForUs        = "bundle/not-for-us"       // no key that was tried opens it
	NeedsPassphrase = "bundle/needs-passphrase" // it opens with words, and none were said
	OtherPassphrase = "bundle/other-passphrase" // not with those that were said
)

const (
	// ReadersMost is how many devices a bundle can be for; a file of age has room for no more.
	ReadersMost = 1024

	// workMost bounds what a foreign file may have a passphrase cost: a quarter of a gigabyte of memory.
	workMost = 18
)

// Seal returns what encrypts all that is written to it for some devices, in the format of age
// (age-encryption.org/v1): for ReadersMost at most. It must be closed. Each device is a recipient as a key
// of ssh is: so the key with which it signs opens what is for it, and whoever is put out is one no more.
func Seal(to io.Writer, readers []record.Key) (io.WriteCloser, error) {
	var recipients []age.Recipient
	for _, device := range readers {
		key, err := ssh.NewPublicKey(ed25519.PublicKey(device[:]))
		if err != nil {
			return nil, err
		}
		r, err := agessh.NewEd25519Recipient(key)
		if err != nil {
			return nil, err
		}
		recipients = append(recipients, r)
	}
	if 0 < len(readers) && len(readers) < ReadersMost {
		recipients = append(recipients, versionWriter{})
	}
	return age.Encrypt(to, recipients...)
}

// SealWith is Seal for whoever knows a passphrase.
func SealWith(to io.Writer, passphrase string) (io.WriteCloser, error) {
	r, err := age.NewScryptRecipient(passphrase)
	if err != nil {
		return nil, err
	}
	r.SetWorkFactor(workMost)
	return age.Encrypt(to, r)
}

// Open returns what was sealed for one of some keys or, if one is given, with a passphrase.
func Open(from io.Reader, passphrase string, keys ...*record.Private) (io.Reader, error) {
	own, err := identities(passphrase, keys)
	if err != nil {
		return nil, err
	}
	cut := &watched{Reader: from}
	declared := &versionReader{version: Version}
	opened, err := age.Decrypt(cut, append([]age.Identity{declared}, own...)...)
	var none *age.NoIdentityMatchError
	switch {
	case declared.version != Version && (err == nil || errors.As(err, &none)): // not if the header's MAC is wrong
		return nil, versionError(declared.version)
	case err == nil:
		return whole{opened, cut}, nil
	case !errors.As(err, &none):
		return nil, reason.New(None)
	case !slices.Equal(none.StanzaTypes, []string{"scrypt"}):
		return nil, reason.New(NotForUs)
	case passphrase == "":
		return nil, reason.New(NeedsPassphrase)
	}
	return nil, reason.New(OtherPassphrase)
}

// watched notes whether a file was read to its end.
type watched struct {
	io.Reader
	over bool
}

func (w *watched) Read(b []byte) (int, error) {
	n, err := w.Reader.Read(b)
	w.over = w.over || err == io.EOF
	return n, err
}

// whole says of what does not open that it was cut off, where it is the end of its file: a part of the last piece
// looks like a damaged one.
type whole struct {
	io.Reader
	from *watched
}

func (w whole) Read(b []byte) (int, error) {
	n, err := w.Reader.Read(b)
	if err != nil && err != io.EOF && w.from.over {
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
	said.SetMaxWorkFactor(workMost)
	return append(all, said), nil
}
