package marketapi

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/node/outside"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/words"
)

// The values of [ListingsRequest.Sort].
const (
	SortTitle  = "title"
	SortNewest = "newest"
	// SortPrice has gifts first, then amounts from low to high, then all other listings. Within a unit, prices of items
	// come before those by weight and by volume, which are compared per kilogram and litre.
	SortPrice = "price"
)

// maxFacetValues bounds each list in a [FacetsResponse].
const maxFacetValues = 200

type (
	// FacetsResponse holds the values by which a list of listings can be narrowed. Each count applies all filters of
	// the query except the one that it belongs to, so it is the length of the list after choosing that value.
	FacetsResponse struct {
		Total      int             `json:"total"`      // number of listings that pass all filters
		Categories []CategoryCount `json:"categories"` // the 200 largest, in alphabetical order
		Owners     []OwnerCount    `json:"owners"`     // the 200 people with most listings, in alphabetical order
	}

	// CategoryCount is a category and its number of listings. Spellings that differ in case or accents are merged.
	CategoryCount struct {
		Category string `json:"category"`
		Count    int    `json:"count"`
	}

	// OwnerCount is a person and their number of listings.
	OwnerCount struct {
		Owner api.Who `json:"owner"`
		Count int     `json:"count"`
	}
)

// ListListings returns a page of listings. It is the handler of [ListingsRoute].
func ListListings(pr *api.Presenter, q ListingsRequest) (out ListingsResponse, err error) {
	owner, err := findOwner(pr, q.Owner)
	if err != nil {
		return out, err
	}
	limit, err := q.Rows()
	if err != nil {
		return out, err
	}
	wanted := func(l *listing.Listing) bool {
		_, ofOwner := listedBy(pr, l, owner)
		return ofOwner && passesFilters(pr, l, &q)
	}
	var ids iter.Seq[record.ID]
	switch {
	case !slices.Contains([]string{"", SortTitle, SortNewest, SortPrice}, q.Sort):
		err = reason.New("listings/sort", q.Sort, []string{SortTitle, SortNewest, SortPrice})
	case q.Sort == SortPrice || q.Search != "" || q.Category != "":
		ids, err = searchOrder(pr, q, q.Sort, wanted)
	default:
		ids, err = catalogOrder(pr, q.Sort == SortNewest, q.After)
	}
	if err != nil {
		return out, err
	}
	out.Listings, out.Incomplete = []Listing{}, pr.SearchWarning(q.Search)
	for id := range ids {
		switch l, _ := pr.State.Listings.Get(id); {
		case !wanted(&l):
		case len(out.Listings) == limit:
			out.Next = out.Listings[limit-1].ID.String()
			return out, nil
		default:
			out.Listings = append(out.Listings, PresentListing(pr, l))
		}
	}
	return out, nil
}

// findOwner resolves the owner filter of a query. An empty filter gives the zero ID.
func findOwner(pr *api.Presenter, typed string) (record.ID, error) {
	if typed == "" {
		return record.ID{}, nil
	}
	m, err := view.FindMember(pr.State, typed)
	if network, ok := view.FindOwner(pr.State, typed, ledger.OwnerNetwork); ok && err != nil {
		return network.ID, nil
	}
	return m.ID, err
}

// listedBy returns whose offer or need a listing is, and whether that matches a result of [findOwner].
func listedBy(pr *api.Presenter, l *listing.Listing, owner record.ID) (party record.ID, matches bool) {
	party, _ = view.ListedFor(pr.State, l)
	return party, owner == record.ID{} || party == owner || pr.IsOwnedBy(party, owner)
}

// passesFilters applies all filters of q except search, category and owner.
func passesFilters(pr *api.Presenter, l *listing.Listing, q *ListingsRequest) bool {
	over := view.ListingOver(pr.State, l, pr.Now)
	_, isCopy := outside.AddressIn(pr.State, l)
	switch {
	case isCopy && (q.Mine || (over && !q.Hidden)):
	case !q.Hidden && pr.IsHidden(l.ID, l.Owner):
	case over && !q.All && !q.Over, q.Over && !over:
	case q.Kind != "" && q.Kind != string(l.Kind), q.Mine && !pr.IsMine(l.Owner):
	case q.Tag != "" && !slices.Contains(l.Tags, q.Tag):
	default:
		return true
	}
	return false
}

// catalogOrder iterates over all listings by title or by age, starting behind the listing after. Listings that are
// dated in the future come last, as in [api.Presenter.SortableTime].
func catalogOrder(pr *api.Presenter, newest bool, after string) (iter.Seq[record.ID], error) {
	from := listing.Place{Shelf: listing.ByTitle}
	tomorrow := listing.MadeAt(pr.Now.Add(api.MaxTimeAhead).UnixMilli())
	if newest {
		from = tomorrow
	}
	if after != "" {
		l, err := view.FindListing(pr.State, after)
		if err != nil {
			return nil, err
		}
		from, _ = listing.NewSorter().Place(from.Shelf, &l, pr.RecordTime(l.ID))
	}
	ahead := func(p listing.Place) bool { return newest && p.Compare(tomorrow) < 0 }
	return func(yield func(record.ID) bool) {
		rest := from
		if !ahead(from) {
			for p := range pr.State.Catalog.Behind(from) {
				if !yield(p.ID) {
					return
				}
			}
			rest = listing.Place{Shelf: from.Shelf}
		}
		for p := range pr.State.Catalog.Behind(rest) {
			if !ahead(p) || !yield(p.ID) {
				return
			}
		}
	}, nil
}

// searchOrder returns one page of the wanted listings that match q, followed by the first of the next page if there
// is one.
func searchOrder(
	pr *api.Presenter, q ListingsRequest, order string, wanted func(*listing.Listing) bool,
) (iter.Seq[record.ID], error) {
	page, err := newHitPage(pr, q.Page, order)
	if err != nil {
		return nil, err
	}
	pr.State.Index.Search(listing.NewQuery(q.Search, q.Category), func(h *listing.Hit) {
		if wanted(&h.Listing) {
			page.add(h)
		}
	})
	page.Trim()
	ids := make([]record.ID, len(page.Rows))
	for i, key := range page.Rows {
		ids[i] = key.id
	}
	return slices.Values(ids), nil
}

// countFacets counts the listings by category and by owner in one scan. It ignores the order and the page of q.
func countFacets(pr *api.Presenter, q ListingsRequest) (out FacetsResponse, err error) {
	owner, err := findOwner(pr, q.Owner)
	if err != nil {
		return out, err
	}
	search, category := listing.NewQuery(q.Search, ""), listing.NewQuery("", q.Category)
	bySpelling, byAuthor := map[string]int{}, map[record.ID]int{}
	pr.State.Index.Search(search, func(h *listing.Hit) {
		l := &h.Listing
		if !passesFilters(pr, l, &q) {
			return
		}
		party, ofOwner := listedBy(pr, l, owner)
		inCategory := category.Match(*l)
		if ofOwner && l.Category != "" {
			bySpelling[l.Category]++
		}
		if inCategory {
			byAuthor[party]++
		}
		if inCategory && ofOwner {
			out.Total++
		}
	})
	out.Categories, out.Owners = categoryCounts(bySpelling), ownerCounts(pr, byAuthor)
	return out, nil
}

// categoryCounts merges the spellings of each category under the most common one.
func categoryCounts(bySpelling map[string]int) []CategoryCount {
	spellings := slices.SortedFunc(maps.Keys(bySpelling), func(a, b string) int {
		return cmp.Or(bySpelling[b]-bySpelling[a], cmp.Compare(a, b))
	})
	all, index := []CategoryCount{}, map[string]int{}
	for _, spelling := range spellings {
		folded := listing.Fold(spelling)
		if _, ok := index[folded]; !ok {
			index[folded], all = len(all), append(all, CategoryCount{Category: spelling})
		}
		all[index[folded]].Count += bySpelling[spelling]
	}
	return largestByName(all, func(c CategoryCount) (string, int) { return c.Category, c.Count })
}

// ownerCounts merges the counts of each person, who has several author IDs after a recovery.
func ownerCounts(pr *api.Presenter, byAuthor map[record.ID]int) []OwnerCount {
	all, index := []OwnerCount{}, map[record.ID]int{}
	for _, author := range slices.SortedFunc(maps.Keys(byAuthor), record.ID.Compare) {
		who := pr.Who(author)
		if _, ok := index[who.ID]; !ok {
			index[who.ID], all = len(all), append(all, OwnerCount{Owner: who})
		}
		all[index[who.ID]].Count += byAuthor[author]
	}
	return largestByName(all, func(c OwnerCount) (string, int) { return c.Owner.Name, c.Count })
}

// largestByName keeps the maxFacetValues values with the highest counts and sorts them by name.
func largestByName[T any](values []T, fields func(T) (name string, count int)) []T {
	name := func(v T) string { name, _ := fields(v); return name }
	count := func(v T) int { _, count := fields(v); return count }
	slices.SortStableFunc(values, func(a, b T) int { return count(b) - count(a) })
	values = values[:min(len(values), maxFacetValues)]
	byName := words.Order()
	slices.SortStableFunc(values, func(a, b T) int { return byName(name(a), name(b)) })
	return values
}
