package desk

import (
	"slices"

	"coop/crdt/member"
	"coop/crdt/minutes"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// TaskUpgrade asks a member to propose a later version of the rules; see [Desk.NextRules].
const TaskUpgrade TaskKind = "upgrade"

// CheckUpgrade returns an error unless enough tellers run a program with the given version of the rules. The others
// stop signing once it is adopted, and without a quorum nothing could be confirmed any more.
func (d *Desk) CheckUpgrade(version int64) error {
	tellers := d.State.People.Tellers
	behind := slices.DeleteFunc(slices.Clone(tellers), func(key record.Key) bool { return d.hasRules(key, version) })
	if missing := minutes.Quorum(len(tellers)) - (len(tellers) - len(behind)); missing > 0 {
		return reason.New("rules/tellers-behind", missing, behind)
	}
	return nil
}

// NextRules returns the version to which the co-op should upgrade. That is the latest one, unless the tellers are only
// ready for an earlier one that still adds safeguards.
func (d *Desk) NextRules() int64 {
	least := max(d.State.People.Rules+1, member.Allowances.Since())
	for version := int64(member.Rules); version >= least; version-- {
		if d.CheckUpgrade(version) == nil {
			return version
		}
	}
	return member.Rules
}

// upgradeSubject is the [subject] of adopting later rules.
type upgradeSubject struct{ noSubject }

func (upgradeSubject) taskSources() []taskSource {
	return []taskSource{{TaskUpgrade, (*Desk).upgradeTasks}, {TaskUpdate, (*Desk).updateTasks}}
}

func (d *Desk) upgradeTasks() (list TaskList) {
	if d.State.People.Rules >= member.Rules || !d.Me.Full() {
		return list
	}
	version := d.NextRules()
	if d.CheckUpgrade(version) != nil {
		return list
	}
	if d.underVote(func(e proposal.Effect) bool { return e.Kind == proposal.EffectRules }) {
		return list
	}
	what := reason.New("task/upgrade", version)
	switch {
	case d.State.People.Has(member.BoundConsents):
		what = reason.New("task/upgrade-settled", version)
	case d.State.People.Has(member.Allowances):
		what = reason.New("task/upgrade-signatures", version)
	case d.State.People.Has(member.Trading):
		what = reason.New("task/upgrade-safeguards", version)
	}
	list.add(Task{What: what, Dismiss: dismissKey(TaskUpgrade, version)})
	return list
}
