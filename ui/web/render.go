package web

import (
	"bytes"
	"html/template"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"coop/crdt/text"
	"coop/ui/api"
	"coop/ui/words"
)

// frame is the data of every template.
type frame struct {
	Title  string
	File   string // the name of the page's template
	Path   string
	Self   string   // the path and query of the request
	Live   []string // ids of the elements that live updates replace
	Status api.Status
	Err    *api.Error    // why the posted form was rejected, or nil
	Done   template.HTML // the confirmation of the previous action, if any
	D      any           // the data of the page or partial

	Style       string // see shown.style
	Keys        bool   // whether keyboard shortcuts are on
	Theme       string // light or dark, or "" to follow the system
	Sample      bool   // whether the page belongs to the sample co-op
	Phone       bool   // see [Server.Phone]
	ShowsResult bool   // whether the page is the result of a POST, which a GET would not show again

	translator
	form        url.Values // the posted form, or nil
	errorFields errorFields
	token       formToken
	listings    paymentListings
	now         time.Time
	newProblems int // number of problems that need attention and that this browser has not shown
}

// Was returns the posted value of a field, or before if the field was not posted.
func (f frame) Was(field string, before any) any {
	if typed, ok := f.form[field]; ok {
		return typed[0]
	}
	return before
}

// Has reports whether an option is selected: in the posted form if there is one, and otherwise if it equals before.
func (f frame) Has(field, value string, before any) bool {
	if f.form != nil {
		return slices.Contains(f.form[field], value)
	}
	return before == any(value)
}

// When formats a time relative to now: "10:24", "yesterday 17:20", "Friday 09:00" or "16 November".
func (f frame) When(at any) template.HTML { return f.when(f.now, at) }

// render writes a page.
func (v *visit) render(status api.Status, out pageResult) {
	f := v.frame(v.language.Say(out.title, out.titleArg), status)
	f.Live, f.D, f.listings = strings.Fields(out.live), out.data, out.listings
	f.Style, f.errorFields = out.style, declared.errorFields
	code := http.StatusOK
	f.newProblems = status.Attention - v.seenProblems()
	// Neither a live update nor the totals of a basket may consume the next page's confirmation.
	if v.Header.Get("HX-Request")+v.Header.Get("Coop-Totals") == "" {
		if done := v.s.confirmation.Swap(nil); done != nil {
			f.Done = *done
		}
	}
	if v.err != nil {
		code = httpStatuses[v.err.Status]
	}
	v.s.writePage(v.w, code, out.file, f)
}

// frame returns the data that all pages of this request have in common.
func (v *visit) frame(title string, status api.Status) frame {
	keys, _ := v.Cookie(v.s.keysCookie())
	return frame{
		Title: title, Path: v.URL.Path, Self: v.URL.RequestURI(), Status: status, Err: v.err,
		translator: v.translator, form: v.PostForm, now: v.now, Keys: keys == nil || keys.Value != "off",
		Theme: v.theme(), Sample: v.s.isSample(), token: v.formToken(), ShowsResult: v.usedToken && v.err == nil,
	}
}

// httpStatuses maps the status of an error to an HTTP status code.
var httpStatuses = map[words.Status]int{
	words.Failed: http.StatusInternalServerError, words.Usage: http.StatusBadRequest,
	words.NotFound: http.StatusNotFound, words.Unavailable: http.StatusServiceUnavailable,
	words.Refused: http.StatusConflict, words.Pending: http.StatusGatewayTimeout,
}

// showError shows an error in place of the page.
func (v *visit) showError(status api.Status, err *api.Error) {
	v.err = err
	f := v.frame("Coop", status)
	v.s.writePage(v.w, httpStatuses[err.Status], "refused", f)
}

// writePage executes a page's template. It buffers the output, so that a failure does not send half a page.
func (s *Server) writePage(w http.ResponseWriter, code int, file string, f frame) {
	var page bytes.Buffer
	f.File, f.Phone = file, s.Phone
	err := f.template(file).ExecuteTemplate(&page, "page", f)
	out := page.Bytes()
	if err == nil && f.Err != nil {
		out, err = f.markErrors(out)
	}
	if err != nil {
		s.log.Error("page", "file", file, "error", err)
		http.Error(w, "This page could not be shown. Go back and try another page.", http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(code)
	_, _ = w.Write(breakEmojiSequences(bytes.Map(dropInvisible, out))) // a client that went away is not our error
}

// dropInvisible maps characters that could reorder or hide the text around them to -1, which removes them. It keeps
// soft hyphens, which do neither and which translations use.
func dropInvisible(r rune) rune {
	if r > '~' && r != '\u00ad' && text.Lines(string(r)) == "" {
		return -1
	}
	return r
}

// fourJoiners matches an emoji sequence with more zero-width joiners than any that Unicode recommends (UTS #51).
var fourJoiners = regexp.MustCompile(`(\x{200d}(?:\pS[\p{Sk}\pM]*\x{200d}){2}\pS[\p{Sk}\pM]*)\x{200d}`)

// breakEmojiSequences splits long sequences of joined emoji. A browser cannot wrap one, so it would widen the page.
func breakEmojiSequences(page []byte) []byte { return fourJoiners.ReplaceAll(page, []byte("$1")) }
