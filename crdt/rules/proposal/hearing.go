package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// EffectInterim suspends Member without a hearing while Proposal, which would expel them, is open.
const EffectInterim = "suspend-interim"

// InterimDays is the longest that an [EffectInterim] lasts.
const InterimDays = 30

var hearingEffects = addedBy(member.Hearings, map[string]effectSpec{EffectInterim: {
	rule:           Governance,
	excludesTarget: true,
	usedFields:     func(e Effect) Effect { return Effect{Member: e.Member, Proposal: e.Proposal} },
	checkRefs:      checkMemberExists,
	apply:          suspendMeanwhile,
	describe: func(_ *ledger.State, e Effect) *reason.Reason {
		return reason.New("does/suspend-interim", e.Member, InterimDays)
	},
}})

// Accused returns the person whom p would expel, suspend or deprive of their vote, and whether there is one.
func (p Proposal) Accused() (record.ID, bool) {
	if !excludesAnyone(p.Effects) {
		return record.ID{}, false
	}
	return p.Effects[0].Member, true
}

// Expels reports whether p is a proposal to expel the person id.
func (p Proposal) Expels(id record.ID) bool {
	return len(p.Effects) == 1 && p.Effects[0].Kind == EffectExpel && p.Effects[0].Member == id
}

// needsHearing reports whether the effects expel a full member under rules that require a hearing first. A guest or
// an archive cannot be suspended meanwhile, so it must remain possible to remove one at once.
func needsHearing(people *member.State, effects []Effect) bool {
	return people.Has(member.Hearings) && expels(people, effects, member.Member.Full) && effects[0].Kind == EffectExpel
}

// opened notes an expulsion that gets no hearing, because its target may still become a member.
func (boardForum) opened(c sitting) {
	if accused, _ := c.p.Accused(); c.p.Expels(accused) && !needsHearing(c.people, c.p.Effects) {
		c.people.Unheard.Put(c.p.ID, true)
	}
}

// checkHeard fails if the expulsion p needs a hearing now, and was opened without one.
func checkHeard(people *member.State, p Proposal, accused record.ID) error {
	if m, _ := people.Members.Get(accused); m.Full() && people.Unheard.Has(p.ID) {
		return reason.New("hearing/missed", accused)
	}
	return nil
}

func suspendMeanwhile(on Subjects, p Proposal, e Effect) error {
	switch expulsion, _ := on.Proposals.Proposals.Get(e.Proposal); {
	case expulsion.Status != StatusOpen || !expulsion.Expels(e.Member):
		return reason.New("hearing/no-expulsion", e.Member)
	case on.People.Interims.Has(e.Proposal):
		return reason.New("hearing/interim-used", e.Member)
	}
	if err := on.People.Suspend(e.Member, InterimDays, len(p.Voters), on.Time); err != nil {
		return err
	}
	on.People.Interims.Put(e.Proposal, p.ID)
	return nil
}

// ended lifts the interim suspension that belongs to an expulsion, but no other suspension of the same person.
func (boardForum) ended(c sitting) {
	decision, ok := c.people.Interims.Get(c.p.ID)
	if !ok {
		return
	}
	accused, _ := c.p.Accused()
	if x, _ := c.people.Suspensions.Get(accused); x.Decision == decision {
		c.people.Decides(c.p.ID)
		_ = c.people.Reinstate(accused) // the suspension exists
	}
}
