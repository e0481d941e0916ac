// Package elgamal implements the cryptography of secret ballots: the homomorphic part of Belenios, version 1, in the
// group Ed25519. It is specified in docs/protocol/ballot-cryptography.md. No cryptographer has reviewed it.
//
// Trustees make a key in a [Ceremony]. Voters encrypt a [Ballot] for an [Election] under that key. Anyone can add
// ballots to a [Sum], and a majority of the trustees decrypt the sum by publishing a [Share] each.
//
// The package is deterministic: all randomness comes from a [Seed]. Secrets pass only through constant-time
// arithmetic. Methods named Verify accept any input; the others expect input that has been verified.
package elgamal

import (
	"crypto/sha256"
	"crypto/sha512"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"slices"

	"filippo.io/edwards25519"

	"coop/crdt/record"
)

// The ways in which a message can be invalid.
var (
	errShape   = errors.New("a list has the wrong length")
	errPoint   = errors.New("a point is invalid")
	errProof   = errors.New("a proof is invalid")
	errContext = errors.New("it was made for something else")
)

type (
	element = edwards25519.Point
	scalar  = edwards25519.Scalar
)

var (
	generator = edwards25519.NewGeneratorPoint()
	identity  = edwards25519.NewIdentityPoint()
	minusOne  = new(scalar).Negate(integer(1))
)

// Point is an element of the group, encoded as in RFC 8032. The zero Point is invalid.
type Point [32]byte

func encode(e *element) Point { return Point(e.Bytes()) }

// decode returns nil unless p is the canonical encoding of an element of the prime-order subgroup.
func (p Point) decode() *element {
	e, err := new(element).SetBytes(p[:])
	if err != nil || encode(e) != p {
		return nil
	}
	if !equal(add(publicCombination(integer(0), minusOne, e), e), identity) {
		return nil
	}
	return e
}

// decodeKey is like decode, but also rejects the identity, whose private key everyone knows.
func (p Point) decodeKey() *element {
	if e := p.decode(); e != nil && !equal(e, identity) {
		return e
	}
	return nil
}

// trusted decodes a point that has been verified, which saves the costly subgroup check.
func (p Point) trusted() *element { return must(new(element).SetBytes(p[:])) }

// text returns the form in which Belenios writes and hashes p.
func (p Point) text() string {
	slices.Reverse(p[:])
	return hex.EncodeToString(p[:])
}

func text(e *element) string { return encode(e).text() }

func equal(a, b *element) bool           { return a.Equal(b) == 1 }
func add(a, b *element) *element         { return new(element).Add(a, b) }
func sub(a, b *element) *element         { return new(element).Subtract(a, b) }
func mul(x *scalar, e *element) *element { return new(element).ScalarMult(x, e) }
func mulBase(x *scalar) *element         { return new(element).ScalarBaseMult(x) }

// publicCombination returns rG + cE, in variable time.
func publicCombination(r, c *scalar, e *element) *element {
	return new(element).VarTimeDoubleScalarBaseMult(c, e, r)
}

// publicPair returns rA + cB, in variable time.
func publicPair(r *scalar, a *element, c *scalar, b *element) *element {
	return edwards25519.NewIdentityPoint().VarTimeMultiScalarMult([]*scalar{r, c}, []*element{a, b})
}

func plus(a, b *scalar) *scalar  { return new(scalar).Add(a, b) }
func minus(a, b *scalar) *scalar { return new(scalar).Subtract(a, b) }
func times(a, b *scalar) *scalar { return new(scalar).Multiply(a, b) }

// reduce reads a little-endian number of at most 64 bytes modulo the order of the group.
func reduce(b []byte) *scalar {
	var wide [64]byte
	copy(wide[:], b)
	return must(new(scalar).SetUniformBytes(wide[:]))
}

// integer converts n, which must not be negative.
func integer(n int) *scalar { return reduce(binary.LittleEndian.AppendUint64(nil, uint64(n))) }

// challenge returns the SHA-256 hash of s as a big-endian number.
func challenge(s string) *scalar {
	h := sha256.Sum256([]byte(s))
	slices.Reverse(h[:])
	return reduce(h[:])
}

// Seed is a secret from which all random values of one ballot, or of one trustee in one ceremony, are derived. It must
// come from crypto/rand. Whoever learns a ballot's seed can read the ballot.
type Seed [32]byte

// derive returns a pseudorandom scalar that is independent for each list of labels.
func derive(secret []byte, labels ...any) *scalar {
	h := sha512.Sum512(slices.Concat([]byte(record.DomainScalar), secret, record.Marshal(labels)))
	return reduce(h[:])
}

// must is for errors that only a bug can cause.
func must[T any](v T, err error) T {
	if err != nil {
		panic("elgamal: " + err.Error())
	}
	return v
}
