package rendezvous

import (
	"bytes"
	"cmp"
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"crypto/sha512"
	"encoding/binary"
	"math/big"
	"slices"
	"strconv"
	"time"

	"coop/crdt/record"
)

const (
	// dayMargin is how long before and after midnight the items of both days are used, because clocks differ.
	dayMargin = 30 * time.Minute

	// maxClockLead is how long before midnight the next day's note is watched. A wrong time zone puts a clock off by
	// hours.
	maxClockLead = 8 * time.Hour
)

// Removals identifies the committed removals of members and devices. They only accumulate.
type Removals struct {
	Count uint32
	Hash  [32]byte
}

// includes reports whether whoever has committed r knows of all the removals in other.
func (r Removals) includes(other Removals) bool { return r == other || r.Count > other.Count }

// A noteKey is the secret of a co-op's note. It is given only to devices that are authorized after its removals.
type noteKey struct {
	Secret   secret
	Born     int64 // Unix milliseconds
	Removals Removals
}

func drawKey(r Removals, now time.Time) noteKey {
	k := noteKey{Born: now.UnixMilli(), Removals: r}
	rand.Read(k.Secret[:]) // never fails
	return k
}

// replaces reports whether the holder of other should adopt k.
func (k noteKey) replaces(other noteKey) bool {
	order := cmp.Or(cmp.Compare(k.Born, other.Born), bytes.Compare(k.Secret[:], other.Secret[:]))
	return k.Removals == other.Removals && order < 0
}

func (k noteKey) encode() []byte {
	b, _ := binary.Append(nil, binary.BigEndian, k) // its size is fixed
	return b
}

// parseKey ignores what follows the key, which a later version may use.
func parseKey(b []byte) (k noteKey, ok bool) {
	_, err := binary.Decode(b, binary.BigEndian, &k)
	return k, err == nil
}

// A secret is a key from which others are derived.
type secret [32]byte

// String returns a placeholder, which keeps the key out of logs.
func (secret) String() string { return "(secret)" }

func (s secret) derive(purpose string) secret {
	b, _ := hkdf.Key(sha256.New, s[:], nil, "coop/from-home/1 "+purpose, len(s)) // fails only for a long result
	return secret(b)
}

// forDay returns the secret of one day's item. Its signing key and its encryption key derive from that.
func (s secret) forDay(day int64) secret { return s.derive("day " + strconv.FormatInt(day, 10)) }

func (s secret) signingSeed() [32]byte { return s.derive("sign") }

// box returns AES-256-GCM with a random nonce before each ciphertext.
func (s secret) box() cipher.AEAD {
	key := s.derive("box")
	block, _ := aes.NewCipher(key[:])             // the size is valid
	box, _ := cipher.NewGCMWithRandomNonce(block) // the block is AES
	return box
}

func (s secret) seal(plain []byte) []byte { return s.box().Seal(nil, nil, plain, nil) }

func (s secret) open(sealed []byte) ([]byte, error) { return s.box().Open(nil, nil, sealed, nil) }

func dayOf(t time.Time) int64 { return t.Unix() / (24 * 60 * 60) }

// daysAround returns the one or two days whose items are in use.
func daysAround(now time.Time) []int64 {
	return slices.Compact([]int64{dayOf(now.Add(-dayMargin)), dayOf(now.Add(dayMargin))})
}

// letterSecrets returns the secrets of the letters to and from another device. Only the two devices can compute them.
func letterSecrets(own *record.Private, other record.Key) (to, from secret, err error) {
	seed := own.Seed()
	scalar := sha512.Sum512(seed[:])
	private, err := ecdh.X25519().NewPrivateKey(scalar[:32])
	if err != nil {
		return to, from, err
	}
	public, err := ecdh.X25519().NewPublicKey(montgomery(other))
	if err != nil {
		return to, from, err
	}
	shared, err := private.ECDH(public)
	if err != nil {
		return to, from, err
	}
	me := own.Public()
	to = secret(shared).derive("letter " + string(me[:]) + string(other[:]))
	from = secret(shared).derive("letter " + string(other[:]) + string(me[:]))
	return to, from, nil
}

// montgomery returns the X25519 form of an Ed25519 public key, u = (1+y)/(1-y) (RFC 7748, 4.1). The input is public, so
// timing does not matter.
func montgomery(key record.Key) []byte {
	one := big.NewInt(1)
	p := new(big.Int).Sub(new(big.Int).Lsh(one, 255), big.NewInt(19))
	key[31] &= 0x7f // the sign of x
	slices.Reverse(key[:])
	y := new(big.Int).SetBytes(key[:])
	inverse := new(big.Int).ModInverse(new(big.Int).Sub(one, y), p)
	b := make([]byte, len(key))
	if inverse != nil { // otherwise zero, which ECDH refuses
		u := new(big.Int).Mul(new(big.Int).Add(one, y), inverse)
		u.Mod(u, p).FillBytes(b)
	}
	slices.Reverse(b)
	return b
}
