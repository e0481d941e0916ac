package web_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"coop/internal/tier"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/ui/words"
)

// TestFrameInBrowser checks what all pages share, and the tasks on Home, in a real browser.
func TestFrameInBrowser(t *testing.T) {
	tier.Long(t)
	ctx := slowBrowser(t)
	for _, test := range []struct {
		name string
		run  func(*testing.T, context.Context)
	}{
		{"Back after paying shows that it was sent", testBackAfter(paying)},
		{"Back after proposing shows that it was sent", testBackAfter(proposing)},
		{"reloading a review without scripts signs nothing", testReloadedReview},
		{"a second tab does not pay again", testSecondTab},
		{"a stopped node is announced", testStoppedNode},
		{"a browser without Sec-Fetch-Site can post", testOlderBrowser},
		{"tabs fit a small phone", testTabsFit},
		{"a recovered account offers to remove the lost device", testLostDeviceCard},
		{"tasks lead to where they are done", testTaskCards},
	} {
		t.Run(test.name, func(t *testing.T) { test.run(t, newTab(t, ctx)) })
	}
}

// newTab opens another tab of the same browser until the test ends.
func newTab(t *testing.T, ctx context.Context) context.Context {
	tab, closeTab := chromedp.NewContext(ctx)
	t.Cleanup(closeTab)
	if err := chromedp.Do(tab); err != nil { // without a timeout, which would close the tab
		t.Fatal(err)
	}
	return tab
}

// awaitLoaded waits until the open page has loaded. A navigation that starts earlier can take one of that page's
// events for its own end.
func awaitLoaded() chromedp.Action[chromedp.Void] {
	return chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		_, err := chromedp.Run(ctx, chromedp.Evaluate[bool](`new Promise(done =>
			document.readyState == 'complete' ? done(true) : addEventListener('load', () => done(true)))`,
			chromedp.EvalAwaitPromise))
		return err
	})
}

// signIn gives the browser access to the pages of a node, and opens Home.
func signIn(t *testing.T, ctx context.Context, h *nodetest.House) *testUser {
	t.Helper()
	p := openAsMember(t, h)
	run(t, ctx, chromedp.Navigate(p.baseURL+p.server.Ticket()))
	return p
}

// activate presses a button or link with the keyboard, which cannot miss while the page scrolls.
func activate(selector string) chromedp.Action[chromedp.Void] {
	return chromedp.SendKeys(chromedp.CSS(selector), "\r")
}

// awaitText waits until the main part of the page shows text.
func awaitText(text string) chromedp.Action[chromedp.Void] {
	return chromedp.WaitVisible(fmt.Sprintf(`//main[contains(., %q)]`, text))
}

// awaitPage waits for a page that was rendered from the named template.
func awaitPage(file string) chromedp.Action[chromedp.Void] {
	return chromedp.WaitVisible(chromedp.CSS(`html:has(meta[name=page][content="` + file + `"]) .languages`))
}

// reviewedForm is a form that is reviewed before it is signed.
type reviewedForm struct {
	path, field, text string // where it is, and what to type into which field
	sign              string // the action that signs
	result            string // the template of the result
	count             func(*desk.Desk) int
}

var (
	paying = reviewedForm{"/money/pay?to=Bo&unit=euro", "amount", "4.40", "sign", "payment",
		func(d *desk.Desk) int { return len(d.State.Ledger.Pending(d.Me.ID)) }}
	proposing = reviewedForm{"/decisions/new?what=poll", "title", "A bell for the door", "open", "decision",
		func(d *desk.Desk) int { return len(d.Open()) }}
)

// review fills in the form and waits for its review.
func (f reviewedForm) review(t *testing.T, ctx context.Context, p *testUser) {
	t.Helper()
	run(t, ctx, chromedp.Navigate(p.baseURL+f.path), chromedp.SendKeys(chromedp.CSS(`main [name=`+f.field+`]`), f.text),
		activate(`button[value=look]`), chromedp.WaitVisible(chromedp.CSS(`button[value=`+f.sign+`]`)))
}

func (f reviewedForm) send(t *testing.T, ctx context.Context, p *testUser) {
	t.Helper()
	f.review(t, ctx, p)
	run(t, ctx, activate(`button[value=`+f.sign+`]`), awaitPage(f.result))
}

func (f reviewedForm) wantSigned(t *testing.T, p *testUser, want int) {
	t.Helper()
	if got := nodetest.Ask(p.House, f.count); got != want {
		t.Errorf("the form was signed %d times, want %d", got, want)
	}
}

func testBackAfter(form reviewedForm) func(*testing.T, context.Context) {
	return func(t *testing.T, ctx context.Context) {
		_, ana, _ := nodetest.Willow(t, true, "Bo")
		p := signIn(t, ctx, ana)
		form.send(t, ctx, p)
		result := evaluate[string](t, ctx, `location.pathname`)
		for _, step := range []string{"history.back()", "location.reload()", "history.back()"} {
			evaluate[bool](t, ctx, `document.body.id = 'before', setTimeout(() => `+step+`, 100), true`)
			run(t, ctx, chromedp.WaitVisible(chromedp.CSS(`body:not(#before) #already-sent a[href="`+result+`"]`)))
		}
		form.wantSigned(t, p, 1)
	}
}

func testReloadedReview(t *testing.T, ctx context.Context) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	p := signIn(t, ctx, ana)
	run(t, ctx, chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		_, err := chromedp.Call(ctx, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true})
		return err
	}))
	paying.send(t, ctx, p)
	run(t, ctx, chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		history, err := chromedp.Call(ctx, page.GetNavigationHistory, struct{}{})
		if err == nil {
			_, err = chromedp.Call(ctx, page.NavigateToHistoryEntry,
				page.NavigateToHistoryEntryParams{EntryID: history.Entries[history.CurrentIndex-1].ID})
		}
		return err
	}))
	run(t, ctx, chromedp.WaitNotPresent(chromedp.CSS("main")), // the browser offers only to post the form again
		chromedp.Reload(), awaitText("This form was already sent"), activate(`main a.btn`), awaitPage("payment"))
	paying.wantSigned(t, p, 1)
}

func testSecondTab(t *testing.T, first context.Context) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	p := signIn(t, first, ana)
	paying.review(t, first, p)
	paying.send(t, newTab(t, first), p)
	run(t, first, bringToFront(), activate(`button[value=sign]`), awaitText("This form was already sent"))
	paying.wantSigned(t, p, 1)
	run(t, first, activate(`main form.flow button`), awaitPage("payment")) // on purpose
	paying.wantSigned(t, p, 2)
}

func bringToFront() chromedp.Action[chromedp.Void] {
	return chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		_, err := chromedp.Call(ctx, page.BringToFront, struct{}{})
		return err
	})
}

// serveThrough serves the pages of p through a handler of the test, and signs the browser in there.
func serveThrough(t *testing.T, ctx context.Context, p *testUser, serve func(http.Handler, http.ResponseWriter, *http.Request)) *httptest.Server {
	pages := p.server.Handler()
	server := listen(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { serve(pages, w, r) }))
	run(t, ctx, chromedp.Navigate(server.URL+p.server.Ticket()))
	return server
}

func testStoppedNode(t *testing.T, ctx context.Context) {
	var down atomic.Bool
	server := serveThrough(t, ctx, openAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana")),
		func(pages http.Handler, w http.ResponseWriter, r *http.Request) {
			if down.Load() {
				panic(http.ErrAbortHandler)
			}
			pages.ServeHTTP(w, r)
		})
	for _, path := range []string{"/", "/offers/new"} { // with live regions, and without
		run(t, ctx, chromedp.Navigate(server.URL+path))
		down.Store(true)
		server.CloseClientConnections()
		run(t, ctx, awaitText("Coop is not running"), awaitText("Start Coop from your applications menu"))
		if text := evaluate[string](t, ctx, `document.querySelector('#sync').innerText`); text != "" {
			t.Errorf("the header still says %q", text)
		}
		if evaluate[bool](t, ctx, `!!document.querySelector('form button:not([type=button]):enabled')`) {
			t.Errorf("%s can still be submitted", path)
		}
		down.Store(false)
		run(t, ctx, chromedp.WaitNotPresent(chromedp.CSS("#not-running")), chromedp.WaitVisible(chromedp.CSS("#sync a")))
		if evaluate[bool](t, ctx, `!!document.querySelector('button:disabled')`) {
			t.Errorf("a button on %s stays disabled", path)
		}
	}
}

// testOlderBrowser removes the header that older browsers do not send. The server then has only Origin to go by, which
// some of them set to "null" under the referrer policy no-referrer.
func testOlderBrowser(t *testing.T, ctx context.Context) {
	var foreign atomic.Bool
	server := serveThrough(t, ctx, openAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana")),
		func(pages http.Handler, w http.ResponseWriter, r *http.Request) {
			r.Header.Del("Sec-Fetch-Site")
			if foreign.Load() {
				r.Header.Set("Origin", "null")
			}
			pages.ServeHTTP(w, r)
		})
	run(t, ctx, activate(`.languages [value=de]`), awaitText("Erste Schritte"), chromedp.Navigate(server.URL+"/news"),
		activate(`.languages [value=en]`), awaitText("Notifications"))
	foreign.Store(true)
	run(t, ctx, activate(`.languages [value=es]`), awaitText("This form was not accepted"), awaitText("nothing was changed"))
}

func testTabsFit(t *testing.T, ctx context.Context) {
	p := signIn(t, ctx, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	for _, l := range words.Languages() {
		run(t, ctx, preferLanguage(l.Tag), chromedp.Navigate(p.baseURL))
		for _, width := range []int64{320, 375, 736, 1280} {
			run(t, ctx, chromedp.EmulateViewport(width, 700), chromedp.WaitVisible(chromedp.CSS(`#nav a[href="/money"]`)))
			if cut := evaluate[[]string](t, ctx, `document.fonts.ready.then(() => `+cutTabs+`)`); len(cut) > 0 {
				t.Errorf("at %d px these tabs are cut off: %q", width, cut)
			}
		}
	}
}

func testLostDeviceCard(t *testing.T, ctx context.Context) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	backup, phrase := others[0].Backup(), others[0].Phrase()
	others[0].Close()
	restored := nodetest.Restore(t, street, backup, phrase, "desk")
	street.Meet(ana, restored)
	restored.Await("joined", nodetest.Joined)
	signIn(t, ctx, restored)
	run(t, ctx, awaitText("“laptop” can still act in your name"), activate(`[aria-labelledby=task-remove-device] a.btn`),
		awaitPage("lost"), awaitText("laptop"))
}

func testTaskCards(t *testing.T, ctx context.Context) {
	p := signIn(t, ctx, withTasks(t))
	for _, card := range []struct{ kind, says, page, then string }{
		{"final-balance", "still owes €34.40", "leavers", "34.40"},
		{"pay-expense", "Pay €12.00 to Bo", "treasury-pay", "Paint for the shed"},
		{"propose-members", "They cannot vote, and they start without credit", "decision", "Dilnoza"},
	} {
		run(t, ctx, chromedp.Navigate(p.baseURL), awaitText(card.says),
			activate(`[aria-labelledby=task-`+card.kind+`] .btn.soft`), awaitPage(card.page), awaitText(card.then))
	}
}

// TestSweepTwentyTabs checks that twenty tabs with notifications on share two streams, so that a click still gets one
// of the browser's six connections, and that hidden tabs drop the stream of live updates.
func TestSweepTwentyTabs(t *testing.T) {
	tier.Long(t)
	ctx := wholeChromium(t)
	var events, notices atomic.Int32
	server := serveThrough(t, ctx, openAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana")),
		func(pages http.Handler, w http.ResponseWriter, r *http.Request) {
			if open := map[string]*atomic.Int32{"/events": &events, "/notices": &notices}[r.URL.Path]; open != nil {
				open.Add(1)
				defer open.Add(-1)
			}
			pages.ServeHTTP(w, r)
		})
	awaitStreams := func(want string) {
		t.Helper()
		got := ""
		for end := time.Now().Add(10 * time.Second); got != want && time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
			got = fmt.Sprintf("%d live, %d notifications", events.Load(), notices.Load())
		}
		if got != want {
			t.Fatalf("open streams: %s; want %s", got, want)
		}
	}
	run(t, ctx, chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		_, err := chromedp.Call(ctx, browser.SetPermission, browser.SetPermissionParams{
			Permission: &browser.PermissionDescriptor{Name: "notifications"}, Setting: browser.PermissionSettingGranted})
		return err
	}), chromedp.Navigate(server.URL+"/news"), activate(`#notices [value=on]`))
	tabs := []context.Context{ctx}
	for range 19 {
		tabs = append(tabs, newTab(t, ctx))
		run(t, tabs[len(tabs)-1], chromedp.Navigate(server.URL+"/news"))
	}
	awaitStreams("1 live, 1 notifications")
	run(t, tabs[19], activate(`#nav a[href="/money"]`), awaitPage("money"))
	for _, tab := range tabs {
		evaluate[bool](t, tab, `Object.defineProperty(document, 'hidden', {value: true}),
			document.dispatchEvent(new Event('visibilitychange'))`)
	}
	awaitStreams("0 live, 1 notifications")
	if text := evaluate[string](t, tabs[19], `document.body.innerText`); strings.Contains(text, "not running") {
		t.Error("a hidden tab takes the node for stopped")
	}
}
