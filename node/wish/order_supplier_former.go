package wish

import (
	"slices"
	"strconv"
	"strings"

	"coop/crdt/order"
	"coop/crdt/text"
	"coop/node/desk"
)

// Release 0.5 derived the codes of namesakes from their size and their place in the price list, as in apples-1-kg and
// apples-1-kg-2. Today they come from the names that [supplierList.distinguishNamesakes] gives them. Commands still
// accept the former codes, so that scripts keep working in a new co-op.

// currentCode returns the code of the article in an order or its supplier's catalogue whose former code was typed. It
// returns anything else as it is, also a code or a name that is in use. For a catalogue, o needs only its supplier.
func currentCode(d *desk.Desk, o order.Order, typed string) string {
	if typed == "" {
		return ""
	}
	current := slices.Collect(d.State.Orders.Catalogue(o.Supplier))
	for _, l := range d.State.Orders.Articles(o) {
		current = append(current, l.Article)
	}
	inUse := func(a order.Article) bool { return text.Same(a.Code, typed) || text.Same(a.Name, typed) }
	hasStem := func(a order.Article) bool { return formerPlace(a, typed) > 0 }
	if slices.ContainsFunc(current, inUse) || !slices.ContainsFunc(current, hasStem) {
		return typed
	}
	// Only the records have the order of the price list. An article that was removed keeps its place.
	var namesakes []order.Article
	add := func(articles []order.Article) {
		for _, a := range articles {
			if hasStem(a) && !slices.ContainsFunc(namesakes, func(b order.Article) bool { return a.Code == b.Code }) {
				namesakes = append(namesakes, a)
			}
		}
	}
	for r := range acceptedActs(d, order.KindCatalogue) {
		replayBody(r, func(b order.CatalogueBody) {
			if b.Supplier == o.Supplier {
				add(b.Put)
			}
		})
	}
	add(current)
	for i, a := range namesakes {
		if formerPlace(a, typed) == i+1 && (len(namesakes) > 1 || a.Measure != "") {
			return a.Code
		}
	}
	return typed
}

// formerPlace returns which of an article's namesakes, from 1, had a former code. It returns 0 if none did.
func formerPlace(a order.Article, code string) int {
	if !strings.HasPrefix(a.Code, slug(a.Name)) { // the price list gave it
		return 0
	}
	for parts := strings.Split(a.Name, ", "); len(parts) > 0; parts = parts[:len(parts)-1] {
		stem := slug(strings.Join(parts, " ") + " " + a.Measure)
		if code == stem {
			return 1
		}
		number, hasStem := strings.CutPrefix(code, stem+"-")
		if n, _ := strconv.Atoi(number); hasStem && n > 1 {
			return n
		}
	}
	return 0
}

// findArticle is like [FindInCatalogue], and also accepts a former code.
func findArticle(d *desk.Desk, supplier order.Supplier, typed string) (order.Article, error) {
	a, err := FindInCatalogue(d.State, supplier, typed)
	if err != nil {
		return FindInCatalogue(d.State, supplier, currentCode(d, order.Order{Supplier: supplier.ID}, typed))
	}
	return a, nil
}
