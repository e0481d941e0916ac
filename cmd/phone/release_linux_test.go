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
	old, current := releasedApp(t, "056cc02", site.Fastest), appFiles(t)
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

// releasedApp returns the app's files for a commit. It builds them on first use and keeps them in bin/releases.
func releasedApp(t testing.TB, commit string, effort site.Effort) site.Files {
	name, arguments := "phone-"+commit, []string{"run", "./cmd/phone", "-version", commit}
	if effort == site.Fastest {
		name += "-quick"
		arguments = append(arguments, "-quick")
	}
	out, err := filepath.Abs(filepath.Join(moduleRoot, "bin", "releases", name))
	check(t, err)
	if _, err := os.Stat(out); err != nil {
		source, partial := t.TempDir(), out+".partial" // an interrupted build must not leave an app
		err := release.Extract(commit, source)
		if errors.Is(err, release.ErrNoHistory) {
			machine.Lacks(t, "%v", err)
		}
		check(t, err)
		build := exec.Command("go", append(arguments, "-o", partial)...)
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
