package kit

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
	"coop/ui/api/allapi"
	"coop/ui/words"
)

// Frame is the data of every template.
type Frame struct {
	Title  string
	File   string // the name of the page's template
	Path   string
	Self   string   // the path and query of the request
	Live   []string // ids of the elements that live updates replace
	Status allapi.Status
	Err    *api.Error    // why the posted form was rejected, or nil
	Done   template.HTML // the confirmation of the previous action, if any
	D      any           // the data of the page or partial

	Style       string // see [Page]
	Keys        bool   // whether keyboard shortcuts are on
	Theme       string // light or dark, or "" to follow the system
	Sample      bool   // whether the page belongs to the sample co-op
	Phone       bool   // whether the node runs in a phone's browser
	ShowsResult bool   // whether the page is the result of a POST, which a GET would not show again

	Translator
	Form        url.Values // the posted form, or nil
	Site        *Site
	token       formToken
	limits      viewLimits
	outbox      []outboxItem
	edits       []allapi.Edit
	clash       *formClash
	unused      []string           // see [Site.ListWhen]
	alone       bool               // see [Frame.DecidesAlone]
	departing   bool               // see [Frame.HasMenus]
	refused     map[string]refusal // see [Request.checkActions]
	Related     any                // see [Page]
	Time        time.Time
	NewProblems int // number of problems that need attention and that this browser has not shown
}

// Was returns the posted value of a field, or before if the field was not posted.
func (f Frame) Was(field string, before any) any {
	if typed, ok := f.Form[field]; ok {
		return typed[0]
	}
	return before
}

// Has reports whether an option is selected: in the posted form if there is one, and otherwise if it equals before.
func (f Frame) Has(field, value string, before any) bool {
	if f.Form != nil && !slices.Contains(f.Form[uneditedField], field) {
		return slices.Contains(f.Form[field], value)
	}
	return before == any(value)
}

// When formats a time relative to now: "10:24", "yesterday 17:20", "Friday 09:00" or "16 November".
func (f Frame) When(at any) template.HTML { return f.when(f.Time, at) }

// render writes a page.
func (r *Request) render(status allapi.Status, out Page) {
	f := r.NewFrame(r.Language.Say(out.Title, out.TitleArg), status)
	f.Live = strings.Fields(out.Live)
	f.D = out.Data
	f.Related = out.Related
	f.Style, f.token.shown = out.Style, out.Shown
	code := http.StatusOK
	f.NewProblems = status.Attention - r.SeenProblems()
	// Neither a live update nor the totals of a basket may consume the next page's confirmation.
	if r.Header.Get("HX-Request")+r.Header.Get("Coop-Totals") == "" {
		if done := r.Server.confirmation.Swap(nil); done != nil {
			f.Done = done.text
			if done.pending && status.Provisional > 0 {
				f.Done += " " + r.Say("(pending)")
			}
		}
	}
	if r.Err != nil {
		code = httpStatuses[r.Err.Status]
	}
	r.Server.WritePage(r.Writer, code, out.Template, f)
}

// NewFrame returns the data that all pages of this request have in common.
func (r *Request) NewFrame(title string, status allapi.Status) Frame {
	keys, _ := r.Cookie(r.Server.KeysCookie())
	return Frame{
		Title: title, Path: r.URL.Path, Self: r.URL.RequestURI(), Status: status, Err: r.Err,
		Site: r.Server.Site, Translator: r.Translator, Form: r.postedForm(), Time: r.Now, Keys: keys == nil ||
			keys.Value != "off",
		Theme: r.theme(), Sample: r.Server.Sample, token: r.formToken(), ShowsResult: r.usedToken && r.Err == nil,
		limits: r.limits, unused: r.unused, alone: r.alone, outbox: r.outbox, departing: r.departing,
		refused: r.refused, edits: r.edits, clash: r.clash,
	}
}

// postedForm returns the posted fields, or nil if there are none. [http.Request.FormValue] leaves an empty form in a
// GET, in which every option would count as turned off.
func (r *Request) postedForm() url.Values {
	if r.Method != http.MethodPost && len(r.PostForm) == 0 {
		return nil
	}
	return r.PostForm
}

// httpStatuses maps the status of an error to an HTTP status code.
var httpStatuses = map[words.Status]int{
	words.Failed: http.StatusInternalServerError, words.Usage: http.StatusBadRequest,
	words.NotFound: http.StatusNotFound, words.Unavailable: http.StatusServiceUnavailable,
	words.Refused: http.StatusConflict, words.Pending: http.StatusGatewayTimeout,
}

// ShowError shows an error in place of the page.
func (r *Request) ShowError(status allapi.Status, err *api.Error) {
	r.Err = err
	f := r.NewFrame("Coop", status)
	r.Server.WritePage(r.Writer, httpStatuses[err.Status], "refused", f)
}

// WritePage executes a page's template. It buffers the output, so that a failure does not send half a page.
func (s *Server) WritePage(w http.ResponseWriter, code int, file string, f Frame) {
	var page bytes.Buffer
	f.File, f.Phone, f.Site = file, s.OnPhone(), s.Site
	err := s.Site.Template(f.Translator, file).ExecuteTemplate(&page, "page", f)
	out := page.Bytes()
	if err == nil && f.Err != nil {
		out, err = f.markErrors(out)
	} else if err == nil && len(f.refused) > 0 {
		out, err = f.withdrawOffers(out)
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
