package marketapi

import (
	"cmp"
	"slices"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/ui/api"
)

type (
	// HistoryRequest requests the edit history of a listing or a draft.
	HistoryRequest struct {
		ID     string `json:"id"`               // an ID prefix of the listing, the draft, or the draft's proposal
		Newest bool   `json:"newest,omitempty"` // sort the latest first
		api.Page
	}
	// HistoryResponse is a page of edits.
	HistoryResponse struct {
		Edits []Revision `json:"edits"`
		Next  string     `json:"next,omitempty"`
	}

	// TextRequest requests a version of a listing or a draft, with the author of each part of its text.
	TextRequest struct {
		ID    string `json:"id"`              // an ID prefix of the listing, the draft, or the draft's proposal
		At    string `json:"at,omitempty"`    // the edit after which to show it; empty for the current version
		Since string `json:"since,omitempty"` // an earlier edit to compare it with
	}
	// TextResponse is a version of a listing or a draft.
	TextResponse struct {
		Text    string       `json:"text"`
		Version []record.ID  `json:"version"` // identifies this version, for a command that edits it
		Written []Written    `json:"written"`
		Fields  []api.Change `json:"fields,omitempty"`  // the other fields of a listing
		Changes []api.Change `json:"changes,omitempty"` // the differences from the version named by since
	}
	// Written is a part of a text, with the edit that inserted it.
	Written struct {
		Text string `json:"text"`
		api.Edit
	}

	// Revision is an edit with its changes.
	Revision struct {
		api.Edit
		Changes []api.Change `json:"changes"`
	}
)

func listEdits(pr *api.Presenter, q HistoryRequest) (HistoryResponse, error) {
	out := HistoryResponse{Edits: []Revision{}}
	id, err := pr.FindDocument(q.ID)
	if err != nil {
		return out, err
	}
	all := pr.Coop.Library().History(id)
	q.Limit = min(q.Limit, api.DefaultPageSize) // each revision needs a whole version of the text
	order := cmp.Compare[int]
	if q.Newest {
		order = func(a, b int) int { return cmp.Compare(b, a) }
	}
	page, err := api.NewPager(q.Page, order, func(typed string) (int, error) {
		last, err := pr.FindRecord(typed)
		ref, _ := pr.Coop.History().Find(last)
		at := slices.Index(all, ref)
		if err == nil && at < 0 {
			err = reason.New("version/no-edit", last)
		}
		return at, err
	})
	if err != nil {
		return out, err
	}
	for i := range all {
		page.Offer(i)
	}
	rows, more := page.Result()
	if len(rows) == 0 {
		return out, nil
	}
	for _, r := range pr.Coop.Library().Revisions(id, slices.Min(rows), len(rows)) {
		out.Edits = append(out.Edits, presentRevision(pr, r))
	}
	if q.Newest {
		slices.Reverse(out.Edits)
	}
	if more {
		out.Next = out.Edits[len(out.Edits)-1].ID.String()
	}
	return out, nil
}

// getText returns a document's text after an edit, or its current text.
func getText(pr *api.Presenter, q TextRequest) (out TextResponse, err error) {
	id, err := pr.FindDocument(q.ID)
	if err != nil {
		return out, err
	}
	is, at, err := contentAt(pr, id, q.At)
	if err != nil {
		return out, err
	}
	written, err := pr.Coop.Library().Written(id, at, "text")
	if err != nil {
		return out, err
	}
	out = TextResponse{Text: is.text, Version: at, Written: []Written{}}
	if at == nil {
		out.Version = pr.Coop.Library().Version(id)
	}
	for _, w := range written {
		out.Written = append(out.Written, Written{w.Text, pr.Edit(w.Edit)})
	}
	if _, ok := pr.State.Listings.Get(id); ok {
		out.Fields = api.DescribeChanges(is.value.Since(document.Value{}))
	}
	if q.Since == "" {
		return out, nil
	}
	was, _, err := contentAt(pr, id, q.Since)
	if err == nil {
		out.Changes = api.DescribeChanges(append(is.value.Since(was.value), document.Between(was.text, is.text)...))
	}
	return out, err
}

// documentContent is one version of a document.
type documentContent struct {
	value document.Value
	text  string // the text as it is displayed
}

// contentAt returns a document's content and version after an edit. For an empty edit it returns the current content
// and a nil version.
func contentAt(pr *api.Presenter, id record.ID, edit string) (is documentContent, at []record.ID, err error) {
	if edit != "" {
		named, err := pr.FindRecord(edit)
		if err != nil {
			return is, nil, err
		}
		at = []record.ID{named}
	}
	library := pr.Coop.Library()
	passages, err := library.Passages(id, at, "text")
	if err != nil {
		return is, nil, err
	}
	is.text = document.Flat(passages)
	if at == nil {
		is.value, _ = library.Value(id)
		return is, nil, nil
	}
	is.value, err = library.ValueAt(id, at)
	return is, at, err
}

func presentRevision(pr *api.Presenter, r document.Revision) Revision {
	return Revision{Edit: pr.Edit(r.Edit), Changes: api.DescribeChanges(r.Differences)}
}
