package record

import (
	"cmp"
	"encoding/base32"
	"encoding/binary"
	"fmt"
	"strings"
)

// ID identifies a record, and also what the record creates, such as a co-op, a listing, a proposal
// or a payment.
type ID [32]byte

// idEncoding is the 52-character text form of IDs and keys, used on screen and in JSON.
var idEncoding = base32.NewEncoding("abcdefghijklmnopqrstuvwxyz234567").WithPadding(base32.NoPadding)

// shortLen is the length of an abbreviated ID. It is enough to tell one co-op's records apart by
// eye.
const shortLen = 8

func idOf(header []byte) ID { return DomainID.Hash(header) }

// String returns the full text form of id.
func (id ID) String() string { return idEncoding.EncodeToString(id[:]) }

// Short returns an abbreviation of the text form, for display.
func (id ID) Short() string { return id.String()[:shortLen] }

// Compare orders IDs bytewise.
func (id ID) Compare(other ID) int {
	// Tables compare IDs all the time, and comparing words needs no call.
	for i := 0; i <= len(id)-8; i += 8 {
		if a, b := binary.BigEndian.Uint64(id[i:]), binary.BigEndian.Uint64(other[i:]); a != b {
			return cmp.Compare(a, b)
		}
	}
	return 0
}

// SortPrefix returns the first bytes as a number. Of two IDs, the one with the smaller number sorts first.
func (id ID) SortPrefix() uint64 { return binary.BigEndian.Uint64(id[:]) }

// MarshalText implements [encoding.TextMarshaler].
func (id ID) MarshalText() ([]byte, error) { return []byte(id.String()), nil }

// MarshalBinary returns the raw bytes. Without it, the CBOR encoder would visit them one at a time. The receiver is a
// pointer so that they need no copy.
func (id *ID) MarshalBinary() ([]byte, error) { return id[:], nil }

// UnmarshalText implements [encoding.TextUnmarshaler].
func (id *ID) UnmarshalText(b []byte) error {
	parsed, err := ParseID(string(b))
	if err == nil {
		*id = parsed
	}
	return err
}

// ParseID parses the full text form of an ID, ignoring case.
func ParseID(s string) (ID, error) {
	lower := strings.ToLower(s)
	b, err := idEncoding.DecodeString(lower)
	// The length check rejects non-ASCII letters whose lower case is ASCII.
	if err != nil || len(b) != len(ID{}) || len(s) != len(lower) || idEncoding.EncodeToString(b) != lower {
		return ID{}, fmt.Errorf("%q is not an id", s)
	}
	return ID(b), nil
}
