package web_test

import (
	"context"
	"testing"
	"time"

	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/start"
	"coop/node/wish"
)

func settingsPages(t *testing.T, ctx context.Context) {
	e := newEveryday(t, ctx)
	looks(t, ctx, e.ana, map[string]string{
		"words": "/words", "settings": "/settings", "sync": "/sync", "stick": "/sync/stick",
		"pictures": "/sync/pictures with do=", "pasts": "/computer/past",
		"past":        "/computer/past with do=read&id=" + hidden(e.ana.imports(200, otherBooks(t)), "id"),
		"words-check": "/words/check", "words-wrong": "/words/check with word=no",
	})

	_, bo, phrase := recovered(t)
	bo.Does(wish.NameSpare{Spare: start.NewWords(), Words: phrase})
	looks(t, ctx, signIn(t, ctx, bo), map[string]string{"lost-device": "/computer/lost", "remove-shared": "/remove"})

	street, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	street.Part(ana)
	bo = others[0]
	bo.Does(wish.Pay{Who: "Chiara", Amount: "1", Unit: "hour"})
	bo.Await("Chiara", func(d *desk.Desk) bool { return len(d.Peers) == 1 && d.Peers[0].Live })
	bo.Sleep(time.Minute) // long enough to give up on Ana
	looks(t, ctx, signIn(t, ctx, bo), map[string]string{
		"replace-start": "/sync/others", "replace-waiting": "/sync/others with do=replace&who=" + id(bo),
	})
}
