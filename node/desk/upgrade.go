package desk

import (
	"slices"

	"coop/crdt/consensus"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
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
	p, _ := v.upgradeVote()
	return p != nil
}

// CheckUpgrade returns an error unless enough tellers run a program with the given version of the rules. The others
// stop signing once it is adopted, and without a quorum nothing could be confirmed any more.
func (v *View) CheckUpgrade(version int64) error {
	tellers := len(v.State.People.Tellers)
	behind := v.tellersBehind(version)
	if missing := consensus.Quorum(tellers) - (tellers - len(behind)); missing > 0 {
		return reason.New("rules/tellers-behind", missing, behind)
	}
	return nil
}

// tellersBehind returns the tellers that are not known to have a version of the rules.
func (v *View) tellersBehind(version int64) []record.Key {
	knows := func(key record.Key) bool { return v.hasRules(key, version) }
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
