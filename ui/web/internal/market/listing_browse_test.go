package market_test

import (
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/market"
	"coop/node/start"
	"coop/ui/web/internal/webtest"
)

// TestPriceListShowsEachRowOnce checks that each order shows every row exactly once across its pages.
func TestPriceListShowsEachRowOnce(t *testing.T) {
	tier.Long(t)
	_, ana, others := nodetest.Willow(t, true, "Bo")
	importPriceList(ana, 130)
	others[0].Offers("Bread")
	nodetest.AwaitSame(ana, others[0])
	a := webtest.OpenAsMember(t, ana)
	product, next := regexp.MustCompile(`Product \d+`), regexp.MustCompile(`href="([^"]*)">Next page`)
	for order, first := range map[string]string{"title": "Product 000", "price": "Product 129", "newest": "Product"} {
		page := a.Get("/offers?view=lists&sort=" + order)
		last := a.Get(html.UnescapeString(next.FindStringSubmatch(page)[1]))
		rows := product.FindAllString(page+last, -1)
		if len(rows) != 130 || !strings.HasPrefix(rows[0], first) || next.MatchString(last) ||
			len(slices.Compact(slices.Sorted(slices.Values(rows)))) != 130 {
			t.Errorf("by %s the rows are %q", order, rows)
		}
	}
	webtest.WantText(t, a.Get("/offers"), "Bread", "Hill Farm 65", "Fruit (44)", "Ana (130)", "Bo (1)", "Show all 130 items")
	webtest.WantNoText(t, a.Get("/offers?owner="+webtest.IDOf(others[0])), "Product")
	webtest.WantNoText(t, a.Get("/offers?category=fruit"), "Bread")
	webtest.WantText(t, a.Get("/offers?category=Soap"), "Soap (0)", "No listings match.")
}

// TestPriceExamplesAreAccepted checks that every example in the form's hint is accepted, in each language.
func TestPriceExamplesAreAccepted(t *testing.T) {
	tier.Long(t)
	hint, quoted := regexp.MustCompile(`(?s)id="price-h">(.*?)</p>`), regexp.MustCompile(`[“„«]([^”“»]*)[”“»]`)
	for _, units := range [][]string{{"euro"}, {"hour"}, {"hour", "euro"}, {"loaf"}} {
		a := webtest.OpenAsMember(t, nodetest.FoundWith(t, nodetest.NewStreet(),
			start.FoundAs{Name: "Shop", As: "Ana", Device: "laptop", Units: units}))
		for _, language := range []string{"en", "de", "es"} {
			a.Post("/language", "language", language, "back", "/")
			examples := quoted.FindAllStringSubmatch(hint.FindStringSubmatch(a.Get("/offers/new"))[1], -1)
			if len(examples) != 4 {
				t.Fatalf("%v in %s: the examples are %q", units, language, examples)
			}
			for _, example := range examples {
				page := a.Post("/offers/new", "kind", "offer", "title", "Plums", "price", example[1])
				a.Post("/language", "language", "en", "back", "/")
				price := webtest.FieldValue(t, a.Get(webtest.PagePath(page)+"/edit"), "price")
				if !regexp.MustCompile(`^(gift|swap for .*|[\d.]+ (euro|€|hour|loaf).*)$`).MatchString(price) {
					t.Errorf("%v in %s: %q is stored as %q", units, language, example[1], price)
				}
				a.Post("/language", "language", language, "back", "/")
			}
		}
	}
}

// TestOnlyAuthorsSeeErase checks that others are offered a proposal instead.
func TestOnlyAuthorsSeeErase(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bread, _ := ana.Offers("Bread")
	ana.Does(market.Comment{About: bread.String(), Text: "It is rye."})
	nodetest.AwaitSame(ana, others[0])
	if n := strings.Count(webtest.OpenAsMember(t, ana).Get("/offers/"+bread.String()), "Erase…"); n != 2 {
		t.Errorf("the author sees %d links to erase, want 2", n)
	}
	page := webtest.OpenAsMember(t, others[0]).Get("/offers/" + bread.String())
	webtest.WantNoText(t, page, "Erase…")
	webtest.WantText(t, page, "Propose erasing it")
}
