package elgamal

import (
	"crypto/sha256"
	"errors"
	"maps"
	"slices"

	"coop/crdt/record"
)

var errTotal = errors.New("the shares do not decrypt the sum")

// Ciphertext is an encrypted number.
type Ciphertext struct {
	_           struct{} `cbor:",toarray"`
	Alpha, Beta Point
}

// Sum holds the encrypted total of each box of one or more ballots, question after question.
type Sum []Ciphertext

// Ciphertexts returns the boxes of b without their proofs, which is all that counting needs.
func (b Ballot) Ciphertexts() (s Sum) {
	for _, a := range b.Answers {
		for _, x := range a.Boxes {
			s = append(s, Ciphertext{Alpha: x.Alpha, Beta: x.Beta})
		}
	}
	return s
}

// Add returns the sum of the ciphertexts of verified ballots that match one election.
func Add(ballots ...Sum) Sum {
	if len(ballots) == 0 {
		return nil
	}
	sum := make(Sum, len(ballots[0]))
	for i := range sum {
		alpha, beta := identity, identity
		for _, b := range ballots {
			alpha, beta = add(alpha, b[i].Alpha.trusted()), add(beta, b[i].Beta.trusted())
		}
		sum[i] = Ciphertext{Alpha: encode(alpha), Beta: encode(beta)}
	}
	return sum
}

// SumHash returns the hash that identifies a sum of e, here and in Belenios.
func (e Election) SumHash(sum Sum) [32]byte { return sha256.Sum256([]byte(e.sumJSON(sum))) }

// Share is one trustee's partial decryption of a [Sum], and the body of the record that publishes it.
type Share struct {
	_       struct{}  `cbor:",toarray"`
	Poll    record.ID `field:"1"`
	Sum     [32]byte  `field:"2"` // see [Election.SumHash]
	Factors []Factor  `field:"3"` // one for each box
}

// Factor is the part of a [Share] for one box.
type Factor struct {
	_      struct{} `cbor:",toarray"`
	Factor Point    `field:"1"`
	Proof  Proof    `field:"2"` // Belenios's proof, whose challenge omits the ciphertext and the factor
	Second Proof    `field:"3"` // a proof whose challenge covers both
}

// factorPrefixes returns what the two proofs of a [Factor] cover.
func factorPrefixes(fingerprint [32]byte, trustee, alpha, factor Point) (first, second string) {
	election := base64Text(fingerprint)
	return "decrypt|" + election + "|" + trustee.text() + "|",
		string(record.DomainShare) + election + trustee.text() + alpha.text() + factor.text()
}

// Decrypt returns a trustee's share of sum. The caller must never use one secret for two sums, because that would
// reveal the ballots in which they differ.
func (e Election) Decrypt(sum Sum, secret Secret) Share {
	x := reduce(secret[:])
	trustee := secret.Public()
	fingerprint := e.Fingerprint()
	s := Share{Poll: e.Poll, Sum: e.SumHash(sum)}
	for _, box := range sum {
		alpha := box.Alpha.trusted()
		f := Factor{Factor: encode(mul(x, alpha))}
		first, second := factorPrefixes(fingerprint, trustee, box.Alpha, f.Factor)
		f.Proof, f.Second = proveFactor(first, x, alpha), proveFactor(second, x, alpha)
		s.Factors = append(s.Factors, f)
	}
	return s
}

// VerifyShare checks that s is the share of sum by the trustee who has the given [Ceremony.VerificationKey].
func (e Election) VerifyShare(sum Sum, trustee Point, s Share) error {
	if s.Poll != e.Poll || s.Sum != e.SumHash(sum) {
		return errContext
	}
	if len(s.Factors) != len(sum) {
		return errShape
	}
	public, fingerprint := trustee.trusted(), e.Fingerprint()
	for i, f := range s.Factors {
		alpha, factor := sum[i].Alpha.trusted(), f.Factor.decode()
		if factor == nil {
			return errPoint
		}
		first, second := factorPrefixes(fingerprint, trustee, sum[i].Alpha, f.Factor)
		if !f.Proof.provesFactor(first, public, alpha, factor) ||
			!f.Second.provesFactor(second, public, alpha, factor) {
			return errProof
		}
	}
	return nil
}

// Totals returns how often each box of each question was ticked in a sum of the given number of ballots. shares holds
// verified shares by the index of their trustee. It fails if they are fewer than the threshold.
func (e Election) Totals(sum Sum, ballots int, shares map[int]Share) ([][]int, error) {
	trustees := slices.Sorted(maps.Keys(shares))
	weights, totals := lagrange(trustees), make([]int, len(sum))
	for i, box := range sum {
		rest := box.Beta.trusted()
		for k, trustee := range trustees {
			rest = sub(rest, mul(weights[k], shares[trustee].Factors[i].Factor.trusted()))
		}
		for ; !equal(rest, identity); rest = sub(rest, generator) {
			totals[i]++
			if totals[i] > ballots {
				return nil, errTotal
			}
		}
	}
	return byQuestion(e, totals), nil
}

// lagrange returns the weights with which the secrets of the trustees add up to the private key.
func lagrange(trustees []int) (weights []*scalar) {
	for _, j := range trustees {
		above, below := integer(1), integer(1)
		for _, k := range trustees {
			if k != j {
				above, below = times(above, position(k)), times(below, minus(position(k), position(j)))
			}
		}
		weights = append(weights, times(above, new(scalar).Invert(below)))
	}
	return weights
}

// byQuestion splits a list with an item for each box into a row for each question.
func byQuestion[T any](e Election, items []T) (rows [][]T) {
	for _, q := range e.Questions {
		rows, items = append(rows, items[:q.Boxes:q.Boxes]), items[q.Boxes:]
	}
	return rows
}
