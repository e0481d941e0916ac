package shared

import (
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/api/decideapi"
	"coop/ui/api/marketapi"
	"coop/ui/web/internal/kit"
)

// EditedDocument is a document with an edit history: a listing or a draft.
type EditedDocument struct {
	ID    record.ID
	Page  string // the address of its page
	Title string
	Offer bool // whether it is a listing
	Mine  bool // whether the user may edit it
}

func findEditedDocument(pr *api.Presenter, r *kit.Request) (EditedDocument, error) {
	id := api.IDRequest{ID: r.PathValue("id")}
	if isListingPath(r) {
		l, err := marketapi.ListingRoute.Answer(pr, id)
		return EditedDocument{l.ID, "/offers/" + l.ID.String(), l.Title, true, l.Mine}, err
	}
	d, err := decideapi.DraftRoute.Answer(pr, id)
	return EditedDocument{d.ID, "/drafts/" + d.ID.String(), d.Title, false, true}, err
}

func isListingPath(r *kit.Request) bool { return strings.HasPrefix(r.URL.Path, "/offers/") }

// historyPage lists the edits of a document.
type historyPage struct {
	EditedDocument
	Versions []Revision // newest first
	Earlier  string     // the address of the next page, if there is one
	With     string     // the version for which a comparison is being chosen, if any
	Passages []passage  // the current text by author, on the first page only
	By       []api.Edit // the edits that Passages refer to, by number
}

// versionsPerPage is the page size of a history.
const versionsPerPage = 30

// ShowHistory lists the edits of a listing or a draft.
func ShowHistory(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	q := r.URL.Query()
	d := historyPage{With: q.Get("with")}
	var err error
	if d.EditedDocument, err = findEditedDocument(pr, r); err != nil {
		return kit.Page{}, err
	}
	log := newEditLog(pr, d.EditedDocument, !d.Offer && !q.Has("each"))
	var next string
	if d.Versions, next, err = log.rows(q.Get("after"), d.With); err != nil {
		return kit.Page{}, err
	}
	if next != "" {
		q.Set("after", next)
		d.Earlier = "?" + q.Encode()
	}
	if d.With == "" && r.Query("after") == "" {
		now, err := marketapi.TextRoute.Answer(pr, marketapi.TextRequest{ID: r.PathValue("id")})
		if err != nil {
			return kit.Page{}, err
		}
		d.Passages, d.By = passages(log.joinSittings(now.Written))
	}
	return kit.Page{
		Template: "history", Title: "History of {0}", TitleArg: d.Title, Data: d, Live: "head versions",
	}, nil
}

// Revision is an edit as a history shows it.
type Revision struct {
	api.Edit
	To      string // the address of the version that it produced
	Changes []Excerpt
	More    int // the number of changes that are left out
	In, Out int // the number of words added and removed

	Sitting *Sitting // set if the changes are those of a whole sitting, which ends with this edit
}

// maxChangesShown bounds the excerpts of one edit in a history. The version's page shows all changes.
const maxChangesShown = 3

// Revisions prepares edits for a history. Each links to a comparison with the version with, or with the current
// version if that is empty.
func Revisions(pr *api.Presenter, doc EditedDocument, all []marketapi.Revision, with string) (out []Revision) {
	for _, e := range all {
		r := Revision{Edit: e.Edit, To: doc.Page + "/history/" + e.ID.String()}
		if with != "" {
			r.To += "?with=" + url.QueryEscape(with)
		}
		r.describe(e.Changes, textAfter(pr, doc.ID, e))
		out = append(out, r)
	}
	return out
}

// describe sets the excerpts and counts from the changes that led to a text.
func (r *Revision) describe(changes []api.Change, result string) {
	r.Changes = ExcerptsOf(changes, result)
	r.In, r.Out = 0, 0
	for _, c := range changes {
		if c.Field == "text" {
			r.In += countWords(c.Is)
			r.Out += countWords(c.Was)
		}
	}
	r.More = len(r.Changes) - maxChangesShown
	if r.More > 1 { // a note about one more would save no room
		r.Changes = r.Changes[:maxChangesShown]
	} else {
		r.More = 0
	}
}

// textAfter returns the text that an edit produced. It returns "" if no change of the edit has any context, because
// rebuilding a version is expensive.
func textAfter(pr *api.Presenter, doc record.ID, e marketapi.Revision) string {
	if !slices.ContainsFunc(e.Changes, func(c api.Change) bool { return c.Before+c.After != "" }) {
		return ""
	}
	value, err := pr.Coop.Library().ValueAt(doc, []record.ID{e.ID})
	if err != nil {
		return "" // the excerpts then use the context that the changes carry
	}
	return value.Text("text")
}

// countWords counts the words of s, without punctuation.
func countWords(s string) (n int) {
	for _, w := range text.Words(s) {
		if strings.ContainsFunc(w, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) }) {
			n++
		}
	}
	return n
}

// passage is a part of a text, with the number of the edit that inserted it.
type passage struct {
	Text, Space string // the number is shown between the text and its trailing white space
	By          int    // 0 if the passage is only white space
}

func passages(written []marketapi.Written) (all []passage, by []api.Edit) {
	numbers := map[record.ID]int{}
	for _, w := range written {
		says := strings.TrimRightFunc(w.Text, unicode.IsSpace)
		if says != "" && numbers[w.ID] == 0 {
			by = append(by, w.Edit)
			numbers[w.ID] = len(by)
		}
		p := passage{Text: says, Space: w.Text[len(says):]}
		if says != "" {
			p.By = numbers[w.ID]
		}
		all = append(all, p)
	}
	return all, by
}

// versionPage shows one version of a document, compared with the current version or another one.
type versionPage struct {
	EditedDocument
	By        computerapi.Signed  // the edit that produced this version
	With      *computerapi.Signed // the edit to compare with, or nil for the current version
	Text      string
	Said      []api.Change // the other fields of a listing
	Fields    []Excerpt    // the fields that differ in the other version
	Pieces    []document.Piece
	Base      string    // the current version, as the value of a form field
	Latest    bool      // whether this is the current version
	Meanwhile []Excerpt // concurrent edits that were kept when this version was restored

	Choices []wordingChoice // for the conflicts in its text
}

// ShowVersion shows a listing or a draft as it was after one edit.
func ShowVersion(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	id := r.PathValue("id")
	edit := r.PathValue("edit")
	with := r.Query("with")
	var d versionPage
	if d.EditedDocument, err = findEditedDocument(pr, r); err != nil {
		return out, err
	}
	was, err := marketapi.TextRoute.Answer(pr, marketapi.TextRequest{ID: id, At: edit})
	if err != nil {
		return out, err
	}
	by, err := computerapi.RecordRoute.Answer(pr, api.IDRequest{ID: edit})
	if err != nil {
		return out, err
	}
	now, err := marketapi.TextRoute.Answer(pr, marketapi.TextRequest{ID: id, Since: edit})
	if err != nil {
		return out, err
	}
	d.By = by.Signed
	d.Text = was.Text
	d.Said = was.Fields
	if d.Choices, err = findWordingChoices(pr, d.ID, was.Version); err != nil {
		return out, err
	}
	d.Base, d.Latest = kit.FormatVersion(now.Version), slices.Equal(now.Version, was.Version)
	if r.PostForm != nil && r.Err == nil {
		restored, err := postedRestoredText(pr, r, d.ID)
		if err != nil {
			return out, err
		}
		d.Meanwhile = CompareTexts(restored, now.Text)
	}
	other := now
	if with != "" {
		by, err := computerapi.RecordRoute.Answer(pr, api.IDRequest{ID: with})
		if err != nil {
			return out, err
		}
		d.With = &by.Signed
		other, err = marketapi.TextRoute.Answer(pr, marketapi.TextRequest{ID: id, At: with, Since: edit})
		if err != nil {
			return out, err
		}
	}
	d.Fields = ExcerptsOf(slices.DeleteFunc(other.Changes, func(c api.Change) bool { return c.Field == "text" }), "")
	if was.Text != other.Text {
		d.Pieces = document.Compare(was.Text, other.Text)
	}
	return kit.Page{Template: "version", Title: "Version of {0}", TitleArg: d.Title, Data: d}, nil
}

// RestoreVersion restores a version. In a draft, edits made since the page was loaded are kept and shown. For a
// listing that changed in the meantime, it fails.
func RestoreVersion(r *kit.Request) (string, error) {
	id, edit := r.PathValue("id"), r.PathValue("edit")
	base, err := kit.PostedVersion(r)
	if err != nil {
		return "", err
	}
	keep, err := postedWordings(r)
	if err != nil {
		return "", err
	}
	if isListingPath(r) {
		_, err := r.Do(market.EditListing{ID: id, Restore: edit, Keep: keep, Base: base})
		return "/offers/" + id, kit.IgnoreUnchanged(err)
	}
	_, err = r.Do(decide.EditText{Draft: id, Restore: edit, Keep: keep, Base: base})
	if err = kit.IgnoreUnchanged(err); err != nil {
		return "", err
	}
	hasOtherEdits := false
	err = r.ReadView(func(pr *api.Presenter) error {
		now, err := decideapi.DraftRoute.Answer(pr, api.IDRequest{ID: id})
		if err != nil {
			return err
		}
		restored, err := postedRestoredText(pr, r, now.ID)
		hasOtherEdits = restored != now.Text
		return err
	})
	if err == nil && hasOtherEdits {
		return kit.ShowAgain, nil
	}
	return "/drafts/" + id, err
}

// ChangesOf converts differences to the type that the API uses.
func ChangesOf(all []document.Difference) (out []api.Change) {
	for _, d := range all {
		out = append(out, api.Change(d))
	}
	return out
}

// listingFieldLabel returns the label of a listing's field, in the words of the listing's form.
func listingFieldLabel(v kit.Translator, name string) string {
	switch name {
	case "kind":
		return v.Language.Say("Type")
	case "place":
		return v.Language.Say("Location")
	case "expires":
		return v.Language.Say("Last day")
	}
	return v.Heading(v.Term(name))
}

// FormatListingField formats the value of a listing's field, as the API gives it in histories and conflicts.
func FormatListingField(v kit.Translator, name, value string) string {
	switch name {
	case "kind":
		if value == "need" {
			return v.Language.Say("Request")
		}
		return v.Heading(v.Term(value))
	case "status":
		return v.Term(value)
	case "price":
		return displayPrice(v, value)
	case "photos":
		return v.Language.Say("a photo")
	case "expires":
		if day, err := time.Parse(time.RFC3339, value); err == nil {
			return v.FormatDay(day)
		}
		return v.Language.Say("never")
	}
	return value
}
