package decideapi

import (
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/ui/api"
)

type (
	// RolesResponse lists the built-in roles, and the co-op's own roles that are held or being filled.
	RolesResponse struct {
		Roles []Role `json:"roles"`
	}

	// Role is a role with its holders and the state of its election.
	Role struct {
		Name     string        `json:"name"`
		BuiltIn  bool          `json:"built_in"` // whether it has powers, so that an election needs a mandate
		Holders  []api.Who     `json:"holders"`
		Election *api.Decision `json:"election,omitempty"` // the latest election that filled it
		Until    *time.Time    `json:"until,omitempty"`    // the end of that term
		Expired  bool          `json:"expired,omitempty"`  // whether the term has ended; holders serve until replaced

		Open        *api.Decision `json:"open,omitempty"`        // open nominations, or an open election
		Nominations *api.Decision `json:"nominations,omitempty"` // closed nominations that await their election
		Nominees    []api.Who     `json:"nominees,omitempty"`    // their candidates
		Mandate     *Mandate      `json:"mandate,omitempty"`     // a mandate that has not been used

		Seats int `json:"seats,omitempty"` // the seats on a board that it stands for

		Terms []HolderTerm `json:"terms,omitempty"` // set if the holders' terms differ; until is then the earliest
	}

	// HolderTerm is the end of one holder's term.
	HolderTerm struct {
		Holder api.Who    `json:"holder"`
		Until  *time.Time `json:"until,omitempty"`
	}

	// Mandate allows one member to open one election to a role.
	Mandate struct {
		Decision *api.Decision `json:"decision"`
		Convener api.Who       `json:"convener"`
		Seats    int           `json:"seats"`
		Type     string        `json:"type"` // elect, approve or draw
	}
)

// differingTerms returns the terms of a role's holders, or nil if they all end with the role's.
func differingTerms(pr *api.Presenter, role string, holders []record.ID) []HolderTerm {
	s := pr.State.Proposals
	term, _ := s.Terms.Get(proposal.RoleName(role))
	if !slices.ContainsFunc(holders, func(id record.ID) bool { return s.TermOf(role, id).Until != term.Until }) {
		return nil
	}
	return api.ConvertAll(holders, func(id record.ID) HolderTerm {
		return HolderTerm{pr.Who(id), api.OptionalTime(s.TermOf(role, id).Until)}
	})
}

func listElectedRoles(pr *api.Presenter, _ api.Nothing) (out RolesResponse, err error) {
	people, proposals := pr.State.People, pr.State.Proposals
	for _, name := range decide.Roles(pr.View) {
		term, _ := proposals.Terms.Get(proposal.RoleName(name))
		role := Role{
			Name: name, BuiltIn: slices.Contains(member.OfficesIn(people.Rules), name),
			Holders: pr.Whos(people.Holders(name)), Election: pr.Decision(term.Election),
			Until:   api.OptionalTime(term.Until),
			Expired: term.Until != 0 && term.Until < pr.Now.UnixMilli(),
		}
		role.Terms = differingTerms(pr, name, people.Holders(name))
		if p := decide.UnderElection(pr.View, name); p != nil {
			role.Open = &api.Decision{ID: p.ID, Title: p.Title}
		}
		if p := decide.Nominations(pr.View, name); p != nil {
			nominees, _ := proposals.Nominees(people, p.ID, name)
			role.Nominations, role.Nominees = pr.Decision(p.ID), pr.Whos(nominees)
		}
		if decision, m, ok := decide.Mandate(pr.View, name); ok {
			role.Mandate = &Mandate{
				Decision: pr.Decision(decision), Convener: pr.Who(m.Convener), Seats: int(m.Seats),
				Type: string(m.Type),
			}
		}
		if _, seats, ok := people.SeatsOf(name); ok {
			role.Seats = int(seats.Count)
		}
		out.Roles = append(out.Roles, role)
	}
	return out, nil
}
