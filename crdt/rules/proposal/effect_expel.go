package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
)

// EffectExpel expels Member from the co-op.
const EffectExpel = "expel"

var expelEffect = effectSpec{
	rule:           Governance,
	excludesTarget: true,
	usedFields:     onlyMember,
	checkRefs:      checkMemberExists,
	apply: func(on Subjects, p Proposal, e Effect) error {
		if err := checkHeard(on.People, p, e.Member); err != nil {
			return err
		}
		if err := on.People.Expel(e.Member, len(p.Voters)); err != nil {
			return err
		}
		on.Depart(e.Member)
		return nil
	},
	describe: func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/expel", e.Member) },
}
