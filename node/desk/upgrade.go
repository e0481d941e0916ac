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
func (d *Desk) MustUpgrade() bool { return d.State != nil && d.State.People.Rules < WorkingRules }

// CheckNewWork returns an error that names the upgrade if [Desk.MustUpgrade].
func (d *Desk) CheckNewWork() error {
	if d.MustUpgrade() {
		return reason.New("rules/upgrade-first", d.NextRules())
	}
	return nil
}

// IsUpgradeUnderVote reports whether a co-op that must upgrade is voting on that.
func (d *Desk) IsUpgradeUnderVote() bool {
	p, _ := d.upgradeVote()
	return p != nil
}

// CheckUpgrade returns an error unless enough tellers run a program with the given version of the rules. The others
// stop signing once it is adopted, and without a quorum nothing could be confirmed any more.
func (d *Desk) CheckUpgrade(version int64) error {
	tellers := len(d.State.People.Tellers)
	behind := d.tellersBehind(version)
	if missing := consensus.Quorum(tellers) - (tellers - len(behind)); missing > 0 {
		return reason.New("rules/tellers-behind", missing, behind)
	}
	return nil
}

// tellersBehind returns the tellers that are not known to have a version of the rules.
func (d *Desk) tellersBehind(version int64) []record.Key {
	knows := func(key record.Key) bool { return d.hasRules(key, version) }
	return slices.DeleteFunc(slices.Clone(d.State.People.Tellers), knows)
}

// NextRules returns the version to which the co-op should upgrade. That is the latest one, unless the tellers are only
// ready for an earlier one that is at least [WorkingRules].
func (d *Desk) NextRules() int64 {
	least := max(d.State.People.Rules+1, WorkingRules)
	for version := int64(member.Rules); version >= least; version-- {
		if d.CheckUpgrade(version) == nil {
			return version
		}
	}
	return member.Rules
}
