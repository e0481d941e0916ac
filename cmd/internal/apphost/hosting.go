package apphost

import "net/http"

// Files returns a handler for the app in dir, for a server that has its own certificate.
func Files(dir string) http.Handler { return serveFiles(dir) }
