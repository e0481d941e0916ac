package api

import (
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/service/people"
)

func memberSubject() subject {
	return subject{
		kinds: []string{"coop/", "member/", "device/", "seat/", coop.KindAck},
		effects: []string{
			proposal.EffectMembers, proposal.EffectOffice, proposal.EffectRest, proposal.EffectExpel,
			proposal.EffectReadmit, proposal.EffectRecover, proposal.EffectArchive, proposal.EffectTellers,
			proposal.EffectBylaw, proposal.EffectRules, proposal.EffectDeparted, proposal.EffectEndMembership,
			proposal.EffectName,
		},
		tables: []subjectTable{
			{name: "people", title: "People", like: Member{}, read: peopleRows, hasSection: true,
				successor: func(p Predecessor) (l leftItems) {
					for id, m := range p.People.Members.All() {
						if !p.Carries.Person(id) && !p.People.Linked(id) && (m.Gone() || !m.WithoutDevice()) {
							l.add(false)
						}
					}
					return l
				}},
			{name: "register", title: "Changes of membership", like: registerRow{}, read: registerRows,
				successor: func(p Predecessor) leftItems { return leftItems{count: p.People.Register.Len()} }},
			{name: "invitations", title: "Invitations", like: Invite{}, read: invitationRows,
				successor: func(p Predecessor) leftItems {
					return countItems(p.People.Invites.All(), func(i member.Invitation) bool {
						return !i.Revoked && i.Used < i.Uses && (i.Expires == 0 || i.Expires >= p.Now.UnixMilli())
					})
				}},
			{name: "bylaws", title: "Bylaws", like: Clause{}, read: bylawRows, successor: carriedOver},
		},
	}
}

func peopleRows(pr *Presenter, p *rowPage) error {
	out, err := pr.members(MembersRequest{Gone: true, Page: p.Page})
	return addPage(p, out.Members, out.Next, err)
}

func (m Member) cells() []cell {
	return []cell{
		nameColumn.with(m.Name), forPrograms("standing", m.Standing),
		forPrograms("offices", strings.Join(m.Offices, " ")), forPrograms("since", m.Since), idColumn.with(m.ID),
	}
}

// registerRow is one change of a person's status.
type registerRow struct {
	Who      Who       `json:"who"`
	Standing string    `json:"standing"`
	Time     time.Time `json:"time"`
	Act      record.ID `json:"act"`
	Decision *Decision `json:"decision,omitempty"`
	Cause    string    `json:"cause,omitempty"`
}

func registerRows(pr *Presenter, p *rowPage) error {
	for _, c := range pr.State.People.Register.All() {
		at := time.UnixMilli(pr.recordTime(c.Act)).UTC()
		p.add(registerRow{
			pr.who(c.Member), c.Status.String(), at, c.Act, pr.decision(c.Decision), people.CauseOf(pr.View, c),
		})
	}
	return nil
}

func (r registerRow) cells() []cell {
	return []cell{
		personColumn.with(r.Who), statusColumn.with(r.Standing), timeColumn.with(r.Time),
		decisionColumn.with(r.Decision), forPrograms("person_id", r.Who.ID), forPrograms("cause", r.Cause),
	}
}

func invitationRows(pr *Presenter, p *rowPage) error {
	out, err := listInvites(pr, InvitesRequest{Page: p.Page})
	return addPage(p, out.Invites, out.Next, err)
}

func (i Invite) cells() []cell {
	return []cell{
		byColumn.with(i.By), statusColumn.with(i.State), forPrograms("uses", i.Uses),
		column{name: "used", title: "Times used", kind: ColumnNumber}.with(i.Used), untilColumn.with(i.Expires),
	}
}

func bylawRows(pr *Presenter, p *rowPage) error {
	out, err := getBylaws(pr, Nothing{})
	return addPage(p, out.Clauses, "", err)
}

func (c Clause) cells() []cell {
	return []cell{
		nameColumn.with(c.Name), column{name: "value", title: "Value"}.with(c.Value), forPrograms("in", c.In),
		forPrograms("default", c.Default), decisionColumn.with(c.Decision),
	}
}
