package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/wage"
)

// EffectPayRate sets a rate of pay. Its body is a [wage.Rate].
const EffectPayRate = "pay-rate"

var wageEffects = addedBy(member.ClientWork, map[string]effectSpec{
	EffectPayRate: withBody(effectSpec{rule: Governance, apply: setPayRate, describe: describePayRate},
		wage.Rate.Check),
})

func setPayRate(on Subjects, p Proposal, e Effect) error {
	r := BodyOf[wage.Rate](e)
	r.Decision, r.Time = p.ID, on.Time
	return on.Wages.SetRate(on.People, on.Ledger, r)
}

func describePayRate(_ *ledger.State, e Effect) *reason.Reason { return BodyOf[wage.Rate](e).Says() }

// changeClass runs move, which gives people another class, and keeps their rates of pay in step. The deciding
// signer's clock can date the change only within the time of the vote, which all voters saw.
func (on Subjects) changeClass(p Proposal, move func() error, who ...record.ID) error {
	if on.Wages != nil && on.People.Has(member.ClientWork) {
		for _, id := range who {
			on.Wages.NoteMove(on.People, id, max(p.Opened, min(on.Time, p.ClosesAt)))
		}
		defer on.Wages.OpenAccounts(on.People, on.Ledger)
	}
	return move()
}
