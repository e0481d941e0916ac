package web_test

import (
	"fmt"
	"net/http"
	"path"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// holdLoop keeps a node's event loop busy until release is called.
func holdLoop(t *testing.T, h *nodetest.House) (release func()) {
	held, released := make(chan struct{}), make(chan struct{})
	go h.Node.Read(t.Context(), func(*view.View) {
		close(held)
		<-released
	})
	<-held
	release = sync.OnceFunc(func() { close(released) })
	t.Cleanup(release)
	return release
}

// reportNotice is a script that tells the test whenever the notice appears or goes. A test cannot ask a page that is
// waiting for the next one.
const reportNotice = `(notice => {
	const report = () => fetch('/test/' + (notice.checkVisibility() ? 'shown' : 'hidden'))
	new MutationObserver(report).observe(notice, {attributes: true})
	return notice.checkVisibility()
})(document.querySelector('#busy p'))`

func TestSlowPagesAndDownloadsShowANoticeUntilTheyArrive(t *testing.T) {
	tier.Long(t)
	ctx := webtest.SlowBrowser(t)
	_, err := chromedp.CallBrowser(ctx, browser.SetDownloadBehavior,
		browser.SetDownloadBehaviorParams{Behavior: "allow", DownloadPath: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	notice := make(chan string, 16)
	server := serveThrough(t, ctx, webtest.OpenAsMember(t, ana),
		func(pages http.Handler, w http.ResponseWriter, r *http.Request) {
			if strings.HasPrefix(r.URL.Path, "/test/") {
				notice <- path.Base(r.URL.Path)
				return
			}
			pages.ServeHTTP(w, r)
		})
	wantNotice := func(control, want string) {
		t.Helper()
		select {
		case got := <-notice:
			if got != want {
				t.Fatalf("after %s, the notice is %s, want %s", control, got, want)
			}
		case <-time.After(time.Minute):
			t.Fatalf("after %s, the notice is not %s", control, want)
		}
	}
	for _, c := range []struct {
		page, control string
		next          string // the template of the page that follows, or "" for a download
	}{
		{page: "/audit-file", control: `a[href$="save=books"]`},
		{page: "/books", control: `button[value=export]`},
		{page: "/audit-file", control: `a.brand`, next: "home"},
	} {
		webtest.Run(t, ctx, webtest.Navigate(server.URL+c.page))
		if webtest.Evaluate[bool](t, ctx, reportNotice) {
			t.Fatalf("%s starts with the notice", c.page)
		}
		release := holdLoop(t, ana)
		webtest.Evaluate[int](t, ctx, fmt.Sprintf(`setTimeout(() => document.querySelector(%q).click())`, c.control))
		wantNotice(c.control, "shown")
		release()
		if c.next == "" {
			wantNotice(c.control, "hidden")
		} else {
			webtest.Run(t, ctx, webtest.AwaitPage(c.next))
		}
	}
}
