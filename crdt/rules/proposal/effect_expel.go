package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// EffectExpel expels Member from the co-op.
const EffectExpel = "expel"

var expelEffect = effectSpec{
	rule:           Governance,
	excludesTarget: true,
	usedFields:     onlyMember,
	checkRefs:      checkPresentOrDismissed,
	apply: func(on Subjects, p Proposal, e Effect) error {
		if err := checkHeard(on.People, p, e.Member); err != nil {
			return err
		}
		wasDismissed := on.People.Dismissed.Has(e.Member)
		if err := on.People.Expel(e.Member, len(p.Voters)); err != nil {
			return err
		}
		if !wasDismissed {
			on.Depart(e.Member)
		}
		return nil
	},
	describe: func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/expel", e.Member) },
}

func checkPresentOrDismissed(people *member.State, e Effect) error {
	if people.Dismissed.Has(e.Member) {
		return nil
	}
	return checkMemberExists(people, e)
}
