package member

import (
	"bytes"
	"compress/flate"
	"encoding/base32"
	"errors"
	"fmt"
	"io"
	"strings"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
)

// Limits of an invite code. It must fit in a QR code, which holds 4296 alphanumeric characters.
const (
	MaxInviteLen = 4096 // characters
	MaxAddrs     = 8
	MaxAddrLen   = 128 // bytes
)

const (
	invitePrefix = "coop1"
	inviteScheme = "coop:" // the URL scheme that opens this program
	inviteSumLen = 5       // checksum bytes; misses one typo in 10^12
)

// laterInvite matches a code with the prefix of a later protocol version.
var laterInvite = lazy.Regexp(`^coop[2-9][a-z2-7]{20,}`)

var inviteText = base32.NewEncoding("abcdefghijklmnopqrstuvwxyz234567").WithPadding(base32.NoPadding)

// Invite is the content of an invite code (docs/protocol/invites.md 16.1): how to reach the co-op, how to
// authenticate it, and the secret needed to ask to join. Anyone who has the code can use it.
type Invite struct {
	_         struct{} `cbor:",toarray"`
	Coop      record.ID
	CoopName  string
	Seed      [32]byte   // the seed of the invite's private key
	Secret    [32]byte   // the co-op's network secret
	Addrs     []string   // addresses to dial first
	Anchors   [32]byte   // hash of the list of anchors
	Leader    record.ID  // the latest committed leader
	Agreement [32]byte   // SHA-256 of the agreement that newcomers accept, or zero if none
	Expires   int64      // Unix milliseconds, or 0 for never
	Member    record.ID  // the member who adds a device or recovers; zero for a newcomer
	Root      record.Key // Member's root key when adding a device, otherwise zero
}

// Key returns the private key with which the holder of the code signs.
func (i Invite) Key() *record.Private { return record.NewPrivate(i.Seed) }

// ForDevice reports whether i adds a device for i.Member.
func (i Invite) ForDevice() bool { return i.Root != (record.Key{}) }

// ForRecovery reports whether i lets i.Member request recovery after losing their keys.
func (i Invite) ForRecovery() bool { return i.Member != (record.ID{}) && !i.ForDevice() }

// Check validates the fields of i.
func (i Invite) Check() error {
	if err := checkName(nameOfCoop, i.CoopName); err != nil {
		return err
	}
	if len(i.Addrs) > MaxAddrs {
		return fmt.Errorf("%d addresses, more than %d", len(i.Addrs), MaxAddrs)
	}
	for _, a := range i.Addrs {
		if a == "" || len(a) > MaxAddrLen {
			return fmt.Errorf("an address is %d bytes, not 1 to %d", len(a), MaxAddrLen)
		}
		if err := text.CheckLines(a); err != nil {
			return err
		}
	}
	if i.Expires < 0 || i.Expires > record.MaxTime {
		return reason.New("invite/end")
	}
	if !i.ForDevice() {
		return nil
	}
	if i.Member == (record.ID{}) {
		return errors.New("it has a root key but no member")
	}
	return i.Root.Check()
}

// String returns the invite code: "coop1" followed by the deflated invite and a checksum in base32.
// It is compressed because people may have to type it, and half of an invite is zeros and one
// peer's similar addresses.
func (i Invite) String() string {
	var b bytes.Buffer
	w, err := flate.NewWriter(&b, flate.BestCompression)
	if err == nil {
		_, err = w.Write(record.Marshal(i))
	}
	if err == nil {
		err = w.Close()
	}
	if err != nil {
		panic("member: " + err.Error()) // writing to a buffer cannot fail
	}
	return invitePrefix + inviteText.EncodeToString(append(b.Bytes(), inviteSum(b.Bytes())...))
}

// inflate decompresses an invite. Output beyond the size of any valid invite is truncated, so that
// decoding it fails.
func inflate(b []byte) ([]byte, error) {
	return io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(b)), MaxInviteLen))
}

func inviteSum(b []byte) []byte {
	sum := record.DomainInvite.Hash(b)
	return sum[:inviteSumLen]
}

// Link returns the code as a URL that opens this program if it is installed.
func (i Invite) Link() string { return inviteScheme + i.String() }

// ParseInvite parses an invite code or link, ignoring white space and case. Its errors distinguish
// a typo from text that is not an invite code.
func ParseInvite(s string) (Invite, error) {
	if len(s) > 2*MaxInviteLen {
		return Invite{}, reason.New("code/too-long")
	}
	code := strings.ToLower(strings.Join(strings.Fields(s), ""))
	code = strings.TrimPrefix(code, inviteScheme)
	if code == "" {
		return Invite{}, reason.New("code/empty", invitePrefix)
	}
	if laterInvite().MatchString(code) {
		return Invite{}, reason.New("code/other-version")
	}
	code, ok := strings.CutPrefix(code, invitePrefix)
	if !ok {
		return Invite{}, reason.New("code/no-code", invitePrefix)
	}
	if len(code) > MaxInviteLen {
		return Invite{}, reason.New("code/too-long")
	}
	for i, c := range code {
		if (c < 'a' || c > 'z') && (c < '2' || c > '7') {
			return Invite{}, reason.New("code/character", len(invitePrefix)+i+1, string(c))
		}
	}
	b, err := inviteText.DecodeString(code)
	if err != nil || len(b) <= inviteSumLen || inviteText.EncodeToString(b) != code {
		return Invite{}, reason.New("code/typo")
	}
	b, sum := b[:len(b)-inviteSumLen], b[len(b)-inviteSumLen:]
	if !bytes.Equal(sum, inviteSum(b)) {
		return Invite{}, reason.New("code/typo")
	}
	var i Invite
	if b, err = inflate(b); err == nil {
		err = record.Unmarshal(b, &i)
	}
	if err != nil {
		return Invite{}, reason.New("code/other-version")
	}
	if err := i.Check(); err != nil {
		return Invite{}, reason.New("code/unusable", err)
	}
	return i, nil
}
