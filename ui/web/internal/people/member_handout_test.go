package people_test

import (
	"archive/zip"
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/ui/web/internal/handout"
	"coop/ui/web/internal/webtest"
)

const ownArchive = "coop-" + runtime.GOOS + "-" + runtime.GOARCH + ".zip"

// serveOnLoopback keeps download pages off the real network. The test must not be parallel.
func serveOnLoopback(t *testing.T) {
	before := handout.LocalAddrs
	handout.LocalAddrs = func() []netip.Addr { return []netip.Addr{netip.MustParseAddr("127.0.0.1")} }
	t.Cleanup(func() { handout.LocalAddrs = before })
}

// fetchAsStranger gets an address without cookies. The status is 0 if nothing answers.
func fetchAsStranger(address string) (status int, body string) {
	resp, err := http.Get(address)
	if err != nil {
		return 0, ""
	}
	defer resp.Body.Close()
	b, _ := io.ReadAll(resp.Body)
	return resp.StatusCode, string(b)
}

// writeNamedFiles creates executable files that contain their own names, each newer than the one before.
func writeNamedFiles(t *testing.T, dir string, names ...string) {
	t.Helper()
	for i, name := range names {
		path, at := filepath.Join(dir, name), time.Unix(1e9+int64(i), 0)
		if os.MkdirAll(filepath.Dir(path), 0o755) != nil || os.WriteFile(path, []byte(name), 0o755) != nil ||
			os.Chtimes(path, at, at) != nil {
			t.Fatal("cannot write", path)
		}
	}
}

func TestDownloadPageServesOnlyPrograms(t *testing.T) {
	serveOnLoopback(t)
	home := t.TempDir()
	t.Setenv("HOME", home)
	writeNamedFiles(t, filepath.Join(home, handout.Folder), "coop-1-windows-amd64.zip", "coop-invite.txt")
	a := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	page := a.Post("/invites", "uses", "1")
	webtest.WantText(t, page, "The download is not encrypted", "Open download page", "Not included: Mac")
	code := webtest.FieldValue(t, page, "code")
	addressOn := regexp.MustCompile(`http://127[\d.:]+`).FindString
	address := addressOn(a.Post("/invites", "do", "serve", "code", code))
	if again := a.Post("/invites", "do", "serve", "code", code); addressOn(again) != address || !strings.Contains(again, code) {
		t.Error("a second click changes the address or loses the code")
	}
	_, public := fetchAsStranger(address)
	webtest.WantText(t, public, ownArchive, "coop-1-windows-amd64.zip", "not encrypted", "Not included: Mac")
	if strings.Contains(public, code[5:30]) || strings.Contains(public, "Willow") {
		t.Errorf("the page tells of the co-op:\n%s", public)
	}
	if _, body := fetchAsStranger(address + "/coop-1-windows-amd64.zip"); body != "coop-1-windows-amd64.zip" {
		t.Errorf("the package is %q", body)
	}
	for _, path := range []string{"/coop-invite.txt", "/invites", "/events", a.Server.Ticket()} {
		if status, _ := fetchAsStranger(address + path); status != http.StatusNotFound {
			t.Errorf("%s has the status %d", path, status)
		}
	}
	a.Post("/invites", "do", "stop")
	if status, _ := fetchAsStranger(address); status != 0 {
		t.Error("the page answers after it was closed")
	}
}

func handoutPages(t *testing.T, ctx context.Context) {
	serveOnLoopback(t)
	a := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	code := webtest.FieldValue(t, a.Post("/invites", "uses", "1"), "code")
	address := regexp.MustCompile(`http://127[\d.:]+`).FindString(a.Post("/invites", "do", "serve", "code", code))
	defer a.Post("/invites", "do", "stop")
	webtest.Run(t, ctx, webtest.PreferLanguage("de"), webtest.Navigate(address))
	webtest.CheckPages(t, ctx, a, map[string]string{"download": ""})
}

func TestDownloadPageEndsByItself(t *testing.T) {
	serveOnLoopback(t)
	var s handout.Server
	if err := s.Start(http.NotFoundHandler(), 200*time.Millisecond); err != nil {
		t.Fatal(err)
	}
	defer s.Stop()
	for _, address := range s.Status().URLs {
		for end := time.Now().Add(20 * time.Second); ; time.Sleep(20 * time.Millisecond) {
			if status, _ := fetchAsStranger(address); status == 0 {
				break
			} else if time.Now().After(end) {
				t.Fatal("the page still answers")
			}
		}
	}
}

func TestDownloadsAreForTheLocalNetwork(t *testing.T) {
	dir := t.TempDir()
	writeNamedFiles(t, dir, "coop")
	for from, want := range map[string]int{"192.168.1.2:1": http.StatusOK, "192.0.2.1:1": http.StatusNotFound} {
		w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/"+ownArchive, nil)
		r.RemoteAddr = from
		if handout.Find(filepath.Join(dir, "coop"), "").Handler(nil).ServeHTTP(w, r); w.Code != want {
			t.Errorf("%s gets the status %d", from, w.Code)
		}
	}
}

func TestDriveCarriesProgramsToTheNextMember(t *testing.T) {
	checkout, drive := t.TempDir(), t.TempDir()
	writeNamedFiles(t, checkout, "coop", "release/coop-b-darwin-amd64.zip", "release/coop-a-darwin-amd64.zip",
		"release/coop-a-phone.tar.gz", "release/notes-windows-amd64.zip")
	noTexts := func(handout.Programs) map[string]string { return nil }
	if err := handout.Find(filepath.Join(checkout, "coop"), "").WriteDrive(drive, noTexts); err != nil {
		t.Fatal(err)
	}
	z, err := zip.OpenReader(filepath.Join(drive, handout.Folder, ownArchive))
	if err != nil {
		t.Fatal(err)
	}
	defer z.Close()
	if len(z.File) != 1 || z.File[0].Mode()&0o100 == 0 || z.File[0].UncompressedSize64 != uint64(len("coop")) {
		t.Errorf("the archive does not hold the executable: %+v", z.File)
	}
	var names []string
	for _, p := range handout.Find(filepath.Join(drive, handout.Folder, "unpacked", "coop"), "") {
		names = append(names, p.Name)
	}
	if want := []string{ownArchive, "coop-a-darwin-amd64.zip"}; !slices.Equal(names, want) {
		t.Errorf("the next member offers %q, want %q", names, want)
	}
}

func TestDriveHasInvitationAndSteps(t *testing.T) {
	tier.Long(t)
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	a, code, drive := webtest.OpenAsMember(t, ana), ana.Code(0), t.TempDir()
	for _, wrong := range []string{"", ".", filepath.Join(drive, "unplugged")} {
		webtest.WantText(t, a.PostExpecting("/invites", http.StatusBadRequest, "do", "drive", "code", code, "drive", wrong),
			"no drive or folder")
	}
	webtest.WantText(t, a.Post("/invites", "do", "drive", "code", code, "drive", drive), "The drive is ready")
	for name, want := range map[string]string{"coop-invite.txt": code, "coop-readme.txt": ownArchive} {
		if b, err := os.ReadFile(filepath.Join(drive, name)); !strings.Contains(string(b), want) {
			t.Errorf("%s lacks %s: %q, %v", name, want, b, err)
		}
	}
}
