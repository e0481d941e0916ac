package proposal

import (
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// EffectRecover replaces the lost keys of Member with those in the recovery request
// Body.
const EffectRecover = "recover"

var recoverEffect = effectSpec{
	rule:       Governance,
	usedFields: func(e Effect) Effect { return Effect{Member: e.Member, Body: e.Body} },
	checkForm: func(e Effect) error {
		return checkNumber("effect/card-size", int64(len(e.Body)), 1, MaxEffectBodyLen)
	},
	checkRefs: func(people *member.State, e Effect) error {
		request, err := member.ParseJoinRequest(e.Body)
		if err != nil {
			return err
		}
		if request.Coop != people.Coop || request.Recovers != e.Member {
			return reason.New("card/of-another", e.Member)
		}
		return checkPresent(people, e.Member)
	},
	apply: func(on Subjects, _ Proposal, e Effect) error { return on.People.Recover(e.Member, e.Body) },
	describe: func(_ *ledger.State, e Effect) *reason.Reason {
		request, err := member.ParseJoinRequest(e.Body)
		if err != nil {
			return reason.New("does/recover-badly", e.Member)
		}
		return reason.New("does/recover", e.Member, request.Device)
	},
	introduces: func(coop record.ID, e Effect) []history.Introduction {
		return member.JoinRequestIntroduces(coop, e.Body)
	},
}
