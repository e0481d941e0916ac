package web_test

import (
	"context"
	"testing"
)

func settingsPages(t *testing.T, ctx context.Context) {
	e := newEveryday(t, ctx)
	looks(t, ctx, e.ana, map[string]string{
		"words": "/words", "computer": "/computer", "sync": "/sync", "stick": "/sync/stick",
		"pictures": "/sync/pictures with do=", "pasts": "/computer/past",
		"past":        "/computer/past with do=read&id=" + hidden(e.ana.imports(200, otherBooks(t)), "id"),
		"words-check": "/words/check", "words-wrong": "/words/check with word=no",
	})
}
