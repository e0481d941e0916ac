package web

import (
	"bytes"
	"embed"
	"html/template"
	"io/fs"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"coop/crdt/text"
	"coop/ui/api"
	"coop/ui/words"
)

//go:embed pages
var pages embed.FS

// frame is what every template gets.
type frame struct {
	Title  string
	File   string // the name of the page's template
	Path   string
	Self   string   // the path, with what was asked for
	Live   []string // ids of the regions that follow what others do
	Status api.Status
	Err    *api.Error    // why what was posted was not done
	Done   template.HTML // what was done on the page before; "": nothing to speak of
	D      any           // what the page itself says

	Keys        bool   // whether keyboard shortcuts are on
	Theme       string // light or dark, or "" to follow the system
	Sample      bool   // whether the page belongs to the sample co-op
	ShowsResult bool   // whether the page is the result of a POST, which a GET would not show again

	voice
	form        url.Values // the posted form, or nil
	token       formToken
	now         time.Time
	newProblems int // number of problems that need attention and that this browser has not shown
}

// Was returns what was typed into a field, or what stands there before anybody typed.
func (f frame) Was(field string, before any) any {
	if typed, ok := f.form[field]; ok {
		return typed[0]
	}
	return before
}

// Has reports whether a choice was made, or stands there before anybody chose.
func (f frame) Has(field, value string, before any) bool {
	if f.form != nil {
		return slices.Contains(f.form[field], value)
	}
	return before == any(value)
}

// When says a time as people do: "10:24", "yesterday 17:20", "Friday 9:00", "16 November".
func (f frame) When(at any) template.HTML { return f.when(f.now, at) }

// tab is an entry of the main navigation.
type tab struct {
	Path, Icon string
	Word       template.HTML
	Count      int // number of tasks
}

// Tabs returns the main navigation.
func (f frame) Tabs() []tab {
	tabs := []tab{
		{Path: "/", Icon: "house", Word: f.say("Home")},
		{Path: "/offers", Icon: "store", Word: f.say("Offers")},
		{Path: "/decisions", Icon: "vote", Word: f.say("Decisions")},
		{Path: "/money", Icon: "wallet", Word: f.say("Money")},
		{Path: "/people", Icon: "users", Word: f.say("People")},
		{Path: "/settings", Icon: "settings", Word: f.say("Settings")},
	}
	counts := taskCounts(f.Status)
	for i := range tabs {
		tabs[i].Count = counts[tabs[i].Path]
	}
	return tabs
}

// elsewhere are pages that belong to a tab whose path theirs does not begin with.
var elsewhere = map[string]string{
	"drafts": "/decisions", "bylaws": "/decisions", "payments": "/money", "treasury": "/money",
	"invites": "/people", "computer": "/settings", "sync": "/settings", "words": "/settings", "remove": "/settings",
	"homes": "/settings", "past": "/settings",
}

// Here reports whether a tab leads to where one is.
func (f frame) Here(t tab) bool {
	first, _, _ := strings.Cut(strings.TrimPrefix(f.Path, "/"), "/")
	return t.Path == "/"+first || t.Path == elsewhere[first]
}

// sets has the templates of each language, from when somebody first reads it.
var sets sync.Map

// set is the pages in a language. A page is parsed when it is first shown: all of them would take a while.
type set struct {
	shared func() *template.Template // what all pages have in common
	pages  sync.Map                  // by file, how one is parsed
}

// template is a page in a language, with what all share.
func (v voice) template(file string) *template.Template {
	all, _ := sets.LoadOrStore(v.language, &set{shared: sync.OnceValue(func() *template.Template {
		return parseTemplates(template.New("").Funcs(v.funcs()), "pages/shared/*.html")
	})})
	in := all.(*set)
	page, _ := in.pages.LoadOrStore(file, sync.OnceValue(func() *template.Template {
		return parseTemplates(template.Must(in.shared().Clone()), "pages/"+file+".html")
	}))
	return page.(func() *template.Template)()
}

// parseTemplates adds the files that match pattern to t. It strips their indentation, which would otherwise be sent
// with every page. Line breaks stay, so that errors name the right line.
func parseTemplates(t *template.Template, pattern string) *template.Template {
	names, _ := fs.Glob(pages, pattern)
	for _, name := range names {
		source, _ := pages.ReadFile(name) // embedded, so reading cannot fail
		var stripped strings.Builder
		for line := range strings.Lines(string(source)) {
			stripped.WriteString(strings.TrimLeft(line, " \t"))
		}
		template.Must(t.New(name).Parse(stripped.String()))
	}
	return t
}

// render writes a page.
func (v *visit) render(status api.Status, out shown) {
	f := v.frame(v.language.Say(out.title, out.of), status)
	f.Live, f.D = strings.Fields(out.live), out.data
	code := http.StatusOK
	f.newProblems = status.Attention - v.seenTrouble()
	if v.Header.Get("HX-Request") == "" { // an open page that only asks what is new has said it already
		if done := v.s.done.Swap(nil); done != nil {
			f.Done = *done
		}
	}
	if v.err != nil {
		code = codes[v.err.Status]
	}
	v.s.write(v.w, code, out.file, f)
}

// frame is what every page of this visit has.
func (v *visit) frame(title string, status api.Status) frame {
	keys, _ := v.Cookie(v.s.keysCookie())
	return frame{
		Title: title, Path: v.URL.Path, Self: v.URL.RequestURI(), Status: status, Err: v.err,
		voice: v.voice, form: v.PostForm, now: v.now, Keys: keys == nil || keys.Value != "off", Theme: v.theme(),
		Sample: v.s.isSample(), token: v.formToken(), ShowsResult: v.usedToken && v.err == nil,
	}
}

// codes is what an error's status is in HTTP.
var codes = map[words.Status]int{
	words.Failed: http.StatusInternalServerError, words.Usage: http.StatusBadRequest,
	words.NotFound: http.StatusNotFound, words.Unavailable: http.StatusServiceUnavailable,
	words.Refused: http.StatusConflict, words.Pending: http.StatusGatewayTimeout,
}

// refuse says why there is no page.
func (v *visit) refuse(status api.Status, err *api.Error) {
	v.err = err
	f := v.frame("Coop", status)
	v.s.write(v.w, codes[err.Status], "refused", f)
}

// write fills a template. A page that cannot be filled is an error of its own, and no half page.
func (s *Server) write(w http.ResponseWriter, code int, file string, f frame) {
	var page bytes.Buffer
	f.File = file
	err := f.template(file).ExecuteTemplate(&page, "page", f)
	out := page.Bytes()
	if err == nil && f.Err != nil {
		out, err = f.marked(out)
	}
	if err != nil {
		s.log.Error("page", "file", file, "error", err)
		http.Error(w, "This page could not be shown. Go back and try another page.", http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(code)
	_, _ = w.Write(breakable(bytes.Map(visible, out))) // a reader that went away is no error of this node
}

// visible leaves out of a page the characters that turn or hide what stands beside them, whoever wrote them there.
// Soft hyphens do neither, and our own words have some.
func visible(r rune) rune {
	if r > '~' && r != '\u00ad' && text.Lines(string(r)) == "" {
		return -1
	}
	return r
}

// fourJoiners matches emoji that are joined by one joiner more than any has that Unicode recommends (UTS #51).
var fourJoiners = regexp.MustCompile(`(\x{200d}(?:\pS[\p{Sk}\pM]*\x{200d}){2}\pS[\p{Sk}\pM]*)\x{200d}`)

// breakable cuts long rows of joined emoji. A browser takes each for one character, and makes the page as wide.
func breakable(page []byte) []byte { return fourJoiners.ReplaceAll(page, []byte("$1")) }
