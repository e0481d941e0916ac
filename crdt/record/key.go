package record

import (
	"bytes"
	"errors"
	"fmt"

	"filippo.io/edwards25519"
	lru "github.com/hashicorp/golang-lru/v2"
	voi "github.com/oasisprotocol/curve25519-voi/primitives/ed25519"
)

// Key is an Ed25519 public key.
type Key [32]byte

// Sig is an Ed25519 signature.
type Sig [64]byte

// String returns the full text form of k.
func (k Key) String() string { return idEncoding.EncodeToString(k[:]) }

// Short returns an abbreviation of the text form, for display.
func (k Key) Short() string { return k.String()[:shortLen] }

// Compare orders keys bytewise.
func (k Key) Compare(other Key) int { return bytes.Compare(k[:], other[:]) }

// SortPrefix is like [ID.SortPrefix].
func (k Key) SortPrefix() uint64 { return ID(k).SortPrefix() }

// MarshalText implements [encoding.TextMarshaler].
func (k Key) MarshalText() ([]byte, error) { return []byte(k.String()), nil }

// MarshalBinary returns the raw bytes, like [ID.MarshalBinary].
func (k *Key) MarshalBinary() ([]byte, error) { return k[:], nil }

// MarshalBinary returns the raw bytes, like [ID.MarshalBinary].
func (s *Sig) MarshalBinary() ([]byte, error) { return s[:], nil }

// UnmarshalText implements [encoding.TextUnmarshaler].
func (k *Key) UnmarshalText(b []byte) error {
	id, err := ParseID(string(b))
	if err != nil {
		return fmt.Errorf("%q is not a key", b)
	}
	*k = Key(id)
	return nil
}

// Check returns an error if k is not a curve point, is not canonically encoded, or has small order.
// Under a small-order key, one signature is valid for every message.
func (k Key) Check() error {
	if _, ok := goodKeys.Get(k); ok {
		return nil
	}
	p, err := new(edwards25519.Point).SetBytes(k[:])
	if err != nil {
		return fmt.Errorf("key %s is not a point of the curve", k.Short())
	}
	if !bytes.Equal(p.Bytes(), k[:]) {
		return fmt.Errorf("key %s is not canonical", k.Short())
	}
	if new(edwards25519.Point).MultByCofactor(p).Equal(edwards25519.NewIdentityPoint()) == 1 {
		return fmt.Errorf("key %s is of small order", k.Short())
	}
	goodKeys.Add(k, struct{}{})
	return nil
}

// Verify reports whether sig is k's signature of m in domain d. Valid signatures are cached.
func (k Key) Verify(d Domain, m []byte, sig Sig) bool {
	seen := d.Hash(k[:], sig[:], m)
	if _, ok := goodSigs.Get(seen); ok {
		return true
	}
	ok := k.verify(d, m, sig)
	if ok {
		goodSigs.Add(seen, struct{}{})
	}
	return ok
}

func (k Key) verify(d Domain, m []byte, sig Sig) bool {
	point := k.point()
	return point != nil && voi.VerifyExpandedWithOptions(point, d.message(m), sig[:], zip215)
}

// point returns k expanded for verification, or nil if k is not a curve point. The result is
// cached, because expansion costs as much as the rest of a batched verification and a few keys sign
// most records.
func (k Key) point() *voi.ExpandedPublicKey {
	point, ok := points.Get(k)
	if !ok {
		point, _ = voi.NewExpandedPublicKey(k[:])
		points.Add(k, point)
	}
	return point
}

var points = newCache[Key, *voi.ExpandedPublicKey](1 << 10) // 1.5 KB each

// goodKeys and goodSigs cache successes of [Key.Check] and [Key.Verify]. Every rule that reads a
// join request checks its keys and signatures, and does so again whenever records are reapplied. Failures
// are not cached. The caches must stay separate, because an attacker can choose a key that equals a
// signature's hash.
var (
	goodKeys = newCache[Key, struct{}](1 << 12)
	goodSigs = newCache[[32]byte, struct{}](1 << 12)
)

// Remembered returns the number of cached valid signatures. Tests use it to check where
// verification happens.
func Remembered() int { return goodSigs.Len() }

func newCache[K comparable, V any](size int) *lru.Cache[K, V] {
	c, err := lru.New[K, V](size)
	if err != nil {
		panic(err) // the size is not positive
	}
	return c
}

// Private is an Ed25519 private key. All signing in this program goes through it.
type Private struct{ key voi.PrivateKey }

// NewPrivate derives a private key from its secret seed.
func NewPrivate(seed [32]byte) *Private { return &Private{voi.NewKeyFromSeed(seed[:])} }

// Public returns p's public key.
func (p *Private) Public() Key { return Key(p.key.Public().(voi.PublicKey)) }

// Seed returns the secret seed from which p was derived.
func (p *Private) Seed() [32]byte { return [32]byte(p.key.Seed()) }

// Sign signs m in domain d.
func (p *Private) Sign(d Domain, m []byte) Sig {
	return Sig(voi.Sign(p.key, d.message(m)))
}

// zip215 selects the ZIP-215 rules, under which single and batch verification agree.
var zip215 = &voi.Options{Verify: voi.VerifyOptionsZIP_215}

var errSignature = errors.New("signature does not verify")

// Verify checks r's signature. Success is remembered in r.
func (r *Record) Verify() error {
	if r.verified {
		return nil
	}
	if !r.Device.verify(DomainRecord, r.Raw, r.Sig) {
		return errSignature
	}
	r.verified = true
	return nil
}

// VerifyAll checks the signatures of rs in one batch and returns the first invalid record, or nil.
// It gives the same verdicts as [Record.Verify] at about a third of the cost.
func VerifyAll(rs []*Record) (bad *Record) {
	var open []*Record
	for _, r := range rs {
		if !r.verified {
			open = append(open, r)
		}
	}
	if len(open) == 1 { // a batch of one is slower than a single verification
		if open[0].Verify() != nil {
			return open[0]
		}
		return nil
	}
	batch := voi.NewBatchVerifierWithCapacity(len(open))
	for _, r := range open {
		batch.AddExpandedWithOptions(r.Device.point(), DomainRecord.message(r.Raw), r.Sig[:], zip215)
	}
	all, each := batch.Verify(nil)
	for i, r := range open {
		r.verified = all || each[i]
		if !r.verified && bad == nil {
			bad = r
		}
	}
	return bad
}
