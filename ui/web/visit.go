package web

import (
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
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/words"
)

// visit is one request for a page.
type visit struct {
	*http.Request
	translator
	w       http.ResponseWriter
	s       *Server
	backend *backend
	picture []byte     // an uploaded picture of a QR code or a logo
	files   uploads    // large files that are still being uploaded
	result  any        // the result of an action that shows its page again
	err     *api.Error // why the posted form was rejected, or nil
	now     time.Time  // the time by the node's clock

	signed    bool // whether the action signed a record with [visit.do]
	usedToken bool // whether the form's token was given to the node
	reviewing bool // whether the page asks the user to confirm the posted form

	tasks   []api.Task    // the user's tasks, set before a page is built
	account accountSwitch // see [visit.useAccount]
}

// show renders a page. It answers a GET, or a POST that was rejected or needs review.
func (v *visit) show(p page) {
	if v.switchAccount(p) {
		return
	}
	var out pageResult
	var status api.Status
	var err error
	if v.backend == nil {
		out, err = p.show(nil, v)
	} else {
		asked := v.backend.node.Read(v.Context(), func(d *desk.Desk) {
			view := api.ViewOf(d, v.speaker())
			v.translator = v.s.withNouns(v.translator, view.Nouns)
			v.now = d.Now
			status, _ = api.StatusR.Answer(view, api.StatusQ{})
			view, status = v.useAccount(p, view, status)
			v.tasks = status.Tasks
			if !mayOpen(status, p.path) {
				out.redirect = "/wait"
				return
			}
			if out, err = p.show(view, v); reason.Is(err, codeLocked) {
				out, err = showUnlock(view, v)
			}
			if err != nil {
				err = view.Error(err)
			}
		})
		if asked != nil {
			err = asked
		}
	}
	switch {
	case err != nil:
		v.showError(status, v.localizeError(err))
	case out.redirect != "":
		v.redirect(out.redirect)
	case out.attachment != nil:
		v.sendAttachment(*out.attachment)
	default:
		v.render(status, out)
	}
}

// mayOpen reports whether the user may see the page with a route's path. Someone who is not in the co-op sees only
// the pages that sections declare for them.
func mayOpen(status api.Status, path string) bool {
	return status.Joined || slices.Contains(declared.forNonMembers, path) ||
		status.Former != nil && slices.Contains(declared.forFormerMembers, path)
}

// sendAttachment sends a file as a download.
func (v *visit) sendAttachment(f attachment) {
	v.setDownloadHeaders(f.name)
	_, _ = v.w.Write(f.body) // a client that went away is not our error
}

// setDownloadHeaders sets the headers of a download.
func (v *visit) setDownloadHeaders(name string) {
	v.w.Header().Set("Content-Type", "application/octet-stream")
	v.w.Header().Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": name}))
}

// readView calls at with a view of the node's state, for an action that must look something up first.
func (v *visit) readView(at func(*api.View) error) (err error) {
	asked := v.backend.node.Read(v.Context(), func(d *desk.Desk) {
		var view *api.View
		if view, err = api.ViewOf(d, v.speaker()).ViewFor(node.Behalf(v.Context())); err == nil {
			err = at(view)
		}
		if err != nil {
			err = view.Error(err)
		}
	})
	if asked != nil {
		return asked
	}
	return err
}

// redirect redirects the browser. A live update navigates the whole page.
func (v *visit) redirect(to string) {
	if v.Header.Get("HX-Request") != "" {
		v.w.Header().Set("HX-Redirect", to)
		return
	}
	http.Redirect(v.w, v.Request, to, http.StatusSeeOther)
}

// showAgain is returned by an action to show the same page with the posted fields, for example as a review.
const showAgain = "."

// responseWritten is returned by an action that has written the response itself.
const responseWritten = "-"

// maxFormBytes is the maximum size of a form without its pictures, in bytes. The longest text has 300,000 characters, a
// browser sends up to 12 bytes for each, and merging concurrent edits can double the length.
const maxFormBytes = 8 << 20

// parseForm parses the posted form.
func (v *visit) parseForm() error {
	if kind, _, _ := mime.ParseMediaType(v.Header.Get("Content-Type")); kind == "multipart/form-data" {
		return v.readParts()
	}
	v.Body = http.MaxBytesReader(v.w, v.Body, maxFormBytes)
	if err := v.ParseForm(); err != nil {
		return api.UnreadableRequest(err)
	}
	return nil
}

// handleForm runs the action that a form names. If that fails, it shows the page again with the error and the user's
// input.
func (v *visit) handleForm(p page) {
	if err := v.parseForm(); err != nil {
		v.err = v.localizeError(err)
		v.show(p)
		return
	}
	do, known := p.actions[v.PostFormValue("do")]
	if !known {
		v.err = v.localizeError(reason.New("request/field", "do"))
		v.show(p)
		return
	}
	if err := v.unlock(); err != nil {
		v.err, p.show = v.localizeError(err), showUnlock
		v.show(p)
		return
	}
	v.bindFormAccount(p)
	next, err := v.runOnce(p, do)
	if err != nil {
		if v.err = v.localizeError(err); v.err.Code == codeLocked {
			p.show = showUnlock
		}
		v.show(p)
		return
	}
	switch next {
	case responseWritten:
		return
	case showAgain:
		v.show(p)
		return
	}
	v.redirect(v.resolve(next))
}

// resolve turns what an action returned into an address. An empty string or a fragment means the current page.
func (v *visit) resolve(next string) string {
	if next == "" || strings.HasPrefix(next, "#") {
		return v.URL.Path + next
	}
	return next
}

// typed returns a posted field without surrounding space, or "" if it is absent.
func (v *visit) typed(field string) string {
	return strings.TrimSpace(normalizeNewlines(v.PostForm.Get(field)))
}

// query returns a parameter of the request's address, or "" if it is absent.
func (v *visit) query(name string) string { return v.URL.Query().Get(name) }

// postedFields returns all posted fields sorted by name, for a form that passes them on.
func (v *visit) postedFields() (all []field) {
	for _, name := range slices.Sorted(maps.Keys(v.PostForm)) {
		for _, value := range v.PostForm[name] {
			all = append(all, field{name, value})
		}
	}
	return all
}

// normalizeNewlines converts the CRLF line endings that browsers send to LF.
func normalizeNewlines(text string) string { return strings.ReplaceAll(text, "\r\n", "\n") }

// setConfirmation shows a confirmation on the next page.
func (v *visit) setConfirmation(what template.HTML) { v.s.confirmation.Store(&what) }

// do executes a command, at most once for the posted form. It waits for the outcome even if the browser has gone
// away, because the form must be remembered as sent if it was signed.
func (v *visit) do(w wish.Wish) (api.Made, error) {
	made, err := v.backend.client.Do(context.WithoutCancel(v.idempotentContext()), w)
	v.signed = v.signed || err == nil
	return made, err
}

// idempotentContext returns the request's context with the form's token as its idempotency key.
func (v *visit) idempotentContext() context.Context {
	if token := v.PostFormValue("once"); token != "" {
		v.usedToken = true
		return api.WithOnce(v.Context(), token)
	}
	return v.Context()
}

// localizeError words an error in the page's language.
func (v translator) localizeError(err error) *api.Error { return api.ErrorIn(err, v.speaker()) }

// speaker words messages without a co-op's names and units.
func (v translator) speaker() words.Speaker { return words.Speaker{Language: v.language} }
