package api

import (
	"cmp"
	"strconv"
	"strings"

	"coop/crdt/listing"
	"coop/crdt/record"
	"coop/node/desk"
)

// sortKey is the position of a listing in one of the orders of [ListingsQ.Sort].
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
			measure, quantity := pricedQuantity(h.Price.Per)
			return sortKey{group: 1, text: h.Price.Unit + " " + measure, amount: amount / quantity, id: h.ID}
		}
	}
	return sortKey{group: 2, id: h.ID}
}

// measures converts units of weight to grams, and units of volume to millilitres.
var measures = map[string]struct {
	base   string
	factor float64
}{
	"g": {"g", 1}, "gr": {"g", 1}, "gram": {"g", 1}, "gramm": {"g", 1}, "gramo": {"g", 1},
	"kg": {"g", 1000}, "kilo": {"g", 1000}, "kilogram": {"g", 1000}, "kilogramm": {"g", 1000},
	"oz": {"g", 28.35}, "lb": {"g", 453.6},
	"ml": {"ml", 1}, "cl": {"ml", 10}, "dl": {"ml", 100},
	"l": {"ml", 1000}, "liter": {"ml", 1000}, "litre": {"ml", 1000}, "litro": {"ml", 1000},
}

// pricedQuantity returns the weight or volume that a price buys, such as 250 g for "0,25 kg". Anything else is one
// item, with an empty measure.
func pricedQuantity(per string) (measure string, quantity float64) {
	word := strings.TrimLeft(per, "0123456789.,")
	number := cmp.Or(strings.Replace(per[:len(per)-len(word)], ",", ".", 1), "1")
	m, known := measures[strings.TrimSuffix(strings.ToLower(strings.Trim(word, " .")), "s")]
	if !known {
		return "", 1
	}
	n, err := strconv.ParseFloat(number, 64)
	if _, decimals, _ := strings.Cut(number, "."); m.factor == 1 && len(decimals) == 3 {
		n *= 1000 // "1.000 g"
	}
	if err != nil || n == 0 {
		return "", 1
	}
	return m.base, n * m.factor
}

// sortKeys returns the function that positions listings in an order. Titles and times sort as in
// [catalogOrder], and an unknown order sorts by title.
func sortKeys(v *View, order string) func(*listing.Hit) sortKey {
	switch order {
	case SortPrice:
		return priceKey
	case SortNewest:
		tomorrow := string(listing.MadeAt(v.Now.Add(maxTimeAhead).UnixMilli()).Key)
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
	*pager[sortKey]
	keyOf func(*listing.Hit) sortKey
}

func newHitPage(v *View, q Page, order string) (p hitPage, err error) {
	p.keyOf = sortKeys(v, order)
	p.pager, err = newPager(q, sortKey.compare, func(typed string) (sortKey, error) {
		l, err := desk.FindListing(v.State, typed)
		title, _ := listing.NewSorter().Place(listing.ByTitle, &l, 0)
		made := listing.MadeAt(v.recordTime(l.ID))
		return p.keyOf(&listing.Hit{Listing: l, TitleKey: []byte(title.Key), TimeKey: []byte(made.Key)}), err
	})
	return p, err
}

func (p hitPage) add(h *listing.Hit) { p.offer(p.keyOf(h)) }
