package kit

import (
	"net/http"
	"time"
)

// idleCheckInterval is how often [Server.awaitIdle] checks whether the server has finished.
const idleCheckInterval = 100 * time.Millisecond

// awaitIdle answers once no page, form or download is being handled. Until then, menu.js shows that Coop is working. A
// script has no other way to detect the end of a download.
func (s *Server) awaitIdle(w http.ResponseWriter, r *http.Request) {
	for s.handling.Load() > 0 {
		select {
		case <-r.Context().Done():
			return
		case <-time.After(idleCheckInterval):
		}
	}
	w.WriteHeader(http.StatusNoContent)
}
