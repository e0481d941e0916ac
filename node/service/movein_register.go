package service

import (
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/format/movein"
	"coop/node/service/people"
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

// moveDetails saves the contact details of the matched rows, also for people whose admission is only proposed. It
// replaces nobody's details.
func moveDetails(a *command.Author, balances []movein.Balance, out *Move) (all []command.Unsigned, err error) {
	if err := coop.CheckSetsDetails(a.Me, record.ID{}); err != nil {
		return nil, err
	}
	proposed, done := view.ProposedWithoutDevice(a.State), map[record.ID]bool{}
	for i, r := range out.Rows {
		m, isPerson := a.State.People.Members.Get(r.Account)
		_, has := a.State.DetailsOf(r.Account)
		switch p := people.PrivateDetails(balances[i].Contact); {
		case p == people.PrivateDetails{}, m.Gone(), !isPerson && !r.Admits && proposed[r.Account].Name == "":
		case has || done[r.Account]:
			if known, _ := people.PrivateDetailsOf(a.View, r.Account); known != p {
				out.LeftOut = append(out.LeftOut, reason.New("import/row", r.Row, reason.New("details/kept")))
			}
		default:
			saving, err := people.ReplaceDetails(a, r.Account, p)
			if err != nil {
				return nil, reason.New("import/row", r.Row, err)
			}
			all, done[r.Account] = append(all, saving...), true
		}
	}
	if out.Details = len(done); out.Details > 0 && people.SoleAdmin(a.View) != nil {
		out.Warnings = append(out.Warnings, people.SoleAdmin(a.View))
	}
	return all, nil
}
