package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
)

// EffectRest marks Member inactive, which leaves them out of electorates until they act
// again.
const EffectRest = "rest"

var restEffect = effectSpec{
	rule:       Ordinary,
	noticeDays: RestDays,
	usedFields: onlyMember,
	checkRefs:  checkMemberExists,
	apply:      func(on Subjects, p Proposal, e Effect) error { return on.People.Rest(e.Member, p.Since) },
	describe:   func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/rest", e.Member) },
}
