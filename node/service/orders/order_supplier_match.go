package orders

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/agnivade/levenshtein"

	"coop/crdt/arith"
	"coop/crdt/coop"
	"coop/crdt/rules/order"
	"coop/crdt/text"
)

// maxSameName is the most articles with one name that are compared with each other.
const maxSameName = 50

// articleGroups holds the articles that share a key.
type articleGroups map[order.Article][]order.Article

// articleKey returns the fields of an article that are compared.
type articleKey func(order.Article) order.Article

func groupArticles(all []order.Article, key articleKey, include func(order.Article) bool) articleGroups {
	groups := articleGroups{}
	for _, a := range all {
		if include(a) {
			k := key(a)
			groups[k] = append(groups[k], a)
		}
	}
	return groups
}

// sized returns the articles with a key and a size.
func (g articleGroups) sized(key order.Article, measure string) []order.Article {
	if len(g[key]) > maxSameName {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(g[key]), func(a order.Article) bool {
		return !order.SameMeasure(measure, a.Measure)
	})
}

func lacksCode(a order.Article) bool { return a.Code == "" }

func articleNameKey(a order.Article) order.Article { return order.Article{Name: text.Fold(a.Name)} }

// nameWithNote is the same whether an origin or a variety is in the name or in the note.
func nameWithNote(a order.Article) string {
	return text.Fold(strings.TrimSuffix(a.Name+", "+a.Note, ", "))
}

// articleKeys are the ways to recognize an article without a code, the strictest first.
var articleKeys = []articleKey{
	func(a order.Article) order.Article {
		a.Name = nameWithNote(a)
		a.Code = ""
		a.Note = ""
		return a
	},
	func(a order.Article) order.Article {
		return order.Article{Name: nameWithNote(a), Per: a.Per, Category: a.Category, Case: a.Case}
	},
	func(a order.Article) order.Article { return order.Article{Name: nameWithNote(a), Per: a.Per} },
	func(a order.Article) order.Article { return order.Article{Name: nameWithNote(a)} },
	articleNameKey,
}

// distinguishNamesakes moves the note into the names of articles without a code that share a name and a size, so that
// every basket and list tells them apart. If the note's first part is enough, the rest stays. See [movesVariety].
func (list *supplierList) distinguishNamesakes() {
	groups := groupArticles(list.articles, articleNameKey, lacksCode)
	for i, a := range list.articles {
		if !lacksCode(a) || a.Note == "" {
			continue
		}
		others := slices.DeleteFunc(groups.sized(articleNameKey(a), a.Measure), func(b order.Article) bool {
			return b.Note == a.Note
		})
		part, rest, _ := strings.Cut(a.Note, ", ")
		sharesPart := func(b order.Article) bool { return strings.HasPrefix(b.Note+", ", part+", ") }
		if slices.ContainsFunc(others, sharesPart) {
			part, rest = a.Note, ""
		}
		if a.Name, a.Note = a.Name+", "+part, rest; len(others) > 0 && len(a.Name) <= order.MaxNameLen {
			list.articles[i] = a
		}
	}
}

// reuseCodes gives each article without a code that of its only match in the catalogue. A derived code would change
// when the size is respelled, a second size appears, or namesakes change places.
func (list *supplierList) reuseCodes(s *coop.State, taken map[string]int) {
	if list.codeless = slices.ContainsFunc(list.articles, lacksCode); !list.codeless {
		return
	}
	catalogue := slices.Collect(s.Orders.Catalogue(list.supplier.ID))
	isFree := func(a order.Article) bool { return taken[order.CodeKey(a.Code)] == 0 }
	for _, key := range articleKeys {
		known := groupArticles(catalogue, key, isFree)
		if len(known) == 0 {
			return
		}
		rows := groupArticles(list.articles, key, lacksCode)
		for i, a := range list.articles {
			if !lacksCode(a) {
				continue
			}
			k := key(a)
			if old := known.sized(k, a.Measure); len(old) == 1 && isFree(old[0]) && len(rows.sized(k, a.Measure)) == 1 {
				list.articles[i].Code, taken[order.CodeKey(old[0].Code)] = old[0].Code, -1
			}
		}
	}
	// The remaining namesakes must not inherit a code, and its baskets, by their position.
	rows := groupArticles(list.articles, articleNameKey, lacksCode)
	for _, old := range catalogue {
		if isFree(old) && len(rows.sized(articleNameKey(old), old.Measure)) > 0 {
			taken[order.CodeKey(old.Code)] = -1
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
			a.Per = known.Per
			a.Case = known.Case
			a.Step = known.Step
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
			return text.Same(old.Name, a.Name) || !isRespelled(old, a) || !strings.HasPrefix(a.Code, slug(a.Name))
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
