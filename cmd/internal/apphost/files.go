package apphost

import (
	"cmp"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strings"

	"coop/crdt/reason"
	"coop/internal/filetype"
)

// checksumsFile is the only file of the app without an extension.
const checksumsFile = "SHA256SUMS"

// requiredFiles are the files by which the app's folder is recognized.
var requiredFiles = []string{"index.html", "service-worker.js", checksumsFile}

// appFolders are the places of the app, relative to the folder of the program. The second is not below share/coop,
// which is the user's data folder if Coop is installed in ~/.local.
var appFolders = []string{
	"phone",               // a checkout, or an unpacked archive
	"../share/coop-phone", // "make install", and the packages for Linux
	"../Resources/phone",  // the application for macOS
}

// FindFiles returns the folder of the app that was installed with a program. If there is none, it returns the first
// folder in which it looked.
func FindFiles(program string) string {
	if target, err := filepath.EvalSymlinks(program); err == nil {
		program = target
	}
	base := filepath.Dir(program)
	for _, folder := range appFolders {
		if dir := filepath.Join(base, folder); CheckFiles(dir) == nil {
			return dir
		}
	}
	return filepath.Join(base, appFolders[0])
}

// CheckFiles returns an error unless dir holds the app, so that a mistyped folder is not published.
func CheckFiles(dir string) error {
	for _, name := range requiredFiles {
		if _, err := os.Stat(filepath.Join(dir, name)); err != nil {
			return reason.New("app/no-files", dir)
		}
	}
	return nil
}

// Files serves the files directly in dir. It opens the folder for each request, so that the folder can be
// replaced by a new version.
func Files(dir string) http.Handler {
	mux := http.NewServeMux()
	serve := func(w http.ResponseWriter, r *http.Request) {
		name := cmp.Or(r.PathValue("name"), "index.html")
		kind := filetype.Of(name)
		if name == checksumsFile {
			kind = filetype.Of(".txt")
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
