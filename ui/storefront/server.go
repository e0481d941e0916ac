package storefront

import (
	"cmp"
	"errors"
	"io"
	"net/http"
	"path"
	"strconv"
	"strings"
	"time"

	"coop/ui/api"
)

const (
	maxFormBytes = 8 << 10
	policy       = "default-src 'none'; style-src 'self'; img-src 'self'; form-action 'self'; base-uri 'none'; " +
		"frame-ancestors 'self'"
)

// ErrTooFrequent means that a customer's address has sent too many orders.
var ErrTooFrequent = errors.New("storefront: too many orders")

var contentTypes = map[string]string{
	".html": "text/html; charset=utf-8", ".css": "text/css; charset=utf-8", ".txt": "text/plain; charset=utf-8",
	".xml": "application/xml", ".atom": "application/atom+xml", ".jpg": "image/jpeg", ".png": "image/png",
}

// Hosted returns the handler for the storefront's host. It passes each valid order to take. If that fails, the
// customer is asked to try later, and never sees the error, which could name a member.
func Hosted(content api.PublicSiteA, photos Photos, take func(*http.Request, Request) error) http.Handler {
	s := New(content, photos)
	if !content.Hosted {
		return s
	}
	s.action = orderFile
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost && r.URL.Path == "/"+orderFile {
			s.serveOrder(w, r, take)
		} else {
			s.ServeHTTP(w, r)
		}
	})
}

// ServeHTTP serves the site's files.
func (s *Site) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	name, status := cmp.Or(strings.TrimPrefix(r.URL.Path, "/"), indexFile), http.StatusOK
	switch {
	case strings.Contains(name, "/"): // the relative links of our own error page would not work
		http.NotFound(w, r)
		return
	case s.files[name] == nil:
		name, status = missingFile, http.StatusNotFound
	case r.Method != http.MethodGet && r.Method != http.MethodHead:
		w.Header().Set("Allow", "GET, HEAD")
		name, status = missingFile, http.StatusMethodNotAllowed
	}
	b, err := s.files[name]()
	w.Header().Set("Cache-Control", "no-cache")
	if path.Ext(name) == ".jpg" && !s.preview {
		w.Header().Set("Cache-Control", "max-age=86400")
	}
	respond(w, status, path.Ext(name), b, err)
}

func (s *Site) serveOrder(w http.ResponseWriter, r *http.Request, take func(*http.Request, Request) error) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxFormBytes))
	request, p := s.readForm(string(body), time.Now())
	l, status := s.language, http.StatusBadRequest
	if err != nil {
		status = http.StatusRequestEntityTooLarge
		p.Form.Problem = l.Say("This order is too long. Shorten the note or choose fewer products.")
	}
	if p.Form.Problem == "" {
		switch err := take(r, request); {
		case err == nil: // reloading the next page does not order again
			http.Redirect(w, r, thanksFile, http.StatusSeeOther)
			return
		case errors.Is(err, ErrTooFrequent):
			status = http.StatusTooManyRequests
			p.Form.Problem = l.Say("Too many orders have come from your network. Please try again in an hour.")
		default:
			status = http.StatusServiceUnavailable
			p.Form.Problem = l.Say("We can't take this order right now. Please try again later or contact us.")
		}
	}
	b, err := s.render("order", p)
	w.Header().Set("Cache-Control", "no-store")
	respond(w, status, ".html", b, err)
}

func respond(w http.ResponseWriter, status int, extension string, body []byte, err error) {
	h := w.Header()
	if err != nil {
		h.Del("Cache-Control")
		http.Error(w, http.StatusText(http.StatusInternalServerError), http.StatusInternalServerError)
		return
	}
	h.Set("Content-Type", contentTypes[extension])
	h.Set("Content-Length", strconv.Itoa(len(body)))
	h.Set("Content-Security-Policy", policy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer")
	w.WriteHeader(status)
	_, _ = w.Write(body)
}
