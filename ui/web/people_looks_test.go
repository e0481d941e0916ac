package web_test

import (
	"context"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/node/nodetest"
)

// peoplePages visits the directory and its pages as a membership admin, a guest and a former member.
func peoplePages(t *testing.T, ctx context.Context) {
	e := newEveryday(t, ctx)
	looks(t, ctx, e.ana, map[string]string{
		"people": "/people", "person": "/people/" + id(e.bo), "register": "/people/register", "invites": "/invites",
		"trouble": "/trouble", "me": "/people/" + id(e.ana.House),
	})

	_, _, others := nodetest.Willow(t, false, "Bo")
	guest := openInBrowser(t, ctx, others[0])
	looks(t, ctx, guest, map[string]string{"invites-guest": "/invites", "people-guests": "/people"})

	ana, former, formerID := leftOwing(t)
	looks(t, ctx, openInBrowser(t, ctx, ana), map[string]string{"person-former": "/people/" + formerID})
	looks(t, ctx, openInBrowser(t, ctx, former), map[string]string{"wait-former": "/wait"})
}

// openInBrowser serves a house's pages and opens them in the browser.
func openInBrowser(t *testing.T, ctx context.Context, h *nodetest.House) *person {
	t.Helper()
	p := sit(t, h)
	run(t, ctx, chromedp.Navigate(p.at+p.window.Ticket()))
	return p
}
