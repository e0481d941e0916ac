package web

import (
	"strings"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/wish"
	"coop/ui/api"
)

// draftPage shows and edits a draft.
type draftPage struct {
	api.Draft
	Typed, Base string     // the text in the editor, and the version that it edits
	Meanwhile   []excerpt  // concurrent edits that were merged on saving
	Versions    []revision // the latest edits, newest first
	Comments    []api.Comment
	Meeting     *api.Meeting // the meeting whose minutes it is, if any
}

// maxRecentEdits is the number of edits on a draft's own page.
const maxRecentEdits = 5

func draft(v *api.View, r *visit) (shown, error) {
	id := r.PathValue("id")
	now, err := api.DraftR.Answer(v, api.IDQ{ID: id})
	if err != nil {
		return shown{}, err
	}
	d := draftPage{Draft: now, Typed: now.Text, Base: ids(now.Version)}
	switch typed := r.typed("text"); {
	case !r.PostForm.Has("text"): // no form was submitted, or it was unreadable
	case r.err != nil: // saving failed, so keep what was typed
		d.Typed, d.Base = typed, r.PostFormValue("base")
	default:
		d.Meanwhile = compareTexts(typed, now.Text)
	}
	d.Comments = v.Discussion(now.ID)
	if id, ok := v.State.Meetings.Drafts.Get(now.ID); ok {
		m, _ := api.MeetingR.Answer(v, api.IDQ{ID: id.String()}) // it exists
		d.Meeting = &m
	}
	edits, err := api.HistoryR.Answer(v, api.HistoryQ{ID: id, Newest: true, Page: api.Page{Limit: maxRecentEdits}})
	d.Versions = revisions(v, versioned{ID: now.ID, Page: "/drafts/" + now.ID.String()}, edits.Edits, "")
	return shown{file: "draft", title: "{0}", of: now.Title, data: d, live: "head apart now history comments"}, err
}

func newDraft(*api.View, *visit) (shown, error) {
	return shown{file: "draft-new", title: "New draft"}, nil
}

func addDraft(v *visit) (string, error) {
	made, err := v.do(wish.DraftProposal{Title: v.typed("title"), Text: v.typed("text")})
	return "/drafts/" + made.ID.String(), err
}

// saveDraft merges the submitted text with any concurrent edits, and shows those if there are some.
func saveDraft(v *visit) (string, error) {
	id, typed := v.PathValue("id"), v.typed("text")
	base, err := baseOf(v)
	if err != nil {
		return "", err
	}
	_, err = v.do(wish.EditText{Draft: id, Text: typed, Base: base})
	if err = ignoreUnchanged(err); err != nil {
		return "", err
	}
	now, err := api.Ask(v.Context(), v.inside.client, api.DraftR, api.IDQ{ID: id})
	if err == nil && now.Text != typed {
		return again, nil
	}
	v.did(v.say("Saved."))
	return "", err
}

// baseOf returns the version that the submitted form edits.
func baseOf(v *visit) (base []record.ID, err error) {
	for _, named := range strings.Fields(v.PostFormValue("base")) {
		edit, err := record.ParseID(named)
		if err != nil {
			return nil, reason.New("request/field", "base")
		}
		base = append(base, edit)
	}
	return base, nil
}

// ignoreUnchanged returns err, unless it says that there was nothing to save.
func ignoreUnchanged(err error) error {
	if err != nil && api.AsError(err).Code == "document/nothing-changed" {
		return nil
	}
	return err
}

// ids formats a version as the value of a form field. See [baseOf].
func ids(version []record.ID) string {
	all := make([]string, len(version))
	for i, id := range version {
		all[i] = id.String()
	}
	return strings.Join(all, " ")
}

// changes converts differences to the type that the API uses.
func changes(all []document.Difference) (out []api.Change) {
	for _, d := range all {
		out = append(out, api.Change(d))
	}
	return out
}
