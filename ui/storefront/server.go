package storefront

import (
	"cmp"
	"net/http"
	"path"
	"strconv"
	"strings"
)

const policy = "default-src 'none'; style-src 'self'; img-src 'self'; form-action 'self'; base-uri 'none'; " +
	"frame-ancestors 'self'"

var contentTypes = map[string]string{
	".html": "text/html; charset=utf-8", ".css": "text/css; charset=utf-8", ".txt": "text/plain; charset=utf-8",
	".xml": "application/xml", ".atom": "application/atom+xml", ".jpg": "image/jpeg", ".png": "image/png",
	".csv": "text/csv; charset=utf-8",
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
