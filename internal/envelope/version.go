package envelope

import (
	"strconv"

	"filippo.io/age"

	"coop/crdt/reason"
)

// Version is the version of the sync file format that this package reads and
// writes. A file that declares no version has version 1.
//
// A file declares its version in the age header, in a stanza of the type
// "coop-bundle". Readers that do not know the stanza skip it. age allows no
// second stanza beside a passphrase, and none beyond [MaxReaders]. Every later
// version must therefore also start its plaintext with a hello frame of package
// wire that carries the version.
const Version = 1

const versionStanzaType = "coop-bundle"

// VersionError returns the error for a file in another version of the format.
func VersionError(version uint64) error { return reason.New(OtherVersion, version, Version) }

// versionWriter is an age recipient that adds the version stanza to the header.
// It wraps no key.
type versionWriter struct{}

// Wrap implements [age.Recipient].
func (versionWriter) Wrap([]byte) ([]*age.Stanza, error) {
	return []*age.Stanza{{Type: versionStanzaType, Args: []string{strconv.Itoa(Version)}}}, nil
}

// versionReader is an age identity that records the version that a header
// declares. It unwraps no key.
type versionReader struct{ version uint64 }

// Unwrap implements [age.Identity].
func (v *versionReader) Unwrap(stanzas []*age.Stanza) ([]byte, error) {
	for _, s := range stanzas {
		if s.Type != versionStanzaType || len(s.Args) == 0 {
			continue
		}
		if version, err := strconv.ParseUint(s.Args[0], 10, 32); err == nil {
			v.version = version
		}
	}
	return nil, age.ErrIncorrectIdentity
}
