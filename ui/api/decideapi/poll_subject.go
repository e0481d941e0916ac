package decideapi

import (
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api"
)

// PollSubject returns the [api.Subject] for proposals, polls, drafts, proxies and elected roles.
func PollSubject() api.Subject {
	return api.Subject{
		Kinds:   []string{"proposal/", "vote/", "poll/", "proxy/", "text/", "secret/", "key/"},
		Schemas: []string{proposal.TextSchemaName, proposal.AmendmentSchemaName, proposal.TemplateSchemaName},
		Effects: []string{proposal.EffectFill, proposal.EffectMandate, proposal.EffectTrustees},
		Events:  []api.EventSource{{Place: 6, Write: writeProposalEvents}, {Place: 8, Write: writeTermEvents}},
		Tables: []api.SubjectTable{
			{Name: "proposals", Title: "Proposals", Like: Proposal{}, Read: proposalRows, HasSection: true,
				Successor: func(p api.Predecessor) (l api.LeftItems) {
					for _, x := range p.Proposals.Proposals.All() {
						if !p.Carries.Proposal(x) && !view.PartOfFounding(p.State, x) {
							l.Add(x.Status == proposal.StatusOpen)
						}
					}
					return l
				}},
			{Name: "votes", Title: "Votes", Like: voteRow{}, Read: voteRows, HasSection: true,
				Successor: api.CountedWithParent},
			{Name: "polls", Title: "Results of polls", Like: pollRow{}, Read: pollRows,
				Successor: api.CountedWithParent},
			{Name: "amendments", Title: "Amendments", Like: Amendment{}, Read: amendmentRows,
				Successor: func(p api.Predecessor) (l api.LeftItems) {
					for _, doc := range p.Documents.All() {
						if doc.Schema == proposal.AmendmentSchemaName {
							l.Add(false)
						}
					}
					return l
				}},
			{Name: "poll-templates", Title: "Poll templates", Like: PollTemplate{}, Read: templateRows,
				Successor: func(p api.Predecessor) (l api.LeftItems) {
					for range p.DocumentsAbout(proposal.TemplateSchemaName, record.ID{}) {
						l.Add(false)
					}
					return l
				}},
			{Name: "drafts", Title: "Drafts", Like: Draft{}, Read: draftRows, HasSection: true,
				Successor: api.CarriedOver},
			{Name: "proxies", Title: "Proxies", Like: Proxy{}, Read: proxyRows,
				Successor: func(p api.Predecessor) (l api.LeftItems) {
					for _, g := range p.Proposals.Grants.All() {
						if !p.Proposals.Lapsed(g) {
							l.Add(true)
						}
					}
					return l
				}},
			{Name: "roles", Title: "Roles", Like: Role{}, Read: roleRows, Successor: api.CarriedOver},
		},
	}
}

// eachProposal calls add for one page of proposals, latest first.
func eachProposal(pr *api.Presenter, p *api.RowPage, add func(proposal.Proposal) error) error {
	const maxProposals = 100 // each may have a ballot from every member
	opened := func(x proposal.Proposal) int64 { return pr.SortableTime(x.Opened) }
	return api.EachInPage(p.LimitSize(maxProposals), pr.State.Proposals.Proposals, opened,
		func(_ record.ID, x proposal.Proposal) error {
			if view.PartOfFounding(pr.State, x) {
				return nil
			}
			return add(x)
		})
}

func proposalRows(pr *api.Presenter, p *api.RowPage) error {
	return eachProposal(pr, p, func(x proposal.Proposal) error {
		whole, err := GetProposal(pr, api.IDRequest{ID: x.ID.String()})
		p.Add(whole)
		return err
	})
}

func (p Proposal) Cells() []api.Cell {
	var effects []string
	for _, e := range p.Effects {
		effects = append(effects, api.CellText(e.Does))
	}
	return []api.Cell{
		api.TitleColumn.With(p.Title), api.TimeColumn.With(p.Opened), api.ByColumn.With(p.Author),
		api.StatusColumn.With(p.Status),
		api.ForPrograms("type", p.Type), api.ForPrograms("rule", p.Rule), api.ForPrograms("yes", p.Yes),
		api.ForPrograms("no", p.No),
		api.ForPrograms("abstain", p.Abstain), api.ForPrograms("effects", effects), api.TextColumn.With(p.Text),
		api.IDColumn.With(p.ID),
	}
}

func (p Proposal) RowFiles() (a api.Attachments) {
	if p.Text != "" {
		a.Documents = []record.ID{p.ID}
	}
	return a
}

type voteRow struct {
	Vote
	Proposal api.Decision `json:"proposal"`
}

func voteRows(pr *api.Presenter, p *api.RowPage) error {
	return eachProposal(pr, p, func(x proposal.Proposal) error {
		for _, vote := range FullProposal(pr, x).Votes {
			p.Add(voteRow{vote, api.Decision{ID: x.ID, Title: x.Title}})
		}
		return nil
	})
}

func (r voteRow) Cells() []api.Cell {
	choice := r.Option
	if r.Ballot != nil {
		choice = r.Ballot.Text
	}
	return []api.Cell{
		api.TitleColumn.With(r.Proposal), api.PersonColumn.With(r.Member), api.ForPrograms("choice", choice),
		api.ForPrograms("reason", r.Reason), api.TimeColumn.With(r.Time), api.ForPrograms("late", r.Late),
		api.ForPrograms("replaced", r.Replaced), api.ForPrograms("proposal_id", r.Proposal.ID),
	}
}

// pollRow is the result of a poll that is not a vote of yes or no.
type pollRow struct {
	Proposal api.Decision `json:"proposal"`
	Type     string       `json:"type"`
	Status   string       `json:"status"`
	Result   Result       `json:"result"`
}

func pollRows(pr *api.Presenter, p *api.RowPage) error {
	return eachProposal(pr, p, func(x proposal.Proposal) error {
		if poll := PresentProposal(pr, x); poll.Poll != nil && poll.Type != string(tally.TypeSimple) {
			p.Add(pollRow{api.Decision{ID: x.ID, Title: x.Title}, poll.Type, poll.Status, poll.Result})
		}
		return nil
	})
}

func (r pollRow) Cells() []api.Cell {
	var totals []string
	for _, o := range r.Result.Options {
		if !r.Result.Sealed {
			totals = append(totals, o.Label+": "+api.CellText(o.Votes))
		}
	}
	return []api.Cell{
		api.TitleColumn.With(r.Proposal), api.ForPrograms("type", r.Type), api.StatusColumn.With(r.Status),
		api.ColumnSpec{Name: "totals", Title: "Votes"}.With(totals), api.ForPrograms("result", r.Result.Sentence),
		api.ForPrograms("proposal_id", r.Proposal.ID),
	}
}

func amendmentRows(pr *api.Presenter, p *api.RowPage) error {
	return eachProposal(pr, p, func(x proposal.Proposal) error {
		for doc := range pr.State.DocumentsAbout(proposal.AmendmentSchemaName, x.ID) {
			if a, _, err := decide.FindAmendment(pr.View, doc.ID.String()); err == nil { // it fails for a hidden one
				p.Add(describeAmendment(pr, x, a, false))
			}
		}
		return nil
	})
}

func (a Amendment) Cells() []api.Cell {
	return []api.Cell{
		api.TitleColumn.With(a.Proposal), api.ByColumn.With(a.Author), api.TimeColumn.With(a.Time),
		api.StatusColumn.With(a.Status),
		api.ColumnSpec{Name: "reason", Title: "Reason"}.With(a.Reason), api.TextColumn.With(a.Text),
		api.ForPrograms("proposal_id", a.Proposal.ID),
	}
}

func draftRows(pr *api.Presenter, p *api.RowPage) error {
	out, err := listDrafts(pr, DraftsRequest{Page: p.Page})
	for i := 0; i < len(out.Drafts) && err == nil; i++ {
		out.Drafts[i], err = getDraft(pr, api.IDRequest{ID: out.Drafts[i].ID.String()})
	}
	return api.AddPage(p, out.Drafts, out.Next, err)
}

func (d Draft) Cells() []api.Cell {
	return []api.Cell{
		api.TitleColumn.With(d.Title), api.ByColumn.With(d.Owner), api.TextColumn.With(d.Text), api.IDColumn.With(d.ID),
	}
}

func (d Draft) RowFiles() api.Attachments { return api.Attachments{Documents: []record.ID{d.ID}} }

func templateRows(pr *api.Presenter, p *api.RowPage) error {
	out, err := listPollTemplates(pr, api.Nothing{})
	return api.AddPage(p, out.Templates, "", err)
}

func (t PollTemplate) Cells() []api.Cell {
	return []api.Cell{
		api.NameColumn.With(t.Name), api.TitleColumn.With(t.Title), api.ByColumn.With(t.Author),
		api.ForPrograms("type", t.Type), api.TextColumn.With(t.Text), api.ForPrograms("options", t.Options),
		api.ForPrograms("seats", t.Seats), api.ForPrograms("top", t.Top), api.ForPrograms("days", t.Days),
		api.IDColumn.With(t.ID),
	}
}

func proxyRows(pr *api.Presenter, p *api.RowPage) error {
	out, err := listProxies(pr, api.Nothing{})
	return api.AddPage(p, out.Proxies, "", err)
}

func (p Proxy) Cells() []api.Cell {
	return []api.Cell{
		api.PersonColumn.With(p.Grantor), api.ColumnSpec{Name: "holder", Title: "Represented by"}.With(p.Holder),
		api.DecisionColumn.With(p.Proposal), api.ForPrograms("meeting_id", p.Meeting),
	}
}

func roleRows(pr *api.Presenter, p *api.RowPage) error {
	out, err := listElectedRoles(pr, api.Nothing{})
	return api.AddPage(p, out.Roles, "", err)
}

func (r Role) Cells() []api.Cell {
	return []api.Cell{
		api.ColumnSpec{Name: "role", Title: "Role", Kind: api.ColumnKeyword}.With(r.Name),
		api.ColumnSpec{Name: "holders", Title: "People"}.With(r.Holders), api.DecisionColumn.With(r.Election),
		api.UntilColumn.With(r.Until),
	}
}
