package view

import (
	"slices"

	"coop/crdt/consensus"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// WorkingRules is the oldest version of the rules under which this program does new business. A co-op on earlier
// rules syncs, confirms and shows everything, and its members can still vote, leave and answer pending payments.
const WorkingRules = 7

// MustUpgrade reports whether the co-op's rules are older than [WorkingRules].
func (v *View) MustUpgrade() bool { return v.State != nil && v.State.People.Rules < WorkingRules }

// CheckNewWork returns an error that names the upgrade if [View.MustUpgrade].
func (v *View) CheckNewWork() error {
	if v.MustUpgrade() {
		return reason.New("rules/upgrade-first", v.NextRules())
	}
	return nil
}

// IsUpgradeUnderVote reports whether a co-op that must upgrade is voting on that.
func (v *View) IsUpgradeUnderVote() bool {
	p, _ := v.UpgradeVote()
	return p != nil
}

// CheckUpgrade returns an error unless enough tellers run a program with the given version of the rules. The others
// stop signing once it is adopted, and without a quorum nothing could be confirmed any more.
func (v *View) CheckUpgrade(version int64) error {
	tellers := len(v.State.People.Tellers)
	behind := v.TellersBehind(version)
	if missing := consensus.Quorum(tellers) - (tellers - len(behind)); missing > 0 {
		return reason.New("rules/tellers-behind", missing, behind)
	}
	return nil
}

// TellersBehind returns the tellers that are not known to have a version of the rules.
func (v *View) TellersBehind(version int64) []record.Key {
	knows := func(key record.Key) bool { return v.HasRules(key, version) }
	return slices.DeleteFunc(slices.Clone(v.State.People.Tellers), knows)
}

// NextRules returns the version to which the co-op should upgrade. That is the latest one, unless the tellers are only
// ready for an earlier one that is at least [WorkingRules].
func (v *View) NextRules() int64 {
	least := max(v.State.People.Rules+1, WorkingRules)
	for version := int64(member.Rules); version >= least; version-- {
		if v.CheckUpgrade(version) == nil {
			return version
		}
	}
	return member.Rules
}

// HasRules reports whether a device is known to run a program with the given version of the rules.
func (v *View) HasRules(device record.Key, version int64) bool {
	return (device == v.Device && version <= member.Rules) || v.Coop.AnnouncedRules(device) >= version
}

// UpgradeVote returns the open proposal that would let the co-op work again, and the voters who have not voted on it.
// Of several it returns the one that closes first, so that all members are led to the same. It ignores a proposal that
// waits only for people who can no longer vote: a new one would not count them.
func (v *View) UpgradeVote() (first *proposal.Proposal, missing []record.ID) {
	if !v.MustUpgrade() {
		return nil, nil
	}
	suffices := func(e proposal.Effect) bool { return e.Kind == proposal.EffectRules && e.Amount >= WorkingRules }
	for _, p := range v.OpenProposals() {
		if !slices.ContainsFunc(p.Effects, suffices) || (first != nil && first.ClosesAt <= p.ClosesAt) {
			continue
		}
		silent := slices.DeleteFunc(slices.Clone(p.Voters), func(id record.ID) bool {
			_, voted := v.State.Proposals.LastVote(p.ID, id)
			return voted
		})
		able := slices.DeleteFunc(slices.Clone(silent), func(id record.ID) bool {
			m, _ := v.State.People.Members.Get(id)
			return m.Status != member.StatusMember
		})
		if len(able) > 0 || len(silent) == 0 {
			first = p
			missing = able
		}
	}
	return first, missing
}
