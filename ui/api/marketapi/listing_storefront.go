package marketapi

import (
	"maps"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/ui/api"
)

type (
	// StorefrontRequest filters and sorts listings for [PresentStorefront]. Its page applies to Imported if
	// OnlyImported is set, and otherwise to Posted.
	StorefrontRequest struct {
		ListingsRequest
		List         string // the name of a price list; empty for all listings
		OnlyImported bool   // leave out the listings that are in no price list
		Sample       int    // the length of Imported unless OnlyImported is set
	}

	// Storefront keeps the listings that people posted one by one apart from the rows of imported price lists, so
	// that a long price list cannot push them off the page.
	Storefront struct {
		Posted, Imported ListingsResponse
		ImportedTotal    int         // the number of price list rows that pass all filters
		Lists            []ListCount // the 200 largest price lists, in alphabetical order
		FacetsResponse
		Incomplete *api.Localized // set if a search may miss records that are still arriving
	}

	// ListCount is a price list and its number of listings.
	ListCount struct {
		Name  string
		Count int
	}
)

// PresentStorefront returns the listings that pass q and the values by which they can be narrowed, from one scan.
func PresentStorefront(pr *api.Presenter, q StorefrontRequest) (out Storefront, err error) {
	if _, err = q.Rows(); err != nil {
		return out, err
	}
	sample := api.Page{Limit: max(q.Sample, 0)}
	if q.OnlyImported {
		sample = q.Page
	}
	posted, err := newHitPage(pr, q.Page, q.Sort)
	if err != nil {
		return out, err
	}
	imported, err := newHitPage(pr, sample, q.Sort)
	if err == nil {
		err = scanStorefront(pr, q, &out, posted, imported)
	}
	if err != nil {
		return out, err
	}
	out.Posted, out.Incomplete = listingsOnPage(pr, posted), pr.SearchWarning(q.Search)
	if q.OnlyImported || q.Sample > 0 {
		out.Imported = listingsOnPage(pr, imported)
	}
	return out, nil
}

// scanStorefront adds the listings that pass q to the two pages and fills in the counts of out. Each count ignores
// the filter that it belongs to, as in [FacetsResponse].
func scanStorefront(pr *api.Presenter, q StorefrontRequest, out *Storefront, posted, imported hitPage) error {
	owner, err := findOwner(pr, q.Owner)
	if err != nil {
		return err
	}
	search, category := listing.NewQuery(q.Search, ""), listing.NewQuery("", q.Category)
	bySpelling := map[string]int{}
	byAuthor := map[record.ID]int{}
	byList := map[string]int{}
	pr.State.Index.Search(search, func(h *listing.Hit) {
		l := &h.Listing
		if (q.OnlyImported && l.List == "") || !passesFilters(pr, l, &q.ListingsRequest) {
			return
		}
		inCategory, inList := category.Match(*l), q.List == "" || q.List == l.List
		party, ofOwner := listedBy(pr, l, owner)
		if ofOwner && inList && l.Category != "" {
			bySpelling[l.Category]++
		}
		if inCategory && inList {
			byAuthor[party]++
		}
		if inCategory && ofOwner && l.List != "" {
			byList[l.List]++
		}
		switch {
		case !inCategory || !ofOwner || !inList:
		case l.List == "":
			posted.add(h)
			out.Total++
		default:
			imported.add(h)
			out.Total++
			out.ImportedTotal++
		}
	})
	out.Categories, out.Owners = categoryCounts(bySpelling), ownerCounts(pr, byAuthor)
	for _, name := range slices.Sorted(maps.Keys(byList)) {
		out.Lists = append(out.Lists, ListCount{name, byList[name]})
	}
	out.Lists = largestByName(out.Lists, func(c ListCount) (string, int) { return c.Name, c.Count })
	return nil
}

// listingsOnPage returns the listings of a finished page.
func listingsOnPage(pr *api.Presenter, page hitPage) (out ListingsResponse) {
	keys, more := page.Result()
	for _, key := range keys {
		l, _ := pr.State.Listings.Get(key.id)
		out.Listings = append(out.Listings, PresentListing(pr, l))
	}
	if more {
		out.Next = keys[len(keys)-1].id.String()
	}
	return out
}
