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
	"coop/node/desk"
)

type (
	// HistoryQ asks how a listing, or a text by its own id or its proposal's, came to say what it says.
	HistoryQ struct {
		ID     string `json:"id"`
		Newest bool   `json:"newest,omitempty"` // the latest first
		Page
	}
	// HistoryA is an answer.
	HistoryA struct {
		Edits []Revision `json:"edits"`
		Next  string     `json:"next,omitempty"`
	}

	// TextQ asks what a text says, and who wrote which words of it.
	TextQ struct {
		ID    string `json:"id"`              // as HistoryQ has it
		At    string `json:"at,omitempty"`    // an edit: as it left the text, or the listing; "": now
		Since string `json:"since,omitempty"` // an edit: what is different from how it left that
	}
	// TextA is an answer.
	TextA struct {
		Text    string      `json:"text"`
		Version []record.ID `json:"version"` // which that is: for a wish that goes on from it
		Written []Written   `json:"written"`
		Fields  []Change    `json:"fields,omitempty"`  // of a listing: what else it says
		Changes []Change    `json:"changes,omitempty"` // since then
	}
	// Written is a part of a text that one edit put in.
	Written struct {
		Text string `json:"text"`
		Edit
	}

	// Revision is one edit, and what it changed.
	Revision struct {
		Edit
		Changes []Change `json:"changes"`
	}

	// Edit says who wrote something into a document, and when.
	Edit struct {
		ID     record.ID  `json:"id"` // of the record
		Author *Who       `json:"author,omitempty"`
		Device string     `json:"device"`
		Time   *time.Time `json:"time,omitempty"` // by their clock
	}

	// Change is one place of a document before and after an edit: a field, an item of a list, or
	// a part of a text.
	Change struct {
		Field  string `json:"field"`
		Was    string `json:"was,omitempty"`    // "": nothing
		Is     string `json:"is,omitempty"`     // "": nothing
		Before string `json:"before,omitempty"` // of a text: what stands beside it, with … where there is more
		After  string `json:"after,omitempty"`
	}
)

func (v *View) history(q HistoryQ) (HistoryA, error) {
	out := HistoryA{Edits: []Revision{}}
	id, err := desk.FindDocument(v.State, q.ID)
	if err != nil {
		return out, err
	}
	all := v.Coop.Library().History(id)
	q.Limit = min(q.Limit, defaultPageSize) // what the author of each saw is a whole text
	order := cmp.Compare[int]
	if q.Newest {
		order = func(a, b int) int { return cmp.Compare(b, a) }
	}
	page, err := pageOf(q.Page, order, func(typed string) (int, error) {
		last, err := v.FindRecord(typed)
		ref, _ := v.Coop.History().Find(last)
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
	rows, more := page.done()
	if len(rows) == 0 {
		return out, nil
	}
	for _, r := range v.Coop.Library().Revisions(id, slices.Min(rows), len(rows)) {
		out.Edits = append(out.Edits, v.revision(r))
	}
	if q.Newest {
		slices.Reverse(out.Edits)
	}
	if more {
		out.Next = out.Edits[len(out.Edits)-1].ID.String()
	}
	return out, nil
}

// text says what a text said when an edit was made, or says now.
func (v *View) text(q TextQ) (out TextA, err error) {
	id, err := desk.FindDocument(v.State, q.ID)
	if err != nil {
		return out, err
	}
	is, at, err := v.contentAt(id, q.At)
	if err != nil {
		return out, err
	}
	written, err := v.Coop.Library().Written(id, at, "text")
	if err != nil {
		return out, err
	}
	out = TextA{Text: is.text, Version: at, Written: []Written{}}
	if at == nil {
		out.Version = v.Coop.Library().Version(id)
	}
	for _, w := range written {
		out.Written = append(out.Written, Written{w.Text, v.edit(w.Edit)})
	}
	if _, ok := v.State.Listings.Get(id); ok {
		out.Fields = changes(is.value.Since(document.Value{}))
	}
	if q.Since == "" {
		return out, nil
	}
	was, _, err := v.contentAt(id, q.Since)
	if err == nil {
		out.Changes = changes(append(is.value.Since(was.value), document.Between(was.text, is.text)...))
	}
	return out, err
}

// said is what a document says in a version.
type documentContent struct {
	value document.Value
	text  string // as people read it
}

// saidAt returns what a document said as an edit left it, and that version; of none: what it says now.
func (v *View) contentAt(id record.ID, edit string) (is documentContent, at []record.ID, err error) {
	if edit != "" {
		named, err := v.FindRecord(edit)
		if err != nil {
			return is, nil, err
		}
		at = []record.ID{named}
	}
	library := v.Coop.Library()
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

func (v *View) revision(r document.Revision) Revision {
	return Revision{Edit: v.edit(r.Edit), Changes: changes(r.Differences)}
}

// changes are differences as answers have them.
func changes(all []document.Difference) []Change {
	out := make([]Change, len(all))
	for i, d := range all {
		out[i] = Change{d.Field, formatFieldValue(d.Field, d.Was), formatFieldValue(d.Field, d.Is), d.Before, d.After}
	}
	return out
}

func (v *View) edit(ref history.Ref) Edit {
	at := v.Coop.History().At(ref)
	out := Edit{ID: at.ID, Time: timeOf(at.Time)}
	out.Author, out.Device = v.ownerOf(at.Device)
	return out
}

// written is what stands in a field of a document, as an answer has it: a time as all times are.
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
