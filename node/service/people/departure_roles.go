package people

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/view"
)

// neededRoles are those without which nobody can join, and the treasury pays nothing.
var neededRoles = []string{member.Sponsor, member.Treasurer}

// SoleRoles says which of the roles that the co-op needs would be vacant without a person. It returns nil if there are
// none, or if no other member remains to fill them.
func SoleRoles(v *view.View, who record.ID) *reason.Reason {
	people := v.State.People
	var roles []string
	for _, role := range neededRoles {
		if slices.Equal(view.RemainingHolders(people, role), []record.ID{who}) {
			roles = append(roles, role)
		}
	}
	switch {
	case roles == nil || !slices.ContainsFunc(people.Voters(), func(id record.ID) bool { return id != who }):
		return nil
	case len(roles) == 1:
		return reason.New("leave/sole-role", who, roles[0])
	}
	return reason.New("leave/sole-roles", who, roles[0], roles[1])
}

// fillRoleTasks has a task for each role that the co-op needs, while nobody has it and no open vote would fill it.
func fillRoleTasks(v *view.View) (list view.TaskList) {
	if !v.MayPropose() {
		return list
	}
	for _, role := range neededRoles {
		if v.Me.Holds(role) || view.RemainingHolders(v.State.People, role) != nil || isRoleUnderVote(v, role) {
			continue
		}
		list.Add(view.Task{What: reason.New("task/fill-role", role), Dismiss: view.DismissKey(TaskFillRole, role)})
	}
	return list
}

func isRoleUnderVote(v *view.View, role string) bool {
	fills := func(e proposal.Effect) bool { return e.Kind == proposal.EffectOffice && e.On && e.Name == role }
	return v.UnderVote(fills)
}
