package proposal

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// EffectMembers makes the guests in Members full members.
const EffectMembers = "members"

var membersEffect = effectSpec{
	rule:       Governance,
	usedFields: func(e Effect) Effect { return Effect{Members: e.Members} },
	checkForm: func(e Effect) error {
		if !slices.Equal(e.Members, record.SortIDs(slices.Clone(e.Members))) {
			return reason.New("effect/people-unsorted")
		}
		return checkNumber("effect/people", int64(len(e.Members)), 1, MaxMembers)
	},
	checkRefs: func(people *member.State, e Effect) error { return checkPresent(people, e.Members...) },
	apply:     func(on Subjects, _ Proposal, e Effect) error { return on.People.MakeMember(e.Members) },
	describe:  func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/members", e.Members) },
}
