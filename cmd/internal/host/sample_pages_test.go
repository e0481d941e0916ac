package host

import (
	"context"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"coop/internal/lab/tier"
)

// newGroup returns a group that ends with the test.
func newGroup(t testing.TB) *Group {
	ctx, stop := context.WithCancel(context.Background())
	g := newHost(t).NewGroup(ctx, func(string) Network { return loopback }, nil)
	t.Cleanup(func() {
		stop()
		must(t, g.Wait())
	})
	return g
}

// A visitor requests the pages of one server.
type visitor struct {
	t      testing.TB
	client *http.Client
	origin string
}

// signIn redeems the address that lets a browser in.
func signIn(t testing.TB, address string) visitor {
	t.Helper()
	jar, _ := cookiejar.New(nil) // it has no options that could be wrong
	at, err := url.Parse(address)
	must(t, err)
	v := visitor{t, &http.Client{Jar: jar}, "http://" + at.Host}
	v.get(at.RequestURI())
	return v
}

func (v visitor) get(path string) (page string, header http.Header) {
	v.t.Helper()
	resp, err := v.client.Get(v.origin + path)
	must(v.t, err)
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	must(v.t, err)
	if resp.StatusCode != http.StatusOK {
		v.t.Errorf("%s: %s", path, resp.Status)
	}
	return string(body), resp.Header
}

func attribute(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}

func hasClass(n *html.Node, class string) bool {
	return slices.Contains(strings.Fields(attribute(n, "class")), class)
}

func textOf(n *html.Node) string {
	var words []string
	for d := range n.Descendants() {
		if d.Type == html.TextNode {
			words = append(words, strings.Fields(d.Data)...)
		}
	}
	return strings.Join(words, " ")
}

// menuLinks returns the paths in a menu. A page's filters are no menu.
func menuLinks(nav *html.Node) (paths []string) {
	for n := range nav.Descendants() {
		if to := attribute(n, "href"); n.Data == "a" && !hasClass(nav, "filter") && strings.HasPrefix(to, "/") {
			path, _, _ := strings.Cut(to, "#")
			paths = append(paths, path)
		}
	}
	return paths
}

// TestEveryPageOfASampleHasContent follows all menus from Home, and finds no empty list and no warning about the node.
func TestEveryPageOfASampleHasContent(t *testing.T) {
	tier.Long(t)
	for kind, minPages := range map[string]int{"food": 25, "worker": 25, "time-bank": 15} {
		t.Run(kind, func(t *testing.T) {
			address, err := thisComputer{group: newGroup(t)}.OpenSampleOf(t.Context(), kind, "en")
			must(t, err)
			alex := signIn(t, address)
			paths := []string{"/"}
			for i := 0; i < len(paths); i++ {
				page, _ := alex.get(paths[i])
				document, err := html.Parse(strings.NewReader(page))
				must(t, err)
				for n := range document.Descendants() {
					switch {
					case hasClass(n, "empty"), hasClass(n, "attention"):
						t.Errorf("%s says %q", paths[i], textOf(n))
					case n.Type == html.ElementNode && n.Data == "nav":
						for _, path := range menuLinks(n) {
							if !slices.Contains(paths, path) {
								paths = append(paths, path)
							}
						}
					}
				}
			}
			t.Log(paths)
			if len(paths) < minPages {
				t.Errorf("the menus have only %d pages, want at least %d", len(paths), minPages)
			}
		})
	}
}

func TestOnlyTheTourCanFrameAndOnlyASample(t *testing.T) {
	tier.Long(t)
	const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; " +
		"connect-src 'self'; manifest-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors "
	g := newGroup(t)
	dir := found(t, g.host, "Valley")
	address, err := g.Open(t.Context(), dir, "")
	must(t, err)
	ana := signIn(t, address)
	s, err := thisComputer{group: g, dir: dir}.openSample(t.Context(), "worker", "en")
	must(t, err)
	alex, bo := signIn(t, s.windows[0].address("")), signIn(t, s.windows[1].address(""))

	for _, c := range []struct {
		name                 string
		visitor              visitor
		path, policy, legacy string
	}{
		{"a real co-op", ana, "/", policy + "'none'", "DENY"},
		{"a real co-op", ana, "/sample", policy + "'none'", "DENY"},
		{"Alex", alex, "/", policy + alex.origin, ""},
		{"Bo", bo, "/money", policy + alex.origin, ""},
		{"Bo", bo, "/sample", policy + alex.origin, ""},
		{"Alex", alex, "/sample", policy + "'none'; frame-src " + alex.origin + " " + bo.origin, "DENY"},
	} {
		_, header := c.visitor.get(c.path)
		if got := header.Get("Content-Security-Policy"); got != c.policy {
			t.Errorf("%s of %s has the policy %q, want %q", c.path, c.name, got, c.policy)
		}
		if got := header.Get("X-Frame-Options"); got != c.legacy {
			t.Errorf("%s of %s has X-Frame-Options %q, want %q", c.path, c.name, got, c.legacy)
		}
	}

	ana.client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	for to, want := range map[string]string{"/money?unit=hour": "/money?unit=hour", "//127.0.0.1:1/money": "/money"} {
		address, err := g.Open(t.Context(), dir, "")
		must(t, err)
		resp, err := ana.client.Get(address + "&to=" + url.QueryEscape(to))
		must(t, err)
		resp.Body.Close()
		if got := resp.Header.Get("Location"); got != want {
			t.Errorf("a ticket to %s leads to %s, want %s", to, got, want)
		}
	}
}
