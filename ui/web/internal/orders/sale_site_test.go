package orders_test

import (
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/storefront"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

const marketList = `supplier,code,name,category,price,unit,note
Linden Bakery,rye,Rye sourdough,Bread,4.80,1 kg loaf,"Proofed overnight, and baked in the stone oven."
Linden Bakery,ryes,Rye sourdough,Bread,2.90,500 g,
Linden Bakery,spelt,Spelt and honey loaf,Bread,5.20,750 g,Soft crumb with a thin crust.
Linden Bakery,bun,Cinnamon bun,Bread,1.90,bun,With cardamom and brown butter.
Mill Farm,cheese,Farm cheese,Dairy and eggs,21.00,kg,"Raw milk, aged for six months."
Mill Farm,eggs,Free-range eggs,Dairy and eggs,2.90,box of 6,From the hens in the orchard.
Mill Farm,yoghurt,Whole-milk yoghurt,Dairy and eggs,1.80,500 g,In a returnable jar.
Mill Farm,carrots,Carrots,Vegetables,2.40,kg,Unwashed.
`

// marketSite returns the public site of a co-op with two pickup days.
func marketSite(t *testing.T) ordersapi.PublicSiteResponse {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	in := func(days int) string { return ana.Now().AddDate(0, 0, days).Format(time.DateOnly) }
	ana.Does(orders.OpenOrder{SupplierFile: webtest.SupplierFile(marketList), Closes: in(2) + "T19:00:00Z", Pickup: in(4) + "T15:00:00Z"})
	ana.Does(orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Linden Bakery"}, Closes: in(5) + "T19:00:00Z",
		Pickup: in(7) + "T08:00:00Z"})
	nodetest.Decide([]string{"bylaw:time-zone=Europe/Berlin", "storefront:supplier=Linden Bakery,supplier=Mill Farm"}, ana)
	ana.Does(sales.EditStorefront{Name: new("Linden Food Co-op"), Tagline: new("Good food from our neighbours, every week"),
		Pickup: new("At the old mill"), Contact: new("shop@example.org")})
	content := nodetest.Ask(ana, func(v *view.View) ordersapi.PublicSiteResponse {
		site, _ := ordersapi.PublicSiteRoute.Answer(api.NewPresenter(v, words.Speaker{Language: words.English}), api.Nothing{})
		return site
	})
	content.Hosted = true
	return content
}

// TestPagesOfStorefrontAreUsable orders in a browser, and audits each page on the way.
func TestPagesOfStorefrontAreUsable(t *testing.T) {
	tier.Long(t)
	ctx := webtest.Chromium(t)
	placed := new(atomic.Bool)
	server := webtest.Serve(t, storefront.Host{
		Take: func(*http.Request, storefront.Request) error { placed.Store(true); return nil },
		Receipts: func(*http.Request, string) []ordersapi.PublicReceipt {
			if !placed.Load() {
				return nil
			}
			return []ordersapi.PublicReceipt{{Status: "received", Name: "Zoe", Reference: "RF18ABCDEFGHIJ", Total: "€15.30", MayCancel: true,
				Lines: []ordersapi.ReceiptLine{{Goods: "1 × Rye sourdough", Charge: "€4.80"}, {Goods: "0.5 kg Farm cheese", Charge: "€10.50", Weighed: true}}}}
		},
	}.Handler(marketSite(t), nil))
	check := func(name, text string) {
		t.Helper()
		webtest.Run(t, ctx, webtest.AwaitText(text), webtest.AwaitLoaded())
		for _, width := range []int64{320, 1280} {
			webtest.Run(t, ctx, chromedp.EmulateViewport(width, 4000)) // the floating button then covers nothing
			if webtest.CheckUsable(t, ctx, name, width, true); *webtest.ShotsFolder != "" {
				webtest.Run(t, ctx, chromedp.EmulateViewport(width, 770), chromedp.Evaluate[chromedp.Void](`scrollTo(0, 0)`))
				webtest.SaveScreenshot(t, ctx, fmt.Sprintf("%s-light-%d-top", name, width), chromedp.CaptureScreenshot())
			}
		}
	}
	press := func(label string) {
		webtest.Run(t, ctx, chromedp.Evaluate[chromedp.Void](fmt.Sprintf(
			`[...document.querySelectorAll('button:not(.unseen)')].find(b => b.textContent.includes(%q)).click()`, label)))
	}
	webtest.Run(t, ctx, webtest.Navigate(server.URL))
	check("shop-days", "When would you like to collect?")
	press("Rye sourdough (1 kg loaf)")
	webtest.Run(t, ctx, webtest.AwaitText("Go to cart · €4.80"), webtest.AwaitLoaded())
	press("Farm cheese")
	check("shop-front", "Go to cart · €15.30")
	press("Go to cart")
	check("shop-cart", "Estimated total")
	webtest.Run(t, ctx, chromedp.SendKeys(chromedp.CSS("[name=name]"), "Zoe"), chromedp.SendKeys(chromedp.CSS("[name=contact]"), "zoe@example.org"))
	press("Order with obligation to pay")
	check("shop-receipt", "Received, not yet confirmed")
}
