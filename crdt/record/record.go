// Package record defines the record, a statement signed by one device, with its encoding, ID and
// signature (docs/protocol/records.md 3 to 5). A co-op's data is a set of records.
//
// [New] signs a record. [Decode] parses one from untrusted bytes, and [Record.Verify] or
// [VerifyAll] then checks its signature. The package also provides the keys, the hash domains and
// the strict CBOR ([Marshal], [Unmarshal]) of every wire format.
//
// A record on the wire, on disk and in a bundle is the CBOR array
//
//	[header, signature, body]    or, when the body was erased,    [header, signature]
//
// of byte strings. The header is itself a CBOR array, in this order:
//
//	version   uint       1
//	coop      bytes32    id of the founding record; zeros in the founding record itself
//	device    bytes32    Ed25519 public key of the author's device
//	seq       uint       1, 2, 3 … on this device, at most MaxSeq
//	prev      bytes32    the device's previous record; zeros if and only if seq is 1
//	parents   [bytes32]  other heads the author had seen: sorted, unique, at most MaxParents, without prev
//	depth     uint       1 + the greatest depth among prev and parents; 1 in the founding record
//	kind      text       what the body says, at most MaxKindLen bytes of a-z, 0-9, '/' and '-'
//	seal      uint       0; reserved for bodies sealed with a content key of the co-op
//	time      int        unix milliseconds as the author's clock said; shown to people, read by no rule
//	bodyLen   uint       at most MaxBodyLen
//	bodyHash  bytes32    SHA-256 of the body
//
//	id        = SHA-256("coop/1 id\0" ‖ header)
//	signature = Ed25519("coop/1 record\0" ‖ header), verified by the rules of ZIP-215
//
// The encoding is deterministic CBOR (RFC 8949, section 4.2.1). Decoded values are validated,
// re-encoded and compared with the input, so each record has exactly one encoding.
package record

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"unicode/utf8"
)

// Limits of a record. They are protocol constants.
const (
	Version      = 1
	MaxHeaderLen = 2 << 10  // bytes
	MaxBodyLen   = 64 << 10 // bytes
	MaxSeq       = 1 << 20
	MaxParents   = 32
	MaxKindLen   = 32 // bytes

	// MaxTime is the latest time that a record can carry, in Unix milliseconds. It is the end of
	// the year 9999, after which many programs cannot format a date.
	MaxTime = 253402300799999

	// MaxLen is the maximum size of an encoded record in bytes.
	MaxLen = MaxHeaderLen + MaxBodyLen + 96
)

// ErrTooNew reports a record from a newer protocol version. Such a record is neither treated as
// invalid nor stored. The user is told that a newer version exists.
var ErrTooNew = errors.New("record is of a newer version of the protocol")

// Header is the signed part of a record. The package comment describes its fields.
type Header struct {
	_        struct{} `cbor:",toarray"`
	Version  uint64
	Coop     ID
	Device   Key
	Seq      uint64
	Prev     ID
	Parents  []ID
	Depth    uint64
	Kind     string
	Seal     uint64
	Time     int64
	BodyLen  uint64
	BodyHash [32]byte
}

// Record is a decoded or newly signed record. Callers must not modify it.
type Record struct {
	Header
	ID         ID
	Raw        []byte // the encoded header, as signed
	Sig        Sig
	Body       []byte // nil if HeaderOnly
	HeaderOnly bool   // the record is header-only: its body is absent

	verified bool
	parsed   *parsed // memoized result of [Parse], or nil; see [Record.Remembering]
}

type parsed struct {
	body any
	err  error
}

// Remembering returns a copy of r that memoizes the result of [Parse]. The copy is not safe for
// concurrent use. An uncommitted operation is applied many times, and verifying the signatures in
// its body is most of the cost.
func (r *Record) Remembering() *Record {
	c := *r
	c.parsed = &parsed{}
	return &c
}

// Parse returns parse(r.Body). The result is memoized by type if r came from [Record.Remembering],
// so all callers must use the same function for a given T.
func Parse[T any](r *Record, parse func([]byte) (T, error)) (T, error) {
	if r.parsed == nil {
		return parse(r.Body)
	}
	if _, done := r.parsed.body.(T); !done {
		r.parsed.body, r.parsed.err = parse(r.Body)
	}
	return r.parsed.body.(T), r.parsed.err
}

// envelope and headerOnlyEnvelope are the outer encodings of a full and a header-only record.
type envelope struct {
	_      struct{} `cbor:",toarray"`
	Header []byte
	Sig    []byte
	Body   []byte
}

type headerOnlyEnvelope struct {
	_      struct{} `cbor:",toarray"`
	Header []byte
	Sig    []byte
}

// New signs a record with key. It fills in the header's version, device, body length and body hash,
// and rejects any header that [Decode] would. The time is clamped to the valid range, so that a
// device with a wrong clock can still write.
func New(h Header, body []byte, key *Private) (*Record, error) {
	h.Version = Version
	h.Device = key.Public()
	h.BodyLen = uint64(len(body))
	h.BodyHash = sha256.Sum256(body)
	h.Time = min(max(h.Time, 0), MaxTime)
	if h.Parents == nil {
		h.Parents = []ID{}
	}
	if err := h.check(); err != nil {
		return nil, err
	}
	raw := Marshal(h)
	if len(raw) > MaxHeaderLen {
		return nil, fmt.Errorf("header is %d bytes, more than %d", len(raw), MaxHeaderLen)
	}
	if body == nil {
		body = []byte{}
	}
	return &Record{Header: h, ID: idOf(raw), Raw: raw, Sig: key.Sign(DomainRecord, raw), Body: body,
		verified: true}, nil
}

// Decode parses an encoded record. It checks the encoding and all limits, but not the signature:
// call [Record.Verify] or [VerifyAll] for that. The error wraps [ErrTooNew] if the record has a
// later version.
func Decode(b []byte) (*Record, error) {
	if len(b) > MaxLen {
		return nil, fmt.Errorf("record is %d bytes, more than %d", len(b), MaxLen)
	}
	if len(b) > 0 && b[0] == majorArray|2 { // an array of two has no body
		var e headerOnlyEnvelope
		if err := Unmarshal(b, &e); err != nil {
			return nil, fmt.Errorf("record: %w", err)
		}
		return fromParts(e.Header, e.Sig, nil, true)
	}
	var e envelope
	if err := Unmarshal(b, &e); err != nil {
		return nil, fmt.Errorf("record: %w", err)
	}
	return fromParts(e.Header, e.Sig, e.Body, false)
}

func fromParts(raw, sig, body []byte, headerOnly bool) (*Record, error) {
	if len(raw) > MaxHeaderLen {
		return nil, fmt.Errorf("header is %d bytes, more than %d", len(raw), MaxHeaderLen)
	}
	if len(sig) != len(Sig{}) {
		return nil, fmt.Errorf("signature is %d bytes, not %d", len(sig), len(Sig{}))
	}
	if v, ok := versionOf(raw); ok && v > Version {
		return nil, fmt.Errorf("version %d: %w", v, ErrTooNew)
	}
	r := &Record{Raw: raw, ID: idOf(raw), Sig: Sig(sig), Body: body, HeaderOnly: headerOnly}
	if err := Unmarshal(raw, &r.Header); err != nil {
		return nil, fmt.Errorf("header: %w", err)
	}
	if err := r.Header.check(); err != nil {
		return nil, err
	}
	if headerOnly {
		return r, nil
	}
	if uint64(len(body)) != r.BodyLen {
		return nil, fmt.Errorf("body is %d bytes, the header says %d", len(body), r.BodyLen)
	}
	if sha256.Sum256(body) != r.BodyHash {
		return nil, errors.New("body does not match the hash in the header")
	}
	return r, nil
}

// versionOf decodes only the version of a header, because other versions may lay out the rest
// differently.
func versionOf(raw []byte) (uint64, bool) {
	if len(raw) < 2 || raw[0]&majorMask != majorArray || raw[0]&^majorMask > 23 { // not a short array
		return 0, false
	}
	var v uint64
	if _, err := decMode.UnmarshalFirst(raw[1:], &v); err != nil {
		return 0, false
	}
	return v, true
}

// check validates the rules that depend on the header alone.
func (h *Header) check() error {
	founding := h.Coop == ID{}
	switch {
	case h.Version != Version:
		return fmt.Errorf("version is %d, not %d", h.Version, Version)
	case h.Seal != 0:
		return fmt.Errorf("seal is %d, not 0", h.Seal)
	case h.Seq == 0 || h.Seq > MaxSeq:
		return fmt.Errorf("seq is %d, not 1 to %d", h.Seq, MaxSeq)
	case (h.Seq == 1) != (h.Prev == ID{}):
		return fmt.Errorf("seq is %d but prev is %s", h.Seq, h.Prev.Short())
	case len(h.Parents) > MaxParents:
		return fmt.Errorf("%d parents, more than %d", len(h.Parents), MaxParents)
	case founding && (h.Seq != 1 || len(h.Parents) > 0 || h.Depth != 1):
		return errors.New("a founding record has seq 1, depth 1 and no parents")
	case !founding && h.Seq == 1 && len(h.Parents) == 0:
		return errors.New("the first record of a device has no parent")
	case !founding && h.Depth < 2:
		return fmt.Errorf("depth is %d", h.Depth)
	case h.Time < 0 || h.Time > MaxTime:
		return fmt.Errorf("time is %d, not 0 to %d", h.Time, MaxTime)
	case h.BodyLen > MaxBodyLen:
		return fmt.Errorf("body is %d bytes, more than %d", h.BodyLen, MaxBodyLen)
	}
	if err := checkKind(h.Kind); err != nil {
		return err
	}
	for i, p := range h.Parents {
		if p == h.Prev || p == (ID{}) {
			return errors.New("parents name prev or nothing")
		}
		if i > 0 && bytes.Compare(h.Parents[i-1][:], p[:]) >= 0 {
			return errors.New("parents are not sorted and unique")
		}
	}
	return nil
}

func checkKind(kind string) error {
	if kind == "" || len(kind) > MaxKindLen || !utf8.ValidString(kind) {
		return fmt.Errorf("kind is %d bytes, not 1 to %d", len(kind), MaxKindLen)
	}
	for _, c := range kind {
		isLetter := 'a' <= c && c <= 'z'
		isDigit := '0' <= c && c <= '9'
		if !isLetter && !isDigit && c != '/' && c != '-' {
			return fmt.Errorf("kind %q has a character other than a-z, 0-9, / and -", kind)
		}
	}
	return nil
}

// Founding reports whether r is the founding record of a co-op.
func (r *Record) Founding() bool { return r.Coop == ID{} }

// CoopID returns the ID of r's co-op, which for a founding record is its own ID.
func (r *Record) CoopID() ID {
	if r.Founding() {
		return r.ID
	}
	return r.Coop
}

// Encode returns the canonical encoding of r.
func (r *Record) Encode() []byte {
	if r.HeaderOnly {
		return Marshal(headerOnlyEnvelope{Header: r.Raw, Sig: r.Sig[:]})
	}
	return Marshal(envelope{Header: r.Raw, Sig: r.Sig[:], Body: r.Body})
}

// Erase returns a header-only copy of r.
func (r *Record) Erase() *Record {
	c := *r
	c.Body = nil
	c.HeaderOnly = true
	return &c
}

// SortIDs sorts ids in place and removes duplicates, as [Header].Parents requires.
func SortIDs(ids []ID) []ID {
	slices.SortFunc(ids, ID.Compare)
	return slices.Compact(ids)
}

// Trusted rebuilds a record from this node's own store. It skips validation and signature
// verification, which happened before the record was stored. body may be nil if the caller needs
// only the graph.
func Trusted(header []byte, sig Sig, body []byte, headerOnly bool) (*Record, error) {
	h, err := decodeStoredHeader(header)
	if err != nil {
		return nil, err
	}
	return &Record{
		Header: h, Raw: header, ID: idOf(header), Sig: sig, Body: body, HeaderOnly: headerOnly, verified: true,
	}, nil
}
