package web

import "net/http"

// servePreview does nothing, which keeps the public site's code out of the phone's download.
func (*Server) servePreview(*http.ServeMux) {}
