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

// visit is one call of a page.
type visit struct {
	*http.Request
	voice
	w       http.ResponseWriter
	s       *Server
	inside  *inside
	picture []byte     // of a code, that was posted
	files   uploads    // that are being posted
	made    any        // what an act made, for the page that is shown again
	err     *api.Error // why what was posted was not done
	now     time.Time  // as the node's clock says

	signed    bool // whether the action signed a record with [visit.do]
	usedToken bool // whether the form's token was given to the node
	reviewing bool // whether the page asks the user to confirm the posted form
}

// show answers a GET, and a POST that was refused.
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
			if !mayOpen(status, p.path) {
				out.to = "/wait" // who is not in yet sees nothing but the door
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

// save has the browser keep a file.
func (v *visit) save(f saved) {
	v.keeps(f.name)
	_, _ = v.w.Write(f.body) // a reader that went away is no error of this node
}

// keeps says that what is written next is a file for the browser to keep.
func (v *visit) keeps(name string) {
	v.w.Header().Set("Content-Type", "application/octet-stream")
	v.w.Header().Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": name}))
}

// see looks at what the node knows, for an act that needs it before it does a wish.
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

// goOn sends the browser to another page: also one that only asked what is new.
func (v *visit) goOn(to string) {
	if v.Header.Get("HX-Request") != "" {
		v.w.Header().Set("HX-Redirect", to)
		return
	}
	http.Redirect(v.w, v.Request, to, http.StatusSeeOther)
}

// again is where an act goes on that only looked at what was typed: the same page, with all of it.
const again = "."

// gone is where an act goes on that wrote its own page, for there is no node any more that could.
const gone = "-"

// formMost bounds what a form may carry, in bytes, without pictures. The longest text has 300,000 characters, and a
// browser sends up to 12 bytes for each; what two wrote apart may be twice as long.
const formMost = 8 << 20

// read reads what was posted.
func (v *visit) read() error {
	if kind, _, _ := mime.ParseMediaType(v.Header.Get("Content-Type")); kind == "multipart/form-data" {
		return v.readParts()
	}
	v.Body = http.MaxBytesReader(v.w, v.Body, formMost)
	if err := v.ParseForm(); err != nil {
		return reason.New("request/unreadable", err)
	}
	return nil
}

// act does what a form asks for. What was refused is shown on the same page, with all that was
// typed.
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

// typed returns what a form says in a field, without spaces around it; "" where none was sent.
func (v *visit) typed(field string) string { return strings.TrimSpace(lines(v.PostForm.Get(field))) }

// fields returns all that was posted, sorted by name, for a form that carries it on.
func (v *visit) fields() (all []field) {
	for _, name := range slices.Sorted(maps.Keys(v.PostForm)) {
		for _, value := range v.PostForm[name] {
			all = append(all, field{name, value})
		}
	}
	return all
}

// lines has one character for the end of a line, where browsers send two.
func lines(text string) string { return strings.ReplaceAll(text, "\r\n", "\n") }

// did has the next page say what was done.
func (v *visit) did(what template.HTML) { v.s.done.Store(&what) }

// do executes a command, at most once for the posted form. It waits for the outcome even if the browser has gone
// away, because the form must be remembered as sent if it was signed.
func (v *visit) do(w wish.Wish) (api.Made, error) {
	made, err := v.inside.client.Do(context.WithoutCancel(v.once()), w)
	v.signed = v.signed || err == nil
	return made, err
}

// once is the context of a call that counts once for a form.
func (v *visit) once() context.Context {
	if token := v.PostFormValue("once"); token != "" {
		v.usedToken = true
		return api.WithOnce(v.Context(), token)
	}
	return v.Context()
}

// wrong is an error as a page says it.
func (v voice) wrong(err error) *api.Error { return api.ErrorIn(err, v.speaker()) }

// speaker says reasons where neither a co-op nor a view is at hand.
func (v voice) speaker() words.Speaker { return words.Speaker{Language: v.language} }
