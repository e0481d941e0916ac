package marketapi

import (
	"cmp"
	"strconv"
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/view"
	"coop/ui/api"
)

// sortKey is the position of a listing in one of the orders of [ListingsRequest.Sort].
type sortKey struct {
	group  int
	text   string  // a key of the catalog, or the unit and measure of a price
	amount float64 // a price, or the lower bound of a range; it is used only for ordering
	id     record.ID
}

func (a sortKey) compare(b sortKey) int {
	if order := cmp.Or(a.group-b.group, strings.Compare(a.text, b.text), cmp.Compare(a.amount, b.amount)); order != 0 {
		return order
	}
	return a.id.Compare(b.id)
}

// priceKey puts gifts first, then amounts and ranges, then the rest. Amounts are compared only within one unit and
// one kind of measure.
func priceKey(h *listing.Hit) sortKey {
	switch h.Price.Kind {
	case listing.PriceGift:
		return sortKey{id: h.ID}
	case listing.PriceAmount, listing.PriceRange:
		if amount, err := strconv.ParseFloat(h.Price.From, 64); err == nil {
			base, quantity := pricedQuantity(h.Price.Per)
			return sortKey{group: 1, text: h.Price.Unit + " " + base, amount: amount / quantity, id: h.ID}
		}
	}
	return sortKey{group: 2, id: h.ID}
}

// pricedQuantity returns the weight, volume or length that a price buys, such as 250 g for "0,25 kg". Anything else
// is one item, with an empty base.
func pricedQuantity(per string) (base string, quantity float64) {
	word := strings.TrimLeft(per, "0123456789.,")
	number := cmp.Or(strings.Replace(per[:len(per)-len(word)], ",", ".", 1), "1")
	word = strings.ToLower(strings.Trim(word, " ."))
	unit, known := listing.FindMeasure(word)
	if !known {
		unit, known = listing.FindMeasure(strings.TrimSuffix(word, "s"))
	}
	n, err := strconv.ParseFloat(number, 64)
	if !known || err != nil || n == 0 {
		return "", 1
	}
	if _, decimals, _ := strings.Cut(number, "."); unit.Small && unit.Size <= 1000 && n >= 1 && len(decimals) == 3 {
		n *= 1000 // "1.000 g"
	}
	return unit.Base, n * float64(unit.Size)
}

// sortKeys returns the function that positions listings in an order. Titles and times sort as in
// [catalogOrder], and an unknown order sorts by title.
func sortKeys(pr *api.Presenter, order string) func(*listing.Hit) sortKey {
	switch order {
	case SortPrice:
		return priceKey
	case SortNewest:
		tomorrow := string(listing.MadeAt(pr.Now.Add(api.MaxTimeAhead).UnixMilli()).Key)
		return func(h *listing.Hit) sortKey {
			key := sortKey{text: string(h.TimeKey), id: h.ID}
			if key.text < tomorrow { // dated in the future
				key.group = 1
			}
			return key
		}
	}
	return func(h *listing.Hit) sortKey { return sortKey{text: string(h.TitleKey), id: h.ID} }
}

// hitPage selects one page from the hits of a search.
type hitPage struct {
	*api.Pager[sortKey]
	keyOf func(*listing.Hit) sortKey
}

func newHitPage(pr *api.Presenter, q api.Page, order string) (p hitPage, err error) {
	p.keyOf = sortKeys(pr, order)
	p.Pager, err = api.NewPager(q, sortKey.compare, func(typed string) (sortKey, error) {
		l, err := view.FindListing(pr.State, typed)
		title, _ := listing.NewSorter().Place(listing.ByTitle, &l, 0)
		made := listing.MadeAt(pr.RecordTime(l.ID))
		return p.keyOf(&listing.Hit{Listing: l, TitleKey: []byte(title.Key), TimeKey: []byte(made.Key)}), err
	})
	return p, err
}

func (p hitPage) add(h *listing.Hit) { p.Offer(p.keyOf(h)) }
