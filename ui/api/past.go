package api

import (
	"context"
	"io"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/format0"
	"coop/node/past"
)

type (
	// PastsA are the other co-ops whose history is on this computer.
	PastsA struct {
		Coops []past.Label `json:"coops"`
	}
	// PastA is the history of one, computed anew from its signed records: its listings, and what is in its minutes.
	PastA struct {
		Books     Audited    `json:"books"`
		People    []Member   `json:"people"`
		Proposals []Proposal `json:"proposals"`
		Listings  []Listing  `json:"listings"`
		Drafts    []Draft    `json:"drafts"` // texts that were never put to a vote
	}
)

// pastMost bounds a file of history, in MiB: it is checked in memory.
const pastMost = 256

func (s *Server) importPast(ctx context.Context, _ Nothing, from io.Reader) (l past.Label, err error) {
	file, err := io.ReadAll(io.LimitReader(from, pastMost<<20+1))
	switch {
	case err != nil:
		return l, reason.New("request/unreadable", err)
	case len(file) > pastMost<<20:
		return l, reason.New("past/large", pastMost)
	}
	p, err := s.pastIn(file)
	if err != nil {
		return l, err
	}
	switch own, _, err := s.node.Courier().Have(ctx); {
	case err != nil:
		return l, err
	case own == p.Books.Coop:
		return l, reason.New("past/own")
	}
	l = past.Label{ID: p.Books.Coop, Name: p.Books.Name, Records: p.Books.Records, Latest: p.Books.Latest}
	if err := s.node.Past.Keep(l, file); err != nil {
		return l, err
	}
	return l, p.Books.Failure() // what can be read is kept all the same
}

// pastIn checks a file of evidence, whatever that was written to show, and returns all that it says.
func (s *Server) pastIn(file []byte) (out PastA, err error) {
	if format0.IsEvidence(file) {
		_, v, err := examineFormat0(file, s.plain)
		if err != nil {
			return out, reason.New("past/unsound", err)
		}
		return v.past()
	}
	report, err := coop.Examine(file)
	switch {
	case reason.Is(err, "evidence/other-version"):
		return out, err
	case err != nil:
		return out, reason.New("past/unsound", err)
	}
	v := finalView(report.Coop, s.plain)
	people, _ := Whole(MembersQ{Gone: true}, v.members) // none of these looks for anything that could lack
	proposals, _ := Whole(ProposalsQ{}, v.proposals)
	listings, _ := Whole(ListingsQ{All: true}, v.listings)
	out = PastA{People: people.Members, Proposals: proposals.Proposals, Listings: listings.Listings}
	for i, p := range out.Proposals {
		out.Proposals[i], _ = v.proposalOf(IDQ{ID: p.ID.String()})
	}
	for i, l := range out.Listings {
		out.Listings[i].Comments, out.Listings[i].MoreComments = v.comments(l.ID)
	}
	out.Drafts = v.pastDrafts()
	out.Books, err = v.auditReport(report, aboutLedger)
	return out, err
}

// pastDrafts returns the texts that no proposal names, in full.
func (v *View) pastDrafts() []Draft {
	drafts, proposed := []Draft{}, map[record.ID]bool{}
	for _, p := range v.State.Proposals.Proposals.All() {
		proposed[p.Doc] = true
	}
	for id, t := range v.State.Texts.All() {
		if !proposed[id] {
			drafts = append(drafts, Draft{ID: id, Title: t.Title, Text: t.Text, Owner: v.who(t.Owner)})
		}
	}
	return drafts
}

func (s *Server) pasts(context.Context, Nothing) (PastsA, error) {
	return PastsA{s.node.Past.All()}, nil
}

func (s *Server) past(_ context.Context, q IDQ) (out PastA, err error) {
	l, err := s.node.Past.Find(q.ID)
	if err != nil {
		return out, err
	}
	file, err := s.node.Past.Evidence(l.ID)
	if err != nil {
		return out, err
	}
	return s.pastIn(file)
}

func (s *Server) removePast(_ context.Context, q IDQ) (past.Label, error) {
	l, err := s.node.Past.Find(q.ID)
	if err != nil {
		return l, err
	}
	return l, s.node.Past.Remove(l.ID)
}
