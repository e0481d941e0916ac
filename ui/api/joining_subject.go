package api

import (
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/service/people"
	"coop/node/view"
)

func joiningSubject() subject {
	return subject{
		kinds:   []string{member.KindAgree, member.KindEndorse, member.KindRestore, coop.KindExpire, coop.KindForget},
		schemas: []string{member.ProfileSchemaName, member.ApplicationSchemaName},
		effects: []string{
			proposal.EffectAgreement, proposal.EffectSuspend, proposal.EffectReinstate, proposal.EffectInterim,
		},
		tables: []subjectTable{
			{name: "profiles", title: "Profiles", like: Profile{}, read: profileRows,
				successor: personalDocumentsLeft(member.ProfileSchemaName)},
			{name: "applications", title: "Answers to the questions for joining", like: applicationRow{},
				read: applicationRows, successor: personalDocumentsLeft(member.ApplicationSchemaName)},
			{name: "agreements", title: "Membership agreements", like: agreementRow{}, read: agreementRows,
				successor: func(p Predecessor) leftItems {
					return leftItems{p.People.Agreements.Len(), min(p.People.Agreements.Len(), 1)}
				}},
			{name: "endorsements", title: "Endorsements of guests", like: endorsementRow{},
				read:      endorsementRows,
				successor: func(p Predecessor) leftItems { return allInForce(p.People.Endorsements.Len()) }},
			{name: "suspensions", title: "Suspended members", like: suspensionRow{}, read: suspensionRows,
				successor: func(p Predecessor) leftItems { return allInForce(p.People.Suspensions.Len()) }},
		},
	}
}

// personalDocumentsLeft counts the people who have a document of a schema.
func personalDocumentsLeft(schema string) fate {
	return func(p Predecessor) (l leftItems) {
		for person := range p.People.Members.All() {
			for range people.PersonalDocuments(p.State, schema, person) {
				l.add(false)
				break
			}
		}
		return l
	}
}

func profileRows(pr *Presenter, p *rowPage) error {
	return eachInPage(p, pr.State.People.Members, nil, func(id record.ID, _ member.Member) error {
		if profile := describeProfile(pr, id); profile != nil {
			p.add(*profile)
		}
		return nil
	})
}

func (p Profile) cells() []cell {
	return []cell{
		personColumn.with(p.Who), column{name: "skills", title: "Skills"}.with(p.Skills),
		column{name: "contact", title: "Contact details"}.with(p.Contact), textColumn.with(p.Bio),
		forPrograms("person_id", p.Who.ID),
	}
}

type applicationRow struct {
	Application
	Who Who `json:"who"`
}

func applicationRows(pr *Presenter, p *rowPage) error {
	return eachInPage(p, pr.State.People.Members, nil, func(id record.ID, _ member.Member) error {
		if answers := describeApplication(pr, id); answers != nil {
			p.add(applicationRow{*answers, pr.who(id)})
		}
		return nil
	})
}

func (a applicationRow) cells() []cell {
	return []cell{personColumn.with(a.Who), textColumn.with(a.Text), forPrograms("person_id", a.Who.ID)}
}

type agreementRow struct {
	ID       record.ID `json:"id"` // the proposal that adopted it
	Title    string    `json:"title"`
	Text     string    `json:"text"`
	Accepted []Who     `json:"accepted"` // the people for whom it is the last one that they accepted
}

func agreementRows(pr *Presenter, p *rowPage) error {
	accepted := map[record.ID][]record.ID{}
	for person, agreement := range pr.State.People.Accepted.All() {
		accepted[agreement] = append(accepted[agreement], person)
	}
	for _, a := range pr.State.People.Agreements.All() {
		decision, _ := pr.State.Proposals.Proposals.Get(a.Decision)
		text, _ := view.TextOf(pr.Coop, decision) // the row of the proposal says why a text cannot be read
		p.add(agreementRow{a.Decision, a.Title, text, pr.whosByName(accepted[a.Decision])})
	}
	return nil
}

func (a agreementRow) cells() []cell {
	return []cell{
		titleColumn.with(a.Title), column{name: "accepted_by", title: "Accepted by"}.with(a.Accepted),
		textColumn.with(a.Text), idColumn.with(a.ID),
	}
}

type endorsementRow struct {
	Who       Who   `json:"who"`
	Endorsers []Who `json:"endorsers"`
}

func endorsementRows(pr *Presenter, p *rowPage) error {
	for guest, endorsers := range pr.State.People.Endorsements.All() {
		p.add(endorsementRow{pr.who(guest), pr.whos(endorsers)})
	}
	return nil
}

func (e endorsementRow) cells() []cell {
	return []cell{personColumn.with(e.Who), column{name: "endorsers", title: "Endorsed by"}.with(e.Endorsers)}
}

type suspensionRow struct {
	Who Who `json:"who"`
	Suspension
}

func suspensionRows(pr *Presenter, p *rowPage) error {
	for person := range pr.State.People.Suspensions.All() {
		p.add(suspensionRow{pr.who(person), *describeSuspension(pr, person)})
	}
	return nil
}

func (s suspensionRow) cells() []cell {
	return []cell{personColumn.with(s.Who), untilColumn.with(s.Until), decisionColumn.with(s.Decision)}
}
