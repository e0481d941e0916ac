package proposal

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

// EffectMandate lets one member open one election to a role. A built-in role has powers, so an
// ordinary poll cannot fill it without a mandate. Its body is a [MandateBody].
const EffectMandate = "mandate"

// MandateBody is the body of an [EffectMandate].
type MandateBody struct {
	Role     string     `field:"1"`
	Seats    uint32     `field:"2"`
	Type     tally.Type `field:"3"` // one of [ElectionTypes]
	Convener record.ID  `field:"4"` // who may open the election
}

// MandateKey identifies a [Mandate].
type MandateKey struct {
	_        struct{} `cbor:",toarray"`
	Role     string
	Decision record.ID // the proposal that gave it
}

// Compare orders mandates by role, then by decision.
func (k MandateKey) Compare(o MandateKey) int {
	return cmp.Or(cmp.Compare(k.Role, o.Role), k.Decision.Compare(o.Decision))
}

// Mandate is an [EffectMandate] that has passed.
type Mandate struct {
	_        struct{} `cbor:",toarray"`
	Seats    uint32
	Type     tally.Type
	Convener record.ID
	Election record.ID // the poll that used it, or zero
}

// Unused reports whether m can still be used. An election does not use it up if it was withdrawn
// before anyone else voted, was left undecided, or was secret and never got a key.
func (s *State) Unused(m Mandate) bool {
	p, used := s.Proposals.Get(m.Election)
	if poll := s.PollOf(p.ID); poll.Declared.Applies && poll.LeftUndecided() {
		return true
	}
	return !used || (p.Status == StatusWithdrawn && !s.othersVoted(p)) || s.PollOf(p.ID).End == EndNoKey
}

var mandateEffect = withBody(effectSpec{
	rule: Governance,
	checkRefs: func(people *member.State, e Effect) error {
		return checkPresent(people, BodyOf[MandateBody](e).Convener)
	},
	apply: func(on Subjects, p Proposal, e Effect) error {
		b := BodyOf[MandateBody](e)
		key := MandateKey{Role: b.Role, Decision: p.ID}
		if convener, _ := on.People.Members.Get(b.Convener); !on.People.InGoodStanding(convener) {
			return reason.New("poll/candidate", b.Convener)
		}
		if on.Proposals.Mandates.Has(key) {
			return reason.New("election/one-role")
		}
		on.Proposals.Mandates.Put(key, Mandate{Seats: b.Seats, Type: b.Type, Convener: b.Convener})
		return nil
	},
	describe: func(_ *ledger.State, e Effect) *reason.Reason {
		b := BodyOf[MandateBody](e)
		return reason.New("does/mandate", b.Convener, b.Role, b.Seats, string(b.Type))
	},
}, func(b MandateBody) error {
	if b.Seats < 1 || b.Seats > MaxMembers {
		return reason.New("poll/seats", b.Seats, MaxMembers)
	}
	return cmp.Or(member.CheckRole(b.Role, 2), checkElectionType(b.Type))
})
