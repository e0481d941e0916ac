package web_test

import (
	"context"
	"log/slog"
	"net/http/httptest"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/node/nodetest"
	"coop/ui/web"
)

// firstPages looks at the pages of who is in no co-op yet.
func firstPages(t *testing.T, ctx context.Context) {
	p := stand(t)
	run(t, ctx, chromedp.Navigate(p.at+p.window.Ticket()))
	looks(t, ctx, p, map[string]string{"welcome": "/welcome", "found": "/found", "join": "/join", "back": "/join?back=1",
		"restore": "/restore", "join-refused": "/join with do=look&code=coop1", "found-refused": "/found with name=x&unit=hour&own=Hours"})
	street, ana, _ := nodetest.Willow(t, true)
	invite, err := ana.Invite(t.Context(), 1, 0, true) // nobody lets him in
	if err != nil {
		t.Fatal(err)
	}
	looks(t, ctx, p, map[string]string{"join-name": "/join with do=look&code=" + invite.Code})
	bo := nodetest.Join(t, street, invite.Code, "Bo")
	street.Meet(ana, bo)
	b := sit(t, bo)
	run(t, ctx, chromedp.Navigate(b.at+b.window.Ticket()))
	looks(t, ctx, b, map[string]string{"wait": "/wait", "wait-stick": "/sync/stick"})
	other := httptest.NewServer(web.New([32]byte{2}, slog.New(slog.DiscardHandler)).Handler())
	t.Cleanup(other.Close)
	looks(t, ctx, &person{at: other.URL}, map[string]string{"closed": "/"})
}
