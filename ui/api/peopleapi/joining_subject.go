package peopleapi

import (
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/api"
)

// JoiningSubject returns the [api.Subject] for agreements, applications, profiles and suspensions.
func JoiningSubject() api.Subject {
	return api.Subject{
		Kinds:   []string{member.KindAgree, member.KindEndorse, member.KindRestore, coop.KindExpire, coop.KindForget},
		Schemas: []string{member.ProfileSchemaName, member.ApplicationSchemaName},
		Effects: []string{
			proposal.EffectAgreement, proposal.EffectSuspend, proposal.EffectReinstate, proposal.EffectInterim,
		},
		Tables: []api.SubjectTable{
			{Name: "profiles", Title: "Profiles", Like: Profile{}, Read: profileRows,
				Successor: personalDocumentsLeft(member.ProfileSchemaName)},
			{Name: "applications", Title: "Answers to the questions for joining", Like: applicationRow{},
				Read: applicationRows, Successor: personalDocumentsLeft(member.ApplicationSchemaName)},
			{Name: "agreements", Title: "Membership agreements", Like: agreementRow{}, Read: agreementRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					return api.LeftItems{Count: p.People.Agreements.Len(), Open: min(p.People.Agreements.Len(), 1)}
				}},
			{Name: "endorsements", Title: "Endorsements of guests", Like: endorsementRow{},
				Read: endorsementRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					return api.AllInForce(p.People.Endorsements.Len())
				}},
			{Name: "suspensions", Title: "Suspended members", Like: suspensionRow{}, Read: suspensionRows,
				Successor: func(p api.Predecessor) api.LeftItems { return api.AllInForce(p.People.Suspensions.Len()) }},
		},
	}
}

// personalDocumentsLeft counts the people who have a document of a schema.
func personalDocumentsLeft(schema string) api.SuccessorFate {
	return func(p api.Predecessor) (l api.LeftItems) {
		for person := range p.People.Members.All() {
			for range people.PersonalDocuments(p.State, schema, person) {
				l.Add(false)
				break
			}
		}
		return l
	}
}

func profileRows(pr *api.Presenter, p *api.RowPage) error {
	return api.EachInPage(p, pr.State.People.Members, nil, func(id record.ID, _ member.Member) error {
		if profile := describeProfile(pr, id); profile != nil {
			p.Add(*profile)
		}
		return nil
	})
}

func (p Profile) Cells() []api.Cell {
	return []api.Cell{
		api.PersonColumn.With(p.Who), api.ColumnSpec{Name: "skills", Title: "Skills"}.With(p.Skills),
		api.ColumnSpec{Name: "contact", Title: "Contact details"}.With(p.Contact), api.TextColumn.With(p.Bio),
		api.ForPrograms("person_id", p.Who.ID),
	}
}

type applicationRow struct {
	Application
	Who api.Who `json:"who"`
}

func applicationRows(pr *api.Presenter, p *api.RowPage) error {
	return api.EachInPage(p, pr.State.People.Members, nil, func(id record.ID, _ member.Member) error {
		if answers := describeApplication(pr, id); answers != nil {
			p.Add(applicationRow{*answers, pr.Who(id)})
		}
		return nil
	})
}

func (a applicationRow) Cells() []api.Cell {
	return []api.Cell{api.PersonColumn.With(a.Who), api.TextColumn.With(a.Text), api.ForPrograms("person_id", a.Who.ID)}
}

type agreementRow struct {
	ID       record.ID `json:"id"` // the proposal that adopted it
	Title    string    `json:"title"`
	Text     string    `json:"text"`
	Accepted []api.Who `json:"accepted"` // the people for whom it is the last one that they accepted
}

func agreementRows(pr *api.Presenter, p *api.RowPage) error {
	accepted := map[record.ID][]record.ID{}
	for person, agreement := range pr.State.People.Accepted.All() {
		accepted[agreement] = append(accepted[agreement], person)
	}
	for _, a := range pr.State.People.Agreements.All() {
		decision, _ := pr.State.Proposals.Proposals.Get(a.Decision)
		text, _ := view.TextOf(pr.Coop, decision) // the row of the proposal says why a text cannot be read
		p.Add(agreementRow{a.Decision, a.Title, text, pr.WhosByName(accepted[a.Decision])})
	}
	return nil
}

func (a agreementRow) Cells() []api.Cell {
	return []api.Cell{
		api.TitleColumn.With(a.Title), api.ColumnSpec{Name: "accepted_by", Title: "Accepted by"}.With(a.Accepted),
		api.TextColumn.With(a.Text), api.IDColumn.With(a.ID),
	}
}

type endorsementRow struct {
	Who       api.Who   `json:"who"`
	Endorsers []api.Who `json:"endorsers"`
}

func endorsementRows(pr *api.Presenter, p *api.RowPage) error {
	for guest, endorsers := range pr.State.People.Endorsements.All() {
		p.Add(endorsementRow{pr.Who(guest), pr.Whos(endorsers)})
	}
	return nil
}

func (e endorsementRow) Cells() []api.Cell {
	return []api.Cell{
		api.PersonColumn.With(e.Who), api.ColumnSpec{Name: "endorsers", Title: "Endorsed by"}.With(e.Endorsers),
	}
}

type suspensionRow struct {
	Who api.Who `json:"who"`
	Suspension
}

func suspensionRows(pr *api.Presenter, p *api.RowPage) error {
	for person := range pr.State.People.Suspensions.All() {
		p.Add(suspensionRow{pr.Who(person), *describeSuspension(pr, person)})
	}
	return nil
}

func (s suspensionRow) Cells() []api.Cell {
	return []api.Cell{api.PersonColumn.With(s.Who), api.UntilColumn.With(s.Until), api.DecisionColumn.With(s.Decision)}
}
