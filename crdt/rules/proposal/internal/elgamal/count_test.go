package elgamal

import (
	"flag"
	"math/bits"
	"reflect"
	"strconv"
	"testing"

	"coop/internal/lab/tier"
)

var elections = flag.Int("elections", 20, "the number of random elections")

func TestRandomElectionsMatchPlainCount(t *testing.T) {
	tier.Long(t)
	for seed := range *elections {
		t.Run(strconv.Itoa(seed), func(t *testing.T) { randomPlan(seed).run(t) })
	}
}

func TestOnlyMajoritiesDecrypt(t *testing.T) {
	tier.Long(t)
	for size := 3; size <= 7; size++ {
		everyone := []int{0, 1, 2, 3, 4, 5, 6}[:size]
		x, _ := plan{filled(1), size, everyone, []Question{{1, 0, 1}}, [][][]int{{{1}}, {{1}}}}.run(t)
		for set := range uint(1) << size {
			shares := map[int]Share{}
			for i := range size {
				if set>>i&1 == 1 {
					shares[i] = x.Shares[i]
				}
			}
			totals, err := x.Election.Totals(x.Sum, 2, shares)
			majority := 2*bits.OnesCount(set) > size
			if majority != (err == nil) || majority != reflect.DeepEqual(totals, x.Totals) {
				t.Fatalf("trustees %0*b: totals %v, error %v", size, set, totals, err)
			}
		}
		_, err := x.Election.Totals(x.Sum, 1, x.Shares)
		wantError(t, "more ticks than ballots", err, errTotal)
	}
}

func TestInvalidSharesAreRejected(t *testing.T) {
	x, _ := plans["simple"].run(t)
	verify := func(s Share) error { return x.Election.VerifyShare(x.Sum, x.Ceremony.VerificationKey(0), s) }
	checkFaults(t, x.Shares[0], verify, map[string]fault[Share]{
		"another poll":       {errContext, func(s *Share) { s.Poll[0]++ }},
		"another sum":        {errContext, func(s *Share) { s.Sum[0]++ }},
		"missing factor":     {errShape, func(s *Share) { s.Factors = s.Factors[:2] }},
		"extra factor":       {errShape, func(s *Share) { s.Factors = append(s.Factors, s.Factors[0]) }},
		"bad factor":         {errPoint, func(s *Share) { s.Factors[2].Factor = outsideSubgroup(s.Factors[2].Factor) }},
		"false factor":       {errProof, func(s *Share) { s.Factors[2].Factor = encode(generator) }},
		"another box":        {errProof, func(s *Share) { s.Factors[2] = s.Factors[0] }},
		"another trustee":    {errProof, func(s *Share) { *s = x.Shares[2] }},
		"false first proof":  {errProof, func(s *Share) { s.Factors[2].Proof = s.Factors[2].Second }},
		"false second proof": {errProof, func(s *Share) { s.Factors[2].Second = s.Factors[2].Proof }},
	})
}

// A false factor that is chosen after the challenge satisfies the first proof. This is why there is a second.
func TestFactorChosenAfterChallengeIsRejected(t *testing.T) {
	x, secrets := plans["simple"].run(t)
	secret, trustee, alpha := reduce(secrets[0][:]), secrets[0].Public(), x.Sum[0].Alpha
	prefixes := func(factor Point) [2]string {
		first, second := factorPrefixes(x.Election.Fingerprint(), trustee, alpha, factor)
		return [2]string{first, second}
	}
	for i, want := range []bool{true, false} {
		w := integer(7)
		p := respond(secret, w, challenge(prefixes(Point{})[i]+text(mulBase(w))+","+text(generator)))
		c, r, _ := p.decode()
		factor := mul(new(scalar).Invert(c), sub(generator, mul(r, alpha.trusted())))
		if got := p.provesFactor(prefixes(encode(factor))[i], trustee.trusted(), alpha.trusted(), factor); got != want {
			t.Errorf("proof %d holds for a false factor: %t, want %t", i+1, got, want)
		}
	}
}

// Voters who cooperate can make their randomness cancel out. That must not stop the count.
func TestSumWithoutRandomnessIsCounted(t *testing.T) {
	x, secrets := plans["simple"].run(t)
	zero, one := encode(identity), encode(generator)
	boxes := []Box{{Alpha: zero, Beta: zero}, {Alpha: zero, Beta: one}, {Alpha: zero, Beta: zero}}
	x.count(t, []Ballot{{Answers: []Answer{{Boxes: boxes}}}}, secrets, []int{0, 1})
	if !reflect.DeepEqual(x.Totals, [][]int{{0, 1, 0}}) {
		t.Errorf("the totals are %v", x.Totals)
	}
}
