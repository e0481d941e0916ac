package kit

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"encoding/json"
	"io/fs"
	"net/http"
	"path"
	"regexp"
	"runtime"
	"strings"
	"sync"

	"coop/internal/filetype"
	"coop/ui/api"
	"coop/ui/api/allapi"
)

//go:embed static styles
var staticFiles embed.FS

// asset is a static file.
type asset struct {
	contentType string
	body        []byte
	gzipped     func() []byte // compresses the file on first use; returns nil if that saves too little
}

// assets returns the static files and the path prefix under which they are served. The prefix contains a hash of the
// files, so browsers may cache them for ever.
var assets = sync.OnceValues(func() (all map[string]asset, below string) {
	all = map[string]asset{}
	sum := sha256.New()
	add := func(name string, b []byte) {
		sum.Write([]byte(name))
		sum.Write(b)
		small := sync.OnceValue(func() []byte { return gzipIfSmaller(b) })
		all[strings.TrimPrefix(name, "static/")] = asset{filetype.Of(name), b, small}
	}
	add("style.css", styleSheet("styles/*.css"))
	sheets, _ := fs.Glob(staticFiles, "styles/pages/*.css")
	for _, name := range sheets {
		add(path.Base(name), styleSheet(name))
	}
	err := fs.WalkDir(staticFiles, "static", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		b, err := staticFiles.ReadFile(name)
		add(name, b)
		return err
	})
	if err != nil {
		panic("web: " + err.Error()) // the files are embedded
	}
	return all, StaticPath + hex.EncodeToString(sum.Sum(nil)[:8]) + "/"
})

// styleSheet joins the files that match pattern in the order of their names, so that they take one request. It leaves
// out their comments, their indentation and the white space around punctuation.
func styleSheet(pattern string) (css []byte) {
	names, _ := fs.Glob(staticFiles, pattern)
	for _, name := range names {
		b, _ := staticFiles.ReadFile(name) // embedded, so reading cannot fail
		css = append(css, b...)
	}
	if runtime.GOOS == "js" {
		return css // it crosses no network there, and shrinking it would delay each start
	}
	return cssPadding.ReplaceAll(css, []byte("$1$2"))
}

var cssPadding = regexp.MustCompile(`(?ms)/\*.*?\*/|^[ \t]+|\s*([{};])\s*|([:,]) +`)

// StaticPath is the path below which [ServeStatic] answers.
const StaticPath = "/static/"

func gzipIfSmaller(b []byte) []byte {
	var out bytes.Buffer
	z, _ := gzip.NewWriterLevel(&out, gzip.BestCompression)
	_, _ = z.Write(b) // writing to a buffer cannot fail
	_ = z.Close()
	if out.Len() > len(b)*9/10 {
		return nil
	}
	return out.Bytes()
}

// AppIcon returns the application's icon as SVG.
func AppIcon() string {
	all, _ := assets()
	return string(all["favicon.svg"].body)
}

const manifestPath = "/manifest.webmanifest"

// manifest serves the web app manifest, with which a browser can install the pages under the co-op's name.
func (s *Server) manifest(w http.ResponseWriter, req *http.Request) {
	r, name := s.NewRequest(w, req), "Coop"
	if r.Backend != nil {
		_ = r.ReadView(func(pr *api.Presenter) error { // if the node has stopped, the default name stays
			if status, _ := allapi.StatusRoute.Answer(pr, allapi.StatusRequest{}); status.Coop.Name != "" {
				name = status.Coop.Name
			}
			return nil
		})
	}
	w.Header().Set("Content-Type", "application/manifest+json")
	_ = json.NewEncoder(w).Encode(map[string]any{ // a client that went away is not our error
		"name": name, "short_name": name, "id": "/", "start_url": "/", "display": "standalone", "lang": r.Language.Tag,
		"background_color": "#f2f4ea", "theme_color": "#f2f4ea",
		"icons": []map[string]string{{"src": assetPath("favicon.svg"), "sizes": "any", "type": "image/svg+xml"}},
	})
}

func isStatic(r *http.Request) bool {
	_, below := assets()
	return r.Method == http.MethodGet && strings.HasPrefix(r.URL.Path, below)
}

// ServeStatic serves the scripts, styles, fonts and icons.
func ServeStatic(w http.ResponseWriter, r *http.Request) {
	all, below := assets()
	a, ok := all[strings.TrimPrefix(r.URL.Path, below)]
	if !ok {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", a.contentType)
	w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
	w.Header().Set("Vary", "Accept-Encoding")
	out := a.body
	if strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") {
		if small := a.gzipped(); small != nil {
			w.Header().Set("Content-Encoding", "gzip")
			out = small
		}
	}
	_, _ = w.Write(out)
}
