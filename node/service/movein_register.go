package service

import (
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/view"
)

// maxRegisterRows is how many people with the longest names and keys fit one proposal together with their balances.
const maxRegisterRows = 150

// personName turns a name from another program into one without the characters that a member's name cannot have.
func personName(name string) string {
	return text.Line(strings.NewReplacer(",", " ", "/", " ", ":", " ", "(", " ", ")", " ").Replace(name))
}

// register gives each unmatched row the account of a member without a device. People who share a name are told apart
// by their keys.
func (cmd MoveIn) register(a *command.Author, earlier map[string]earlierBalance, out *Move) {
	people, proposed, uses := a.State.People, view.ProposedWithoutDevice(a.State), map[string]int{}
	for _, r := range out.Rows {
		uses[text.Fold(personName(r.Name))]++
	}
	given := map[record.ID]bool{}
	for i := range out.Rows {
		r, name := &out.Rows[i], personName(out.Rows[i].Name)
		if r.Account != (record.ID{}) || r.Who != "" || cmd.Assign[r.Key] == "-" || earlier[r.Key].status != "" {
			continue
		}
		id := member.DevicelessID(people.Coop, name)
		taken := !people.Members.Has(id) && reason.Is(people.CheckNewName(name), "member/name-taken")
		if uses[text.Fold(name)] > 1 || taken {
			name = personName(name + " " + r.Key)
			id = member.DevicelessID(people.Coop, name)
		}
		switch err := people.CheckNewName(name); {
		case given[id]:
		case people.Members.Has(id):
			r.Account, r.Who = id, name
		case proposed[id].Name != "":
			r.Status = MoveProposed
			r.Account = id
			r.Proposal = proposed[id].Proposal
		case err != nil:
			out.LeftOut = append(out.LeftOut, reason.New("import/row", r.Row, err))
		default:
			r.Account = id
			r.Who = name
			r.Admits = true
		}
		given[id] = true
	}
}
