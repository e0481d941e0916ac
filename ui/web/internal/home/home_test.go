package home_test

import (
	"context"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/ui/web/internal/webtest"
)

func everydayPages(t *testing.T, ctx context.Context) {
	ana := webtest.NewEveryday(t, ctx).Ana
	ana.Post("/offers/new", "once", "first", "kind", "offer", "title", "Plums")
	webtest.CheckPages(t, ctx, ana, map[string]string{
		"find": "/find?q=b", "find-nothing": "/find", "find-none": "/find?q=zebra", "find-nearest": "/find?q=chiaro",
		"home": "/", "news": "/news", "not-found": "/nowhere", "sent": "/offers/new with once=second&kind=offer&title=Plums",
	})
	for name, h := range map[string]*nodetest.House{
		"home-founder": nodetest.Found(t, nodetest.NewStreet(), "Ana"), "home-tasks": webtest.MemberWithTasks(t),
	} {
		p := webtest.OpenAsMember(t, h)
		webtest.Run(t, ctx, webtest.Navigate(p.BaseURL+p.Server.Ticket()))
		webtest.CheckPages(t, ctx, p, map[string]string{name: "/"})
	}
}
