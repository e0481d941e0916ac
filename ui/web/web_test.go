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

// person is a user with a node and a browser without JavaScript.
type person struct {
	*nodetest.House
	t       testing.TB
	window  *web.Server
	at      string // the server's base URL
	browser *http.Client
}

// sit serves the pages of a node and signs a browser in. If speaks is given, the server has only that language.
func sit(t testing.TB, h *nodetest.House, speaks ...*words.Language) *person {
	t.Helper()
	p := stand(t, speaks...)
	p.House = h
	p.window.Attach(h.Node, api.Process{})
	return p
}

// stand is like sit, for a server that has no node yet.
func stand(t testing.TB, speaks ...*words.Language) *person {
	t.Helper()
	p := &person{t: t, window: web.New([32]byte{1}, slog.New(slog.DiscardHandler))}
	for _, l := range speaks {
		p.window.Speak(l)
	}
	p.window.Begin(nil)
	server := listen(t, p.window.Handler())
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	p.at, p.browser = server.URL, &http.Client{Jar: jar}
	p.get(p.window.Ticket())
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
func (p *person) get(path string) string {
	p.t.Helper()
	resp, err := p.browser.Get(p.at + path)
	return p.read(resp, err, http.StatusOK)
}

// post submits a form and returns the page that it leads to. fields alternates names and values.
func (p *person) post(path string, fields ...string) string {
	p.t.Helper()
	return p.posted(path, http.StatusOK, fields...)
}

// posted is like post, and requires the given status.
func (p *person) posted(path string, status int, fields ...string) string {
	p.t.Helper()
	form := url.Values{}
	for i := 0; i < len(fields); i += 2 {
		form.Add(fields[i], fields[i+1])
	}
	resp, err := p.browser.PostForm(p.at+path, form)
	return p.read(resp, err, status)
}

func (p *person) read(resp *http.Response, err error, status int) string {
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
		p.t.Errorf("%s answers %s:\n%s", resp.Request.URL, resp.Status, seen(string(b)))
	}
	return string(b)
}

var (
	markup = regexp.MustCompile(`(?s)<(style|script|title)[^>]*>.*?</(style|script|title)>|<[^>]*>`)
	spaces = regexp.MustCompile(`\s+`)
)

// seen returns the text of a page from <main> on, without markup.
func seen(page string) string {
	_, body, _ := strings.Cut(page, "<main")
	plain := strings.NewReplacer("&#39;", "'", "&amp;", "&", "&#34;", `"`, "&lt;", "<", "&gt;", ">")
	return plain.Replace(spaces.ReplaceAllString(markup.ReplaceAllString("<main"+body, ""), " "))
}

// path returns the path that a page declares.
func path(page string) string {
	_, rest, _ := strings.Cut(page, `<meta name="path" content="`)
	path, _, _ := strings.Cut(rest, `"`)
	return path
}

// says checks that a page contains each of the texts.
func says(t testing.TB, page string, want ...string) {
	t.Helper()
	for _, w := range want {
		if !strings.Contains(seen(page), w) {
			t.Errorf("the page does not say %q:\n%s", w, seen(page))
		}
	}
}
