package host

import (
	"context"
	"crypto/sha256"
	"io"
	"io/fs"
	"maps"
	"net/http"
	"net/http/cookiejar"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"coop/cmd/internal/desktop"
	"coop/node/keys"
	"coop/node/service/decide"
	"coop/node/start"
)

// foundEarlier leaves a data folder as an earlier release would.
func foundEarlier(t *testing.T, h *Host, rules int64) (dir string) {
	t.Helper()
	dir, err := h.FreeDir()
	must(t, err)
	dataDir, err := OpenKeys(t.Context(), dir, nil)
	must(t, err)
	defer dataDir.Close()
	_, err = Fill(dataDir, h.founder(start.FoundAs{Name: "Willow", As: "Ana", Rules: rules}))
	must(t, err)
	must(t, dataDir.Call("Ana", "Willow"))
	must(t, os.Remove(filepath.Join(dir, "rules-checked")))
	return dir
}

// checksums describes the files in a folder.
func checksums(t *testing.T, dir string) map[string][32]byte {
	sums := map[string][32]byte{}
	must(t, filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return err
		}
		b, err := os.ReadFile(path)
		sums[path] = sha256.Sum256(b)
		return err
	}))
	return sums
}

// noticeObserver calls a function with each notice.
type noticeObserver struct {
	strictObserver
	told func(error)
}

func (o noticeObserver) WorkStops(notice error) { o.told(notice) }

func TestCommandsAndServicesSayOnceWhatStops(t *testing.T) {
	for name, open := range map[string]func(*Host, string){
		"a command": func(h *Host, dir string) { statusOf(t, h, dir) },
		"a service": func(h *Host, dir string) {
			i, err := h.Start(t.Context(), dir, loopback, nil)
			must(t, err)
			i.Close()
		},
	} {
		h := newHost(t)
		dir := foundEarlier(t, h, 6)
		before := checksums(t, keys.StoreDir(dir))
		told := 0
		h.Observer = noticeObserver{strictObserver{t}, func(notice error) {
			told++
			wantCode(t, notice, "rules/work-stops")
			if !maps.Equal(checksums(t, keys.StoreDir(dir)), before) {
				t.Errorf("%s changed the store before the notice", name)
			}
		}}
		open(h, dir)
		open(h, dir)
		if told != 1 {
			t.Errorf("%s gave the notice %d times", name, told)
		}
	}
}

func TestWorkingRulesNeedNoNotice(t *testing.T) {
	h := newHost(t)
	statusOf(t, h, foundEarlier(t, h, 7))

	upgraded := foundEarlier(t, h, 6)
	must(t, keys.MarkRulesChecked(upgraded))
	c, done, err := h.Connect(t.Context(), upgraded, nil)
	must(t, err)
	for range 5 { // so that the upgrade is not among the first records
		made, err := c.Do(t.Context(), decide.OpenProposal{Title: "Upgrade", Effects: []string{"rules:8"}})
		must(t, err)
		_, err = c.Do(t.Context(), decide.WithdrawProposal{Proposal: made.ID.String()})
		must(t, err)
	}
	made, err := c.Do(t.Context(), decide.OpenProposal{Title: "Upgrade", Effects: []string{"rules:8"}})
	must(t, err)
	_, err = c.Do(t.Context(), decide.Vote{Proposal: made.ID.String(), Option: "yes"})
	must(t, err)
	done()
	must(t, os.Remove(filepath.Join(upgraded, "rules-checked")))
	statusOf(t, h, upgraded)
}

// visit opens a link in a new browser, and returns it with the page that it shows.
func visit(t *testing.T, address string) (*http.Client, *http.Response, string) {
	t.Helper()
	jar, _ := cookiejar.New(nil)
	browser := &http.Client{Jar: jar}
	resp, err := browser.Get(address)
	must(t, err)
	defer resp.Body.Close()
	page, err := io.ReadAll(resp.Body)
	must(t, err)
	return browser, resp, string(page)
}

func TestAppChangesNothingUntilTheUserGoesOn(t *testing.T) {
	h := newHost(t)
	dir := foundEarlier(t, h, 3)
	before := checksums(t, dir)
	network := func(string) Network { return loopback }

	ctx, closeTab := context.WithCancel(t.Context())
	goesOn, err := h.NewGroup(ctx, network, nil).ConfirmOldRules(h.KnownDirs(), func(_ []error, address string) {
		if _, _, page := visit(t, address); !strings.Contains(page, "Willow") || !strings.Contains(page, "Coop 0.9") {
			t.Errorf("the page names neither the co-op nor the way to keep working:\n%s", page)
		}
		closeTab()
	})
	if goesOn || err != nil || !maps.Equal(checksums(t, dir), before) {
		t.Fatalf("without an answer, the app goes on (%v), fails (%v) or changes the folder", goesOn, err)
	}

	goesOn, err = h.NewGroup(t.Context(), network, nil).ConfirmOldRules(h.KnownDirs(), func(_ []error, address string) {
		browser, shown, _ := visit(t, address)
		resp, err := browser.PostForm(shown.Request.URL.String(), map[string][]string{"do": {"continue"}})
		must(t, err)
		resp.Body.Close()
		if resp.StatusCode != http.StatusOK {
			t.Fatalf("the answer got the status %d", resp.StatusCode)
		}
	})
	if !goesOn || err != nil {
		t.Fatalf("after the answer: %v, %v", goesOn, err)
	}
	statusOf(t, h, dir) // the strict observer would fail on a second notice
}

func TestLoginWaitsWithAFolderWhoseWorkWouldStop(t *testing.T) {
	h := newHost(t)
	old := foundEarlier(t, h, 6)
	current := found(t, h, "Choir")
	ctx, stop := context.WithCancel(t.Context())
	g := h.NewGroup(ctx, func(string) Network { return loopback }, nil)
	defer g.Wait()
	defer stop()
	waiting := g.StartAtLogin(desktop.Service{Dir: desktop.AllFolders}, func(string, string) {})
	if len(waiting) != 1 || waiting[0] != old || IsRunning(old) || !IsRunning(current) {
		t.Fatalf("%v wait, want only %s", waiting, old)
	}
	if notices := (thisComputer{group: g}).Notices(); len(notices) != 1 {
		t.Errorf("the list of co-ops has the notices %v", notices)
	}
}
