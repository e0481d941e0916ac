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
	"time"

	"coop/node/nodetest"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web"
	"coop/ui/words"
)

// person is somebody with a node and a browser without JavaScript.
type person struct {
	*nodetest.House
	t       testing.TB
	window  *web.Server
	at      string // where the window is
	browser *http.Client
}

// sit puts somebody in front of the window of their node, which may speak one language alone.
func sit(t testing.TB, h *nodetest.House, speaks ...*words.Language) *person {
	t.Helper()
	p := stand(t, speaks...)
	p.House = h
	p.window.Attach(h.Node, api.Process{})
	return p
}

// stand puts somebody in front of the window of a program that has no node yet.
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

// get opens a page, which must be there.
func (p *person) get(path string) string {
	p.t.Helper()
	resp, err := p.browser.Get(p.at + path)
	return p.read(resp, err, http.StatusOK)
}

// post fills in the form of a page, and returns the page on which that ends. Fields are name and value
// in turn.
func (p *person) post(path string, fields ...string) string {
	p.t.Helper()
	return p.posted(path, http.StatusOK, fields...)
}

// posted is post where another status is right.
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

// seen is what a page says, without its markup.
func seen(page string) string {
	_, body, _ := strings.Cut(page, "<main")
	plain := strings.NewReplacer("&#39;", "'", "&amp;", "&", "&#34;", `"`, "&lt;", "<", "&gt;", ">")
	return plain.Replace(spaces.ReplaceAllString(markup.ReplaceAllString("<main"+body, ""), " "))
}

// path is where a page says that it is.
func path(page string) string {
	_, rest, _ := strings.Cut(page, `<meta name="path" content="`)
	path, _, _ := strings.Cut(rest, `"`)
	return path
}

// says checks what a page says.
func says(t testing.TB, page string, want ...string) {
	t.Helper()
	for _, w := range want {
		if !strings.Contains(seen(page), w) {
			t.Errorf("the page does not say %q:\n%s", w, seen(page))
		}
	}
}

// TestOffer: somebody puts up an offer, another asks about it, and its owner changes it.
func TestOffer(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	_ = street
	a, b := sit(t, ana), sit(t, others[0])
	page := a.post("/offers/new", "kind", "offer", "title", "Bread", "price", "3.30 euro", "text", "Every *Friday*.")
	says(t, page, "Bread", "3.30 euro", "Every Friday.")
	nodetest.AwaitSame(ana, others[0])
	says(t, b.get("/offers"), "Bread", "Ana")
}

// TestEnded: what is closed, or over, stands among what has ended and nowhere else; but for its owner, who sees which it is.
func TestEnded(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := sit(t, ana), sit(t, others[0])
	says(t, a.get("/offers?which=over"), "Nothing has ended yet.")
	a.post("/offers/new", "kind", "offer", "title", "Plums", "expires", ana.Now().Format(time.DateOnly))
	a.post(path(a.post("/offers/new", "kind", "offer", "title", "Honey")), "do", "close")
	a.post("/offers/new", "kind", "offer", "title", "Bread")
	nodetest.AwaitSame(ana, others[0])
	for _, h := range []*nodetest.House{ana, others[0]} {
		h.Sleep(48 * time.Hour)
	}
	silent(t, b.get("/offers"), "Plums", "Honey")
	silent(t, b.get("/offers?which=over"), "Bread")
	says(t, b.get("/offers?which=over&q=plum"), "Offer · ended Plums")
	says(t, a.get("/offers?which=mine"), "Offer · ended Plums", "Offer · closed Honey", "Offer Bread")
}

// TestNearest: who mistypes what they look for sees what is nearest to it, and who finds nothing is told so.
func TestNearest(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Chiara")
	a := sit(t, ana)
	a.post("/offers/new", "kind", "offer", "title", "Stone-oven Bread")
	others[0].Does(wish.OpenProposal{Title: "A bicycle for the depot"})
	nodetest.AwaitSame(ana, others[0])
	says(t, a.get("/offers?q=bred"), "Nothing has all these words. Here is what has “Bread”:", "Stone-oven Bread")
	silent(t, a.get("/offers?q=stone"), "Nothing has")
	silent(t, a.get("/offers?q=bicicle"), "Here is what")
	silent(t, a.get("/offers?q=bred&which=need"), "Here is what", "Stone-oven")
	says(t, a.get("/find?q=bicicle"), "Here is what has “bicycle”:", "A bicycle for the depot")
	says(t, a.get("/find?q=chiaro"), "Here is what has “Chiara”:", "People C")
	silent(t, a.get("/find?q=zebra"), "Here is what")
}

// TestOlderForm: a form of an offer that is older than what it changes undoes nothing. What two changed stays as it
// is, with the difference beside what was typed; and what nobody typed settles nothing.
func TestOlderForm(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, true)
	phone := nodetest.Join(t, street, ana.DeviceCode(0), "phone")
	street.Meet(ana, phone)
	phone.Await("it is let in", nodetest.Joined)
	a, b := sit(t, ana), sit(t, phone)
	at := path(a.post("/offers/new", "kind", "offer", "title", "Bread", "price", "3 euro", "text", "Old"))
	nodetest.AwaitSame(ana, phone)
	older := hidden(a.get(at+"/edit"), "base")
	b.post(at+"/edit", "base", older, "kind", "offer", "title", "Bread", "price", "4 euro", "text", "New")
	nodetest.AwaitSame(ana, phone)
	says(t, a.post(at+"/edit", "base", older, "kind", "offer", "title", "Rye", "price", "3 euro", "text", "Old"),
		"Rye", "4 euro", "New")

	page := a.posted(at+"/edit", http.StatusConflict, "base", older, "kind", "offer", "title", "Rye", "price", "5 euro",
		"text", "Old")
	says(t, page, "It was changed meanwhile", "3 euro", "4 euro")
	if got := value(t, page, "price"); got != "5 euro" {
		t.Errorf("what was typed is gone: the price is %q", got)
	}
	newer := hidden(page, "base")
	says(t, a.post(at+"/edit", "base", newer, "kind", "offer", "title", "Rye", "price", "5 euro", "text", "New"), "5 euro")

	nodetest.AwaitSame(ana, phone)
	street.Part(phone)
	for price, h := range map[string]*nodetest.House{"6 euro": ana, "7 euro": phone} {
		h.Does(wish.EditListing{ID: strings.TrimPrefix(at, "/offers/"), Listing: wish.Listing{Price: &price}})
	}
	street.Meet(ana, phone)
	nodetest.AwaitSame(ana, phone)
	page = a.get(at + "/edit")
	page = a.post(at+"/edit", "base", hidden(page, "base"), "kind", "offer", "title", "Barley",
		"price", value(t, page, "price"), "text", "New")
	says(t, page, "Barley", "6 euro", "7 euro")
}
