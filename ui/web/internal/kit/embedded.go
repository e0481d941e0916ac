package kit

import (
	"maps"
	"net/http"
	"strings"
)

// EmbeddedHandler returns the handler for a node that runs inside the browser, whose pages are shown in a frame of
// their own origin. It asks for no ticket and does not check where a request comes from, so it must never be served
// on a socket. The caller must refuse requests from other origins.
func (s *Server) EmbeddedHandler() http.Handler {
	const policy = "Content-Security-Policy"
	headers := maps.Clone(SecurityHeaders)
	headers[policy] = strings.Replace(headers[policy], "frame-ancestors 'none'", "frame-ancestors 'self'", 1)
	headers["X-Frame-Options"] = "SAMEORIGIN"
	return WithHeaders(headers, s.routes())
}
