package kit

import (
	"cmp"
	"context"
	"html/template"
	"maps"
	"mime"
	"net/http"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/node"
	"coop/node/command"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/words"
)

// Request is one request for a page.
type Request struct {
	*http.Request
	Translator
	Writer  http.ResponseWriter
	Server  *Server
	Backend *Backend
	Picture []byte     // an uploaded picture of a QR code or a logo
	Files   Uploads    // large files that are still being uploaded
	Result  any        // the result of an action that shows its page again
	Err     *api.Error // why the posted form was rejected, or nil
	Now     time.Time  // the time by the node's clock

	pending   bool // whether the record that the action signed awaited the tellers
	Signed    bool // whether the action signed a record with [Request.Do]
	usedToken bool // whether the form's token was given to the node
	continued bool // whether the form was no repeat, and its action succeeded without using the token
	Reviewing bool // whether the page asks the user to confirm the posted form

	Tasks    []allapi.Task // the user's tasks, set before a page is built
	account  accountSwitch // see [Request.useAccount]
	limits   viewLimits    // those of the page's view
	unused   []string      // see [Site.ListWhen]
	alone    bool          // see [Frame.DecidesAlone]
	outbox   []outboxItem  // see [Request.ReadOutbox]
	keptForm string        // the posted fields, if their command went to the outbox

	records int           // how many the node held when the page was built
	edits   []allapi.Edit // see [Request.readWaitingEdits]
	clash   *formClash    // see [Request.checkSeen]

	departing bool               // see [Frame.HasMenus]
	refused   map[string]refusal // see [Request.checkActions]

	building *api.Presenter // set while a page is being built in the event loop of the node
}

// Show renders a page. It answers a GET, or a POST that was rejected or needs review.
func (r *Request) Show(p Route) {
	if r.switchAccount(p) {
		return
	}
	var out Page
	var status allapi.Status
	var err error
	if r.Backend == nil {
		out, err = p.Show(nil, r)
	} else {
		if r.Header.Get("HX-Request") == "" { // a page that is left open must cause no traffic
			r.Backend.Node.Probe()
		}
		var slow api.SlowWork
		translator := r.Translator
		build := func(v *view.View) {
			pr := r.pagePresenter(v)
			r.limits = limitsOf(pr)
			r.Translator = r.Server.withNouns(translator, pr.Nouns)
			r.Now = v.Now
			r.records = v.Coop.History().Len()
			r.alone = decidesAlone(pr)
			status, _ = allapi.StatusRoute.Answer(pr, allapi.StatusRequest{})
			pr, status = r.useAccount(p, pr, status)
			r.ReadOutbox(pr)
			r.Tasks, r.unused = status.Tasks, r.Server.Site.unusedPages(pr)
			if !r.Server.Site.mayOpen(status, p.Path) {
				out.Redirect = "/wait"
				return
			}
			_, r.departing = pr.DepartureNotice()
			if r.departing && !r.Server.Site.mayOpenWhileDeparting(p.Path) {
				out.Redirect = DepartureNoticePath
				return
			}
			if err = r.Server.Site.checkOpen(pr, p); err == nil {
				r.building = pr
				defer func() { r.building = nil }()
				pr.Slow = &slow
				out, err = p.Show(pr, r)
				r.refused = r.checkActions(pr, p)
				pr.Section(func() { r.readWaitingEdits(pr, p) })
			}
			if reason.Is(err, CodeLocked) {
				out, err = showUnlock(pr, r)
			}
			if err != nil {
				err = pr.Error(err)
			}
		}
		asked := r.Backend.Node.Read(r.Context(), build)
		for asked == nil && slow.Run() {
			out = Page{}
			err = nil
			asked = r.Backend.Node.Read(r.Context(), build)
		}
		if asked != nil {
			err = asked
		}
	}
	switch {
	case err != nil && api.AsError(err).Code == api.MembersOnly:
		r.Err = nil
		r.render(status, r.limits.closedPage())
	case err != nil:
		r.ShowError(status, r.LocalizeError(err))
	case out.Redirect != "":
		r.Redirect(out.Redirect)
	case out.Download != nil:
		r.SendAttachment(*out.Download)
	default:
		if out.Opened != nil && r.Header.Get("HX-Request") == "" {
			out.Opened()
		}
		r.render(status, out)
	}
}

// mayOpen reports whether the user may see the page with a route's path. Someone who is not in the co-op sees only
// the pages that subjects declare for them.
func (s *Site) mayOpen(status allapi.Status, path string) bool {
	return status.Joined || slices.Contains(s.merged.ForNonMembers, path) ||
		(status.Former != nil && slices.Contains(s.merged.ForFormerMembers, path))
}

// SendAttachment sends a file as a download.
func (r *Request) SendAttachment(f Download) {
	if f.Build != nil {
		f.Body = f.Build()
	}
	r.setDownloadHeaders(f.Name)
	_, _ = r.Writer.Write(f.Body) // a client that went away is not our error
}

// setDownloadHeaders sets the headers of a download.
func (r *Request) setDownloadHeaders(name string) {
	r.Writer.Header().Set("Content-Type", "application/octet-stream")
	r.Writer.Header().Set("Content-Disposition",
		mime.FormatMediaType("attachment", map[string]string{"filename": name}))
}

// ReadView calls at with a presenter of the node's state, for an action that must look something up first.
func (r *Request) ReadView(at func(*api.Presenter) error) (err error) {
	if r.building != nil { // the node would wait for itself
		return at(r.building)
	}
	asked := r.Backend.Node.Read(r.Context(), func(v *view.View) {
		var pr *api.Presenter
		if pr, err = r.pagePresenter(v).OnBehalfOfOwner(node.Behalf(r.Context())); err == nil {
			err = at(pr)
		}
		if err != nil {
			err = pr.Error(err)
		}
	})
	if asked != nil {
		return asked
	}
	return err
}

// Redirect redirects the browser. A live update navigates the whole page.
func (r *Request) Redirect(to string) {
	if r.Header.Get("HX-Request") != "" {
		r.Writer.Header().Set("HX-Redirect", to)
		return
	}
	http.Redirect(r.Writer, r.Request, to, http.StatusSeeOther)
}

// ShowAgain is returned by an action to show the same page with the posted fields, for example as a review.
const ShowAgain = "."

// ResponseWritten is returned by an action that has written the response itself.
const ResponseWritten = "-"

// MaxFormBytes is the maximum size of a form without its pictures, in bytes. The longest text has 300,000 characters, a
// browser sends up to 12 bytes for each, and merging concurrent edits can double the length.
const MaxFormBytes = 8 << 20

// parseForm parses the posted form.
func (r *Request) parseForm() error {
	if kind, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type")); kind == "multipart/form-data" {
		return r.readParts()
	}
	r.Body = http.MaxBytesReader(r.Writer, r.Body, MaxFormBytes)
	if err := r.ParseForm(); err != nil {
		return api.UnreadableRequest(err)
	}
	return nil
}

// handleForm runs the action that a form names. If that fails, it shows the page again with the error and the user's
// input.
func (r *Request) handleForm(p Route) {
	if err := cmp.Or(r.checkOpenForm(p), r.parseForm()); err != nil {
		r.Err = r.LocalizeError(err)
		r.Show(p)
		return
	}
	do, known := p.Actions[r.PostFormValue("do")]
	if !known {
		r.Err = r.LocalizeError(reason.New("request/field", "do"))
		r.Show(p)
		return
	}
	if err := r.unlock(); err != nil {
		r.Err, p.Show = r.LocalizeError(err), showUnlock
		r.Show(p)
		return
	}
	if slices.Contains(p.Consents, r.PostFormValue("do")) {
		do = whileShown(do)
	}
	r.readUnsyncedAnswer()
	r.bindFormAccount(p)
	next, err := r.runOnce(p, do)
	if err != nil {
		if r.Err = r.LocalizeError(err); r.Err.Code == CodeLocked {
			p.Show = showUnlock
		} else if r.Err.Code == codeUnsynced {
			p.Show = showUnsynced
		} else if r.Err.Code == api.MembersOnly {
			p.Show = func(*api.Presenter, *Request) (Page, error) { return Page{}, err }
		}
		r.Show(p)
		return
	}
	switch next {
	case ResponseWritten:
		return
	case ShowAgain:
		r.Show(p)
		return
	}
	r.Redirect(r.resolve(next))
}

// resolve turns what an action returned into an address. An empty string or a fragment means the current page.
func (r *Request) resolve(next string) string {
	if next == "" || strings.HasPrefix(next, "#") {
		return r.URL.Path + next
	}
	return next
}

// Typed returns a posted field without surrounding space, or "" if it is absent.
func (r *Request) Typed(field string) string {
	return strings.TrimSpace(NormalizeNewlines(r.PostForm.Get(field)))
}

// Query returns a parameter of the request's address, or "" if it is absent.
func (r *Request) Query(name string) string { return r.URL.Query().Get(name) }

// PostedFields returns all posted fields sorted by name, for a form that passes them on.
func (r *Request) PostedFields() (all []Field) {
	for _, name := range slices.Sorted(maps.Keys(r.PostForm)) {
		for _, value := range r.PostForm[name] {
			all = append(all, Field{name, value})
		}
	}
	return all
}

// NormalizeNewlines converts the CRLF line endings that browsers send to LF.
func NormalizeNewlines(text string) string { return strings.ReplaceAll(text, "\r\n", "\n") }

// SetConfirmation shows a confirmation on the next page.
func (r *Request) SetConfirmation(what template.HTML) {
	r.Server.confirmation.Store(&confirmation{what, r.pending})
}

// confirmation says that an action was done.
type confirmation struct {
	text    template.HTML
	pending bool // whether its record awaited the tellers
}

// Do executes a command, at most once for the posted form. It waits for the outcome even if the browser has gone
// away, because the form must be remembered as sent if it was signed.
func (r *Request) Do(cmd command.Command) (api.CommandResult, error) {
	if err := r.checkSynced(); err != nil {
		return api.CommandResult{}, err
	}
	if err := r.checkSeen(cmd); err != nil {
		return api.CommandResult{}, err
	}
	made, err := r.Backend.Client.Do(context.WithoutCancel(r.IdempotentContext()), cmd)
	r.Signed, r.pending = r.Signed || err == nil, made.Waits != nil
	return made, err
}

// IdempotentContext returns the request's context with the form's token as its idempotency key.
func (r *Request) IdempotentContext() context.Context {
	if token := r.PostFormValue(TokenField); token != "" {
		r.usedToken = true
		return api.WithOnce(r.Context(), token)
	}
	return r.Context()
}

// LocalizeError words an error in the page's language.
func (v Translator) LocalizeError(err error) *api.Error { return api.ErrorIn(err, v.Speaker()) }

// Speaker words messages without a co-op's names and units.
func (v Translator) Speaker() words.Speaker { return words.Speaker{Language: v.Language} }
