package main_test

import (
	"bytes"
	"context"
	"flag"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"coop/cmd/internal/desktop"
	"coop/cmd/internal/host"
	"coop/cmd/phone/site"
	"coop/internal/lab/sources"
	"coop/node/command"
	"coop/node/keys"
	"coop/node/start"
	"coop/node/store"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/peopleapi"
)

// moduleRoot is the directory of the module, relative to this package.
const moduleRoot = "../.."

var programPath = flag.String("program", "", "use this WebAssembly `file` instead of compiling the node")

// appProgram compiles the app once for all tests.
var appProgram = sync.OnceValues(func() ([]byte, error) {
	if *programPath != "" {
		return os.ReadFile(*programPath)
	}
	if err := sources.Note(site.Environment(), "coop/cmd/phone"); err != nil {
		return nil, err
	}
	return site.Compile(moduleRoot, "test")
})

var assembledApp = sync.OnceValues(func() (site.Files, error) {
	program, err := appProgram()
	if err != nil {
		return nil, err
	}
	return site.Assemble(moduleRoot, "test", program, site.Fastest)
})

// appFiles returns the app's files. The caller may add and replace entries.
func appFiles(t testing.TB) site.Files {
	t.Helper()
	files, err := assembledApp()
	check(t, err)
	return maps.Clone(files)
}

// An appHost is a plain HTTPS file server on the internet.
type appHost struct {
	url    string // ends in a slash
	server *httptest.Server

	mu        sync.Mutex
	files     site.Files
	requests  []string                                      // the method and address of each request
	intercept func(http.ResponseWriter, *http.Request) bool // if not nil, reports whether it has answered
}

// newAppHost serves the app. Every name below example.com leads to it.
func newAppHost(t testing.TB) *appHost {
	t.Helper()
	needNetwork(t)
	return newAppHostWith(t, appFiles(t))
}

// newAppHostWith is like [newAppHost] for any version of the app.
func newAppHostWith(t testing.TB, files site.Files) *appHost {
	t.Helper()
	needNetwork(t)
	h := &appHost{files: files}
	listener, err := net.Listen("tcp", hostIP+":0")
	check(t, err)
	h.server = &httptest.Server{Listener: listener, Config: &http.Server{
		Handler: h, ErrorLog: slog.NewLogLogger(slog.DiscardHandler, slog.LevelError),
	}}
	h.server.StartTLS()
	t.Cleanup(func() {
		h.server.CloseClientConnections()
		h.server.Close()
	})
	h.url = strings.Replace(h.server.URL, hostIP, "app.example.com", 1) + "/"
	return h
}

// change runs f, which may read and write the host's fields.
func (h *appHost) change(f func()) {
	h.mu.Lock()
	defer h.mu.Unlock()
	f()
}

func (h *appHost) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	name := strings.TrimPrefix(r.URL.Path, "/")
	if name == "" {
		name = "index.html"
	}
	h.mu.Lock()
	content, found := h.files[name]
	intercept := h.intercept
	h.requests = append(h.requests, r.Method+" "+r.RequestURI)
	h.mu.Unlock()
	switch {
	case intercept != nil && intercept(w, r):
	case !found:
		http.NotFound(w, r)
	default:
		http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(content))
	}
}

// A shop is Ana's computer: a native node on the Wi-Fi. She has founded the co-op Willow, which counts in euros.
type shop struct {
	*host.Instance
	t    testing.TB
	host *host.Host
	dir  string
}

type quietObserver struct{}

func (quietObserver) Replaying(int, int)   {}
func (quietObserver) ReadOnly(error)       {}
func (quietObserver) Failed(string, error) {}

func newShop(t testing.TB) *shop {
	t.Helper()
	return newShopWithRules(t, 0)
}

// newShopWithRules founds the co-op under a version of the rules, where 0 is the latest.
func newShopWithRules(t testing.TB, rules int64) *shop {
	t.Helper()
	needNetwork(t)
	dir := shortTempDir(t)
	foundIn(t, dir, start.FoundAs{Name: "Willow", As: "Ana", Units: []string{"euro"}, Rules: rules})
	return openShop(t, dir)
}

// shortTempDir returns a directory whose path is short enough for a Unix socket.
func shortTempDir(t testing.TB) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "shop")
	check(t, err)
	t.Cleanup(func() { os.RemoveAll(dir) })
	return dir
}

// foundIn founds a co-op in an empty data directory.
func foundIn(t testing.TB, dir string, as start.FoundAs) {
	t.Helper()
	dataDir, err := host.OpenKeys(t.Context(), dir, nil)
	check(t, err)
	_, err = host.Fill(dataDir, func(dataDir *keys.DataDir, s *store.Store) (string, error) {
		return start.Found(dataDir, host.AppendTo(s), as, time.Now())
	})
	dataDir.Close()
	check(t, err)
}

// openShop starts the node of a data directory.
func openShop(t testing.TB, dir string) *shop {
	t.Helper()
	h := &host.Host{
		Session: desktop.Session{Getenv: func(string) string { return dir }}, Observer: quietObserver{}, Now: time.Now,
		Log: slog.New(slog.DiscardHandler), Agent: "coop test",
	}
	s := &shop{t: t, host: h, dir: dir}
	s.start()
	t.Cleanup(s.stop)
	return s
}

func (s *shop) stop() {
	if s.Instance != nil {
		s.Close()
		s.Instance = nil
	}
}

func (s *shop) start() {
	s.t.Helper()
	var err error
	s.Instance, err = s.host.Start(context.Background(), s.dir, host.Network{Listen: []string{shopIP + ":0"}, NoMDNS: true}, nil)
	check(s.t, err)
}

// move restarts the node on other ports.
func (s *shop) move() {
	s.t.Helper()
	s.Close()
	s.start()
}

// do signs a command as Ana.
func (s *shop) do(cmd command.Command) api.CommandResult {
	s.t.Helper()
	made, err := s.Client().Do(s.t.Context(), cmd)
	check(s.t, err)
	return made
}

// invite returns a new invitation code.
func (s *shop) invite(q peopleapi.InviteRequest) string {
	s.t.Helper()
	q.Uses = max(q.Uses, 1)
	return ask(s.t, s.Client(), peopleapi.InviteRoute, q).Code
}

func (s *shop) status() allapi.Status {
	s.t.Helper()
	return ask(s.t, s.Client(), allapi.StatusRoute, allapi.StatusRequest{Full: true})
}

func ask[Q, A any](t testing.TB, c *api.Client, route api.Route[Q, A], q Q) A {
	t.Helper()
	answer, err := api.Call(t.Context(), c, route, q)
	check(t, err)
	return answer
}
