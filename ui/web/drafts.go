package web

import (
	"strings"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/wish"
	"coop/ui/api"
)

// draftD is a text that all write along.
type draftD struct {
	api.Draft
	Typed, Base string     // what stands in the field, and the version it was made from
	Meanwhile   []excerpt  // what others wrote while this person typed
	Versions    []revision // a few, the latest first
}

// versionsBeside is how many versions stand beside a text. All have a page.
const versionsBeside = 5

func draft(v *api.View, r *visit) (shown, error) {
	id := r.PathValue("id")
	now, err := api.DraftR.Answer(v, api.IDQ{ID: id})
	if err != nil {
		return shown{}, err
	}
	d := draftD{Draft: now, Typed: now.Text, Base: ids(now.Version)}
	switch typed := r.typed("text"); {
	case !r.PostForm.Has("text"): // no form, or one that could not be read
	case r.err != nil: // nothing is saved, and nothing typed is lost
		d.Typed, d.Base = typed, r.PostFormValue("base")
	default:
		d.Meanwhile = compareTexts(typed, now.Text)
	}
	edits, err := api.HistoryR.Answer(v, api.HistoryQ{ID: id, Newest: true, Page: api.Page{Limit: versionsBeside}})
	d.Versions = revisions(v, versioned{ID: now.ID, Page: "/drafts/" + now.ID.String()}, edits.Edits, "")
	return shown{file: "draft", title: "{0}", of: now.Title, data: d, live: "head apart now history"}, err
}

func newDraft(*api.View, *visit) (shown, error) {
	return shown{file: "draft-new", title: "New draft"}, nil
}

func addDraft(v *visit) (string, error) {
	made, err := v.do(wish.DraftProposal{Title: v.typed("title"), Text: v.typed("text")})
	return "/drafts/" + made.ID.String(), err
}

// saveDraft writes what was typed into the text, beside what others wrote meanwhile. Where they did, the
// page shows it.
func saveDraft(v *visit) (string, error) {
	id, typed := v.PathValue("id"), v.typed("text")
	base, err := baseOf(v)
	if err != nil {
		return "", err
	}
	_, err = v.do(wish.EditText{Draft: id, Text: typed, Base: base})
	if err = unlessSaid(err); err != nil {
		return "", err
	}
	now, err := api.Ask(v.Context(), v.inside.client, api.DraftR, api.IDQ{ID: id})
	if err == nil && now.Text != typed {
		return again, nil
	}
	v.did(v.say("Saved."))
	return "", err
}

// baseOf is the version that a form was made from.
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

// unlessSaid is why something was not written, but for that it stands there already: who saves that has it saved.
func unlessSaid(err error) error {
	if err != nil && api.AsError(err).Code == "document/nothing-changed" {
		return nil
	}
	return err
}

// ids are those of a version, as a form carries them.
func ids(version []record.ID) string {
	all := make([]string, len(version))
	for i, id := range version {
		all[i] = id.String()
	}
	return strings.Join(all, " ")
}

// changes are places of a text as answers have them.
func changes(all []document.Difference) (out []api.Change) {
	for _, d := range all {
		out = append(out, api.Change(d))
	}
	return out
}
