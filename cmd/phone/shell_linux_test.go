package main_test

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"errors"
	"fmt"
	"image/color"
	"io"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/andybalholm/brotli"
	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/serviceworker"
	"github.com/chromedp/chromedp"

	"coop/cmd/phone/site"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/peopleapi"
)

// TestPhoneShellKeepsAppUsable checks what the shell and the service worker add to the node. Installing and joining
// take long, so the subtests share one phone. Each leaves the app running in the first tab.
func TestPhoneShellKeepsAppUsable(t *testing.T) {
	tier.Long(t)
	tier.Stories(t)
	t.Parallel()
	ana := newShop(t)
	bo := newPhone(t, newAppHost(t))
	checkFirstVisit(t, bo)
	joinAtTheSecondAttempt(bo, ana)
	bo.dismissNotices()
	for _, step := range []struct {
		name string
		run  func(*testing.T, *phone, *shop)
	}{
		{"manifest", checkManifest}, {"history", checkHistory}, {"files", checkFiles}, {"foreign", checkForeignSite},
		{"tabs", checkTwoTabs}, {"erase", checkErasure}, {"repair", checkRepair}, {"update", checkUpdate},
		{"remove", checkRemoval},
	} {
		passed := t.Run(step.name, func(sub *testing.T) {
			bo.reportTo(sub)
			ana.t = sub
			defer func() { bo.reportTo(t); ana.t = t }()
			step.run(sub, bo, ana)
		})
		if !passed {
			return
		}
	}
}

// reportTo makes the phone's failures those of another test.
func (p *phone) reportTo(t testing.TB) {
	p.t, p.radio.t = t, t
	if p.tab != nil {
		p.tab.t = t
	}
}

// checkFirstVisit opens the app in the ways in which it must not start a node.
func checkFirstVisit(t *testing.T, bo *phone) {
	iPhone := bo.newTab()
	defer iPhone.close()
	_, err := chromedp.Call(iPhone.ctx, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{
		Source: `navigator.standalone = false; Object.defineProperty(navigator, 'languages', {value: ['fr', 'de-AT']})`,
	})
	check(t, err)
	iPhone.open(bo.host.url + "#coop1invitation")
	iPhone.await("Füge Coop zum Home-Bildschirm hinzu")
	iPhone.screenshot("iphone")
	if evaluate[int](iPhone, `(await indexedDB.databases()).length + (await caches.keys()).length`) != 0 {
		t.Error("a tab of Safari stores something")
	}

	bo.host.change(func() {
		bo.host.intercept = func(w http.ResponseWriter, r *http.Request) bool {
			if r.URL.Path == "/coop.pack.gz" {
				http.Error(w, "overloaded", http.StatusServiceUnavailable)
			}
			return r.URL.Path == "/coop.pack.gz"
		}
	})
	bo.bringToFront()
	bo.open(bo.host.url)
	bo.awaitState("downloadFailed")
	bo.tap("Details")
	bo.await("HTTP status 503")
	bo.screenshot("download-failed")
	bo.host.change(func() { bo.host.intercept = declareEncoding })
}

// joinAtTheSecondAttempt reloads the join form, is refused, and joins with another invitation.
func joinAtTheSecondAttempt(bo *phone, ana *shop) {
	bo.launch(ana.invite(peopleapi.InviteRequest{Asks: true}))
	bo.await("Ask to join")
	bo.launch("")
	bo.fill("[name=as]", "Bo")
	bo.press("Ask to join")
	bo.eventually("the join request", func() bool { return len(ana.status().JoinRequests()) == 1 })
	ask(ana.t, ana.Client(), peopleapi.RefuseRoute, peopleapi.RefuseRequest{Who: "Bo"})
	bo.await("Use a new invitation")

	bo.run(fmt.Sprintf(`location.hash = %q`, ana.invite(peopleapi.InviteRequest{Guest: true})))
	bo.await("send your request again")
	bo.press("Ask to join")
	bo.awaitTrue("the navigation", `!!page.querySelector('#nav')`)
}

// declareEncoding makes a host label the compressed copies, so that the browser decodes them itself.
func declareEncoding(w http.ResponseWriter, r *http.Request) (answered bool) {
	if encoding := map[string]string{".gz": "gzip", ".br": "br"}[path.Ext(r.URL.Path)]; encoding != "" {
		w.Header().Set("Content-Encoding", encoding)
	}
	return false
}

// useBrotli replaces the gzip copy of the program with a quickly compressed Brotli copy.
func useBrotli(t *testing.T, files site.Files) {
	program, err := gzip.NewReader(bytes.NewReader(files["coop.pack.gz"]))
	check(t, err)
	var compressed bytes.Buffer
	w := brotli.NewWriterLevel(&compressed, brotli.BestSpeed)
	_, err = io.Copy(w, program)
	check(t, errors.Join(err, w.Close()))
	delete(files, "coop.pack.gz")
	files["coop.pack.br"] = compressed.Bytes()
	files["service-worker.js"] = bytes.Replace(files["service-worker.js"], []byte(`"br":false`), []byte(`"br":true`), 1)
}

// checkHistory goes back and reloads in the frame. The service worker must not take either for another site's request.
func checkHistory(t *testing.T, bo *phone, _ *shop) {
	bo.visit("/people")
	bo.press("Money")
	for _, move := range []string{"history.back()", "page.location.reload()"} {
		bo.run(`page.left = true, ` + move)
		bo.awaitNextPage()
		if title := evaluate[string](bo.tab, `page.title`); title != "People · Willow" {
			t.Errorf("after %s the page is %q: %s", move, title, bo.text())
		}
	}
}

func checkManifest(t *testing.T, bo *phone, _ *shop) {
	result, err := chromedp.Call(bo.ctx, page.GetInstallabilityErrors, cdp.Empty{})
	check(t, err)
	for _, problem := range result.InstallabilityErrors {
		t.Errorf("the app cannot be installed: %s", problem.ErrorID)
	}
}

// checkFiles uploads a photo and downloads a file. It first stops the service worker, as browsers do at any time.
func checkFiles(t *testing.T, bo *phone, shop *shop) {
	_, err := chromedp.Call(bo.ctx, serviceworker.Enable, cdp.Empty{})
	check(t, err)
	_, err = chromedp.Call(bo.ctx, serviceworker.StopAllWorkers, cdp.Empty{})
	check(t, err)

	bo.visit("/offers/new")
	bo.fill("#title", "Plums")
	bo.run(fmt.Sprintf(`{attach() {
		const files = new DataTransfer()
		files.items.add(new File([Uint8Array.from(atob(%q), c => c.charCodeAt(0))], 'plums.png', {type: 'image/png'}))
		page.querySelector('#photo').files = files.files
	}}.attach()`, base64.StdEncoding.EncodeToString(nodetest.Picture(color.RGBA{R: 120, B: 90, A: 255}))))
	bo.press("Publish")
	bo.awaitTrue("the photo", `[...page.images].some(image => image.src.includes('/photos/') && image.naturalWidth > 0)`)

	downloads := t.TempDir()
	_, err = chromedp.CallBrowser(bo.ctx, browser.SetDownloadBehavior,
		browser.SetDownloadBehaviorParams{Behavior: "allow", DownloadPath: downloads})
	check(t, err)
	poll := shop.do(decide.OpenProposal{Title: "Paint the door", Text: "See [the colours](https://paint.example.com/)."})
	shop.do(decide.Vote{Proposal: poll.ID.String(), Option: "yes"})
	bo.awaitSame(shop)
	bo.visit("/decisions/" + poll.ID.String() + "/print")
	bo.run(`page.querySelector('a[download]').click()`)
	bo.eventually("the decision", func() bool {
		names, _ := filepath.Glob(filepath.Join(downloads, "*"))
		if len(names) != 1 || strings.HasSuffix(names[0], ".crdownload") {
			return false
		}
		content, _ := os.ReadFile(names[0])
		return bytes.Contains(content, []byte("Paint the door"))
	})

	// A link to another site opens beside the app, which keeps its page.
	bo.tap("the colours")
	bo.eventually("another tab", func() bool {
		targets, _ := chromedp.Targets(bo.ctx)
		for _, target := range targets {
			if target.Type == "page" && strings.Contains(target.URL, "paint.example.com") {
				return true
			}
		}
		return false
	})
	bo.bringToFront()
	bo.await("Paint the door")
}

// checkForeignSite lets a neighbouring site post a listing in the ways that a page can. That site shares the app's
// domain, so the browser gives its frames the app's service worker.
func checkForeignSite(t *testing.T, bo *phone, _ *shop) {
	bo.visit("/offers/new")
	token := evaluate[string](bo.tab, `page.querySelector('main [name=once]').value`)
	form := fmt.Sprintf(`<!doctype html><iframe name="inner"></iframe><form method="post" action="%soffers/new">
		<input name="once" value=%q><input name="kind" value="offer"><input name="title" value="Forged"></form>`,
		bo.host.url, token)
	bo.host.change(func() { bo.host.files["form.html"] = []byte(form) })

	other := bo.newTab()
	defer other.close()
	other.open(strings.Replace(bo.host.url, "app.", "other.", 1) + "form.html")
	other.awaitTrue("the form", `document.forms.length === 1 && document.readyState === 'complete'`)
	other.run(`await new Promise(loaded => {
		document.querySelector('iframe').onload = loaded
		Object.assign(document.forms[0], {target: 'inner'}).submit()
	})`)
	other.run(`setTimeout(() => Object.assign(document.forms[0], {target: '_top'}).submit())`)
	other.await("This request did not come from Coop")

	// A link from there gets the shell, and not the page that it names.
	other.open(bo.host.url + "offers/new")
	other.awaitState("elsewhere")
	other.close()

	bo.bringToFront()
	bo.fill("#title", "Genuine") // the form's token is still unused
	bo.press("Publish")
	bo.visit("/offers")
	if bo.await("Genuine"); strings.Contains(bo.text(), "Forged") {
		t.Error("another site has posted a listing")
	}
}

func checkTwoTabs(t *testing.T, bo *phone, shop *shop) {
	post := func(in *tab, title string) {
		in.visit("/offers/new")
		in.fill("#title", title)
		in.press("Publish")
	}
	second := bo.newTab()
	defer second.close()
	second.open(bo.host.url)
	second.awaitState("elsewhere")
	second.screenshot("second-tab")
	if evaluate[bool](second, `!!document.querySelector('#preview')`) {
		t.Error("the second tab keeps showing the copy of Home")
	}
	if _, err := api.Call(t.Context(), second.client(), allapi.StatusRoute, allapi.StatusRequest{}); err == nil {
		t.Error("the second tab runs a node too")
	}
	bo.bringToFront()
	post(bo.tab, "From the first tab")

	second.bringToFront()
	second.tap("Use Coop here")
	second.awaitState("running")
	bo.awaitState("elsewhere")
	post(second, "From the second tab")
	checkSlowReload(t, second, bo.tab)
	second.close()

	bo.bringToFront()
	bo.tap("Use Coop here")
	bo.awaitState("running")
	bo.visit("/offers")
	bo.await("From the first tab")
	bo.await("From the second tab")
	bo.awaitSame(shop)
	if problems := shop.status().Full.Problems; len(problems) != 0 {
		t.Errorf("the shop reports %+v", problems)
	}
}

// checkSlowReload reloads the tab that has the node. An idle tab holds the lock meanwhile, as the previous worker does
// in a busy browser.
func checkSlowReload(t *testing.T, active, idle *tab) {
	const lockIsAwaited = `(await navigator.locks.query()).pending.some(lock => lock.name === 'node')`
	active.visit("/")
	active.awaitTrue("the copy of Home", lastHome+` !== ''`)
	idle.run(`navigator.locks.request('node', () => new Promise(release => { globalThis.release = release }))`)
	idle.awaitTrue("the idle tab's request", lockIsAwaited)
	reloaded := time.Now()
	active.open(evaluate[string](active, `location.href`))
	idle.awaitTrue("the new worker's request", `!!globalThis.release && `+lockIsAwaited)
	time.Sleep(2 * time.Second) // the worker reports the wait after half a second
	state := evaluate[string](active, `document.body.dataset.state`)
	if state != "starting" && time.Since(reloaded) < 30*time.Second {
		t.Errorf("a reloaded tab shows:\n%s", active.text())
	}
	idle.run(`release()`)
	active.awaitState("running")
}

// lastHome is an expression for the copy of the last Home page, which is "" if there is none.
const lastHome = `(await (await caches.match('/last-home'))?.text() ?? '')`

// checkErasure has Ana erase a listing that Bo's last Home has shown, while Bo is on another page.
func checkErasure(t *testing.T, bo *phone, shop *shop) {
	listing := shop.do(newOffer("Spare key", "It is under the mat.")).ID.String()
	bo.awaitSame(shop)
	bo.visit("/")
	bo.awaitTrue("the listing in the copy", lastHome+`.includes('Spare key')`)
	bo.visit("/people")
	shop.do(market.Erase{ID: listing})
	bo.awaitTrue("the end of the copy", lastHome+` === ''`)
	bo.visit("/")
	bo.awaitTrue("a new copy", lastHome+` !== ''`)
	if strings.Contains(evaluate[string](bo.tab, lastHome), "Spare key") {
		t.Error("the new copy of Home shows the erased listing")
	}
}

// checkRepair takes parts of the program out of the cache. The next start downloads them again.
func checkRepair(t *testing.T, bo *phone, _ *shop) {
	for _, part := range []string{"/coop.pack/", "/coop.wasm"} {
		deleted := evaluate[bool](bo.tab, fmt.Sprintf(`caches.open((await caches.keys())[0]).then(async cache =>
			cache.delete((await cache.keys()).findLast(key => key.url.includes(%q))))`, part))
		if !deleted {
			t.Fatalf("the cache has no %s", part)
		}
		bo.launch("")
		bo.await("Willow")
	}
}

// checkUpdate publishes a new version, whose first two downloads fail. It also checks that the language outlasts a restart.
func checkUpdate(t *testing.T, bo *phone, shop *shop) {
	program, err := appProgram()
	check(t, err)
	program = append(bytes.Clone(program), 0, 2, 1, 'x') // an empty custom section
	next, err := site.Assemble(moduleRoot, "next", program, site.Fastest)
	check(t, err)
	version := func() string { return evaluate[string](bo.tab, `document.querySelector('[name=version]').content`) }

	// The host has the new service worker and the old program, as during an upload.
	old := appFiles(t)["coop.pack.gz"]
	current := next["coop.pack.gz"]
	bo.host.change(func() { next["coop.pack.gz"], bo.host.files = old, next })
	state := evaluate[string](bo.tab, `navigator.serviceWorker.ready.then(r => r.update()).then(({installing: worker}) =>
		new Promise(ended => worker.onstatechange = () => ended(worker.state)))`)
	if state != "redundant" {
		t.Fatalf("a version with the wrong program is %s", state)
	}

	// The browser is killed halfway through the download.
	halfway := make(chan struct{}, 1)
	bo.host.change(func() {
		next["coop.pack.gz"] = current
		bo.host.intercept = func(w http.ResponseWriter, r *http.Request) bool {
			if r.URL.Path != "/coop.pack.gz" {
				return false
			}
			io.CopyN(w, bytes.NewReader(current), int64(len(current)/2))
			select {
			case halfway <- struct{}{}:
			default:
			}
			<-r.Context().Done()
			return true
		}
	})
	bo.run(`navigator.serviceWorker.ready.then(r => r.update())`)
	select {
	case <-halfway:
	case <-time.After(*patience):
		t.Fatal("the phone does not download the update")
	}
	bo.kill()
	bo.setInternet(false)
	bo.start()
	bo.launch("")
	bo.chooseLanguage("Español", "Save language")
	if version() != "test" {
		t.Fatalf("after an interrupted update, the version is %s", version())
	}

	bo.host.change(func() {
		useBrotli(t, next)
		bo.host.intercept = declareEncoding
	})
	bo.setInternet(true)
	bo.run(`dispatchEvent(new Event('online'))`)
	bo.awaitTrue("the notice", `!!document.querySelector('#updateText')`)
	bo.run(`document.querySelectorAll('.notice:not(#updateText)').forEach(notice => notice.remove())`)
	bo.await("Hay una nueva versión")
	bo.screenshot("update")
	if version() != "test" {
		t.Errorf("the version changed to %s under a running node", version())
	}
	bo.setInternet(false)
	bo.tap("Reiniciar Coop")
	bo.awaitTrue("the new version", `document.querySelector('[name=version]').content === 'next'`)
	bo.await("Ofertas")
	bo.awaitSame(shop)
	if n := evaluate[int](bo.tab, `(await caches.keys()).length`); n != 1 {
		t.Errorf("the phone keeps %d versions", n)
	}
}

// checkRemoval removes the co-op from the phone, which can then join again.
func checkRemoval(t *testing.T, bo *phone, shop *shop) {
	bo.chooseLanguage("English", "Guardar idioma")
	bo.visit("/")
	bo.awaitTrue("the copy of Home", lastHome+` !== ''`)
	bo.visit("/remove")
	bo.fill("[name=coop]", "Willow")
	bo.run(`page.querySelector('[name=sure]')?.click()`)
	bo.press("Remove from this")
	bo.await("Removed from this")
	if evaluate[string](bo.tab, lastHome) != "" {
		t.Error("the copy of Home outlasts the removal")
	}
	bo.restart()
	if path := evaluate[string](bo.tab, `page.location.pathname`); path != "/welcome" {
		t.Errorf("after the removal, the app opens %s", path)
	}
	bo.screenshot("welcome")

	// A poster that is scanned while the app is open changes only the fragment.
	bo.run(fmt.Sprintf(`location.hash = %q`, shop.invite(peopleapi.InviteRequest{Asks: true})))
	bo.fill("[name=as]", "Chiara")
	bo.press("Ask to join")

	// The waiting page reloads itself by a Refresh header, which must count as the app's own request.
	bo.run(`page.left = true`)
	bo.awaitNextPage()
	bo.await("Waiting to join")
}

// chooseLanguage changes the language in the settings. save is the button's label in the current language.
func (p *phone) chooseLanguage(name, save string) {
	p.t.Helper()
	p.visit("/") // from the settings themselves, a fragment would load no page
	p.visit("/settings#language")
	p.tap(name)
	p.press(save)
}
