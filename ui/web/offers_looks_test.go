package web_test

import (
	"context"
	"strings"
	"testing"
)

func offerPages(t *testing.T, ctx context.Context) {
	e := newEveryday(t, ctx)
	looks(t, ctx, e.ana, map[string]string{
		"offers": "/offers", "offer": e.bread, "offer-edit": e.mine + "/edit", "offer-new": "/offers/new",
		"erase": strings.Replace(e.mine, "offers", "erase", 1), "erase-other": strings.Replace(e.bread, "offers", "erase", 1),
		"find": "/find?q=b", "ended": "/offers/" + e.jam,
		"offers-ended": "/offers?which=over", "offers-nearest": "/offers?q=bred", "offers-none": "/offers?q=zebra",
		"offer-refused": "/offers/new with kind=offer&title=Jam&price=3,", "find-nothing": "/find", "find-none": "/find?q=zebra",
		"find-nearest": "/find?q=chiaro", "no-offer": "/offers/" + strings.Repeat("a", 52),
	})
}
