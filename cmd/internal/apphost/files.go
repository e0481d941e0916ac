package apphost

import (
	"cmp"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strings"

	"coop/crdt/reason"
)

// contentTypes lists the kinds of file that are served. The system's own table is not used, because some systems map
// scripts to a type that browsers refuse.
var contentTypes = map[string]string{
	".html": "text/html; charset=utf-8", ".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8",
	".webmanifest": "application/manifest+json", ".json": "application/json", ".wasm": "application/wasm",
	".svg": "image/svg+xml", ".png": "image/png", ".woff2": "font/woff2", ".txt": "text/plain; charset=utf-8",
	".gz": "application/octet-stream", ".br": "application/octet-stream",
}

// checksumsFile is the only file of the app without an extension.
const checksumsFile = "SHA256SUMS"

// CheckFiles returns an error unless dir holds the app, so that a mistyped folder is not published.
func CheckFiles(dir string) error {
	for _, name := range []string{"index.html", "service-worker.js", checksumsFile} {
		if _, err := os.Stat(filepath.Join(dir, name)); err != nil {
			return reason.New("app/no-files", dir)
		}
	}
	return nil
}

// serveFiles serves the files directly in dir. It opens the folder for each request, so that the folder can be
// replaced by a new version.
func serveFiles(dir string) http.Handler {
	mux := http.NewServeMux()
	serve := func(w http.ResponseWriter, r *http.Request) {
		name := cmp.Or(r.PathValue("name"), "index.html")
		kind := contentTypes[path.Ext(name)]
		if name == checksumsFile {
			kind = contentTypes[".txt"]
		}
		if kind == "" || strings.HasPrefix(name, ".") || strings.ContainsAny(name, `/\`) {
			http.NotFound(w, r)
			return
		}
		f, err := os.OpenInRoot(dir, name)
		if err != nil {
			http.NotFound(w, r)
			return
		}
		defer f.Close()
		info, err := f.Stat()
		if err != nil || !info.Mode().IsRegular() {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Content-Type", kind)
		w.Header().Set("X-Content-Type-Options", "nosniff")
		w.Header().Set("Cache-Control", "no-store") // the app keeps its own copy
		if path.Ext(name) == ".br" && strings.Contains(r.Header.Get("Accept-Encoding"), "br") {
			w.Header().Set("Content-Encoding", "br") // scripts cannot decompress Brotli in every browser
		}
		http.ServeContent(w, r, name, info.ModTime(), f)
	}
	mux.HandleFunc("GET /{$}", serve)
	mux.HandleFunc("GET /{name}", serve)
	return mux
}
