package api

import (
	"maps"
	"slices"

	"coop/crdt/listing"
	"coop/crdt/record"
	"coop/node/desk"
)

type (
	// StorefrontQ filters and sorts listings for [View.Storefront]. Its page applies to Imported if OnlyImported is
	// set, and otherwise to Posted.
	StorefrontQ struct {
		ListingsQ
		List         string // the name of a price list; empty for all listings
		OnlyImported bool   // leave out the listings that are in no price list
		Sample       int    // the length of Imported unless OnlyImported is set
	}

	// Storefront keeps the listings that people posted one by one apart from the rows of imported price lists, so
	// that a long price list cannot push them off the page.
	Storefront struct {
		Posted, Imported ListingsA
		ImportedTotal    int         // the number of price list rows that pass all filters
		Lists            []ListCount // the 200 largest price lists, in alphabetical order
		FacetsA
		Incomplete *Said // set if a search may miss records that are still arriving
	}

	// ListCount is a price list and its number of listings.
	ListCount struct {
		Name  string
		Count int
	}
)

// Storefront returns the listings that pass q and the values by which they can be narrowed, from one scan.
func (v *View) Storefront(q StorefrontQ) (out Storefront, err error) {
	limit, err := q.rows()
	if err != nil {
		return out, err
	}
	posted, imported, err := v.scanStorefront(q, &out)
	if err != nil {
		return out, err
	}
	out.ImportedTotal, out.Incomplete = len(imported), v.SearchWarning(q.Search)
	if q.OnlyImported {
		out.Imported, err = v.sortedPage(imported, q.Sort, q.After, limit)
		return out, err
	}
	if out.Posted, err = v.sortedPage(posted, q.Sort, q.After, limit); err == nil && q.Sample > 0 {
		out.Imported, err = v.sortedPage(imported, q.Sort, "", q.Sample)
	}
	return out, err
}

// listingSet holds listings with their position in [SortPrice] order.
type listingSet map[record.ID]priceKey

// scanStorefront returns the listings that pass q and fills in the counts of out. Each count ignores the filter that
// it belongs to, as in [FacetsA].
func (v *View) scanStorefront(q StorefrontQ, out *Storefront) (posted, imported listingSet, err error) {
	owner, err := v.findOwner(q.Owner)
	if err != nil {
		return nil, nil, err
	}
	search, category := listing.NewQuery(q.Search, ""), listing.NewQuery("", q.Category)
	bySpelling, byAuthor, byList := map[string]int{}, map[record.ID]int{}, map[string]int{}
	posted, imported = listingSet{}, listingSet{}
	for _, l := range v.State.Listings.All() {
		if q.OnlyImported && l.List == "" || !search.Match(l) || !v.passesFilters(&l, &q.ListingsQ) {
			continue
		}
		inCategory, inList := category.Match(l), q.List == "" || q.List == l.List
		ofOwner := q.Owner == "" || v.isOwnedBy(l.Owner, owner)
		if ofOwner && inList && l.Category != "" {
			bySpelling[l.Category]++
		}
		if inCategory && inList {
			byAuthor[l.Owner]++
		}
		if inCategory && ofOwner && l.List != "" {
			byList[l.List]++
		}
		switch {
		case !inCategory || !ofOwner || !inList:
		case l.List == "":
			posted[l.ID] = priceKeyOf(&l)
		default:
			imported[l.ID] = priceKeyOf(&l)
		}
	}
	out.FacetsA = FacetsA{len(posted) + len(imported), categoryCounts(bySpelling), v.ownerCounts(byAuthor)}
	for _, name := range slices.Sorted(maps.Keys(byList)) {
		out.Lists = append(out.Lists, ListCount{name, byList[name]})
	}
	out.Lists = largestByName(out.Lists, func(c ListCount) (string, int) { return c.Name, c.Count })
	return posted, imported, nil
}

// sortedPage returns up to limit listings of set that follow the listing after. An unknown order sorts by title.
func (v *View) sortedPage(set listingSet, order, after string, limit int) (out ListingsA, err error) {
	if len(set) == 0 {
		return out, nil
	}
	var ids []record.ID
	if order == SortPrice {
		ids, err = v.idsByPrice(set, after, limit+1)
	} else {
		ids, err = v.idsInCatalog(set, order == SortNewest, after, limit+1)
	}
	if len(ids) > limit {
		ids, out.Next = ids[:limit], ids[limit-1].String()
	}
	for _, id := range ids {
		l, _ := v.State.Listings.Get(id)
		out.Listings = append(out.Listings, v.listing(l))
	}
	return out, err
}

func (v *View) idsInCatalog(set listingSet, newest bool, after string, limit int) (ids []record.ID, err error) {
	all, err := v.catalogOrder(newest, after)
	if err != nil {
		return nil, err
	}
	for id := range all {
		if _, ok := set[id]; ok {
			ids = append(ids, id)
		}
		if len(ids) == min(limit, len(set)) {
			break
		}
	}
	return ids, nil
}

func (v *View) idsByPrice(set listingSet, after string, limit int) (ids []record.ID, err error) {
	keys := slices.SortedFunc(maps.Values(set), priceKey.compare)
	if after != "" {
		last, err := desk.FindListing(v.State, after)
		if err != nil {
			return nil, err
		}
		keys = slices.DeleteFunc(keys, func(k priceKey) bool { return k.compare(priceKeyOf(&last)) <= 0 })
	}
	for _, key := range keys[:min(len(keys), limit)] {
		ids = append(ids, key.id)
	}
	return ids, nil
}
