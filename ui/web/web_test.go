package web_test

import (
	"context"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"coop/node/nodetest"
	"coop/ui/api"
	"coop/ui/web"
	"coop/ui/words"
)

// testUser is a user with a node and a browser without JavaScript.
type testUser struct {
	*nodetest.House
	t       testing.TB
	server  *web.Server
	baseURL string // the server's base URL
	browser *http.Client
}

// openAsMember serves the pages of a node and signs a browser in. If speaks is given, the server has only that language.
func openAsMember(t testing.TB, h *nodetest.House, speaks ...*words.Language) *testUser {
	t.Helper()
	p := openAsNewcomer(t, speaks...)
	p.House = h
	p.server.Attach(h.Node, api.Process{})
	return p
}

// openAsNewcomer is like openAsMember, for a server that has no node yet.
func openAsNewcomer(t testing.TB, speaks ...*words.Language) *testUser {
	t.Helper()
	p := &testUser{t: t, server: web.New([32]byte{1}, slog.New(slog.DiscardHandler))}
	for _, l := range speaks {
		p.server.Speak(l)
	}
	p.server.Begin(nil)
	server := listen(t, p.server.Handler())
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	p.baseURL, p.browser = server.URL, &http.Client{Jar: jar}
	p.get(p.server.Ticket())
	return p
}

// listen serves a handler until the test ends. It cancels all requests first,
// as the real program does. Close waits for them, and an open browser would
// otherwise reconnect its event stream and block it forever.
func listen(t testing.TB, h http.Handler) *httptest.Server {
	requests, cancel := context.WithCancel(context.Background())
	server := httptest.NewUnstartedServer(h)
	server.Config.BaseContext = func(net.Listener) context.Context { return requests }
	server.Start()
	t.Cleanup(func() {
		cancel()
		server.CloseClientConnections()
		server.Close()
	})
	return server
}

// get fetches a page and requires status 200.
func (p *testUser) get(path string) string {
	p.t.Helper()
	resp, err := p.browser.Get(p.baseURL + path)
	return p.read(resp, err, http.StatusOK)
}

// post submits a form and returns the page that it leads to. fields alternates names and values.
func (p *testUser) post(path string, fields ...string) string {
	p.t.Helper()
	return p.postExpecting(path, http.StatusOK, fields...)
}

// postExpecting is like post, and requires the given status.
func (p *testUser) postExpecting(path string, status int, fields ...string) string {
	p.t.Helper()
	form := url.Values{}
	for i := 0; i < len(fields); i += 2 {
		form.Add(fields[i], fields[i+1])
	}
	resp, err := p.browser.PostForm(p.baseURL+path, form)
	return p.read(resp, err, status)
}

func (p *testUser) read(resp *http.Response, err error, status int) string {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err != nil {
		p.t.Fatal(err)
	}
	if resp.StatusCode != status {
		p.t.Errorf("%s answers %s:\n%s", resp.Request.URL, resp.Status, mainText(string(b)))
	}
	return string(b)
}

var (
	markup = regexp.MustCompile(`(?s)<(style|script|title)[^>]*>.*?</(style|script|title)>|<[^>]*>`)
	spaces = regexp.MustCompile(`\s+`)
)

// mainText returns the text of a page from <main> on, without markup.
func mainText(page string) string {
	_, body, _ := strings.Cut(page, "<main")
	plain := strings.NewReplacer("&#39;", "'", "&amp;", "&", "&#34;", `"`, "&lt;", "<", "&gt;", ">")
	return plain.Replace(spaces.ReplaceAllString(markup.ReplaceAllString("<main"+body, ""), " "))
}

// pagePath returns the path that a page declares.
func pagePath(page string) string {
	_, rest, _ := strings.Cut(page, `<meta name="path" content="`)
	path, _, _ := strings.Cut(rest, `"`)
	return path
}

// wantText checks that a page contains each of the texts.
func wantText(t testing.TB, page string, want ...string) {
	t.Helper()
	for _, w := range want {
		if !strings.Contains(mainText(page), w) {
			t.Errorf("the page does not say %q:\n%s", w, mainText(page))
		}
	}
}
