package web_test

import (
	"bytes"
	"context"
	"net/http"
	"net/http/cookiejar"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"coop/crdt/coop"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// TestOnlyTheUsersBrowserIsAdmitted checks that only the user's own browser can read pages or post forms.
func TestOnlyTheUsersBrowserIsAdmitted(t *testing.T) {
	ana := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	door := ana.Server.Ticket()
	ana.Get(door)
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
		req, err := http.NewRequest(c.method, ana.BaseURL+c.path, strings.NewReader(offer))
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
			stranger.Jar = ana.Client.Jar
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
	if n := nodetest.Ask(ana.House, func(v *view.View) int { return v.State.Listings.Len() }); n != 0 {
		t.Errorf("strangers posted %d listings", n)
	}
}

// TestUnusedTicketExpires checks that an unused ticket expires after ten minutes.
func TestUnusedTicketExpires(t *testing.T) {
	bo := webtest.OpenAsNewcomer(t)
	door := bo.Server.Ticket()
	bo.Client.Jar, _ = cookiejar.New(nil)
	webtest.SetClockAhead(bo.Server, 10*time.Minute)
	resp, err := bo.Client.Get(bo.BaseURL + door)
	bo.Read(resp, err, http.StatusUnauthorized)
}

// TestFormSentTwiceTakesEffectOnce checks that a form that is posted twice takes effect once.
func TestFormSentTwiceTakesEffectOnce(t *testing.T) {
	ana := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	restarted := webtest.OpenAsMember(t, ana.House) // remembers no forms, so only the node's idempotency key protects it
	for _, p := range []*webtest.User{ana, ana, restarted} {
		p.Post("/offers/new", "once", "abc", "kind", "offer", "title", "Bread")
	}
	if n := nodetest.Ask(ana.House, func(v *view.View) int { return v.State.Listings.Len() }); n != 1 {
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

// TestHostileTextsStayText checks that whatever a member writes is shown to others as plain text.
func TestHostileTextsStayText(t *testing.T) {
	tier.Long(t)
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo, a := others[0], webtest.OpenAsMember(t, ana)
	pages, kind := []string{"/", "/offers", "/find?q=a%E2%80%AEb"}, "offer"
	for _, text := range hostile {
		title := text
		l := market.ListingFields{Kind: &kind, Title: &title, Text: &text, Category: &text, Place: &text, Quantity: &text}
		if bo.Try(t.Context(), market.AddListing{ListingFields: l}) != nil { // some texts are not valid titles
			title = "Offer"
			l = market.ListingFields{Kind: &kind, Title: &title, Text: &text}
		}
		id := bo.Does(market.AddListing{ListingFields: l}).String()
		bo.Does(market.Comment{About: id, Text: text})
		pages = append(pages, "/offers/"+id)
	}
	nodetest.AwaitSame(ana, bo)
	for _, path := range pages {
		webtest.CheckHarmless(t, path, a.Get(path))
	}
}

// invalidTexts adds texts that only a modified program would sign, because they are invalid or too long.
var invalidTexts = append([]string{
	strings.Repeat("w", 10_000), strings.Repeat("<b>", 60), "javascript:alert(1)", "data:text/html,<script>alert(1)</script>", "//evil.example",
	"\x00<img src=x>", "${alert(1)}", "&lt;script&gt;", "שרה", "فاطمة بنت محمد", "שרה <b>(12)", "--><script>alert(1)</script>", "\u2066שרה",
}, hostile...)

// kindsWithoutText lists the kinds of record that contain no free text.
var kindsWithoutText = []string{coop.KindErase,
	member.KindInvite, member.KindUninvite, member.KindRevoke, member.KindSeatPass, member.KindForcedChange, member.KindLeave,
	proposal.KindWithdraw, proposal.KindClose, coop.KindAck, member.KindSpare,
}

// TestHostileTradingRecordsStayText checks that any text in a record of rules version 2 stays text on every page.
func TestHostileTradingRecordsStayText(t *testing.T) {
	tier.Long(t)
	ana := nodetest.FoundSeeded(t, 1, "Ana", "hour", "euro")
	ana.Busy(2, 500, invalidTexts...)
	if pages := walk(t, webtest.OpenAsMember(t, ana), 4, webtest.CheckHarmless); len(pages) < 60 {
		t.Errorf("only %d kinds of pages were seen", len(pages))
	}
}

// TestHostileRecordsStayText checks that any text in any field of any record stays text on every page and fits a phone.
func TestHostileRecordsStayText(t *testing.T) {
	tier.Long(t)
	ana := nodetest.FoundSeededWith(t, 1, start.FoundAs{
		Name: `"><script>alert(1)</script>`, As: "שרה <img src=x>", Device: "' onclick='alert(1)", Purpose: hostile[0], Units: []string{"hour", "euro"},
	})
	ana.Anything(3, 800, invalidTexts...)
	of := map[string]int{} // by kind, the number of records with a hostile text
	for i := range ana.Store.Count() {
		r, err := ana.Store.Record(i)
		if err != nil {
			t.Fatal(err)
		}
		if slices.ContainsFunc(invalidTexts, func(text string) bool { return bytes.Contains(r.Body, []byte(text)) }) {
			of[r.Kind]++
		}
	}
	for _, kind := range nodetest.FirstKinds() {
		if of[kind] == 0 && !slices.Contains(kindsWithoutText, kind) {
			t.Errorf("no %s says anything hostile", kind)
		}
	}
	a := webtest.OpenAsMember(t, ana)
	all := walk(t, a, 8, webtest.CheckHarmless)
	ctx := webtest.SlowBrowser(t)
	chromedp.Listen(ctx, func(ev any) {
		if ev, opens := ev.(*page.EventJavascriptDialogOpening); opens {
			t.Errorf("%s opens a dialog: %s", ev.URL, ev.Message)
		}
	})
	webtest.Run(t, ctx, chromedp.EmulateViewport(320, 900), webtest.Navigate(a.BaseURL+a.Server.Ticket()))
	for _, of := range all {
		for _, path := range of[:min(len(of), 2)] {
			fitsPhone(t, ctx, a.BaseURL+path)
		}
	}
}

// TestJoinedEmojiDoNotWidenAPage checks that a long sequence of joined emoji, which a browser cannot wrap, does not widen a page.
func TestJoinedEmojiDoNotWidenAPage(t *testing.T) {
	tier.Long(t)
	ctx := webtest.SlowBrowser(t)
	wide := strings.Repeat("👩\u200d", 30) + "👩"
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a := webtest.OpenAsMember(t, ana)
	offer := ana.Does(market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: &wide, Text: &wide, Place: &wide}}).String()
	poll := ana.Does(decide.OpenProposal{Title: wide, Text: wide}).String()
	ana.Does(market.Comment{About: offer, Text: wide})
	ana.Does(market.Comment{About: poll, Text: "```\nsoup" + strings.Repeat(" ", 600) + "and 500 euro\n```"}) // nor may a code block
	ana.Does(payments.Pay{Who: "treasury", Amount: "1", Note: wide})
	unpaid := ana.Does(payments.Pay{Who: "Bo", Amount: "1", Note: wide}).String()
	nodetest.AwaitSame(ana, others[0])
	others[0].Does(payments.Decline{Payment: unpaid})
	nodetest.AwaitSame(ana, others[0])
	webtest.Run(t, ctx, chromedp.EmulateViewport(320, 900), webtest.Navigate(a.BaseURL+a.Server.Ticket()))
	for _, path := range []string{"/", "/offers", "/offers/" + offer, "/decisions/" + poll, "/money", "/money/unpaid"} {
		fitsPhone(t, ctx, a.BaseURL+path)
	}
}

func fitsPhone(t *testing.T, ctx context.Context, address string) {
	t.Helper()
	webtest.Run(t, ctx, webtest.Navigate(address))
	wide, err := chromedp.Run(ctx, chromedp.Evaluate[int](`document.querySelectorAll('details').forEach(d => d.open = true), document.documentElement.scrollWidth`))
	if err != nil || wide > 320 {
		t.Errorf("%s is %d wide: %v", address, wide, err)
	}
}
