package decide

import (
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/command"
	"coop/node/view"
)

// offeredOffices returns the built-in roles for which the co-op has a use.
func offeredOffices(v *view.View) []string {
	return slices.DeleteFunc(member.OfficesIn(v.State.People.Rules), func(role string) bool {
		return role == member.Planner && !v.UsesClients()
	})
}

// scanOffice takes OFFICE, or -OFFICE for a removal.
func scanOffice(a *command.Author, name, text string, values command.Values) (string, error) {
	rest, err := command.ScanLastItem(a, name, text, values)
	if office, removed := strings.CutPrefix(values.Get(name), command.Removal); removed {
		values.Set(name, office)
		values.Set("taken", command.Removal)
	}
	return rest, err
}

// OfficeField is a role.
func OfficeField() command.Field {
	return command.Field{
		FormField: command.FormField{Name: "office", Input: command.InputOne, Label: reason.New("form/office")},
		Choices: func(v *view.View) (choices []command.Choice) {
			labels := map[string]*reason.Reason{
				member.Moderator: reason.New("form/office-moderator"),
				member.Sponsor:   reason.New("form/office-sponsor"),
				member.Treasurer: reason.New("form/office-treasurer"),
				member.Buyer:     reason.New("form/office-buyer"),
				member.Auditor:   reason.New("form/office-auditor"),

				member.Scrutineer: reason.New("form/office-scrutineer"),
				member.Planner:    reason.New("form/office-planner"),
			}
			for _, office := range offeredOffices(v) {
				choices = append(choices, command.Choice{Value: office, Label: labels[office]})
			}
			return append(choices, seatRoleChoices(v)...)
		},
		Syntax: []string{",OFFICE", "," + command.Removal + "OFFICE"},
		Scan:   scanOffice,
		Read: func(a *command.Author, v command.Values, e *proposal.Effect) error {
			e.Name = RoleName(v.Get("office"))
			builtIn := member.OfficesIn(member.Rules)
			if slices.Contains(builtIn, e.Name) || a.State.People.Holders(e.Name) != nil ||
				slices.Contains(seatRoles(a.View), e.Name) {
				return nil
			}
			// The rules allow any name, but a typo must not create a role. An election does.
			return reason.New("office/unknown", e.Name, builtIn)
		},
	}
}
