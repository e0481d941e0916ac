package web

import (
	"net/url"
	"slices"
	"strings"
	"unicode"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/wish"
	"coop/ui/api"
)

// versioned is an offer, a need or a text that all write along: what has versions.
type versioned struct {
	ID    record.ID
	Page  string // its address
	Title string
	Offer bool // or a need
	Mine  bool // this person may write in it
}

func versionedOf(v *api.View, r *visit) (versioned, error) {
	id := api.IDQ{ID: r.PathValue("id")}
	if ofOffer(r) {
		l, err := api.ListingR.Answer(v, id)
		return versioned{l.ID, "/offers/" + l.ID.String(), l.Title, true, l.Mine}, err
	}
	d, err := api.DraftR.Answer(v, id)
	return versioned{d.ID, "/drafts/" + d.ID.String(), d.Title, false, true}, err
}

func ofOffer(r *visit) bool { return strings.HasPrefix(r.URL.Path, "/offers/") }

// historyD is how something came to say what it says.
type historyD struct {
	versioned
	Versions []revision // the latest first
	Earlier  string     // the address of those before them; "": there are none
	With     string     // the version with which another is to be compared; "": none
	Passages []passage  // who wrote which words, where all versions are shown
	By       []api.Edit // in the order of their numbers
}

// versionsPage is how many versions stand on a page.
const versionsPage = 30

func versions(v *api.View, r *visit) (shown, error) {
	q := r.URL.Query()
	d := historyD{With: q.Get("with")}
	var err error
	if d.versioned, err = versionedOf(v, r); err != nil {
		return shown{}, err
	}
	edits, err := api.HistoryR.Answer(v, api.HistoryQ{ID: r.PathValue("id"), Newest: true,
		Page: api.Page{After: q.Get("after"), Limit: versionsPage}})
	if err != nil {
		return shown{}, err
	}
	d.Versions = revisions(v, d.versioned, edits.Edits, d.With)
	if edits.Next != "" {
		q.Set("after", edits.Next)
		d.Earlier = "?" + q.Encode()
	}
	if d.With == "" && !q.Has("after") {
		now, err := api.TextR.Answer(v, api.TextQ{ID: r.PathValue("id")})
		if err != nil {
			return shown{}, err
		}
		d.Passages, d.By = passages(now.Written)
	}
	return shown{file: "history", title: "History of {0}", of: d.Title, data: d, live: "head versions"}, nil
}

// revision is an edit in a list: the first of what it changed, and how much that is.
type revision struct {
	api.Edit
	To      string // the page of the version that it left
	Changes []excerpt
	More    int // changes that are not among them
	In, Out int // words of the text that it put in and took out
}

// changesMost is how many changes of an edit stand in a list. All are on the page of the version.
const changesMost = 3

// revisions are edits of what has a page. Those pages compare each version with another, or, with none, with what is
// there now.
func revisions(v *api.View, doc versioned, all []api.Revision, with string) (out []revision) {
	for _, e := range all {
		r := revision{Edit: e.Edit, To: doc.Page + "/history/" + e.ID.String()}
		r.Changes = excerptsOf(e.Changes, textAfter(v, doc.ID, e))
		if with != "" {
			r.To += "?with=" + url.QueryEscape(with)
		}
		for _, c := range e.Changes {
			if c.Field == "text" {
				r.In, r.Out = r.In+wordsOf(c.Is), r.Out+wordsOf(c.Was)
			}
		}
		if r.More = len(r.Changes) - changesMost; r.More > 1 { // one more takes no more room than to say so
			r.Changes = r.Changes[:changesMost]
		} else {
			r.More = 0
		}
		out = append(out, r)
	}
	return out
}

// textAfter returns the text that an edit produced. It returns "" if no change of the edit has any context, because
// rebuilding a version is expensive.
func textAfter(v *api.View, doc record.ID, e api.Revision) string {
	if !slices.ContainsFunc(e.Changes, func(c api.Change) bool { return c.Before+c.After != "" }) {
		return ""
	}
	value, err := v.Coop.Library().ValueAt(doc, []record.ID{e.ID})
	if err != nil {
		return "" // the excerpts then use the context that the changes carry
	}
	return value.Text("text")
}

// wordsOf is how many words people count in a text.
func wordsOf(s string) (n int) {
	for _, w := range text.Words(s) {
		if strings.ContainsFunc(w, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) }) {
			n++
		}
	}
	return n
}

// passage is a part of a text, with the number of the edit that put it in.
type passage struct {
	Text, Space string // the number stands before the spaces at its end
	By          int    // 0: it is nothing but spaces
}

func passages(written []api.Written) (all []passage, by []api.Edit) {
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

// versionD is what something said once, beside what it says now or said in another version.
type versionD struct {
	versioned
	By        api.Signed  // who left it so, and when
	With      *api.Signed // nil: now
	Text      string
	Said      []api.Change // of an offer or need: what else it said
	Fields    []excerpt    // that are different there
	Pieces    []document.Piece
	Base      string    // what it says now, as a form carries it
	Latest    bool      // it says this now
	Meanwhile []excerpt // what others wrote while this was brought back
}

func version(v *api.View, r *visit) (out shown, err error) {
	id, edit, with := r.PathValue("id"), r.PathValue("edit"), r.URL.Query().Get("with")
	var d versionD
	if d.versioned, err = versionedOf(v, r); err != nil {
		return out, err
	}
	was, err := api.TextR.Answer(v, api.TextQ{ID: id, At: edit})
	if err != nil {
		return out, err
	}
	by, err := api.RecordR.Answer(v, api.IDQ{ID: edit})
	if err != nil {
		return out, err
	}
	now, err := api.TextR.Answer(v, api.TextQ{ID: id, Since: edit})
	if err != nil {
		return out, err
	}
	d.By, d.Text, d.Said = by.Signed, was.Text, was.Fields
	d.Base, d.Latest = ids(now.Version), slices.Equal(now.Version, was.Version)
	if r.PostForm != nil && r.err == nil {
		d.Meanwhile = compareTexts(was.Text, now.Text)
	}
	other := now
	if with != "" {
		by, err := api.RecordR.Answer(v, api.IDQ{ID: with})
		if err != nil {
			return out, err
		}
		d.With = &by.Signed
		if other, err = api.TextR.Answer(v, api.TextQ{ID: id, At: with, Since: edit}); err != nil {
			return out, err
		}
	}
	d.Fields = excerptsOf(slices.DeleteFunc(other.Changes, func(c api.Change) bool { return c.Field == "text" }), "")
	if was.Text != other.Text {
		d.Pieces = document.Compare(was.Text, other.Text)
	}
	return shown{file: "version", title: "Version of {0}", of: d.Title, data: d}, nil
}

// bringBack has something say again what it said in a version. What others wrote since this person saw the page
// stays in a text, which is shown; an offer that changed meanwhile stays as it is.
func bringBack(v *visit) (string, error) {
	id, edit := v.PathValue("id"), v.PathValue("edit")
	base, err := baseOf(v)
	if err != nil {
		return "", err
	}
	if ofOffer(v) {
		_, err := v.do(wish.EditListing{ID: id, Restore: edit, Base: base})
		return "/offers/" + id, unlessSaid(err)
	}
	_, err = v.do(wish.EditText{Draft: id, Restore: edit, Base: base})
	if err = unlessSaid(err); err != nil {
		return "", err
	}
	now, err := api.Ask(v.Context(), v.inside.client, api.TextR, api.TextQ{ID: id, Since: edit})
	if err == nil && len(now.Changes) > 0 {
		return again, nil
	}
	return "/drafts/" + id, err
}
