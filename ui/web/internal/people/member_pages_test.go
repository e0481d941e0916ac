package people_test

import (
	"context"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/ui/web/internal/webtest"
)

// peoplePages visits the directory and its pages as a membership admin, a guest and a former member.
func peoplePages(t *testing.T, ctx context.Context) {
	e := webtest.NewEveryday(t, ctx)
	webtest.CheckPages(t, ctx, e.Ana, map[string]string{
		"people": "/people", "person": "/people/" + webtest.IDOf(e.Bo), "register": "/people/register", "invites": "/invites",
		"invitation": "/invites with uses=1", "trouble": "/trouble", "program": "/program", "me": "/people/" + webtest.IDOf(e.Ana.House),
	})

	_, _, others := nodetest.Willow(t, false, "Bo")
	guest := webtest.SignIn(t, ctx, others[0])
	webtest.CheckPages(t, ctx, guest, map[string]string{"invites-guest": "/invites", "people-guests": "/people"})

	ana, former, formerID := leftOwing(t)
	webtest.CheckPages(t, ctx, webtest.SignIn(t, ctx, ana), map[string]string{"person-former": "/people/" + formerID})
	webtest.CheckPages(t, ctx, webtest.SignIn(t, ctx, former), map[string]string{"wait-former": "/wait"})
}
