package elgamal

import (
	"math/big"
	"slices"
	"testing"
)

func TestInvalidPointsAreRejected(t *testing.T) {
	overflow := orderTwo
	overflow[0] += 2
	for name, p := range map[string]Point{
		"zero bytes":                   {},
		"not on the curve":             {2},
		"order two":                    orderTwo,
		"mixed order":                  outsideSubgroup(encode(generator)),
		"the identity with y = p + 1":  overflow,
		"the identity with a sign bit": {0: 1, 31: 0x80},
	} {
		if p.decode() != nil || p.decodeKey() != nil {
			t.Errorf("%s: accepted", name)
		}
	}
	if p := encode(identity); p.decode() == nil || p.decodeKey() != nil {
		t.Error("the identity must be a valid point but no valid key")
	}
}

// unreduced adds the order of the group to the scalar at the given offset of p.
func unreduced(p Proof, offset int) Proof {
	order, _ := new(big.Int).SetString("1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed", 16)
	part := p[offset : offset+32]
	slices.Reverse(part)
	order.Add(order, new(big.Int).SetBytes(part)).FillBytes(part)
	slices.Reverse(part)
	return p
}

func TestProofsHaveOneEncoding(t *testing.T) {
	x := integer(7)
	public := mulBase(x)
	zero := interval{"", generator, public, public, 0, 0}
	for name, c := range map[string]struct {
		proof Proof
		holds func(Proof) bool
	}{
		"key":      {proveKey("", x), func(p Proof) bool { return p.provesKey("", public) }},
		"interval": {zero.prove(0, x)[0], func(p Proof) bool { return zero.provenBy([]Proof{p}) }},
		"factor": {proveFactor("", x, generator),
			func(p Proof) bool { return p.provesFactor("", public, generator, public) }},
	} {
		if !c.holds(c.proof) || c.holds(unreduced(c.proof, 0)) || c.holds(unreduced(c.proof, 32)) {
			t.Errorf("%s: only the canonical proof may hold", name)
		}
	}
}

// Two proofs with one nonce would reveal the secret.
func TestNoncesDiffer(t *testing.T) {
	x, other := integer(7), mulBase(integer(2))
	public := mulBase(x)
	proofs := slices.Concat(
		[]Proof{proveKey("a", x), proveKey("b", x)},
		[]Proof{proveFactor("a", x, generator), proveFactor("b", x, generator), proveFactor("a", x, other)},
		interval{"a", generator, public, public, 0, 1}.prove(0, x),
		interval{"b", generator, public, public, 0, 1}.prove(0, x))
	seen := map[Point]bool{}
	for i, p := range proofs {
		c, r, _ := p.decode()
		commitment := encode(publicCombination(r, c, public))
		if seen[commitment] {
			t.Errorf("proof %d repeats a nonce", i)
		}
		seen[commitment] = true
	}
}
