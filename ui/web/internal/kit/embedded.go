package kit

import (
	"maps"
	"net/http"
)

// EmbeddedHandler returns the handler for a node that runs inside the browser, whose pages are shown in a frame of
// their own origin. It asks for no ticket and does not check where a request comes from, so it must never be served
// on a socket. The caller must refuse requests from other origins.
func (s *Server) EmbeddedHandler() http.Handler {
	headers := maps.Clone(SecurityHeaders)
	headers[policyHeader] = policyFramedBy("'self'")
	headers["X-Frame-Options"] = "SAMEORIGIN"
	return WithHeaders(headers, s.routes())
}
