package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// EffectReadmit lifts the expulsion of Member, who may then rejoin like anyone who
// left.
const EffectReadmit = "readmit"

var readmitEffect = effectSpec{
	rule:       Governance,
	usedFields: onlyMember,
	checkRefs: func(people *member.State, e Effect) error {
		switch m, ok := people.Members.Get(e.Member); {
		case !ok:
			return reason.New("member/unknown", e.Member)
		case !m.Gone():
			return reason.New("member/not-expelled", e.Member)
		}
		return nil
	},
	apply:    func(on Subjects, _ Proposal, e Effect) error { return on.People.Readmit(e.Member) },
	describe: func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/readmit", e.Member) },
}
