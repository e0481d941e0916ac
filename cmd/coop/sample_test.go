package main_test

import (
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"coop/internal/lab/tier"
)

// TestSampleCoopCanBeExplored explores the sample co-op in the real program, from the welcome page and back.
func TestSampleCoopCanBeExplored(t *testing.T) {
	tier.Long(t)
	dir, temp := shortDir(t), shortDir(t)
	coop := commandsIn(t, dir)
	program := coop("--no-mdns", "--listen", "127.0.0.1:0")
	program.Env = append(program.Env, "TMPDIR="+temp)
	welcome := openAddress(t, "", printedAddress(t, program))
	want := func(page string, texts ...string) {
		t.Helper()
		for _, text := range texts {
			if !strings.Contains(strings.ReplaceAll(page, "\u00a0", " "), text) {
				t.Fatalf("the page lacks %q:\n%s", text, page)
			}
		}
	}
	samples := func() []string {
		all, _ := filepath.Glob(filepath.Join(temp, "coop-sample-*"))
		return all
	}
	open := url.Values{"do": {"open"}, "template": {"time-bank"}}
	want(welcome.get("/"), "Explore a sample co-op")
	alex := welcome.postAndSwitch("/sample", open)
	for path, texts := range map[string][]string{
		"/":          {"Hold a repair café", "Guitar lesson"},
		"/people":    {"Carmen Núñez", "Dilek Meier-Weiß", "Bo O"},
		"/offers":    {"Help moving a sofa", "/photos/"},
		"/money":     {"Help in the garden", "For pruning the apple tree"},
		"/decisions": {"Hold a repair café"},
	} {
		want(alex.get(path), append(texts, "Remove sample")...)
	}
	warning := regexp.MustCompile(`No one reachable|not been delivered|others? synced|saved only on|not seen for`)
	for _, path := range []string{"/", "/money", "/money/statement", "/sync"} {
		if found := warning.FindString(alex.get(path)); found != "" {
			t.Errorf("%s says %q", path, found)
		}
	}
	if again := welcome.postAndSwitch("/sample", open); again.address != alex.address || len(samples()) != 1 {
		t.Errorf("a second click made another sample: %q", samples())
	}

	find := func(path, pattern string) string {
		t.Helper()
		m := regexp.MustCompile(pattern).FindStringSubmatch(alex.get(path))
		if m == nil {
			t.Fatalf("%s has no %s:\n%s", path, pattern, alex.get(path))
		}
		return m[1]
	}
	const waiting = `(?s)sent you.*?name="id" value="([^"]+)"`
	alex.post("/money", url.Values{"do": {"accept"}, "id": {find("/money", waiting)}})
	if regexp.MustCompile(waiting).MatchString(alex.get("/money")) {
		t.Error("the payment still waits after it was accepted")
	}

	resp, err := alex.browser.PostForm(alex.address+"/invites", url.Values{"uses": {"1"}})
	if err != nil {
		t.Fatal(err)
	}
	refusal, _ := io.ReadAll(resp.Body)
	resp.Body.Close()
	if want(string(refusal), "not available in the sample co-op"); resp.StatusCode != http.StatusConflict {
		t.Errorf("an invitation: %s", resp.Status)
	}
	if out, err := coop("home", "list").Output(); err != nil || len(out) > 0 {
		t.Errorf("the sample is among the co-ops: %s %v", out, err)
	}
	if sockets, _ := filepath.Glob(filepath.Join(samples()[0], "*", "*sock*")); len(sockets) > 0 {
		t.Errorf("commands can reach the sample at %q", sockets)
	}

	back := alex.postAndSwitch("/sample", url.Values{"do": {"remove"}})
	if want(back.get("/"), "Explore a sample co-op"); back.address != welcome.address {
		t.Errorf("removing the sample leads to %s, not to %s", back.address, welcome.address)
	}
	for end := time.Now().Add(maxSyncWait); len(samples()) > 0; time.Sleep(20 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("%q is still there", samples())
		}
	}

	welcome.post("/language", url.Values{"language": {"de"}, "back": {"/"}})
	open.Del("template")
	want(welcome.postAndSwitch("/sample", open).get("/"), "Bestellung der Woche", "Mitgliederabend",
		"Beispiel entfernen")
	open.Set("template", "worker")
	hours := "/hours?from=" + time.Now().AddDate(0, -1, 0).Format(time.DateOnly) // they may be in last year
	if want(welcome.postAndSwitch("/sample", open).get(hours), "Reparaturen"); len(samples()) != 1 {
		t.Errorf("another kind does not replace the sample: %q", samples())
	}
	_ = program.Process.Signal(syscall.SIGINT)
	_ = program.Wait()
	if left, _ := os.ReadDir(temp); len(left) > 0 {
		t.Errorf("quitting leaves %v", left)
	}
}
