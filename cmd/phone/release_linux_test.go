package main_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"coop/cmd/internal/release"
	"coop/cmd/phone/site"
	"coop/internal/tier"
	"coop/node/nodetest/machine"
)

// releaseOnlyModule is the one dependency of release 0.3 that go.mod no longer has.
const releaseOnlyModule = "github.com/mtibben/confusables@v0.0.0-20210201002637-9d1b0723b659"

// TestPhoneUpdateFromReleaseKeepsData installs the app of release 0.3, and lets it update itself while it holds the
// only copy of a listing.
func TestPhoneUpdateFromReleaseKeepsData(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	ana, host := newShopWithRules(t, 2), newAppHost(t)
	old, current := releasedApp(t, "056cc02"), smallestApp.files(t)
	host.change(func() { host.files = old })
	bo := newPhone(t, host)
	bo.join(ana, "Bo")
	bo.dismissNotices()
	bo.awaitSame(ana)
	bo.setWiFi(false)
	bo.visit("/offers/new")
	bo.fill("#title", "Plums")
	bo.press("Publish")

	host.change(func() { host.files = current })
	bo.run(`navigator.serviceWorker.ready.then(r => r.update())`)
	bo.awaitTrue("the notice", `!!document.querySelector('#updateText')`)
	bo.run(`document.querySelectorAll('.notice:not(#updateText)').forEach(notice => notice.remove())`)
	bo.tap("Restart Coop")
	bo.awaitTrue("the new version", `document.querySelector('[name=version]').content === 'test'`)
	bo.awaitTrue("the navigation", `!!page.querySelector('#nav')`)
	bo.visit("/offers")
	bo.await("Plums")

	bo.setWiFi(true)
	bo.awaitSame(ana)
}

// releasedApp builds the app's files from the source of a commit.
func releasedApp(t *testing.T, commit string) site.Files {
	source, out := t.TempDir(), filepath.Join(t.TempDir(), "app")
	err := release.Extract(commit, source)
	if errors.Is(err, release.ErrNoHistory) {
		machine.Lacks(t, "%v", err)
	}
	check(t, err)
	build := exec.Command("go", "run", "./cmd/phone", "-version", commit, "-o", out, "-quick")
	build.Dir = source
	if printed, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, printed)
	}
	entries, err := os.ReadDir(out)
	check(t, err)
	files := site.Files{}
	for _, e := range entries {
		files[e.Name()], err = os.ReadFile(filepath.Join(out, e.Name()))
		check(t, err)
	}
	return files
}
