package service

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/command"
	"coop/node/format/movein"
	"coop/node/service/people"
	"coop/node/view"
)

// moveDetails saves the contact details of the matched rows, also for people whose admission is only proposed. It
// replaces nobody's details.
func moveDetails(a *command.Author, balances []movein.Balance, out *Move) (all []command.Unsigned, err error) {
	roll := a.State.People
	if err := coop.CheckSetsDetails(a.Me, record.ID{}); err != nil {
		return nil, err
	}
	proposed, done := view.ProposedWithoutDevice(a.State), map[record.ID]bool{}
	for i, r := range out.Rows {
		m, isPerson := roll.Members.Get(r.Account)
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
