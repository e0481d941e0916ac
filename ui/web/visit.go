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
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/words"
)

// visit is one request for a page.
type visit struct {
	*http.Request
	voice
	w       http.ResponseWriter
	s       *Server
	inside  *inside
	picture []byte     // an uploaded picture of a QR code
	files   uploads    // large files that are still being uploaded
	made    any        // the result of an action that shows its page again
	err     *api.Error // why the posted form was rejected, or nil
	now     time.Time  // the time by the node's clock

	signed    bool // whether the action signed a record with [visit.do]
	usedToken bool // whether the form's token was given to the node
	reviewing bool // whether the page asks the user to confirm the posted form

	tasks []api.Task // the user's tasks, set before a page is built
}

// show renders a page. It answers a GET, or a POST that was rejected or needs review.
func (v *visit) show(p page) {
	var out shown
	var status api.Status
	var err error
	if v.inside == nil {
		out, err = p.show(nil, v)
	} else {
		asked := v.inside.node.Read(v.Context(), func(d *desk.Desk) {
			view := api.ViewOf(d, v.speaker())
			v.voice = v.s.calling(v.voice, view.Nouns)
			v.now = d.Now
			status, _ = api.StatusR.Answer(view, api.StatusQ{})
			v.tasks = status.Tasks
			if !mayOpen(status, p.path) {
				out.to = "/wait"
				return
			}
			if out, err = p.show(view, v); reason.Is(err, locked) {
				out, err = unlocking(view, v)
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
		v.refuse(status, v.wrong(err))
	case out.to != "":
		v.goOn(out.to)
	case out.save != nil:
		v.save(*out.save)
	default:
		v.render(status, out)
	}
}

// mayOpen reports whether the user may see the page with a route's path. Someone who is not in the co-op sees only
// the pages in [atDoor], and a former member also their final statement.
func mayOpen(status api.Status, path string) bool {
	return status.Joined || slices.Contains(atDoor, path) || status.Former != nil && path == "/money/statement"
}

// save sends a file as a download.
func (v *visit) save(f saved) {
	v.keeps(f.name)
	_, _ = v.w.Write(f.body) // a client that went away is not our error
}

// keeps sets the headers of a download.
func (v *visit) keeps(name string) {
	v.w.Header().Set("Content-Type", "application/octet-stream")
	v.w.Header().Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": name}))
}

// see calls at with a view of the node's state, for an action that must look something up first.
func (v *visit) see(at func(*api.View) error) (err error) {
	asked := v.inside.node.Read(v.Context(), func(d *desk.Desk) {
		view := api.ViewOf(d, v.speaker())
		if err = at(view); err != nil {
			err = view.Error(err)
		}
	})
	if asked != nil {
		return asked
	}
	return err
}

// goOn redirects the browser. A live update navigates the whole page.
func (v *visit) goOn(to string) {
	if v.Header.Get("HX-Request") != "" {
		v.w.Header().Set("HX-Redirect", to)
		return
	}
	http.Redirect(v.w, v.Request, to, http.StatusSeeOther)
}

// again is returned by an action to show the same page with the posted fields, for example as a review.
const again = "."

// gone is returned by an action that has written the response itself.
const gone = "-"

// formMost is the maximum size of a form without its pictures, in bytes. The longest text has 300,000 characters, a
// browser sends up to 12 bytes for each, and merging concurrent edits can double the length.
const formMost = 8 << 20

// read parses the posted form.
func (v *visit) read() error {
	if kind, _, _ := mime.ParseMediaType(v.Header.Get("Content-Type")); kind == "multipart/form-data" {
		return v.readParts()
	}
	v.Body = http.MaxBytesReader(v.w, v.Body, formMost)
	if err := v.ParseForm(); err != nil {
		return api.UnreadableRequest(err)
	}
	return nil
}

// act runs the action that a form names. If that fails, it shows the page again with the error and the user's input.
func (v *visit) act(p page) {
	if err := v.read(); err != nil {
		v.err = v.wrong(err)
		v.show(p)
		return
	}
	do, known := p.acts[v.PostFormValue("do")]
	if !known {
		v.err = v.wrong(reason.New("request/field", "do"))
		v.show(p)
		return
	}
	if err := v.unlock(); err != nil {
		v.err, p.show = v.wrong(err), unlocking
		v.show(p)
		return
	}
	next, err := v.runOnce(do)
	if err != nil {
		if v.err = v.wrong(err); v.err.Code == locked {
			p.show = unlocking
		}
		v.show(p)
		return
	}
	switch next {
	case gone:
		return
	case again:
		v.show(p)
		return
	}
	v.goOn(v.resolve(next))
}

// resolve turns what an action returned into an address. An empty string or a fragment means the current page.
func (v *visit) resolve(next string) string {
	if next == "" || strings.HasPrefix(next, "#") {
		return v.URL.Path + next
	}
	return next
}

// typed returns a posted field without surrounding space, or "" if it is absent.
func (v *visit) typed(field string) string { return strings.TrimSpace(lines(v.PostForm.Get(field))) }

// fields returns all posted fields sorted by name, for a form that passes them on.
func (v *visit) fields() (all []field) {
	for _, name := range slices.Sorted(maps.Keys(v.PostForm)) {
		for _, value := range v.PostForm[name] {
			all = append(all, field{name, value})
		}
	}
	return all
}

// lines converts the CRLF line endings that browsers send to LF.
func lines(text string) string { return strings.ReplaceAll(text, "\r\n", "\n") }

// did shows a confirmation on the next page.
func (v *visit) did(what template.HTML) { v.s.done.Store(&what) }

// do executes a command, at most once for the posted form. It waits for the outcome even if the browser has gone
// away, because the form must be remembered as sent if it was signed.
func (v *visit) do(w wish.Wish) (api.Made, error) {
	made, err := v.inside.client.Do(context.WithoutCancel(v.once()), w)
	v.signed = v.signed || err == nil
	return made, err
}

// once returns the request's context with the form's token as its idempotency key.
func (v *visit) once() context.Context {
	if token := v.PostFormValue("once"); token != "" {
		v.usedToken = true
		return api.WithOnce(v.Context(), token)
	}
	return v.Context()
}

// wrong words an error in the page's language.
func (v voice) wrong(err error) *api.Error { return api.ErrorIn(err, v.speaker()) }

// speaker words messages without a co-op's names and units.
func (v voice) speaker() words.Speaker { return words.Speaker{Language: v.language} }
