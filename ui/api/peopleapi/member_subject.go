package peopleapi

import (
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/service/people"
	"coop/ui/api"
	"coop/ui/api/decideapi"
)

// MemberSubject returns the [api.Subject] for members, invitations and the bylaws.
func MemberSubject() api.Subject {
	return api.Subject{
		Kinds: []string{"coop/", "member/", "device/", "seat/", coop.KindAck},
		Effects: []string{
			proposal.EffectMembers, proposal.EffectOffice, proposal.EffectRest, proposal.EffectExpel,
			proposal.EffectReadmit, proposal.EffectRecover, proposal.EffectArchive, proposal.EffectTellers,
			proposal.EffectBylaw, proposal.EffectRules, proposal.EffectDeparted, proposal.EffectEndMembership,
			proposal.EffectName,
		},
		Tables: []api.SubjectTable{
			{Name: "people", Title: "People", Like: Member{}, Read: peopleRows, HasSection: true,
				Successor: func(p api.Predecessor) (l api.LeftItems) {
					for id, m := range p.People.Members.All() {
						if !p.Carries.Person(id) && !p.People.Linked(id) && (m.Gone() || !m.WithoutDevice()) {
							l.Add(false)
						}
					}
					return l
				}},
			{Name: "register", Title: "Changes of membership", Like: registerRow{}, Read: registerRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					return api.LeftItems{Count: p.People.Register.Len()}
				}},
			{Name: "invitations", Title: "Invitations", Like: Invite{}, Read: invitationRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					return api.CountItems(p.People.Invites.All(), func(i member.Invitation) bool {
						return !i.Revoked && i.Used < i.Uses && (i.Expires == 0 || i.Expires >= p.Now.UnixMilli())
					})
				}},
			{Name: "bylaws", Title: "Bylaws", Like: decideapi.Clause{}, Read: bylawRows, Successor: api.CarriedOver},
		},
	}
}

func peopleRows(pr *api.Presenter, p *api.RowPage) error {
	out, err := ListMembers(pr, MembersRequest{Gone: true, Page: p.Page})
	return api.AddPage(p, out.Members, out.Next, err)
}

func (m Member) Cells() []api.Cell {
	return []api.Cell{
		api.NameColumn.With(m.Name), api.ForPrograms("standing", m.Standing),
		api.ForPrograms("offices", strings.Join(m.Offices, " ")), api.ForPrograms("since", m.Since),
		api.IDColumn.With(m.ID),
	}
}

// registerRow is one change of a person's status.
type registerRow struct {
	Who      api.Who       `json:"who"`
	Standing string        `json:"standing"`
	Time     time.Time     `json:"time"`
	Act      record.ID     `json:"act"`
	Decision *api.Decision `json:"decision,omitempty"`
	Cause    string        `json:"cause,omitempty"`
}

func registerRows(pr *api.Presenter, p *api.RowPage) error {
	for _, c := range pr.State.People.Register.All() {
		at := time.UnixMilli(pr.RecordTime(c.Act)).UTC()
		p.Add(registerRow{
			pr.Who(c.Member), c.Status.String(), at, c.Act, pr.Decision(c.Decision), people.CauseOf(pr.View, c),
		})
	}
	return nil
}

func (r registerRow) Cells() []api.Cell {
	return []api.Cell{
		api.PersonColumn.With(r.Who), api.StatusColumn.With(r.Standing), api.TimeColumn.With(r.Time),
		api.DecisionColumn.With(r.Decision), api.ForPrograms("person_id", r.Who.ID), api.ForPrograms("cause", r.Cause),
	}
}

func invitationRows(pr *api.Presenter, p *api.RowPage) error {
	out, err := listInvites(pr, InvitesRequest{Page: p.Page})
	return api.AddPage(p, out.Invites, out.Next, err)
}

func (i Invite) Cells() []api.Cell {
	return []api.Cell{
		api.ByColumn.With(i.By), api.StatusColumn.With(i.State), api.ForPrograms("uses", i.Uses),
		api.ColumnSpec{Name: "used", Title: "Times used", Kind: api.ColumnNumber}.With(i.Used),
		api.UntilColumn.With(i.Expires),
	}
}

func bylawRows(pr *api.Presenter, p *api.RowPage) error {
	out, err := decideapi.GetBylaws(pr, api.Nothing{})
	return api.AddPage(p, out.Clauses, "", err)
}
