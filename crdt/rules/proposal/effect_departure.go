package proposal

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// The effects that record a death or a resignation by letter. Name is [member.ChangeDied] or [member.ChangeResigned].
// From [member.DatedDepartures] on, Amount is the day, counted from 1 January 1970, or 0.
const (
	EffectDeparted      = "departed"       // marks Member inactive for that cause
	EffectEndMembership = "end-membership" // removes Member for that cause, as if they had left
)

var departureEffects = addedBy(member.Departures, map[string]effectSpec{
	EffectDeparted: {
		rule:       Ordinary,
		noticeDays: RestDays,
		usedFields: departureFields,
		checkBody:  checkDeparture,
		checkRefs:  checkMemberExists,
		apply: func(on Subjects, p Proposal, e Effect) error {
			if err := on.People.RecordDeparture(e.Member, e.Name, on.departureDay(p, e), p.Since); err != nil {
				return err
			}
			on.booksEnv(p).ReturnDues(e.Member)
			return nil
		},
		describe: func(_ *ledger.State, e Effect) *reason.Reason {
			return reason.New("does/departed", e.Member, describeCause(e))
		},
	},
	EffectEndMembership: {
		rule:           Governance,
		excludesTarget: true,
		noticeClause:   member.HearingDays,
		usedFields:     departureFields,
		checkBody:      checkDeparture,
		checkRefs:      checkMemberExists,
		apply: func(on Subjects, p Proposal, e Effect) error {
			if err := on.People.EndMembership(e.Member, on.departureDay(p, e), len(p.Voters), p.Since); err != nil {
				return err
			}
			on.booksEnv(p).ReturnDues(e.Member)
			on.Depart(e.Member)
			return nil
		},
		describe: func(_ *ledger.State, e Effect) *reason.Reason {
			return reason.New("does/end-membership", e.Member, describeCause(e))
		},
	},
})

// EndStillMember is the end of a proposal to record the departure of someone who has acted since it was opened.
const EndStillMember End = "still-member"

func departureFields(e Effect) Effect {
	return Effect{Member: e.Member, Name: e.Name, Amount: e.Amount}
}

func checkDeparture(e Effect, rules int64) error {
	if e.Amount != 0 && !member.DatedDepartures.In(rules) {
		return reason.New("effect/says-more")
	}
	latest := ledger.DayAt(record.MaxTime)
	return cmp.Or(member.CheckCause(e.Name), checkNumber("amount/out-of-range", e.Amount, 0, latest))
}

// departureDay returns the day from which a departure counts, which is at most a year before its proposal. The author
// can backdate that, but the teller who closed it waited at most [MaxDays]. A day that is recorded already stays,
// however old it is, unless e states another.
func (on Subjects) departureDay(p Proposal, e Effect) int64 {
	if recorded := on.People.DepartureDay(e.Member); e.Amount == 0 || e.Amount == recorded {
		return recorded
	}
	opened := max(ledger.DayAt(p.Opened), ledger.DayAt(on.Time)-MaxDays)
	return max(e.Amount, opened-member.MaxDepartureDays)
}

func describeCause(e Effect) *reason.Reason {
	cause := reason.New("departure/resignation")
	if e.Name == member.ChangeDied {
		cause = reason.New("departure/death")
	}
	if e.Amount != 0 {
		return reason.New("departure/on-day", cause, bank.Day(e.Amount).String())
	}
	return cause
}

// RecordsDeparture reports whether e records a death or a resignation.
func (e Effect) RecordsDeparture() bool {
	return e.Kind == EffectDeparted || e.Kind == EffectEndMembership
}

// isContradicted reports whether the poll does nothing but record the departure of someone who has since acted. Nobody
// then needs to vote on it.
func (c sitting) isContradicted() bool {
	isPlain := c.poll.Simple() && isZero(c.poll.Meeting) && !c.poll.Procedure.Secret
	if len(c.p.Effects) != 1 || !c.p.Effects[0].RecordsDeparture() || !isPlain {
		return false
	}
	m, _ := c.people.Members.Get(c.p.Effects[0].Member)
	return c.people.Has(member.DatedDepartures) && m.Stirred > c.p.Since
}

// CauseOfDeparture returns the cause that p records for a person's departure, or "".
func (p Proposal) CauseOfDeparture(person record.ID) (cause string) {
	for _, e := range p.Effects {
		if e.Member == person && e.RecordsDeparture() {
			cause = e.Name
		}
	}
	return cause
}
