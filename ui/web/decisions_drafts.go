package web

import (
	"coop/crdt/document"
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

func showDraft(v *api.View, r *visit) (pageResult, error) {
	id := r.PathValue("id")
	now, err := api.DraftR.Answer(v, api.IDQ{ID: id})
	if err != nil {
		return pageResult{}, err
	}
	d := draftPage{Draft: now, Typed: now.Text, Base: formatVersion(now.Version)}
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
	d.Versions = revisions(v, editedDocument{ID: now.ID, Page: "/drafts/" + now.ID.String()}, edits.Edits, "")
	return pageResult{file: "draft", title: "{0}", titleArg: now.Title, data: d,
		live: "head apart now history comments"}, err
}

func showNewDraft(*api.View, *visit) (pageResult, error) {
	return pageResult{file: "draft-new", title: "New draft"}, nil
}

func addDraft(v *visit) (string, error) {
	return v.signAndOpen("/drafts/", wish.DraftProposal{Title: v.typed("title"), Text: v.typed("text")})
}

// saveDraft merges the submitted text with any concurrent edits, and shows those if there are some.
func saveDraft(v *visit) (string, error) {
	id, typed := v.PathValue("id"), v.typed("text")
	base, err := postedVersion(v)
	if err != nil {
		return "", err
	}
	_, err = v.do(wish.EditText{Draft: id, Text: typed, Base: base})
	if err = ignoreUnchanged(err); err != nil {
		return "", err
	}
	now, err := ask(v, api.DraftR, api.IDQ{ID: id})
	if err == nil && now.Text != typed {
		return showAgain, nil
	}
	v.setConfirmation(v.say("Saved."))
	return "", err
}

// apiChanges converts differences to the type that the API uses.
func apiChanges(all []document.Difference) (out []api.Change) {
	for _, d := range all {
		out = append(out, api.Change(d))
	}
	return out
}
