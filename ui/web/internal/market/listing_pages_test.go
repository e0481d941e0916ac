package market_test

import (
	"context"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/market"
	"coop/ui/web/internal/webtest"
)

func offerPages(t *testing.T, ctx context.Context) {
	e := webtest.NewEveryday(t, ctx)
	webtest.CheckPages(t, ctx, e.Ana, map[string]string{
		"offers": "/offers", "offer": e.Bread, "offer-edit": e.Mine + "/edit", "offer-new": "/offers/new",
		"erase": strings.Replace(e.Mine, "offers", "erase", 1), "erase-other": strings.Replace(e.Bread, "offers", "erase", 1),
		"ended":        "/offers/" + e.Jam,
		"offers-ended": "/offers?which=over", "offers-nearest": "/offers?q=bred", "offers-none": "/offers?q=zebra",
		"offer-refused": "/offers/new with kind=offer&title=Jam&price=3,",
		"no-offer":      "/offers/" + strings.Repeat("a", 52),
	})
	e.Ana.Post(e.Mine+"/edit", "kind", "offer", "title", "Elderberry jam", "price", "2.50 euro/jar", "text", "Bring back the jar.")
	webtest.CheckPages(t, ctx, e.Ana, map[string]string{
		"offer-history": e.Mine + "/history", "offer-version": e.Mine + "/history/" + strings.TrimPrefix(e.Mine, "/offers/"),
	})
	importPriceList(e.Bo, 130)
	need := e.Ana.Does(market.AddListing{ListingFields: market.ListingFields{Kind: new("need"), Title: new("Help with the shelves"),
		Category: new("Repairs"), Price: new("90 min"), Expires: new(e.Ana.Now().AddDate(0, 1, 0).UnixMilli()),
		Text: new("# Two shelves\n\n**Tools** are here.\n\n- drill\n- screws\n\nday|time\n---|--:\nMonday|10:00")}})
	nodetest.AwaitSame(e.Ana.House, e.Bo)
	webtest.CheckPages(t, ctx, e.Ana, map[string]string{
		"offers-imported": "/offers", "offers-table": "/offers?view=lists&sort=price", "need-own": "/offers/" + need.String(),
	})
}
