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

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

// TestLayoutWorksInBrowser checks what all pages share, and the tasks on Home, in a real browser.
func TestLayoutWorksInBrowser(t *testing.T) {
	tier.Long(t)
	ctx := webtest.SlowBrowser(t)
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

// reviewedForm is a form that is reviewed before it is signed.
type reviewedForm struct {
	path, field, text string // where it is, and what to type into which field
	sign              string // the action that signs
	result            string // the template of the result
	count             func(*view.View) int
}

var (
	paying = reviewedForm{"/money/pay?to=Bo&unit=euro", "amount", "4.40", "sign", "payment",
		func(v *view.View) int { return len(v.State.Ledger.Pending(v.Me.ID)) }}
	proposing = reviewedForm{"/decisions/new?what=poll", "title", "A bell for the door", "open", "decision",
		func(v *view.View) int { return len(v.OpenProposals()) }}
)

// review fills in the form and waits for its review.
func (f reviewedForm) review(t *testing.T, ctx context.Context, p *webtest.User) {
	t.Helper()
	webtest.Run(t, ctx, webtest.Navigate(p.BaseURL+f.path), chromedp.SendKeys(chromedp.CSS(`main [name=`+f.field+`]`), f.text),
		webtest.Activate(`button[value=look]`), chromedp.WaitVisible(chromedp.CSS(`button[value=`+f.sign+`]`)))
}

func (f reviewedForm) send(t *testing.T, ctx context.Context, p *webtest.User) {
	t.Helper()
	f.review(t, ctx, p)
	webtest.Run(t, ctx, webtest.Activate(`button[value=`+f.sign+`]`), webtest.AwaitPage(f.result))
}

func (f reviewedForm) wantSigned(t *testing.T, p *webtest.User, want int) {
	t.Helper()
	if got := nodetest.Ask(p.House, f.count); got != want {
		t.Errorf("the form was signed %d times, want %d", got, want)
	}
}

func testBackAfter(form reviewedForm) func(*testing.T, context.Context) {
	return func(t *testing.T, ctx context.Context) {
		_, ana, _ := nodetest.Willow(t, true, "Bo")
		p := webtest.SignIn(t, ctx, ana)
		form.send(t, ctx, p)
		result := webtest.Evaluate[string](t, ctx, `location.pathname`)
		for _, step := range []string{"history.back()", "location.reload()", "history.back()"} {
			webtest.Evaluate[bool](t, ctx, `document.body.id = 'before', setTimeout(() => `+step+`, 100), true`)
			webtest.Run(t, ctx, chromedp.WaitVisible(chromedp.CSS(`body:not(#before) #already-sent a[href="`+result+`"]`)))
		}
		form.wantSigned(t, p, 1)
	}
}

func testReloadedReview(t *testing.T, ctx context.Context) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	p := webtest.SignIn(t, ctx, ana)
	webtest.Run(t, ctx, chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		_, err := chromedp.Call(ctx, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true})
		return err
	}))
	paying.send(t, ctx, p)
	webtest.Run(t, ctx, chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		history, err := chromedp.Call(ctx, page.GetNavigationHistory, struct{}{})
		if err == nil {
			_, err = chromedp.Call(ctx, page.NavigateToHistoryEntry,
				page.NavigateToHistoryEntryParams{EntryID: history.Entries[history.CurrentIndex-1].ID})
		}
		return err
	}))
	webtest.Run(t, ctx, chromedp.WaitNotPresent(chromedp.CSS("main")), // the browser offers only to post the form again
		chromedp.Reload(), webtest.AwaitText("This form was already sent"), webtest.Activate(`main a.btn`), webtest.AwaitPage("payment"))
	paying.wantSigned(t, p, 1)
}

func testSecondTab(t *testing.T, first context.Context) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	p := webtest.SignIn(t, first, ana)
	paying.review(t, first, p)
	paying.send(t, newTab(t, first), p)
	webtest.Run(t, first, bringToFront(), webtest.Activate(`button[value=sign]`), webtest.AwaitText("This form was already sent"))
	paying.wantSigned(t, p, 1)
	webtest.Run(t, first, webtest.Activate(`main form.flow button`), webtest.AwaitPage("payment")) // on purpose
	paying.wantSigned(t, p, 2)
}

func bringToFront() chromedp.Action[chromedp.Void] {
	return chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		_, err := chromedp.Call(ctx, page.BringToFront, struct{}{})
		return err
	})
}

// serveThrough serves the pages of p through a handler of the test, and signs the browser in there.
func serveThrough(t *testing.T, ctx context.Context, p *webtest.User, serve func(http.Handler, http.ResponseWriter, *http.Request)) *httptest.Server {
	pages := p.Server.Handler()
	server := webtest.Serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { serve(pages, w, r) }))
	webtest.Run(t, ctx, webtest.Navigate(server.URL+p.Server.Ticket()))
	return server
}

func testStoppedNode(t *testing.T, ctx context.Context) {
	var down atomic.Bool
	server := serveThrough(t, ctx, webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana")),
		func(pages http.Handler, w http.ResponseWriter, r *http.Request) {
			if down.Load() {
				panic(http.ErrAbortHandler)
			}
			pages.ServeHTTP(w, r)
		})
	for _, path := range []string{"/", "/offers/new"} { // with live regions, and without
		webtest.Run(t, ctx, webtest.Navigate(server.URL+path))
		down.Store(true)
		server.CloseClientConnections()
		webtest.Run(t, ctx, webtest.AwaitText("Coop is not running"), webtest.AwaitText("Start Coop from your applications menu"))
		if text := webtest.Evaluate[string](t, ctx, `document.querySelector('#sync').innerText`); text != "" {
			t.Errorf("the header still says %q", text)
		}
		if webtest.Evaluate[bool](t, ctx, `!!document.querySelector('form button:not([type=button]):enabled')`) {
			t.Errorf("%s can still be submitted", path)
		}
		down.Store(false)
		webtest.Run(t, ctx, chromedp.WaitNotPresent(chromedp.CSS("#not-running")), chromedp.WaitVisible(chromedp.CSS("#sync a")))
		if webtest.Evaluate[bool](t, ctx, `!!document.querySelector('button:disabled')`) {
			t.Errorf("a button on %s stays disabled", path)
		}
	}
}

// testOlderBrowser removes the header that older browsers do not send. The server then has only Origin to go by, which
// some of them set to "null" under the referrer policy no-referrer.
func testOlderBrowser(t *testing.T, ctx context.Context) {
	var foreign atomic.Bool
	server := serveThrough(t, ctx, webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana")),
		func(pages http.Handler, w http.ResponseWriter, r *http.Request) {
			r.Header.Del("Sec-Fetch-Site")
			if foreign.Load() {
				r.Header.Set("Origin", "null")
			}
			pages.ServeHTTP(w, r)
		})
	choose := func(language string) {
		webtest.Run(t, ctx, webtest.Navigate(server.URL+"/settings"), webtest.Activate(`details:has(#language) > summary`),
			chromedp.SendKeys(chromedp.CSS(`[name=language][value=`+language+`]`), " "), webtest.Activate(`[action="/language"] button`))
	}
	choose("de")
	webtest.Run(t, ctx, webtest.AwaitText("Einstellungen"))
	choose("en")
	webtest.Run(t, ctx, webtest.AwaitText("Settings"))
	foreign.Store(true)
	choose("es")
	webtest.Run(t, ctx, webtest.AwaitText("This form was not accepted"), webtest.AwaitText("nothing was changed"))
}

func testTabsFit(t *testing.T, ctx context.Context) {
	p := webtest.SignIn(t, ctx, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	for _, l := range words.Languages() {
		webtest.Run(t, ctx, webtest.PreferLanguage(l.Tag), webtest.Navigate(p.BaseURL))
		for _, width := range []int64{320, 375, 736, 1280} {
			webtest.Run(t, ctx, chromedp.EmulateViewport(width, 700), chromedp.WaitVisible(chromedp.CSS(`#nav a[href="/money"]`)))
			if cut := webtest.Evaluate[[]string](t, ctx, `document.fonts.ready.then(() => `+webtest.CutTabs+`)`); len(cut) > 0 {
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
	webtest.SignIn(t, ctx, restored)
	webtest.Run(t, ctx, webtest.AwaitText("“laptop” can still act in your name"), webtest.Activate(`[aria-labelledby=task-remove-device] a.btn`),
		webtest.AwaitPage("lost"), webtest.AwaitText("laptop"))
}

func testTaskCards(t *testing.T, ctx context.Context) {
	p := webtest.SignIn(t, ctx, webtest.MemberWithTasks(t))
	for _, card := range []struct{ kind, says, page, then string }{
		{"final-balance", "still owes €34.40", "leavers", "34.40"},
		{"pay-expense", "Pay €12.00 to Bo", "treasury-pay", "Paint for the shed"},
		{"propose-members", "They cannot vote, and they start without credit", "decision", "Dilnoza"},
	} {
		webtest.Run(t, ctx, webtest.Navigate(p.BaseURL), webtest.AwaitText(card.says),
			webtest.Activate(`[aria-labelledby=task-`+card.kind+`] .btn.soft`), webtest.AwaitPage(card.page), webtest.AwaitText(card.then))
	}
}

// TestTwentyTabsShareTwoStreams checks that twenty tabs with notifications on share two streams, so that a click still gets one
// of the browser's six connections, and that hidden tabs drop the stream of live updates.
func TestTwentyTabsShareTwoStreams(t *testing.T) {
	tier.Long(t)
	ctx := webtest.WholeChromium(t)
	var events, notices atomic.Int32
	server := serveThrough(t, ctx, webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana")),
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
	webtest.Run(t, ctx, chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		_, err := chromedp.Call(ctx, browser.SetPermission, browser.SetPermissionParams{
			Permission: &browser.PermissionDescriptor{Name: "notifications"}, Setting: browser.PermissionSettingGranted})
		return err
	}), webtest.Navigate(server.URL+"/news"), webtest.Activate(`#notices [value=on]`))
	tabs := []context.Context{ctx}
	for range 19 {
		tabs = append(tabs, newTab(t, ctx))
		webtest.Run(t, tabs[len(tabs)-1], webtest.Navigate(server.URL+"/news"))
	}
	awaitStreams("1 live, 1 notifications")
	webtest.Run(t, tabs[19], webtest.Activate(`#nav a[href="/money"]`), webtest.AwaitPage("money"))
	for _, tab := range tabs {
		webtest.Evaluate[bool](t, tab, `Object.defineProperty(document, 'hidden', {value: true}),
			document.dispatchEvent(new Event('visibilitychange'))`)
	}
	awaitStreams("0 live, 1 notifications")
	if text := webtest.Evaluate[string](t, tabs[19], `document.body.innerText`); strings.Contains(text, "not running") {
		t.Error("a hidden tab takes the node for stopped")
	}
}
