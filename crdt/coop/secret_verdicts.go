package coop

import (
	"crypto/sha256"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// maxVerdicts is the size of one generation of [verdicts].
const maxVerdicts = 1 << 12

// verdicts caches whether the proofs of recent secret ballots hold, by the hash of their body. That depends on the
// body alone, so the cache cannot change the state.
type verdicts struct {
	recent, older map[[32]byte]proposal.CheckedBallot
	verified      uint64 // see [Coop.BallotsVerified]
}

func (v *verdicts) find(hash [32]byte) (b proposal.CheckedBallot, known bool) {
	if b, known = v.recent[hash]; !known {
		b, known = v.older[hash]
	}
	return b, known
}

func (v *verdicts) add(b BallotVerdict) {
	if v.recent == nil || len(v.recent) >= maxVerdicts {
		v.recent, v.older = map[[32]byte]proposal.CheckedBallot{}, v.recent
	}
	v.recent[b.hash] = b.checked
}

func (v *verdicts) check(body []byte) proposal.CheckedBallot {
	if b, known := v.find(sha256.Sum256(body)); known {
		return b
	}
	b := VerifyBallot(body)
	v.add(b)
	v.verified++
	return b.checked
}

// BallotVerdict is the result of [VerifyBallot].
type BallotVerdict struct {
	hash    [32]byte
	checked proposal.CheckedBallot
}

// VerifyBallot checks the proofs in the body of a secret ballot. It is safe for concurrent use.
func VerifyBallot(body []byte) BallotVerdict {
	return BallotVerdict{sha256.Sum256(body), proposal.CheckProofs(body)}
}

// AddVerdicts spares the state machine the verification of ballots that are about to be added.
func (c *Coop) AddVerdicts(all []BallotVerdict) {
	for _, b := range all {
		c.verdicts.add(b)
	}
}

// BallotsVerified returns how many ballots the state machine had to verify itself.
func (c *Coop) BallotsVerified() uint64 { return c.verdicts.verified }

// WorthVerifying reports whether the state machine may need the verdict on a secret ballot that has just arrived. It
// is false if the ballot is known, or if the state already shows that it will be rejected.
func (c *Coop) WorthVerifying(r *record.Record, poll, voter record.ID) bool {
	_, held := c.h.Find(r.ID)
	if _, known := c.verdicts.find(r.BodyHash); held || known || len(r.Body) > member.MaxFieldsLen {
		return false
	}
	if c.h.Len() == 0 {
		return true
	}
	people := c.People()
	by, err := people.Author(r.Device)
	if s := c.layer.Proposals; err == nil && s.SecrecyOf(poll).Key != (record.ID{}) {
		return s.CheckSecretVoter(people, poll, by, voter) == nil
	}
	return !c.layer.removed(r.Device) // its poll or its device may arrive with it
}
