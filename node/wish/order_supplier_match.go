package wish

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/agnivade/levenshtein"

	"coop/crdt/arith"
	"coop/crdt/coop"
	"coop/crdt/order"
	"coop/crdt/text"
)

// reuseCodes gives each article without a code that of the only one in the catalogue with its name and size. A derived
// code would change when the size is respelled, or a second size appears.
func (list *supplierList) reuseCodes(s *coop.State, taken map[string]int) {
	list.codeless = slices.ContainsFunc(list.articles, func(a order.Article) bool { return a.Code == "" })
	if !list.codeless {
		return
	}
	const maxNamesakes = 50
	byName := map[string][]order.Article{}
	for a := range s.Orders.Catalogue(list.supplier.ID) {
		byName[text.Fold(a.Name)] = append(byName[text.Fold(a.Name)], a)
	}
	for i, a := range list.articles {
		known := byName[text.Fold(a.Name)]
		if a.Code != "" || len(known) > maxNamesakes {
			continue
		}
		known = slices.DeleteFunc(slices.Clone(known), func(b order.Article) bool {
			return !order.SameMeasure(a.Measure, b.Measure)
		})
		if len(known) == 1 && taken[order.CodeKey(known[0].Code)] == 0 {
			list.articles[i].Code, taken[order.CodeKey(known[0].Code)] = known[0].Code, -1
		}
	}
}

// keepWeighed converts the articles that a buyer has made goods by weight, and that the list still has as pieces.
func (list supplierList) keepWeighed(s *coop.State) {
	chosen := map[string]order.Article{}
	for a := range s.Orders.Catalogue(list.supplier.ID) {
		if a.Weighed() && a.Measure != "" {
			chosen[order.CodeKey(a.Code)] = a
		}
	}
	for i := 0; i < len(list.articles) && len(chosen) > 0; i++ {
		a := list.articles[i]
		known, ok := chosen[order.CodeKey(a.Code)]
		if ok && !a.Weighed() && order.SameMeasure(known.Measure, a.Measure) && priceByKilogram(&a) {
			a.Per, a.Case, a.Step = known.Per, known.Case, known.Step
			list.articles[i] = a
		}
	}
}

// priceByKilogram turns the prices of a piece into those of a kilogram. It reports whether its weight is known.
func priceByKilogram(a *order.Article) bool {
	size := order.SizeOf(a.Measure)
	if size.Unit != "g" {
		return false
	}
	for _, price := range []*int64{&a.Net, &a.Quoted, &a.Deposit} {
		*price, _ = arith.MulDiv(*price, order.Kilogram, size.N, arith.HalfUp)
	}
	if a.Quoted > 0 {
		a.Net = a.WithoutTax(a.Quoted)
	}
	return true
}

// matchRespelled finds the articles in use that c removes, and of which a list without codes has one new spelling. It
// gives that the old code, so that the buyer is asked whether it is the same. It reports whether there are any.
func (list supplierList) matchRespelled(s *coop.State, c CatalogueChange) (found bool) {
	const maxComparisons = 200_000
	if !list.codeless {
		return false
	}
	used := c.codesInUse(s)
	gone := slices.DeleteFunc(slices.Clone(c.Removed), func(a order.Article) bool {
		return !used[order.CodeKey(a.Code)]
	})
	for _, old := range gone[:min(len(gone), maxComparisons/max(1, len(c.Added)))] {
		similar := slices.DeleteFunc(slices.Clone(c.Added), func(a order.Article) bool {
			return !isRespelled(old, a) || !strings.HasPrefix(a.Code, slug(a.Name))
		})
		if len(similar) != 1 {
			continue
		}
		if i := slices.Index(list.articles, similar[0]); i >= 0 {
			list.articles[i].Code, found = old.Code, true
		}
	}
	return found
}

// isRespelled reports whether two articles have one size, and names that differ by a typing mistake in their letters.
func isRespelled(before, after order.Article) bool {
	numbers := func(s string) []string {
		return strings.FieldsFunc(s, func(r rune) bool { return !unicode.IsDigit(r) })
	}
	a, b := text.Fold(before.Name), text.Fold(after.Name)
	near := levenshtein.ComputeDistance(a, b) <= min(2, utf8.RuneCountInString(b)/6) &&
		slices.Equal(numbers(a), numbers(b))
	return before.Per == after.Per && (near || order.SameMeasure(a, b)) &&
		order.SameMeasure(before.Measure, after.Measure)
}
