package allapi

import (
	"bytes"
	"context"
	"io"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/archive"
	"coop/node/files"
	"coop/node/store/format0"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/api/marketapi"
	"coop/ui/api/peopleapi"
)

// The endpoints for imported histories.
var (
	ImportPastRoute = api.DeclareUpload(importPast, api.Upload[api.Nothing, archive.Label]{
		Path: "import-past",
		Does: "verify another co-op's evidence and keep it as imported history",
	})
	PastsRoute = api.DeclareCall(listPasts, api.Route[api.Nothing, PastsResponse]{
		Path: "pasts",
		Does: "list the imported histories",
	})
	PastRoute = api.DeclareCall(getPast, api.Route[api.IDRequest, PastResponse]{
		Path: "past",
		Does: "get and verify one imported history, by name or ID",
	})
	RemovePastRoute = api.DeclareCall(removePast, api.Route[api.IDRequest, archive.Label]{
		Path: "remove-past", Acts: true, Guarded: true,
		Does: "delete an imported history",
	})
)

type (
	// PastsResponse lists the other co-ops whose history was imported on this computer.
	PastsResponse struct {
		Coops []archive.Label `json:"coops"`
	}
	// PastResponse is one imported history, recomputed from its signed records: its listings and its committed state.
	PastResponse struct {
		Books     Audited              `json:"books"`
		People    []peopleapi.Member   `json:"people"`
		Proposals []decideapi.Proposal `json:"proposals"`
		Listings  []marketapi.Listing  `json:"listings"`
		Drafts    []decideapi.Draft    `json:"drafts"` // texts that were never put to a vote
		Tables    []api.PastTable      `json:"tables"` // everything else, such as orders and meetings
	}
)

// maxPastMiB limits the size of an imported history file, because it is verified in memory.
const maxPastMiB = 256

// CheckPastSize returns an error if a file of size bytes is too large for [ImportPastRoute].
func CheckPastSize(size int64) error {
	if size > maxPastMiB<<20 {
		return reason.New("past/large", maxPastMiB)
	}
	return nil
}

// readPastFile reads an audit file. Of any other file it keeps only the start, which is enough to refuse it.
func readPastFile(from io.Reader) ([]byte, error) {
	head, err := io.ReadAll(io.LimitReader(from, 4096))
	if err != nil {
		return nil, reason.New("request/unreadable", err)
	}
	if _, err := Examine(head); reason.Is(err, "evidence/none") {
		rest, _ := io.CopyN(io.Discard, from, maxPastMiB<<20) // the file is refused either way
		return head, CheckPastSize(int64(len(head)) + rest)
	}
	file, err := files.ReadAll(io.MultiReader(bytes.NewReader(head), from), maxPastMiB<<20)
	switch {
	case reason.Is(err, files.TooLarge):
		return nil, CheckPastSize(maxPastMiB<<20 + 1)
	case err != nil:
		return nil, reason.New("request/unreadable", err)
	}
	return file, nil
}

func importPast(ctx context.Context, s *api.Server, _ api.Nothing, from io.Reader) (l archive.Label, err error) {
	file, err := readPastFile(from)
	if err != nil {
		return l, err
	}
	p, err := readImportedHistory(s, file)
	if err != nil {
		return l, err
	}
	switch own, _, err := s.Node.FileSyncer().Have(ctx); {
	case err != nil:
		return l, err
	case own == p.Books.Coop:
		return l, reason.New("past/own")
	}
	l = archive.Label{ID: p.Books.Coop, Name: p.Books.Name, Records: p.Books.Records, Latest: p.Books.Latest}
	if err := s.Node.Archive.Keep(l, file); err != nil {
		return l, err
	}
	return l, p.Books.Failure() // the readable part is kept even if the check failed
}

// readImportedHistory verifies an export, whatever its subject, and returns its full contents.
func readImportedHistory(s *api.Server, file []byte) (out PastResponse, err error) {
	if format0.IsEvidence(file) {
		_, v, err := examineFormat0(file, s.PlainSpeaker)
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
	pr := decideapi.CommittedPresenter(report.Coop, s.PlainSpeaker)
	people, _ := api.Whole(peopleapi.MembersRequest{Gone: true},
		func(q peopleapi.MembersRequest) (peopleapi.MembersResponse, error) {
			return peopleapi.ListMembers(pr, q)
		}) // these queries name nothing, so they cannot fail
	proposals, _ := api.Whole(decideapi.ProposalsRequest{},
		func(q decideapi.ProposalsRequest) (decideapi.ProposalsResponse, error) {
			return decideapi.ListProposals(pr, q)
		})
	listings, _ := api.Whole(marketapi.ListingsRequest{All: true},
		func(q marketapi.ListingsRequest) (marketapi.ListingsResponse, error) {
			return marketapi.ListListings(pr, q)
		})
	out = PastResponse{People: people.Members, Proposals: proposals.Proposals, Listings: listings.Listings}
	for i, p := range out.Proposals {
		out.Proposals[i], _ = decideapi.GetProposal(pr, api.IDRequest{ID: p.ID.String()})
	}
	for i, l := range out.Listings {
		out.Listings[i].Comments, out.Listings[i].MoreComments = pr.Comments(l.ID)
	}
	out.Drafts = pastDrafts(pr)
	if out.Books, err = auditReport(pr, report, decideapi.AboutLedger); err != nil {
		return out, err
	}
	pr.Now = out.Books.Latest // whether a shift or a meeting had begun depends on it
	pr.Cache = new(view.Cache)
	out.Tables, err = pastTables(pr)
	return out, err
}

// pastDrafts returns the texts that no proposal names, in full.
func pastDrafts(pr *api.Presenter) []decideapi.Draft {
	drafts, proposed := []decideapi.Draft{}, map[record.ID]bool{}
	for _, p := range pr.State.Proposals.Proposals.All() {
		proposed[p.Doc] = true
	}
	for id, t := range pr.State.Texts.All() {
		if !proposed[id] {
			drafts = append(drafts, decideapi.Draft{ID: id, Title: t.Title, Text: t.Text, Owner: pr.Who(t.Owner)})
		}
	}
	return drafts
}

func listPasts(_ context.Context, s *api.Server, _ api.Nothing) (PastsResponse, error) {
	return PastsResponse{s.Node.Archive.All()}, nil
}

func getPast(_ context.Context, s *api.Server, q api.IDRequest) (out PastResponse, err error) {
	l, err := s.Node.Archive.Find(q.ID)
	if err != nil {
		return out, err
	}
	file, err := s.Node.Archive.Evidence(l.ID)
	if err != nil {
		return out, err
	}
	return readImportedHistory(s, file)
}

func removePast(_ context.Context, s *api.Server, q api.IDRequest) (archive.Label, error) {
	l, err := s.Node.Archive.Find(q.ID)
	if err != nil {
		return l, err
	}
	return l, s.Node.Archive.Remove(l.ID)
}
