package web

import (
	"slices"
	"strconv"
	"strings"

	"coop/crdt/text"
	"coop/ui/api"
	"coop/ui/words"
)

// articlesPerPage keeps a page of articles small enough for a phone.
const articlesPerPage = 40

// articleFilter selects one page of a long list of articles.
type articleFilter struct {
	Search, Category string
	Page, Pages      int // counted from 1
	Total            int // the number of articles that match

	terms []string
}

func newArticleFilter(search, category, page string) articleFilter {
	n, _ := strconv.Atoi(page) // anything else is the first page
	return articleFilter{Search: search, Category: category, Page: n, terms: strings.Fields(text.Fold(search))}
}

// matches reports whether an article is in the category and has every search term.
func (f articleFilter) matches(a api.Article) bool {
	if f.Category != "" && a.Category != f.Category {
		return false
	}
	if len(f.terms) == 0 {
		return true
	}
	about := text.Fold(strings.Join([]string{a.Code, a.Name, a.Category, a.Note}, " "))
	return !slices.ContainsFunc(f.terms, func(term string) bool { return !strings.Contains(about, term) })
}

// pageOfArticles returns the filter's page of the matching articles, and sets its counts.
func pageOfArticles[T any](f *articleFilter, matching []T) []T {
	f.Total, f.Pages = len(matching), max(1, (len(matching)+articlesPerPage-1)/articlesPerPage)
	f.Page = min(max(f.Page, 1), f.Pages)
	return matching[(f.Page-1)*articlesPerPage : min(f.Page*articlesPerPage, len(matching))]
}

// categoriesOf returns the sorted categories that articles have.
func categoriesOf(articles []api.Article) []string {
	seen := map[string]bool{"": true}
	var all []string
	for _, a := range articles {
		if !seen[a.Category] {
			seen[a.Category], all = true, append(all, a.Category)
		}
	}
	slices.SortFunc(all, words.Order())
	return all
}
