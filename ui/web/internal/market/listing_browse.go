package market

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strings"

	"coop/crdt/rules/listing"
	"coop/crdt/text"
	"coop/ui/api"
	"coop/ui/api/marketapi"
	"coop/ui/internal/markdown"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

const (
	cardsPerPage   = 48
	rowsPerPage    = 100
	sampleRows     = 8  // price list rows below the cards
	maxListsLinked = 12 // price lists that get a link below the cards
)

// browseFilters are the query parameters that narrow or sort the listings.
var browseFilters = []string{"q", "which", "view", "list", "category", "owner", "sort"}

// browsePage lists offers and requests. What people posted one by one is shown as cards, and the rows of imported
// price lists as a table.
type browsePage struct {
	marketapi.Storefront
	Corrected string // the spelling that was searched because the typed one found nothing
	More      string // the address of the next page, if there is one

	filters url.Values // the non-empty values of browseFilters
}

func browseListings(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	p := browsePage{filters: url.Values{}}
	for _, name := range browseFilters {
		if value := strings.TrimSpace(r.Query(name)); value != "" {
			p.filters.Set(name, value)
		}
	}
	q := p.query(r.Query("after"))
	var err error
	p.Corrected, err = shared.SearchOrCorrect(pr, q.Search, false, func(words string) (found bool, err error) {
		q.Search = words
		p.Storefront, err = marketapi.PresentStorefront(pr, q)
		return p.Total > 0, err
	})
	next := p.Posted.Next
	if q.OnlyImported {
		next = p.Imported.Next
	}
	if next != "" {
		p.More = p.Link("q", q.Search, "after", next)
	}
	live := "listings"
	if p.NeedsFilters() {
		live += " which"
	}
	return kit.Page{Template: "offers", Title: "Offers", Data: p, Style: "offers", Live: live}, err
}

func (p browsePage) query(after string) marketapi.StorefrontRequest {
	q := marketapi.StorefrontRequest{List: p.Filter("list"), OnlyImported: p.IsTable(), Sample: sampleRows}
	q.Search, q.Category, q.Owner, q.Sort = p.Filter("q"), p.Filter("category"), p.Filter("owner"), p.Sort()
	q.Page = api.Page{After: after, Limit: cardsPerPage}
	if q.OnlyImported {
		q.Limit = rowsPerPage
	}
	switch which := p.Filter("which"); which {
	case "offer", "need":
		q.Kind = which
	case "mine":
		q.Mine, q.All = true, true
	case "over":
		q.Over = true
	}
	return q
}

// Filter returns the value of one of browseFilters.
func (p browsePage) Filter(name string) string { return p.filters.Get(name) }

// IsTable reports whether the page shows only price lists.
func (p browsePage) IsTable() bool { return p.Filter("view") == "lists" || p.Filter("list") != "" }

// IsNarrowed reports whether a search or a filter other than the tab is set.
func (p browsePage) IsNarrowed() bool {
	return slices.ContainsFunc([]string{"q", "list", "category", "owner"}, p.filters.Has)
}

// maxUnfiltered is the number of listings that are easier to look through than to filter.
const maxUnfiltered = 12

// NeedsFilters reports whether the page shows its search and filters.
func (p browsePage) NeedsFilters() bool { return len(p.filters) > 0 || p.Total > maxUnfiltered }

// IsFiltered reports whether anything but a search text was chosen.
func (p browsePage) IsFiltered() bool { return p.Carried("q") != nil }

// Sort returns the order. Price lists and search results are sorted by name unless another order was chosen.
func (p browsePage) Sort() string {
	if p.IsTable() || p.filters.Has("q") {
		return cmp.Or(p.Filter("sort"), marketapi.SortTitle)
	}
	return cmp.Or(p.Filter("sort"), marketapi.SortNewest)
}

// Link returns the address of this page with some parameters changed. An empty value removes a parameter.
func (p browsePage) Link(pairs ...string) string {
	q := maps.Clone(p.filters)
	for pair := range slices.Chunk(pairs, 2) {
		q.Set(pair[0], pair[1])
		if pair[1] == "" {
			q.Del(pair[0])
		}
	}
	return strings.TrimSuffix("/offers?"+q.Encode(), "?")
}

// browseTab is a link in the row of tabs.
type browseTab struct {
	Link    string
	Current bool
}

// Tab returns the tab for a value of the parameter "which", or for "lists".
func (p browsePage) Tab(which string) browseTab {
	current := p.Filter("which")
	if current == "" && p.IsTable() {
		current = "lists"
	}
	if which == "lists" {
		return browseTab{p.Link("which", "", "view", "lists"), current == which}
	}
	return browseTab{p.Link("which", which, "view", "", "list", ""), current == which}
}

// Carried returns the filters that a form must repeat, which are all but its own fields.
func (p browsePage) Carried(own ...string) (all []kit.Field) {
	for _, name := range browseFilters {
		if p.filters.Has(name) && !slices.Contains(own, name) {
			all = append(all, kit.Field{Name: name, Value: p.Filter(name)})
		}
	}
	return all
}

// CategoryChoices returns the categories to choose from. It includes the chosen one even if nothing matches it.
func (p browsePage) CategoryChoices() []marketapi.CategoryCount {
	chosen := p.Filter("category")
	if chosen == "" || slices.ContainsFunc(p.Categories, p.IsChosenCategory) {
		return p.Categories
	}
	return append([]marketapi.CategoryCount{{Category: chosen}}, p.Categories...)
}

// IsChosenCategory reports whether the page is narrowed to c.
func (p browsePage) IsChosenCategory(c marketapi.CategoryCount) bool {
	return listing.Fold(c.Category) == listing.Fold(p.Filter("category"))
}

// LinkedLists returns the price lists that get a link below the cards.
func (p browsePage) LinkedLists() []marketapi.ListCount {
	return p.Lists[:min(len(p.Lists), maxListsLinked)]
}

// PriceListName returns the name of a price list, translated if it is the default.
func (f listingHelpers) PriceListName(name string) string {
	if name == listing.PriceList {
		return f.Language.Say("Price list")
	}
	return name
}

// maxSummarySource is how much of a text is rendered for its summary. It leaves room for markup.
const maxSummarySource = 600

// PlainSummary returns the beginning of a Markdown text without its markup, with one line for each block.
func (listingHelpers) PlainSummary(source string) string {
	plain := markdown.PlainText(string(markdown.Render(text.Begin(source, maxSummarySource))))
	return kit.ShortenForCard(strings.Join(strings.FieldsFunc(plain, func(r rune) bool { return r == '\n' }), "\n"))
}
