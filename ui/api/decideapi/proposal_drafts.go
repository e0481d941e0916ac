package decideapi

import (
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api"
)

// Draft is a text that all members can edit. Only its id, title and owner appear in lists.
type Draft struct {
	ID      record.ID   `json:"id"`
	Title   string      `json:"title"`
	Text    string      `json:"text,omitempty"` // the current text
	Owner   api.Who     `json:"owner"`
	Version []record.ID `json:"version,omitempty"` // the records that identify the current version
	// passages with conflicting edits. The text contains both wordings until someone edits the
	// passage
	Apart []api.Apart `json:"apart,omitempty"`
	// the latest proposal that uses it and was not withdrawn
	Proposal *api.Decision `json:"proposal,omitempty"`
}

// DraftsRequest requests a page of drafts that have not been proposed.
type DraftsRequest struct {
	api.Page
	Search string `json:"search,omitempty"` // words that must all occur in the title or text
	Listed bool   `json:"listed,omitempty"` // whether to leave out those that their owners have removed from the list
}

// DraftsResponse is a page of drafts.
type DraftsResponse struct {
	Drafts []Draft `json:"drafts"`
	Next   string  `json:"next,omitempty"`
}

// listDrafts returns a page of the texts that have not been proposed.
func listDrafts(pr *api.Presenter, q DraftsRequest) (out DraftsResponse, err error) {
	byID := func(a, b proposal.Text) int { return a.ID.Compare(b.ID) }
	page, err := api.NewPager(q.Page, byID, api.FindIn(pr, view.FindText))
	if err != nil {
		return out, err
	}
	proposed := decide.ProposalsByText(pr.View)
	for _, t := range searchTexts(pr, q.Search) {
		_, gone := proposed[t.ID]
		gone = gone || (q.Listed && decide.IsRetired(t.Title))
		if !gone && !pr.State.Meetings.Drafts.Has(t.ID) && pr.SeesText(t.ID) {
			page.Offer(t)
		}
	}
	row := func(t proposal.Text) Draft { return Draft{ID: t.ID, Title: t.Title, Owner: pr.Who(t.Owner)} }
	out.Drafts, out.Next = api.ConvertPage(page, row, func(row Draft) record.ID { return row.ID })
	return out, nil
}

// getDraft returns the current version of a draft, given its id or that of its proposal.
func getDraft(pr *api.Presenter, q api.IDRequest) (Draft, error) {
	t, err := view.FindText(pr.State, q.ID)
	if err != nil {
		return Draft{}, err
	}
	out := Draft{ID: t.ID, Title: t.Title, Owner: pr.Who(t.Owner), Version: pr.Coop.Library().Version(t.ID)}
	out.Text, out.Apart = pr.ReadText(t.ID)
	if p, is := decide.ProposalsByText(pr.View)[t.ID]; is {
		out.Proposal = pr.Decision(p.ID)
	}
	return out, nil
}
