package main_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"coop/cmd/phone/site"
	"coop/internal/lab/machine"
	"coop/internal/lab/release"
	"coop/internal/lab/tier"
)

// TestPhoneUpdateFromReleaseKeepsData installs the app of the last release, and lets it update itself while it holds
// the only copy of a listing.
func TestPhoneUpdateFromReleaseKeepsData(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	ana, host := newShopWithRules(t, release.LastRules), newAppHost(t)
	old, current := releasedApp(t), appFiles(t)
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

// buildingRelease lets one test build the released app, while the others wait for it.
var buildingRelease sync.Mutex

// releasedApp returns the files of the last release's app. It builds them on first use and keeps them in bin/releases.
func releasedApp(t testing.TB) site.Files {
	buildingRelease.Lock()
	defer buildingRelease.Unlock()
	commit, err := release.Last()
	check(t, err)
	out, err := filepath.Abs(filepath.Join(moduleRoot, "bin", "releases", "phone-"+commit))
	check(t, err)
	if _, err := os.Stat(out); err != nil {
		source, partial := t.TempDir(), out+".partial" // an interrupted build must not leave an app
		err := release.Extract(commit, source)
		if errors.Is(err, release.ErrNoHistory) {
			machine.Lacks(t, "%v", err)
		}
		check(t, err)
		arguments := []string{"./cmd/phone", "-version", commit, "-quick", "-o", partial}
		build := exec.Command("go", slices.Concat([]string{"run"}, release.Flags, arguments)...)
		build.Dir = source
		if printed, err := build.CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, printed)
		}
		check(t, os.Rename(partial, out))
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
