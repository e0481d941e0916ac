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

	Tasks   []allapi.Task // the user's tasks, set before a page is built
	account accountSwitch // see [Request.useAccount]
	limits  viewLimits    // those of the page's view
	unused  []string      // see [Site.ListWhen]
	alone   bool          // see [Frame.DecidesAlone]
	outbox  []outboxItem  // see [Request.ReadOutbox]

	building *api.Presenter // set while a page is being built in the event loop of the node
}

// Show renders a page. It answers a GET, or a POST that was rejected or needs review.
func (visit *Request) Show(p Route) {
	if visit.switchAccount(p) {
		return
	}
	var out Page
	var status allapi.Status
	var err error
	if visit.Backend == nil {
		out, err = p.Show(nil, visit)
	} else {
		if visit.Header.Get("HX-Request") == "" { // a page that is left open must cause no traffic
			visit.Backend.Node.Probe()
		}
		asked := visit.Backend.Node.Read(visit.Context(), func(v *view.View) {
			pr := visit.pageView(v)
			visit.limits = limitsOf(pr)
			visit.Translator = visit.Server.withNouns(visit.Translator, pr.Nouns)
			visit.Now = v.Now
			visit.alone = decidesAlone(pr)
			status, _ = allapi.StatusRoute.Answer(pr, allapi.StatusRequest{})
			pr, status = visit.useAccount(p, pr, status)
			visit.ReadOutbox(pr)
			visit.Tasks, visit.unused = status.Tasks, visit.Server.Site.unusedPages(pr)
			if !visit.Server.Site.mayOpen(status, p.Path) {
				out.Redirect = "/wait"
				return
			}
			if err = visit.Server.Site.checkOpen(pr, p); err == nil {
				visit.building = pr
				defer func() { visit.building = nil }()
				out, err = p.Show(pr, visit)
			}
			if reason.Is(err, CodeLocked) {
				out, err = showUnlock(pr, visit)
			}
			if err != nil {
				err = pr.Error(err)
			}
		})
		if asked != nil {
			err = asked
		}
	}
	switch {
	case err != nil && api.AsError(err).Code == api.MembersOnly:
		visit.Err = nil
		visit.render(status, visit.limits.closedPage())
	case err != nil:
		visit.ShowError(status, visit.LocalizeError(err))
	case out.Redirect != "":
		visit.Redirect(out.Redirect)
	case out.Download != nil:
		visit.SendAttachment(*out.Download)
	default:
		if out.Opened != nil && visit.Header.Get("HX-Request") == "" {
			out.Opened()
		}
		visit.render(status, out)
	}
}

// mayOpen reports whether the user may see the page with a route's path. Someone who is not in the co-op sees only
// the pages that subjects declare for them.
func (s *Site) mayOpen(status allapi.Status, path string) bool {
	return status.Joined || slices.Contains(s.merged.ForNonMembers, path) ||
		(status.Former != nil && slices.Contains(s.merged.ForFormerMembers, path))
}

// SendAttachment sends a file as a download.
func (v *Request) SendAttachment(f Download) {
	v.setDownloadHeaders(f.Name)
	_, _ = v.Writer.Write(f.Body) // a client that went away is not our error
}

// setDownloadHeaders sets the headers of a download.
func (v *Request) setDownloadHeaders(name string) {
	v.Writer.Header().Set("Content-Type", "application/octet-stream")
	v.Writer.Header().Set("Content-Disposition",
		mime.FormatMediaType("attachment", map[string]string{"filename": name}))
}

// ReadView calls at with a view of the node's state, for an action that must look something up first.
func (visit *Request) ReadView(at func(*api.Presenter) error) (err error) {
	if visit.building != nil { // the node would wait for itself
		return at(visit.building)
	}
	asked := visit.Backend.Node.Read(visit.Context(), func(v *view.View) {
		var pr *api.Presenter
		if pr, err = visit.pageView(v).OnBehalfOfOwner(node.Behalf(visit.Context())); err == nil {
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
func (v *Request) Redirect(to string) {
	if v.Header.Get("HX-Request") != "" {
		v.Writer.Header().Set("HX-Redirect", to)
		return
	}
	http.Redirect(v.Writer, v.Request, to, http.StatusSeeOther)
}

// ShowAgain is returned by an action to show the same page with the posted fields, for example as a review.
const ShowAgain = "."

// ResponseWritten is returned by an action that has written the response itself.
const ResponseWritten = "-"

// MaxFormBytes is the maximum size of a form without its pictures, in bytes. The longest text has 300,000 characters, a
// browser sends up to 12 bytes for each, and merging concurrent edits can double the length.
const MaxFormBytes = 8 << 20

// parseForm parses the posted form.
func (v *Request) parseForm() error {
	if kind, _, _ := mime.ParseMediaType(v.Header.Get("Content-Type")); kind == "multipart/form-data" {
		return v.readParts()
	}
	v.Body = http.MaxBytesReader(v.Writer, v.Body, MaxFormBytes)
	if err := v.ParseForm(); err != nil {
		return api.UnreadableRequest(err)
	}
	return nil
}

// handleForm runs the action that a form names. If that fails, it shows the page again with the error and the user's
// input.
func (v *Request) handleForm(p Route) {
	if err := cmp.Or(v.checkOpenForm(p), v.parseForm()); err != nil {
		v.Err = v.LocalizeError(err)
		v.Show(p)
		return
	}
	do, known := p.Actions[v.PostFormValue("do")]
	if !known {
		v.Err = v.LocalizeError(reason.New("request/field", "do"))
		v.Show(p)
		return
	}
	if err := v.unlock(); err != nil {
		v.Err, p.Show = v.LocalizeError(err), showUnlock
		v.Show(p)
		return
	}
	if slices.Contains(p.Consents, v.PostFormValue("do")) {
		do = whileShown(do)
	}
	v.readUnsyncedAnswer()
	v.bindFormAccount(p)
	next, err := v.runOnce(p, do)
	if err != nil {
		if v.Err = v.LocalizeError(err); v.Err.Code == CodeLocked {
			p.Show = showUnlock
		} else if v.Err.Code == codeUnsynced {
			p.Show = showUnsynced
		} else if v.Err.Code == api.MembersOnly {
			p.Show = func(*api.Presenter, *Request) (Page, error) { return Page{}, err }
		}
		v.Show(p)
		return
	}
	switch next {
	case ResponseWritten:
		return
	case ShowAgain:
		v.Show(p)
		return
	}
	v.Redirect(v.resolve(next))
}

// resolve turns what an action returned into an address. An empty string or a fragment means the current page.
func (v *Request) resolve(next string) string {
	if next == "" || strings.HasPrefix(next, "#") {
		return v.URL.Path + next
	}
	return next
}

// Typed returns a posted field without surrounding space, or "" if it is absent.
func (v *Request) Typed(field string) string {
	return strings.TrimSpace(NormalizeNewlines(v.PostForm.Get(field)))
}

// Query returns a parameter of the request's address, or "" if it is absent.
func (v *Request) Query(name string) string { return v.URL.Query().Get(name) }

// PostedFields returns all posted fields sorted by name, for a form that passes them on.
func (v *Request) PostedFields() (all []Field) {
	for _, name := range slices.Sorted(maps.Keys(v.PostForm)) {
		for _, value := range v.PostForm[name] {
			all = append(all, Field{name, value})
		}
	}
	return all
}

// NormalizeNewlines converts the CRLF line endings that browsers send to LF.
func NormalizeNewlines(text string) string { return strings.ReplaceAll(text, "\r\n", "\n") }

// SetConfirmation shows a confirmation on the next page.
func (v *Request) SetConfirmation(what template.HTML) {
	v.Server.confirmation.Store(&confirmation{what, v.pending})
}

// confirmation says that an action was done.
type confirmation struct {
	text    template.HTML
	pending bool // whether its record awaited the tellers
}

// Do executes a command, at most once for the posted form. It waits for the outcome even if the browser has gone
// away, because the form must be remembered as sent if it was signed.
func (v *Request) Do(cmd command.Command) (api.CommandResult, error) {
	if err := v.checkSynced(); err != nil {
		return api.CommandResult{}, err
	}
	made, err := v.Backend.Client.Do(context.WithoutCancel(v.IdempotentContext()), cmd)
	v.Signed, v.pending = v.Signed || err == nil, made.Waits != nil
	return made, err
}

// IdempotentContext returns the request's context with the form's token as its idempotency key.
func (v *Request) IdempotentContext() context.Context {
	if token := v.PostFormValue(TokenField); token != "" {
		v.usedToken = true
		return api.WithOnce(v.Context(), token)
	}
	return v.Context()
}

// LocalizeError words an error in the page's language.
func (v Translator) LocalizeError(err error) *api.Error { return api.ErrorIn(err, v.Speaker()) }

// Speaker words messages without a co-op's names and units.
func (v Translator) Speaker() words.Speaker { return words.Speaker{Language: v.Language} }
