package elgamal

import (
	"crypto/subtle"
	"slices"
	"strings"
)

// Proof is the challenge and the response of a zero-knowledge proof, as two canonical little-endian scalars.
type Proof [64]byte

// respond returns the proof for the secret x, the nonce w and the challenge c.
func respond(x, w, c *scalar) Proof {
	return Proof(slices.Concat(c.Bytes(), minus(w, times(x, c)).Bytes()))
}

func (p Proof) decode() (c, r *scalar, ok bool) {
	c, errC := new(scalar).SetCanonicalBytes(p[:32])
	r, errR := new(scalar).SetCanonicalBytes(p[32:])
	return c, r, errC == nil && errR == nil
}

// proveKey returns a Schnorr proof of knowledge of x, which is also a signature of prefix. As in Ed25519, the nonce is
// derived from the secret and the message, so it never meets two challenges.
func proveKey(prefix string, x *scalar) Proof {
	w := derive(x.Bytes(), "key", []byte(prefix))
	return respond(x, w, challenge(prefix+text(mulBase(w))))
}

func (p Proof) provesKey(prefix string, public *element) bool {
	c, r, ok := p.decode()
	return ok && challenge(prefix+text(publicCombination(r, c, public))).Equal(c) == 1
}

// proveFactor returns a Chaum-Pedersen proof that a factor is alpha times the private key x.
func proveFactor(prefix string, x *scalar, alpha *element) Proof {
	w := derive(x.Bytes(), "factor", []byte(prefix), alpha.Bytes())
	return respond(x, w, challenge(prefix+text(mulBase(w))+","+text(mul(w, alpha))))
}

func (p Proof) provesFactor(prefix string, public, alpha, factor *element) bool {
	c, r, ok := p.decode()
	if !ok {
		return false
	}
	commitments := text(publicCombination(r, c, public)) + "," + text(publicPair(r, alpha, c, factor))
	return challenge(prefix+commitments).Equal(c) == 1
}

// interval is the statement that (alpha, beta) encrypts a number from min to max under key.
type interval struct {
	context          string
	key, alpha, beta *element
	min, max         int
}

func (s interval) prefix() string {
	return "prove|" + s.context + "|" + text(s.alpha) + "," + text(s.beta) + "|"
}

// prove returns a disjunctive proof for the number m, which was encrypted with the randomness r.
//
// The true case and the simulated ones take the same steps, so that timing does not reveal m. The commitments of the
// true case do not depend on its challenge, which can therefore be corrected afterwards.
func (s interval) prove(m int, r *scalar) []Proof {
	var nonces, challenges []*scalar
	var commitments []string
	prefix, sum := s.prefix(), integer(0)
	secret := derive(r.Bytes(), "interval", []byte(prefix), s.min, s.max).Bytes()
	for j := s.min; j <= s.max; j++ {
		w, c := derive(secret, "nonce", j), derive(secret, "challenge", j)
		offset := mulBase(times(c, minus(integer(m), integer(j))))
		commitments = append(commitments, text(mulBase(w)), text(add(mul(w, s.key), offset)))
		nonces, challenges, sum = append(nonces, w), append(challenges, c), plus(sum, c)
	}
	correction := minus(challenge(prefix+strings.Join(commitments, ",")), sum)
	proofs := make([]Proof, len(nonces))
	for i := range proofs {
		isTrue := integer(subtle.ConstantTimeEq(int32(s.min+i), int32(m)))
		proofs[i] = respond(r, nonces[i], plus(challenges[i], times(isTrue, correction)))
	}
	return proofs
}

func (s interval) provenBy(proofs []Proof) bool {
	if len(proofs) != s.max-s.min+1 {
		return false
	}
	var commitments []string
	sum, rest := integer(0), s.beta
	for range s.min {
		rest = sub(rest, generator)
	}
	for _, p := range proofs {
		c, r, canonical := p.decode()
		if !canonical {
			return false
		}
		commitments = append(commitments, text(publicCombination(r, c, s.alpha)), text(publicPair(r, s.key, c, rest)))
		sum, rest = plus(sum, c), sub(rest, generator)
	}
	return challenge(s.prefix()+strings.Join(commitments, ",")).Equal(sum) == 1
}
