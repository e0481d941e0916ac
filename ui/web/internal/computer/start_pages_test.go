package computer_test

import (
	"context"
	"log/slog"
	"net/http/httptest"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/view"
	"coop/ui/web"
	"coop/ui/web/internal/webtest"
)

// startPages visits the pages of a user who is not in a co-op yet.
func startPages(t *testing.T, ctx context.Context) {
	p := webtest.OpenAsNewcomer(t)
	webtest.Run(t, ctx, webtest.Navigate(p.BaseURL+p.Server.Ticket()))
	webtest.CheckPages(t, ctx, p, map[string]string{"welcome": "/welcome", "found": "/found", "join": "/join", "back": "/join?back=1",
		"restore": "/restore", "join-refused": "/join with do=look&code=coop1",
		"found-refused": "/found with name=x&unit=hour&own=Hours"})
	street, ana, _ := nodetest.Willow(t, true)
	invite, err := ana.Invite(t.Context(), 1, 0, true) // needs an approval
	if err != nil {
		t.Fatal(err)
	}
	webtest.CheckPages(t, ctx, p, map[string]string{"join-name": "/join with do=look&code=" + invite.Code,
		"join-device":   "/join with do=look&code=" + ana.DeviceCode(0),
		"join-recovery": "/join with do=look&code=" + ana.RecoveryCode("Ana")})
	bo := nodetest.Join(t, street, invite.Code, "Bo")
	street.Meet(ana, bo)
	b := webtest.OpenAsMember(t, bo)
	webtest.Run(t, ctx, webtest.Navigate(b.BaseURL+b.Server.Ticket()))
	webtest.CheckPages(t, ctx, b, map[string]string{"wait": "/wait", "wait-stick": "/sync/stick"})
	ana.Await("Bo's request", func(v *view.View) bool { return len(v.Joins) > 0 })
	webtest.OpenAsMember(t, ana).Post("/people", "do", "refuse", "id", bo.See().Device.String())
	bo.Await("the refusal", func(v *view.View) bool { return v.ShutOut != nil })
	webtest.CheckPages(t, ctx, b, map[string]string{"wait-refused": "/wait"})
	other := httptest.NewServer(web.New([32]byte{2}, slog.New(slog.DiscardHandler)).Handler())
	t.Cleanup(other.Close)
	webtest.CheckPages(t, ctx, &webtest.User{BaseURL: other.URL}, map[string]string{"closed": "/"})
}
