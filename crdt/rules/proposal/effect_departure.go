package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// The effects that record a death or a resignation by letter. Name is [member.ChangeDied] or [member.ChangeResigned].
const (
	EffectDeparted      = "departed"       // marks Member inactive for that cause
	EffectEndMembership = "end-membership" // removes Member for that cause, as if they had left
)

var departureEffects = addedBy(member.Departures, map[string]effectSpec{
	EffectDeparted: {
		rule:       Ordinary,
		noticeDays: RestDays,
		usedFields: memberAndCause,
		checkForm:  checkCause,
		checkRefs:  checkMemberExists,
		apply: func(on Subjects, p Proposal, e Effect) error {
			return on.People.RecordDeparture(e.Member, e.Name, p.Since)
		},
		describe: func(_ *ledger.State, e Effect) *reason.Reason {
			return reason.New("does/departed", e.Member, describeCause(e))
		},
	},
	EffectEndMembership: {
		rule:           Governance,
		excludesTarget: true,
		noticeClause:   member.HearingDays,
		usedFields:     memberAndCause,
		checkForm:      checkCause,
		checkRefs:      checkMemberExists,
		apply: func(on Subjects, p Proposal, e Effect) error {
			if err := on.People.EndMembership(e.Member, len(p.Voters), p.Since); err != nil {
				return err
			}
			on.Depart(e.Member)
			return nil
		},
		describe: func(_ *ledger.State, e Effect) *reason.Reason {
			return reason.New("does/end-membership", e.Member, describeCause(e))
		},
	},
})

func memberAndCause(e Effect) Effect { return Effect{Member: e.Member, Name: e.Name} }

func checkCause(e Effect) error { return member.CheckCause(e.Name) }

func describeCause(e Effect) *reason.Reason {
	if e.Name == member.ChangeDied {
		return reason.New("departure/death")
	}
	return reason.New("departure/resignation")
}

// CauseOfDeparture returns the cause that p records for a person's departure, or "".
func (p Proposal) CauseOfDeparture(person record.ID) (cause string) {
	for _, e := range p.Effects {
		if e.Member == person && (e.Kind == EffectDeparted || e.Kind == EffectEndMembership) {
			cause = e.Name
		}
	}
	return cause
}
