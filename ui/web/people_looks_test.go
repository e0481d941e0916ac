package web_test

import (
	"context"
	"testing"
)

func peoplePages(t *testing.T, ctx context.Context) {
	e := newEveryday(t, ctx)
	looks(t, ctx, e.ana, map[string]string{
		"people": "/people", "person": "/people/" + id(e.bo), "register": "/people/register", "invites": "/invites",
		"trouble": "/trouble", "me": "/people/" + id(e.ana.House),
	})
}
