package decide

import (
	"coop/crdt/record"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// writingMode says how a page shows a draft's text.
type writingMode string

const (
	modeRead   writingMode = "read"
	modeLive   writingMode = "live"   // in the editor, or in the plain form if scripts are off
	modePlain  writingMode = "plain"  // in the plain form
	modeSigned writingMode = "signed" // as the minutes that were signed, which cannot be edited
)

// writing is the data of the partial "writing", which shows and edits the text of a draft.
type writing struct {
	Mode  writingMode
	Draft record.ID
	Text  string
	Apart []api.Apart
	Back  string // the page to go to after writing

	Typed     string           // the text in the plain form
	Base      string           // the version that Typed edits
	Meanwhile []shared.Excerpt // concurrent edits that were merged when the plain form was saved
	Later     []shared.Excerpt // the edits that signed minutes lack
}

// newWriting prepares the text of a draft for reading, or for editing if the address has the parameter "edit". The
// page must accept [saveText] as its default action.
func newWriting(pr *api.Presenter, r *kit.Request, draft decideapi.Draft) (writing, error) {
	w := writing{
		Mode: modeRead, Draft: draft.ID, Text: draft.Text, Apart: draft.Apart, Back: r.URL.Path,
		Typed: draft.Text, Base: kit.FormatVersion(draft.Version),
	}
	posted := r.PostForm.Has("text") && r.PostForm.Get("do") == ""
	unreadable := r.Err != nil && len(r.PostForm) == 0
	switch {
	case posted && r.Err != nil:
		w.Mode = modePlain
		w.Typed = r.Typed("text")
		w.Base = r.PostFormValue("base")
	case posted:
		w.Meanwhile = shared.CompareTexts(r.Typed("text"), draft.Text)
	case unreadable, r.Query("edit") == "plain":
		w.Mode = modePlain
	case r.URL.Query().Has("edit"):
		w.Mode = modeLive
	}

	id, isMinutes := pr.State.Meetings.Drafts.Get(draft.ID)
	if !isMinutes {
		return w, nil
	}
	meeting, err := decideapi.MeetingOutline(pr, api.IDRequest{ID: id.String()})
	w.Back = "/meetings/" + id.String()
	if meeting.Status == "signed" {
		w.Mode = modeSigned
		w.Text = meeting.Text
		w.Apart = nil
		w.Later = shared.CompareTexts(meeting.Text, draft.Text)
	}
	return w, err
}

// saveText merges the text of the plain form with any concurrent edits, and shows those if there are some.
func saveText(r *kit.Request) (string, error) {
	id := r.PathValue("id")
	typed := r.Typed("text")
	base, err := kit.PostedVersion(r)
	if err != nil {
		return "", err
	}
	_, err = r.Do(decide.EditText{Draft: id, Text: typed, Base: base})
	if err = kit.IgnoreUnchanged(err); err != nil {
		return "", err
	}
	now, err := kit.Call(r, decideapi.DraftRoute, api.IDRequest{ID: id})
	if err == nil && now.Text != typed {
		return kit.ShowAgain, nil
	}
	r.SetConfirmation(r.Say("Saved."))
	return "", err
}
