package desk

import (
	"slices"

	"coop/crdt/member"
	"coop/crdt/minutes"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// TaskUpgrade asks a member to propose the latest version of the rules.
const TaskUpgrade TaskKind = "upgrade"

// CheckUpgrade returns an error unless enough tellers run a program with the given version of the rules. The others
// stop signing once it is adopted, and without a quorum nothing could be confirmed any more.
func (d *Desk) CheckUpgrade(version int64) error {
	tellers := d.State.People.Tellers
	behind := slices.DeleteFunc(slices.Clone(tellers), func(device record.Key) bool {
		return device == d.Device && version <= member.Rules || d.Coop.AnnouncedRules(device) >= version
	})
	if missing := minutes.Quorum(len(tellers)) - (len(tellers) - len(behind)); missing > 0 {
		return reason.New("rules/tellers-behind", missing, behind)
	}
	return nil
}

// upgradeSubject is the [subject] of adopting later rules.
type upgradeSubject struct{ noSubject }

func (upgradeSubject) taskSources() []taskSource {
	return []taskSource{{TaskUpgrade, (*Desk).upgradeTasks}}
}

func (d *Desk) upgradeTasks() (list TaskList) {
	if d.State.People.Rules >= member.Rules || !d.Me.Full() || d.CheckUpgrade(member.Rules) != nil {
		return list
	}
	if d.underVote(func(e proposal.Effect) bool { return e.Kind == proposal.EffectRules }) {
		return list
	}
	what := reason.New("task/upgrade", member.Rules)
	switch {
	case d.State.People.Has(member.Allowances):
		what = reason.New("task/upgrade-signatures", member.Rules)
	case d.State.People.Has(member.Trading):
		what = reason.New("task/upgrade-safeguards", member.Rules)
	}
	list.add(Task{What: what, Dismiss: dismissKey(TaskUpgrade, member.Rules)})
	return list
}
