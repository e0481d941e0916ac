// Package webtest lets tests use the pages as a member would: as a [User] without JavaScript, or in a [Tab] of a
// browser. It also has the checks that every area runs on its pages and forms, and the co-ops that several use.
package webtest

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"coop/ui/api"
	"coop/ui/web"
	"coop/ui/web/internal/kit"
	"coop/ui/words"
)

// Kit returns the server behind s.
func Kit(s *web.Server) *kit.Server { return s.Handler().(kit.Handler).Server }

// Site returns the pages of all areas.
var Site = sync.OnceValue(func() *kit.Site { return Kit(web.NewChoice(slog.New(slog.DiscardHandler))).Site })

// SpeakOnly restricts a server to one language. It must be called before Attach.
func SpeakOnly(s *web.Server, l *words.Language) { Kit(s).Languages = []*words.Language{l} }

// SetClockAhead sets a server's clock ahead.
func SetClockAhead(s *web.Server, d time.Duration) {
	Kit(s).Now = func() time.Time { return time.Now().Add(d) }
}

func routesOf(subjects []kit.Subject) (all []kit.Route) {
	for _, s := range subjects {
		all = append(all, s.Routes...)
	}
	return all
}

// ShowWith renders the page at an address after change has altered its view, for states that are hard to bring about.
func (p *User) ShowWith(address string, change func(*api.Presenter)) string {
	w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, address, nil)
	routes := routesOf(Site().Subjects)
	route := routes[slices.IndexFunc(routes, func(route kit.Route) bool { return route.Path == r.URL.Path })]
	show := func(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
		change(pr)
		return route.Show(pr, r)
	}
	Kit(p.Server).NewRequest(w, r).Show(kit.Route{Path: route.Path, Show: show})
	if w.Code != http.StatusOK {
		p.TB.Errorf("%s answers %d:\n%s", address, w.Code, MainText(w.Body.String()))
	}
	return w.Body.String()
}

// Sources returns the files other than tests that match patterns, which are relative to ui/web. It ends the test if a
// pattern matches none, so that a check cannot pass because its files have moved.
func Sources(t testing.TB, patterns ...string) (all []string) {
	t.Helper()
	root := "."
	if _, err := os.Stat("internal"); err != nil {
		root = "../.." // the test is in an area
	}
	for _, pattern := range patterns {
		files, _ := filepath.Glob(filepath.Join(root, pattern))
		files = slices.DeleteFunc(files, func(file string) bool {
			return strings.HasSuffix(file, "_test.go") || filepath.Base(filepath.Dir(file)) == "webtest"
		})
		if len(files) == 0 {
			t.Fatalf("no file matches %s", pattern)
		}
		all = append(all, files...)
	}
	return all
}

// Patterns for [Sources].
const (
	GoFiles      = "internal/*/*.go"
	PageFiles    = "internal/*/pages/*.html"
	PartialFiles = "internal/*/pages/partials/*.html"
)

// areaUnderTest returns the name of the package whose tests are running.
func areaUnderTest(t testing.TB) string {
	dir, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	return filepath.Base(dir)
}
