package wire

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"coop/crdt/record"
)

// Limits on address lists.
const (
	MaxLists   = 64  // lists in one message
	MaxAddrs   = 8   // addresses in one list
	MaxAddrLen = 128 // bytes of one address, excluding the peer id

	// maxListLen is the maximum length of an encoded list, rounded up.
	maxListLen = MaxAddrs*(MaxAddrLen+2) + 384
)

// AddrTerms is a node's statement of where it can be reached. Of two lists from one device, the one
// with the higher counter wins, so clocks need not agree.
type AddrTerms struct {
	_         struct{} `cbor:",toarray"`
	Coop      record.ID
	Device    record.Key
	Transport []byte // the node's transport identity; see [TransportIdentity]
	Counter   uint64
	Addrs     []string // multiaddrs without the peer id; empty if the node is unlisted
}

// AddrList is [AddrTerms] with proof that they come from the device's own node. The device signs
// the transport key once, and the transport key signs each list. So a node can publish its
// addresses while its device key is locked.
type AddrList struct {
	_     struct{} `cbor:",toarray"`
	Terms AddrTerms
	Claim record.Sig // the device's signature over [TransportClaim]
	Sig   record.Sig // the transport key's signature over Terms
}

// Addrs forwards address lists, at most one per device. [Decode] has verified their signatures.
type Addrs struct{ Lists []AddrList }

type encodedAddrs struct {
	_     struct{} `cbor:",toarray"`
	Lists [][]byte
}

func (Addrs) number() byte { return 17 }

// identityPrefix precedes the key in the libp2p peer id of an Ed25519 key. Such an id contains the
// key itself and not a hash of it.
var identityPrefix = []byte{0x00, 0x24, 0x08, 0x01, 0x12, 0x20}

// TransportIdentity returns the identity that a connection authenticates for a node with this
// transport key: its libp2p peer id, as bytes.
func TransportIdentity(key record.Key) []byte { return slices.Concat(identityPrefix, key[:]) }

// transportKey is the inverse of [TransportIdentity].
func transportKey(identity []byte) (key record.Key, ok bool) {
	b, ok := bytes.CutPrefix(identity, identityPrefix)
	if !ok || len(b) != len(key) {
		return key, false
	}
	return record.Key(b), true
}

// TransportClaim returns the bytes that a device signs, in [record.DomainTransport], to let a
// transport key act for it.
func TransportClaim(coopID record.ID, transport []byte) []byte {
	return slices.Concat(coopID[:], transport)
}

// SignAddrs signs terms with the transport key. claim is the device's signature over
// [TransportClaim].
func SignAddrs(terms AddrTerms, claim record.Sig, transport *record.Private) AddrList {
	return AddrList{Terms: terms, Claim: claim, Sig: transport.Sign(record.DomainAddrs, record.Marshal(terms))}
}

// Encode returns the canonical encoding of the list.
func (l AddrList) Encode() []byte { return record.Marshal(l) }

// DecodeAddrs decodes a list and verifies its signatures. The caller must still check that the
// device belongs to the co-op.
func DecodeAddrs(b []byte) (l AddrList, err error) {
	if l, err = readList(b); err == nil {
		err = l.verify()
	}
	return l, err
}

// readList decodes a list without verifying its signatures.
func readList(b []byte) (l AddrList, err error) {
	if len(b) > maxListLen {
		return l, fmt.Errorf("addresses: %w", errTooMuch)
	}
	if err := record.Unmarshal(b, &l); err != nil {
		return l, fmt.Errorf("addresses: %w", err)
	}
	if len(l.Terms.Addrs) > MaxAddrs || !distinct(l.Terms.Addrs, strings.Clone) {
		return l, fmt.Errorf("addresses: %w", errTooMuch)
	}
	if slices.ContainsFunc(l.Terms.Addrs, func(a string) bool { return !IsAddr(a) }) {
		return l, errors.New("addresses: one is none")
	}
	return l, nil
}

func (l AddrList) verify() error {
	t := l.Terms
	key, ok := transportKey(t.Transport)
	switch {
	case !ok || key.Check() != nil || t.Device.Check() != nil:
		return errors.New("addresses: they name no key")
	case !t.Device.Verify(record.DomainTransport, TransportClaim(t.Coop, t.Transport), l.Claim):
		return errors.New("addresses: the device did not sign for the transport key")
	case !key.Verify(record.DomainAddrs, record.Marshal(t), l.Sig):
		return errors.New("addresses: the transport key did not sign them")
	}
	return nil
}

// IsAddr reports whether a string is allowed in an address list: printable ASCII that starts with a
// slash and is not too long. It does not parse the multiaddr.
func IsAddr(a string) bool {
	odd := func(c rune) bool { return c <= ' ' || c > '~' }
	return 0 < len(a) && len(a) <= MaxAddrLen && a[0] == '/' && strings.IndexFunc(a, odd) < 0
}

func (m Addrs) encoded() encodedAddrs {
	e := encodedAddrs{Lists: make([][]byte, len(m.Lists))}
	for i, l := range m.Lists {
		e.Lists[i] = l.Encode()
	}
	return e
}

func decodeAddrs(b []byte) (Message, error) {
	var e encodedAddrs
	if err := record.Unmarshal(b[1:], &e); err != nil {
		return nil, fmt.Errorf("message 17: %w", err)
	}
	if len(e.Lists) == 0 || len(e.Lists) > MaxLists {
		return nil, fmt.Errorf("message 17: %w", errTooMuch)
	}
	m := Addrs{Lists: make([]AddrList, len(e.Lists))}
	for i, b := range e.Lists {
		var err error
		if m.Lists[i], err = readList(b); err != nil {
			return nil, fmt.Errorf("message 17: %w", err)
		}
	}
	if !distinct(m.Lists, func(l AddrList) record.Key { return l.Terms.Device }) {
		return nil, fmt.Errorf("message 17: %w", errTooMuch)
	}
	for _, l := range m.Lists {
		if err := l.verify(); err != nil {
			return nil, fmt.Errorf("message 17: %w", err)
		}
	}
	return m, nil
}
