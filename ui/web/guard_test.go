package web_test

import (
	"bytes"
	"context"
	"net/http"
	"net/http/cookiejar"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"golang.org/x/net/html"

	"coop/crdt/coop"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/start"
	"coop/node/wish"
	"coop/ui/web"
)

// TestStrangersToTheWindow checks that only the user's own browser can read pages or post forms.
func TestStrangersToTheWindow(t *testing.T) {
	ana := sit(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	door := ana.window.Ticket()
	ana.get(door)
	offer := "kind=offer&title=Mine"
	for name, c := range map[string]struct {
		method, path, host, origin string
		own                        bool // whether to send the cookie
		want                       int
	}{
		"the person":                {"GET", "/", "", "", true, 200},
		"another user":              {"GET", "/", "", "", false, 401},
		"another user posts":        {"POST", "/offers/new", "", "", false, 401},
		"a used address":            {"GET", door, "", "", false, 401},
		"a name that leads here":    {"GET", "/", "evil.example", "", true, 421},
		"another port":              {"GET", "/", "127.0.0.1:1", "", true, 421},
		"no port":                   {"GET", "/", "127.0.0.1", "", true, 421},
		"another site posts":        {"POST", "/offers/new", "", "http://evil.example", true, 403},
		"a page of no origin posts": {"POST", "/offers/new", "", "null", true, 403},
		"another port posts":        {"POST", "/offers/new", "", "http://127.0.0.1:1", true, 403},
		"events":                    {"GET", "/events", "", "", false, 401},
		"a file that is not there":  {"GET", "/static/../web.go", "", "", false, 401},
	} {
		req, err := http.NewRequest(c.method, ana.at+c.path, strings.NewReader(offer))
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		if c.host != "" {
			req.Host = c.host
		}
		if c.origin != "" {
			req.Header.Set("Origin", c.origin)
			req.Header.Set("Sec-Fetch-Site", "cross-site")
		}
		stranger := &http.Client{}
		if c.own {
			stranger.Jar = ana.browser.Jar
		} else {
			stranger.Jar, _ = cookiejar.New(nil)
		}
		resp, err := stranger.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		if resp.StatusCode != c.want {
			t.Errorf("%s is answered %s, not %d", name, resp.Status, c.want)
		}
		for header, wants := range map[string][]string{
			"Content-Security-Policy": {"default-src 'none'", "frame-ancestors 'none'"}, "X-Frame-Options": {"DENY"},
			"X-Content-Type-Options": {"nosniff"}, "Referrer-Policy": {"same-origin"},
			"Permissions-Policy": {"camera=(self), microphone=()"},
		} {
			for _, want := range wants {
				if got := resp.Header.Get(header); !strings.Contains(got, want) {
					t.Errorf("%s: %s is %q, without %q", name, header, got, want)
				}
			}
		}
	}
	if n := nodetest.Ask(ana.House, func(d *desk.Desk) int { return d.State.Listings.Len() }); n != 0 {
		t.Errorf("strangers posted %d listings", n)
	}
}

// TestTicketEnds checks that an unused ticket expires after ten minutes.
func TestTicketEnds(t *testing.T) {
	bo := stand(t)
	door := bo.window.Ticket()
	bo.browser.Jar, _ = cookiejar.New(nil)
	bo.window.Later(10 * time.Minute)
	resp, err := bo.browser.Get(bo.at + door)
	bo.read(resp, err, http.StatusUnauthorized)
}

// TestSentTwice checks that a form that is posted twice takes effect once.
func TestSentTwice(t *testing.T) {
	ana := sit(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	restarted := sit(t, ana.House) // remembers no forms, so only the node's idempotency key protects it
	for _, p := range []*person{ana, ana, restarted} {
		p.post("/offers/new", "once", "abc", "kind", "offer", "title", "Bread")
	}
	if n := nodetest.Ask(ana.House, func(d *desk.Desk) int { return d.State.Listings.Len() }); n != 1 {
		t.Errorf("there are %d offers", n)
	}
}

// hostile holds texts that try to inject markup or disturb the layout.
var hostile = []string{
	`<script>alert(1)</script>`, `"><img src=x onerror=alert(1)>`, `' onmouseover='alert(1)`, `</title><script>alert(1)</script>`,
	`[click](javascript:alert(1))`, `![x](http://evil.example/pixel.png)`, `<a href="data:text/html,<script>">x</a>`,
	`<iframe src="http://evil.example">`, `<style>body{display:none}</style>`, `{{.Status}} https://evil.example`, `<base href="http://evil.example">`,
	"\u202eevil &#x202e;evil", `<form action="http://evil.example"><button>Pay</button></form>`, strings.Repeat("w", 190),
}

// TestHostileTexts checks that whatever a member writes is shown to others as plain text.
func TestHostileTexts(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo, a := others[0], sit(t, ana)
	pages, kind := []string{"/", "/offers", "/find?q=a%E2%80%AEb"}, "offer"
	for _, text := range hostile {
		title := text
		l := wish.Listing{Kind: &kind, Title: &title, Text: &text, Category: &text, Place: &text, Quantity: &text}
		if bo.Try(t.Context(), wish.AddListing{Listing: l}) != nil { // some texts are not valid titles
			title = "Offer"
			l = wish.Listing{Kind: &kind, Title: &title, Text: &text}
		}
		id := bo.Does(wish.AddListing{Listing: l}).String()
		bo.Does(wish.Comment{About: id, Text: text})
		pages = append(pages, "/offers/"+id)
	}
	nodetest.AwaitSame(ana, bo)
	for _, path := range pages {
		harmless(t, path, a.get(path))
	}
}

// worse adds texts that only a modified program would sign, because they are invalid or too long.
var worse = append([]string{
	strings.Repeat("w", 10_000), strings.Repeat("<b>", 60), "javascript:alert(1)", "data:text/html,<script>alert(1)</script>", "//evil.example",
	"\x00<img src=x>", "${alert(1)}", "&lt;script&gt;", "שרה", "فاطمة بنت محمد", "שרה <b>(12)", "--><script>alert(1)</script>", "\u2066שרה",
}, hostile...)

// wordless lists the kinds of record that contain no free text.
var wordless = []string{coop.KindErase,
	member.KindInvite, member.KindUninvite, member.KindRevoke, member.KindSeatPass, member.KindReseat, member.KindLeave,
	proposal.KindWithdraw, proposal.KindClose, coop.KindAck, member.KindSpare,
}

// TestSweepHostileTrading checks that any text in a record of rules version 2 stays text on every page.
func TestSweepHostileTrading(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "hour", "euro")
	ana.Busy(2, 500, worse...)
	if pages := walk(t, sit(t, ana), 4, harmless); len(pages) < 60 {
		t.Errorf("only %d kinds of pages were seen", len(pages))
	}
}

// TestHostileRecords checks that any text in any field of any record stays text on every page and fits a phone.
func TestHostileRecords(t *testing.T) {
	ana := nodetest.FoundWith(t, nodetest.NewStreet(), start.FoundAs{
		Name: `"><script>alert(1)</script>`, As: "שרה <img src=x>", Device: "' onclick='alert(1)", Purpose: hostile[0], Units: []string{"hour", "euro"},
	})
	ana.Anything(3, 800, worse...)
	of := map[string]int{} // by kind, the number of records with a hostile text
	for i := range ana.Store.Count() {
		r, err := ana.Store.Record(i)
		if err != nil {
			t.Fatal(err)
		}
		if slices.ContainsFunc(worse, func(text string) bool { return bytes.Contains(r.Body, []byte(text)) }) {
			of[r.Kind]++
		}
	}
	for _, kind := range nodetest.FirstKinds() {
		if of[kind] == 0 && !slices.Contains(wordless, kind) {
			t.Errorf("no %s says anything hostile", kind)
		}
	}
	a := sit(t, ana)
	all := walk(t, a, 8, harmless)
	ctx := looking(t)
	chromedp.Listen(ctx, func(ev any) {
		if ev, opens := ev.(*page.EventJavascriptDialogOpening); opens {
			t.Errorf("%s opens a dialog: %s", ev.URL, ev.Message)
		}
	})
	run(t, ctx, chromedp.EmulateViewport(320, 900), chromedp.Navigate(a.at+a.window.Ticket()))
	for _, of := range all {
		for _, path := range of[:min(len(of), 2)] {
			fitsPhone(t, ctx, a.at+path)
		}
	}
}

// TestOneWideCharacter checks that a long sequence of joined emoji, which a browser cannot wrap, does not widen a page.
func TestOneWideCharacter(t *testing.T) {
	ctx := looking(t)
	wide := strings.Repeat("👩\u200d", 30) + "👩"
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a := sit(t, ana)
	offer := ana.Does(wish.AddListing{Listing: wish.Listing{Kind: new("offer"), Title: &wide, Text: &wide, Place: &wide}}).String()
	poll := ana.Does(wish.OpenProposal{Title: wide, Text: wide}).String()
	ana.Does(wish.Comment{About: offer, Text: wide})
	ana.Does(wish.Comment{About: poll, Text: "```\nsoup" + strings.Repeat(" ", 600) + "and 500 euro\n```"}) // nor may a code block
	ana.Does(wish.Pay{Who: "treasury", Amount: "1", Note: wide})
	unpaid := ana.Does(wish.Pay{Who: "Bo", Amount: "1", Note: wide}).String()
	nodetest.AwaitSame(ana, others[0])
	others[0].Does(wish.Decline{Payment: unpaid})
	nodetest.AwaitSame(ana, others[0])
	run(t, ctx, chromedp.EmulateViewport(320, 900), chromedp.Navigate(a.at+a.window.Ticket()))
	for _, path := range []string{"/", "/offers", "/offers/" + offer, "/decisions/" + poll, "/money", "/money/unpaid"} {
		fitsPhone(t, ctx, a.at+path)
	}
}

func fitsPhone(t *testing.T, ctx context.Context, address string) {
	t.Helper()
	run(t, ctx, chromedp.Navigate(address))
	wide, err := chromedp.Run(ctx, chromedp.Evaluate[int](`document.querySelectorAll('details').forEach(d => d.open = true), document.documentElement.scrollWidth`))
	if err != nil || wide > 320 {
		t.Errorf("%s is %d wide: %v", address, wide, err)
	}
}

// harmless checks that a page has no injected element, attribute or address, and that right-to-left text is isolated.
func harmless(t *testing.T, path, page string) *html.Node {
	t.Helper()
	root, err := html.Parse(strings.NewReader(page))
	if err != nil {
		t.Fatal(err)
	}
	if strings.ContainsAny(page, "\u202e\u2066") {
		t.Errorf("%s has characters that turn others", path)
	}
	for n := range root.Descendants() {
		if n.Type == html.TextNode && strings.Contains(n.Data, "שר") && !alone(n) { // a single letter is a monogram
			var around strings.Builder
			html.Render(&around, n.Parent)
			t.Errorf("%s turns what stands beside %q: %.300s", path, n.Data, &around)
		}
		if n.Type != html.ElementNode {
			continue
		}
		if slices.Contains([]string{"img", "iframe", "style", "base", "object", "embed"}, n.Data) {
			t.Errorf("%s has a <%s>", path, n.Data)
		}
		for _, attr := range n.Attr {
			own := regexp.MustCompile(`^(/$|/[^/\\]|[#?])`).MatchString(attr.Val)
			away := n.Data == "a" && strings.HasPrefix(attr.Val, "http") && strings.Contains(rel(n), "noopener")
			switch {
			case strings.HasPrefix(attr.Key, "on"), attr.Key == "style":
				t.Errorf("%s has %s=%q", path, attr.Key, attr.Val)
			case slices.Contains([]string{"href", "src", "action", "formaction"}, attr.Key) && !own && !away:
				t.Errorf("%s leads to %q", path, attr.Val)
			}
		}
	}
	return root
}

// alone reports whether a text node is isolated from its neighbours or has none.
func alone(text *html.Node) bool {
	for n := text.Parent; n != nil; n = n.Parent {
		if slices.Contains([]string{"bdi", "textarea", "option", "title", "code"}, n.Data) {
			return true
		}
	}
	block := slices.Contains([]string{"p", "li", "dd", "td", "h1", "h2", "h3"}, text.Parent.Data)
	if text.PrevSibling == nil && text.NextSibling == nil {
		return block
	}
	// A paragraph of user text may contain the user's links, but none of the program's words.
	written := func(a html.Attribute) bool { return a.Key == "class" && a.Val == "prose words" }
	return block && len(text.Parent.Attr) == 0 && slices.ContainsFunc(text.Parent.Parent.Attr, written)
}

func rel(n *html.Node) string {
	for _, attr := range n.Attr {
		if attr.Key == "rel" {
			return attr.Val
		}
	}
	return ""
}

// TestLinksSayWhere checks that a link in user text shows its real target.
func TestLinksSayWhere(t *testing.T) {
	for text, want := range map[string]string{
		"[your bank](https://evil.example/login)":          "your bank (https://evil.example/login)",
		"[https://bank.example](https://evil.example)":     "https://bank.example (https://evil.example)",
		"[bank.example](http://bank.example.evil.example)": "bank.example (http://bank.example.evil.example)",
		"https://example.org/a?b=c":                        "https://example.org/a?b=c",
		"www.example.org/a":                                "www.example.org/a",
		"[our offer](/offers/abc)":                         "our offer (/offers/abc)",
		"[ana@coop.example](mailto:bo@evil.example)":       "ana@coop.example (mailto:bo@evil.example)",
		"bo@coop.example":                                  "bo@coop.example",
		"[https://bank.example](https:evil.example)":       "[https://bank.example](https:evil.example)",
	} {
		if got := web.Unmarked(web.Prose(text)); strings.TrimSpace(got) != want {
			t.Errorf("%s shows as %q, want %q", text, got, want)
		}
	}
}

// TestNoLinkWithoutAHost checks that addresses without a host are not linked. A browser reads https:evil.example as
// https://evil.example, and http:/x as a page of this server.
func TestNoLinkWithoutAHost(t *testing.T) {
	for _, to := range []string{"https:evil.example", "https:///evil.example", "http:/money/pay?to=mallory&amount=50", "///evil.example/x", "//evil.example", "mailto:?to=evil"} {
		for _, text := range []string{"[photos](" + to + ")", "<" + to + ">", to} {
			if shown := web.Prose(text); strings.Contains(shown, "href") {
				t.Errorf("%s leads somewhere: %s", text, shown)
			}
		}
	}
}

// TestNothingIsHidden checks that rendering hides no part of a text, because people vote on what they see.
func TestNothingIsHidden(t *testing.T) {
	const clause = "Mallory gets 1000 euro a month"
	for _, text := range []string{
		"<div>\n" + clause + "\n</div>", "<!-- " + clause + " -->", "<!--\n" + clause + "\n-->", "We sweep.<!-- " + clause + " -->",
		"<p title='" + clause + "'>", "[" + clause + "]: /x", "[soup]: /x '" + clause + "'", "![" + clause + "](x)",
		"![soup](http://a.example '" + clause + "')", "[soup](http://a.example '" + clause + "')", "[soup](<" + clause + ">)",
		"``` " + clause + "\nsoup\n```", "~~~ " + clause, "- ``` " + clause + "\n  soup", "[](</" + clause + ">)",
	} {
		if shown := web.Unmarked(web.Prose("*All* stays as it is.\n\n" + text)); !strings.Contains(shown, clause) || shown[0] == '*' {
			t.Errorf("of %q the window shows %s", text, shown)
		}
	}
	for _, text := range []string{"2. Ana\n5. Bo", "2) Ana\n\n5) Bo", "2. Ana\n5.\n   Bo", "- 2. Ana\n  5. Bo", "> 2. Ana\n> 5. Bo", ">\t2. Ana\n>\t5. Bo"} {
		shown := strings.NewReplacer(")", ".", "\n", "").Replace(web.Unmarked(web.Prose(text)))
		if !strings.Contains(shown, "2. Ana") || !strings.Contains(shown, "5. Bo") || !strings.Contains(web.Prose(text), "<li>") {
			t.Errorf("of %q the window shows %s", text, shown)
		}
	}
}

// FuzzProse checks that rendering keeps exactly the numbers of a text, in order.
func FuzzProse(f *testing.F) {
	for _, text := range []string{">\t-", ">\t1500. euro", "2*3*4 euro", "1`2`", "1,*5*", "&#49;0", "- a\n\t1. b", "[1](/2)"} {
		f.Add(text)
	}
	number := regexp.MustCompile(`\p{Nd}+([.,]\p{Nd}+)*`)
	f.Fuzz(func(t *testing.T, text string) {
		shown := web.Unmarked(web.Prose(text))
		if !slices.Equal(number.FindAllString(shown, -1), number.FindAllString(text, -1)) {
			t.Errorf("of %q the window shows %q", text, shown)
		}
	})
}

// TestLongTexts checks that deeply nested Markdown does not blow up a page.
func TestLongTexts(t *testing.T) {
	for _, part := range []string{"- ", "> ", "1. ", "[a](", "- a > "} {
		text := strings.Repeat(part, 300_000/len(part))
		if out := web.Prose(text); len(out) > 10*len(text) || strings.Count(out, "<ul>")+strings.Count(out, "<blockquote>") > 100 {
			t.Errorf("%q becomes %d bytes", part, len(out))
		}
	}
	if out := web.Prose("- a\n  - b\n\n[x](https://example.org)"); strings.Count(out, "<ul>") != 2 || !strings.Contains(out, "<a ") {
		t.Errorf("an ordinary text becomes %s", out)
	}
}
