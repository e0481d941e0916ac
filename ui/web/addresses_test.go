package web_test

import (
	"html"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service"
	"coop/node/service/orders"
	"coop/ui/web/internal/webtest"
)

// mainPages has the addresses that the founder of a co-op without a storefront must be able to find.
var mainPages = strings.Fields(`/messages /people /manage /settings /sync /orders /shop /shifts /offers /deals /searches
	/decisions /meetings /outcomes /proxy /bylaws /rounds /money /top-up /owed /payments/code /expenses /bills
	/money/levies /shares /dividends /hours /people/details /roles /people/profiles /agreement /helpers /boards /classes
	/suppliers /books/costs /books/bank /invoices /books/funds /entries /books/categories /books/leavers /books
	/books/report /books/periods /books/year /manage/menus /books/move-in /books/opening /storefront /offers/import`)

var localLink = regexp.MustCompile(`<a [^>]*href="((/[^"?#]*)[^"#]*)`)

// TestEveryPageCanBeReachedWithoutMore checks that the search finds each page by its title, also in a hidden part, and
// that it is at most three links from Home in a new co-op.
func TestEveryPageCanBeReachedWithoutMore(t *testing.T) {
	tier.Long(t)
	c := webtest.NewTemplateCoop(t, "food")
	c.AddBankAccount()
	c.Ana.Does(orders.ImportCatalogue{
		SupplierFile: orders.SupplierFile{Supplier: "Mill", File: []byte("code,name,price\nflour,Flour,2\n")},
	})
	p := webtest.OpenAsMember(t, c.Ana)
	title := regexp.MustCompile(`<title>([^·<0-9]*)`)
	for _, path := range mainPages {
		search := strings.TrimSpace(title.FindStringSubmatch(p.Get(path))[1])
		_, found, _ := strings.Cut(p.Get("/find?q="+url.QueryEscape(search)), `id="found"`)
		if !strings.Contains(found, `href="`+path+`"`) {
			t.Errorf("a search for %q does not find %s", search, path)
		}
	}

	c.Ana.Does(service.ChooseParts{Show: []string{"offers"}})
	reached, level := map[string]bool{"/": true, "/more": true}, []string{"/"}
	for range 3 {
		var next []string
		for _, path := range level {
			page, _ := p.Fetch(path)
			for _, link := range localLink.FindAllStringSubmatch(page, -1) {
				if address, path := html.UnescapeString(link[1]), link[2]; !reached[path] {
					reached[path] = true
					next = append(next, address)
				}
			}
		}
		level = next
	}
	for _, path := range mainPages {
		if !reached[path] && path != "/owed" { // it has nothing to do until an order leaves a debt
			t.Errorf("%s is more than three links from Home", path)
		}
	}
}

// TestEveryAddressAnswers opens each page that has no ID in its address.
func TestEveryAddressAnswers(t *testing.T) {
	tier.Long(t)
	p := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	explains := regexp.MustCompile(`<meta name="page" content="refused"`)
	var paths []string
	for _, s := range webtest.Site().Subjects {
		for _, route := range s.Routes {
			if !strings.Contains(route.Path, "{") {
				paths = append(paths, route.Path)
			}
		}
	}
	for _, path := range paths {
		resp, err := p.Client.Get(p.BaseURL + path)
		if err != nil {
			t.Fatal(err)
		}
		// Some pages need a parameter or a feature, and say so.
		status := resp.StatusCode
		page := p.Read(resp, nil, status)
		if status >= http.StatusInternalServerError || (status != http.StatusOK && !explains.MatchString(page)) {
			t.Errorf("%s answers with status %d: %.200s", path, status, page)
		}
	}
}
