package host

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"coop/cmd/internal/desktop"
	"coop/crdt/reason"
	"coop/internal/lab/machine"
	"coop/node/keys"
	"coop/node/service/payments"
	"coop/node/start"
	"coop/ui/api"
	"coop/ui/api/allapi"
)

// loopback is a network that reaches no other computer.
var loopback = Network{Listen: []string{"127.0.0.1:0"}, NoMDNS: true}

// strictObserver fails the test if a folder is read-only or a node fails.
type strictObserver struct{ t testing.TB }

func (strictObserver) Replaying(int, int)             {}
func (o strictObserver) ReadOnly(why error)           { o.t.Errorf("read-only: %v", why) }
func (o strictObserver) Failed(dir string, why error) { o.t.Errorf("%s failed: %v", dir, why) }

// newHost returns a host whose files are all in a new directory.
func newHost(t testing.TB) *Host {
	t.Helper()
	machine.ShortenTempDir()
	dir, err := os.MkdirTemp("", "host") // the path of a Unix socket must be short
	must(t, err)
	t.Cleanup(func() { os.RemoveAll(dir) })
	t.Setenv("XDG_RUNTIME_DIR", dir)
	return &Host{
		Session: desktop.Session{Getenv: func(string) string { return dir }}, Observer: strictObserver{t},
		Now: time.Now, Log: slog.New(slog.DiscardHandler),
	}
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantCode(t *testing.T, err error, code string) {
	t.Helper()
	if !reason.Is(err, code) {
		t.Errorf("got %v, want %s", err, code)
	}
}

// found creates a co-op in the next free data folder.
func found(t *testing.T, h *Host, name string) (dir string) {
	t.Helper()
	dir, err := h.FreeDir()
	must(t, err)
	dataDir, err := OpenKeys(t.Context(), dir, nil)
	must(t, err)
	defer dataDir.Close()
	_, err = Fill(dataDir, h.founder(start.FoundAs{Name: name, As: "Ana", Device: "laptop"}))
	must(t, err)
	return dir
}

func pay(t *testing.T, c *api.Client) {
	t.Helper()
	_, err := c.Do(t.Context(), payments.Pay{Who: "treasury", Amount: "1"})
	must(t, err)
}

// statusOf returns the status of a folder, whether or not its node is running.
func statusOf(t *testing.T, h *Host, dir string) allapi.Status {
	t.Helper()
	c, done, err := h.Connect(t.Context(), dir, nil)
	must(t, err)
	defer done()
	s, err := api.Call(t.Context(), c, allapi.StatusRoute, allapi.StatusRequest{})
	must(t, err)
	return s
}

func wantBalance(t *testing.T, h *Host, dir, want string) {
	t.Helper()
	if got := statusOf(t, h, dir).Balances[0].Balance; got != want {
		t.Errorf("the balance is %s, want %s", got, want)
	}
}

// TestCommandSeesSameDataWithOrWithoutNode checks that a command sees the same data with and without a running node,
// and that each releases the folder.
func TestCommandSeesSameDataWithOrWithoutNode(t *testing.T) {
	h := newHost(t)
	dir := found(t, h, "Willow")
	c, done, err := h.Connect(t.Context(), dir, nil)
	must(t, err)
	pay(t, c)
	if IsRunning(dir) || !keys.Busy(dir) {
		t.Error("a command must lock the folder without listening")
	}
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()
	if _, _, err := h.Connect(ctx, dir, nil); err != context.DeadlineExceeded {
		t.Errorf("a second command got %v, want it to wait", err)
	}
	done()

	i, err := h.Start(t.Context(), dir, loopback, nil)
	must(t, err)
	pay(t, i.Client())
	wantBalance(t, h, dir, "-2.00")
	_, err = h.Start(t.Context(), dir, loopback, nil)
	wantCode(t, err, keys.InUse)
	if i.Close(); IsRunning(dir) || keys.Busy(dir) {
		t.Error("the folder is still in use after Close")
	}
	wantBalance(t, h, dir, "-2.00")
}

// TestFolderWithoutSecretsIsNotEmpty checks that a folder that lost its secrets is not taken for an empty one.
func TestFolderWithoutSecretsIsNotEmpty(t *testing.T) {
	h := newHost(t)
	dir, err := h.FreeDir()
	must(t, err)
	_, _, err = h.Connect(t.Context(), dir, nil)
	wantCode(t, err, NoCoop)
	if _, err := os.Stat(dir); err == nil {
		t.Error("a command created the folder")
	}

	must(t, os.Remove(filepath.Join(found(t, h, "Willow"), "secrets")))
	missing := reason.Of(keys.Missing(dir)).Code
	_, _, err = h.Connect(t.Context(), dir, nil)
	wantCode(t, err, missing)
	dataDir, err := OpenKeys(t.Context(), dir, nil)
	if err == nil {
		defer dataDir.Close()
		_, err = Fill(dataDir, h.founder(start.FoundAs{Name: "Elm", As: "Bo"}))
	}
	wantCode(t, err, missing)
}

// TestFailedStartReleasesFolder checks that a start that fails halfway releases the folder.
func TestFailedStartReleasesFolder(t *testing.T) {
	h := newHost(t)
	dir := found(t, h, "Willow")
	if _, err := h.Start(t.Context(), dir, Network{Listen: []string{"no address"}, NoMDNS: true}, nil); err == nil {
		t.Fatal("the node started")
	}
	if keys.Busy(dir) {
		t.Error("the folder is still locked")
	}
}

// TestMovedFolderLosesNothing checks that a node stops although its folder was moved, and loses nothing.
func TestMovedFolderLosesNothing(t *testing.T) {
	h := newHost(t)
	dir := found(t, h, "Willow")
	i, err := h.Start(t.Context(), dir, loopback, nil)
	must(t, err)
	pay(t, i.Client())
	must(t, os.Rename(dir, dir+"-moved"))
	time.Sleep(100 * time.Millisecond) // the store checks its place at most this often
	s, err := api.Call(t.Context(), i.Client(), allapi.StatusRoute, allapi.StatusRequest{})
	if must(t, err); s.Broken == nil || s.Broken.Code != "store/moved" {
		t.Errorf("the status says %+v, want store/moved", s.Broken)
	}
	i.Close()
	wantBalance(t, h, dir+"-moved", "-1.00")
}

// TestGroupOpensOnlyListedFolders checks that a group opens folders in the background, lets a browser open only the
// listed ones, and stops them all.
func TestGroupOpensOnlyListedFolders(t *testing.T) {
	h := newHost(t)
	willow, elm := found(t, h, "Willow"), found(t, h, "Elm")
	if got := h.Dirs(); len(got) != 2 || !slices.Contains(got, willow) || !slices.Contains(got, elm) {
		t.Errorf("the folders are %q", got)
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	g := h.NewGroup(ctx, func(string) Network { return loopback }, nil)
	c := thisComputer{group: g}
	_, err := c.Open(ctx, t.TempDir(), "")
	wantCode(t, err, "home/gone")

	first, err := c.Open(ctx, elm, "")
	must(t, err)
	second, err := c.Open(ctx, elm, "")
	must(t, err)
	if !IsRunning(elm) || IsRunning(willow) || first == second {
		t.Errorf("running: %v, %v; the links are %s and %s", IsRunning(elm), IsRunning(willow), first, second)
	}
	welcome, err := c.Open(ctx, "", "")
	must(t, err)
	if got := pathAfter(t, welcome); got != "/welcome" {
		t.Errorf("an empty folder shows %s", got)
	}

	stop()
	if must(t, g.Wait()); keys.Busy(elm) {
		t.Error("a folder is still in use")
	}
}

// pathAfter follows a link into the web UI, and returns the path of its first page.
func pathAfter(t *testing.T, link string) string {
	t.Helper()
	jar, _ := cookiejar.New(nil)
	u, err := url.Parse(link)
	must(t, err)
	path := ""
	for _, address := range []string{link, "http://" + u.Host + "/"} {
		resp, err := (&http.Client{Jar: jar}).Get(address)
		must(t, err)
		resp.Body.Close()
		path = resp.Request.URL.Path
	}
	return path
}
