package api

import (
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/service/decide"
	"coop/node/view"
)

func pollSubject() subject {
	return subject{
		kinds:   []string{"proposal/", "vote/", "poll/", "proxy/", "text/", "secret/", "key/"},
		schemas: []string{proposal.TextSchemaName, proposal.AmendmentSchemaName, proposal.TemplateSchemaName},
		effects: []string{proposal.EffectFill, proposal.EffectMandate, proposal.EffectTrustees},
		events:  []eventSource{{6, writeProposalEvents}, {8, writeTermEvents}},
		tables: []subjectTable{
			{name: "proposals", title: "Proposals", like: Proposal{}, read: proposalRows, hasSection: true,
				successor: func(p Predecessor) (l leftItems) {
					for _, x := range p.Proposals.Proposals.All() {
						if !p.Carries.Proposal(x) && !view.PartOfFounding(p.State, x) {
							l.add(x.Status == proposal.StatusOpen)
						}
					}
					return l
				}},
			{name: "votes", title: "Votes", like: voteRow{}, read: voteRows, hasSection: true,
				successor: countedWithParent},
			{name: "polls", title: "Results of polls", like: pollRow{}, read: pollRows,
				successor: countedWithParent},
			{name: "amendments", title: "Amendments", like: Amendment{}, read: amendmentRows,
				successor: func(p Predecessor) (l leftItems) {
					for _, doc := range p.Documents.All() {
						if doc.Schema == proposal.AmendmentSchemaName {
							l.add(false)
						}
					}
					return l
				}},
			{name: "poll-templates", title: "Poll templates", like: PollTemplate{}, read: templateRows,
				successor: func(p Predecessor) (l leftItems) {
					for range p.DocumentsAbout(proposal.TemplateSchemaName, record.ID{}) {
						l.add(false)
					}
					return l
				}},
			{name: "drafts", title: "Drafts", like: Draft{}, read: draftRows, hasSection: true,
				successor: carriedOver},
			{name: "proxies", title: "Proxies", like: Proxy{}, read: proxyRows,
				successor: func(p Predecessor) (l leftItems) {
					for _, g := range p.Proposals.Grants.All() {
						if !p.Proposals.Lapsed(g) {
							l.add(true)
						}
					}
					return l
				}},
			{name: "roles", title: "Roles", like: Role{}, read: roleRows, successor: carriedOver},
		},
	}
}

// eachProposal calls add for one page of proposals, latest first.
func eachProposal(pr *Presenter, p *rowPage, add func(proposal.Proposal) error) error {
	const maxProposals = 100 // each may have a ballot from every member
	opened := func(x proposal.Proposal) int64 { return pr.sortableTime(x.Opened) }
	return eachInPage(p.limitSize(maxProposals), pr.State.Proposals.Proposals, opened,
		func(_ record.ID, x proposal.Proposal) error {
			if view.PartOfFounding(pr.State, x) {
				return nil
			}
			return add(x)
		})
}

func proposalRows(pr *Presenter, p *rowPage) error {
	return eachProposal(pr, p, func(x proposal.Proposal) error {
		whole, err := getProposal(pr, IDRequest{ID: x.ID.String()})
		p.add(whole)
		return err
	})
}

func (p Proposal) cells() []cell {
	var effects []string
	for _, e := range p.Effects {
		effects = append(effects, cellText(e.Does))
	}
	return []cell{
		titleColumn.with(p.Title), timeColumn.with(p.Opened), byColumn.with(p.Author), statusColumn.with(p.Status),
		forPrograms("type", p.Type), forPrograms("rule", p.Rule), forPrograms("yes", p.Yes), forPrograms("no", p.No),
		forPrograms("abstain", p.Abstain), forPrograms("effects", effects), textColumn.with(p.Text),
		idColumn.with(p.ID),
	}
}

func (p Proposal) attachments() (a Attachments) {
	if p.Text != "" {
		a.Documents = []record.ID{p.ID}
	}
	return a
}

type voteRow struct {
	Vote
	Proposal Decision `json:"proposal"`
}

func voteRows(pr *Presenter, p *rowPage) error {
	return eachProposal(pr, p, func(x proposal.Proposal) error {
		for _, vote := range pr.fullProposal(x).Votes {
			p.add(voteRow{vote, Decision{ID: x.ID, Title: x.Title}})
		}
		return nil
	})
}

func (r voteRow) cells() []cell {
	choice := r.Option
	if r.Ballot != nil {
		choice = r.Ballot.Text
	}
	return []cell{
		titleColumn.with(r.Proposal), personColumn.with(r.Member), forPrograms("choice", choice),
		forPrograms("reason", r.Reason), timeColumn.with(r.Time), forPrograms("late", r.Late),
		forPrograms("replaced", r.Replaced), forPrograms("proposal_id", r.Proposal.ID),
	}
}

// pollRow is the result of a poll that is not a vote of yes or no.
type pollRow struct {
	Proposal Decision `json:"proposal"`
	Type     string   `json:"type"`
	Status   string   `json:"status"`
	Result   Result   `json:"result"`
}

func pollRows(pr *Presenter, p *rowPage) error {
	return eachProposal(pr, p, func(x proposal.Proposal) error {
		if poll := pr.proposal(x); poll.Poll != nil && poll.Type != string(tally.TypeSimple) {
			p.add(pollRow{Decision{ID: x.ID, Title: x.Title}, poll.Type, poll.Status, poll.Result})
		}
		return nil
	})
}

func (r pollRow) cells() []cell {
	var totals []string
	for _, o := range r.Result.Options {
		if !r.Result.Sealed {
			totals = append(totals, o.Label+": "+cellText(o.Votes))
		}
	}
	return []cell{
		titleColumn.with(r.Proposal), forPrograms("type", r.Type), statusColumn.with(r.Status),
		column{name: "totals", title: "Votes"}.with(totals), forPrograms("result", r.Result.Sentence),
		forPrograms("proposal_id", r.Proposal.ID),
	}
}

func amendmentRows(pr *Presenter, p *rowPage) error {
	return eachProposal(pr, p, func(x proposal.Proposal) error {
		for doc := range pr.State.DocumentsAbout(proposal.AmendmentSchemaName, x.ID) {
			if a, _, err := decide.FindAmendment(pr.View, doc.ID.String()); err == nil { // it fails for a hidden one
				p.add(describeAmendment(pr, x, a, false))
			}
		}
		return nil
	})
}

func (a Amendment) cells() []cell {
	return []cell{
		titleColumn.with(a.Proposal), byColumn.with(a.Author), timeColumn.with(a.Time), statusColumn.with(a.Status),
		column{name: "reason", title: "Reason"}.with(a.Reason), textColumn.with(a.Text),
		forPrograms("proposal_id", a.Proposal.ID),
	}
}

func draftRows(pr *Presenter, p *rowPage) error {
	out, err := listDrafts(pr, DraftsRequest{Page: p.Page})
	for i := 0; i < len(out.Drafts) && err == nil; i++ {
		out.Drafts[i], err = getDraft(pr, IDRequest{ID: out.Drafts[i].ID.String()})
	}
	return addPage(p, out.Drafts, out.Next, err)
}

func (d Draft) cells() []cell {
	return []cell{titleColumn.with(d.Title), byColumn.with(d.Owner), textColumn.with(d.Text), idColumn.with(d.ID)}
}

func (d Draft) attachments() Attachments { return Attachments{Documents: []record.ID{d.ID}} }

func templateRows(pr *Presenter, p *rowPage) error {
	out, err := listPollTemplates(pr, Nothing{})
	return addPage(p, out.Templates, "", err)
}

func (t PollTemplate) cells() []cell {
	return []cell{
		nameColumn.with(t.Name), titleColumn.with(t.Title), byColumn.with(t.Author),
		forPrograms("type", t.Type), textColumn.with(t.Text), forPrograms("options", t.Options),
		forPrograms("seats", t.Seats), forPrograms("top", t.Top), forPrograms("days", t.Days), idColumn.with(t.ID),
	}
}

func proxyRows(pr *Presenter, p *rowPage) error {
	out, err := listProxies(pr, Nothing{})
	return addPage(p, out.Proxies, "", err)
}

func (p Proxy) cells() []cell {
	return []cell{
		personColumn.with(p.Grantor), column{name: "holder", title: "Represented by"}.with(p.Holder),
		decisionColumn.with(p.Proposal), forPrograms("meeting_id", p.Meeting),
	}
}

func roleRows(pr *Presenter, p *rowPage) error {
	out, err := listElectedRoles(pr, Nothing{})
	return addPage(p, out.Roles, "", err)
}

func (r Role) cells() []cell {
	return []cell{
		column{name: "role", title: "Role", kind: ColumnKeyword}.with(r.Name),
		column{name: "holders", title: "People"}.with(r.Holders), decisionColumn.with(r.Election),
		untilColumn.with(r.Until),
	}
}
