package api

import (
	"context"
	"io"

	"coop/crdt/coop"
	"coop/crdt/reason"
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
	return l, s.node.Past.Keep(l, file)
}

// pastIn checks a file of evidence, whatever that was written to show, and returns all that it says.
func (s *Server) pastIn(file []byte) (out PastA, err error) {
	_, c, err := coop.Audit(file)
	if err != nil {
		return out, reason.New("past/unsound", err)
	}
	v := finalView(c, s.plain)
	people, _ := Whole(MembersQ{Gone: true}, v.members) // none of these looks for anything that could lack
	proposals, _ := Whole(ProposalsQ{}, v.proposals)
	listings, _ := Whole(ListingsQ{All: true}, v.listings)
	out = PastA{People: people.Members, Proposals: proposals.Proposals, Listings: listings.Listings}
	for i, p := range out.Proposals {
		out.Proposals[i], _ = v.proposalOf(IDQ{ID: p.ID.String()})
	}
	out.Books, err = v.audit(aboutLedger)
	return out, err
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
