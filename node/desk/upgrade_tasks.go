package desk

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// TaskUpgrade asks a member to propose a later version of the rules; see [View.NextRules]. In a co-op that must
// upgrade, everyone has it until the vote has passed.
const TaskUpgrade TaskKind = "upgrade"

// UpgradeSubject is the [Subject] of adopting later rules.
var UpgradeSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskUpgrade, Find: (*View).upgradeTasks, BeforeUpgrade: true},
		{Kind: TaskUpdate, Find: (*View).updateTasks, BeforeUpgrade: true},
	},
}

func (v *View) upgradeTasks() (list TaskList) {
	if v.MustUpgrade() {
		list.add(v.neededUpgradeTask())
		return list
	}
	if v.State.People.Rules >= member.Rules || !v.Me.Full() {
		return list
	}
	version := v.NextRules()
	isProposed := v.underVote(func(e proposal.Effect) bool { return e.Kind == proposal.EffectRules })
	if v.CheckUpgrade(version) == nil && !isProposed {
		list.add(Task{What: reason.New("task/upgrade-settled", version), Dismiss: dismissKey(TaskUpgrade, version)})
	}
	return list
}

// neededUpgradeTask names the next step of a co-op that must upgrade.
func (v *View) neededUpgradeTask() Task {
	if p, missing := v.upgradeVote(); p != nil {
		if len(missing) == 0 {
			return Task{What: reason.New("task/upgrade-counting"), Proposal: p}
		}
		what := reason.New("task/upgrade-votes", missing, p.ID.Short())
		if len(missing) > maxNamedPeople {
			what = reason.New("task/upgrade-many-votes", missing[:maxNamedPeople], p.ID.Short(), len(missing))
		}
		return Task{What: what, Proposal: p, People: missing}
	}
	version := v.NextRules()
	if err := v.CheckUpgrade(version); err != nil {
		return Task{What: reason.New("task/upgrade-tellers", v.tellersBehind(WorkingRules))}
	}
	if !v.Me.Full() {
		return Task{What: reason.New("task/upgrade-by-members")}
	}
	// A sole voter decides in one step, and so does not see the proposal's page first.
	if warnings := v.UpgradeWarnings(version); len(warnings) > 0 && len(v.State.People.Voters()) == 1 {
		return Task{What: reason.New("task/upgrade-first-changes", version, warnings)}
	}
	return Task{What: reason.New("task/upgrade-first", version)}
}

// upgradeVote returns the open proposal that would let the co-op work again, and the voters who have not voted on it.
// Of several it returns the one that closes first, so that all members are led to the same. It ignores a proposal that
// waits only for people who can no longer vote: a new one would not count them.
func (v *View) upgradeVote() (first *proposal.Proposal, missing []record.ID) {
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
