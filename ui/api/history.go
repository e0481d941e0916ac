package api

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
)

type (
	// HistoryRequest requests the edit history of a listing or a draft.
	HistoryRequest struct {
		ID     string `json:"id"`               // an ID prefix of the listing, the draft, or the draft's proposal
		Newest bool   `json:"newest,omitempty"` // sort the latest first
		Page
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
		Text    string      `json:"text"`
		Version []record.ID `json:"version"` // identifies this version, for a command that edits it
		Written []Written   `json:"written"`
		Fields  []Change    `json:"fields,omitempty"`  // the other fields of a listing
		Changes []Change    `json:"changes,omitempty"` // the differences from the version named by since
	}
	// Written is a part of a text, with the edit that inserted it.
	Written struct {
		Text string `json:"text"`
		Edit
	}

	// Revision is an edit with its changes.
	Revision struct {
		Edit
		Changes []Change `json:"changes"`
	}

	// Edit says who edited a document, and when.
	Edit struct {
		ID     record.ID  `json:"id"` // the record of the edit
		Author *Who       `json:"author,omitempty"`
		Device string     `json:"device"`
		Time   *time.Time `json:"time,omitempty"` // by the author's clock
	}

	// Change is a field, a list item or a passage before and after an edit.
	Change struct {
		Field  string `json:"field"`
		Was    string `json:"was,omitempty"`    // the old value; empty if there was none
		Is     string `json:"is,omitempty"`     // the new value; empty if it was removed
		Before string `json:"before,omitempty"` // in a text, the context before it, shortened with an ellipsis
		After  string `json:"after,omitempty"`  // in a text, the context after it
	}
)

func listEdits(pr *Presenter, q HistoryRequest) (HistoryResponse, error) {
	out := HistoryResponse{Edits: []Revision{}}
	id, err := pr.findDocument(q.ID)
	if err != nil {
		return out, err
	}
	all := pr.Coop.Library().History(id)
	q.Limit = min(q.Limit, defaultPageSize) // each revision needs a whole version of the text
	order := cmp.Compare[int]
	if q.Newest {
		order = func(a, b int) int { return cmp.Compare(b, a) }
	}
	page, err := newPager(q.Page, order, func(typed string) (int, error) {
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
		page.offer(i)
	}
	rows, more := page.result()
	if len(rows) == 0 {
		return out, nil
	}
	for _, r := range pr.Coop.Library().Revisions(id, slices.Min(rows), len(rows)) {
		out.Edits = append(out.Edits, pr.revision(r))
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
func getText(pr *Presenter, q TextRequest) (out TextResponse, err error) {
	id, err := pr.findDocument(q.ID)
	if err != nil {
		return out, err
	}
	is, at, err := pr.contentAt(id, q.At)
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
		out.Written = append(out.Written, Written{w.Text, pr.edit(w.Edit)})
	}
	if _, ok := pr.State.Listings.Get(id); ok {
		out.Fields = describeChanges(is.value.Since(document.Value{}))
	}
	if q.Since == "" {
		return out, nil
	}
	was, _, err := pr.contentAt(id, q.Since)
	if err == nil {
		out.Changes = describeChanges(append(is.value.Since(was.value), document.Between(was.text, is.text)...))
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
func (pr *Presenter) contentAt(id record.ID, edit string) (is documentContent, at []record.ID, err error) {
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

func (pr *Presenter) revision(r document.Revision) Revision {
	return Revision{Edit: pr.edit(r.Edit), Changes: describeChanges(r.Differences)}
}

// describeChanges converts differences for a response.
func describeChanges(all []document.Difference) []Change {
	out := make([]Change, len(all))
	for i, d := range all {
		out[i] = Change{d.Field, formatFieldValue(d.Field, d.Was), formatFieldValue(d.Field, d.Is), d.Before, d.After}
	}
	return out
}

func (pr *Presenter) edit(ref history.Ref) Edit {
	at := pr.Coop.History().At(ref)
	out := Edit{ID: at.ID, Time: timeOf(at.Time)}
	out.Author, out.Device = pr.ownerOf(at.Device)
	return out
}

// formatFieldValue formats a document field for a response. An expiry time becomes RFC 3339 like all other times.
func formatFieldValue(field, value string) string {
	ms, err := strconv.ParseInt(value, 10, 64)
	if field != "expires" || err != nil || ms < 0 || ms > record.MaxTime {
		return value
	}
	if ms == 0 {
		return "never"
	}
	return time.UnixMilli(ms).UTC().Format(time.RFC3339)
}
