package ordersapi

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/order"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/words"
)

// articlesPerPage keeps a page of articles small enough for a phone.
const articlesPerPage = 40

// The values of [ArticlesRequest.Only].
const (
	OnlyMine       = "mine"
	OnlyAlmostFull = "almost-full"
)

type (
	// ArticlesRequest selects one page of the articles that an order in progress offers. They are sorted by category
	// and name. Without a category, those that the user ordered last time come first.
	ArticlesRequest struct {
		Page     int    `json:"page,omitempty"`   // from 1, with 40 articles each
		Search   string `json:"search,omitempty"` // words that must all be in the code, name, category or note
		Category string `json:"category,omitempty"`
		// mine for those in the user's basket, or almost-full for those whose next case is at least half full
		Only string `json:"only,omitempty"`
		Also string `json:"also,omitempty"` // the codes of articles that only does not leave out, one on each line
	}

	// FoundArticles describes the result of an [ArticlesRequest].
	FoundArticles struct {
		Total      int      `json:"total"` // the number of articles on all pages
		Page       int      `json:"page"`
		Pages      int      `json:"pages"`
		Categories []string `json:"categories"`  // of all articles, sorted
		AlmostFull int      `json:"almost_full"` // how many of all articles have a case that is at least half full
	}

	// ArticleHit is an article that a search of the whole co-op found.
	ArticleHit struct {
		Article
		In    api.Item // the open order that offers it, or else its supplier
		Price string   // what members pay in that order, or empty
		Unit  string
	}
)

func (q ArticlesRequest) isSet() bool { return q.Page != 0 || q.Search+q.Category+q.Only != "" }

func findsArticle(q listing.Query, a order.Article) bool {
	return q.Finds(a.Code, a.Name, a.Category, a.Note)
}

// articleGroup is the articles under one heading.
type articleGroup struct {
	recent   bool
	category string
}

// SelectArticles replaces all articles of an order with one page of those that it offers. A catalogue can
// be large, so it sorts only the groups on that page, and describes only the articles on it.
func SelectArticles(pr *api.Presenter, out *OrderResponse, q ArticlesRequest) error {
	if allowed := []string{OnlyMine, OnlyAlmostFull}; q.Only != "" && !slices.Contains(allowed, q.Only) {
		return reason.New("order/only", q.Only, allowed)
	}
	o, _ := pr.State.Orders.Orders.Get(out.ID)
	r, found := orderReport{pr: pr, o: o}, &FoundArticles{}
	listed, wanted := map[string]OrderArticle{}, map[string]bool{}
	for _, a := range out.Articles {
		listed[a.Code] = a
		if a.AlmostFull {
			found.AlmostFull++
		}
		wanted[a.Code] = (q.Only == OnlyMine && a.Mine != nil) || (q.Only == OnlyAlmostFull && a.AlmostFull)
	}
	for code := range strings.SplitSeq(q.Also, "\n") {
		wanted[code] = true
	}
	var recent map[string]bool
	if q.Only+q.Category == "" {
		recent = orders.OrderedLastTime(pr.View, o)
	}
	search, categories := listing.NewQuery(q.Search, ""), map[string]bool{}
	groups := map[articleGroup][]*order.Article{}
	for offer := range pr.State.Orders.Offered(o) {
		a := offer.Article
		categories[a.Category] = true
		if (q.Category != "" && a.Category != q.Category) || (q.Only != "" && !wanted[a.Code]) ||
			(q.Search != "" && !findsArticle(search, a)) {
			continue
		}
		group := articleGroup{category: a.Category}
		if recent[a.Code] {
			group = articleGroup{recent: true}
		}
		groups[group], found.Total = append(groups[group], new(a)), found.Total+1
	}
	delete(categories, "")
	found.Categories = api.NonNil(slices.SortedFunc(maps.Keys(categories), words.Order()))
	found.Pages = max(1, (found.Total+articlesPerPage-1)/articlesPerPage)
	found.Page = min(max(q.Page, 1), found.Pages)

	out.Found, out.Articles = found, []OrderArticle{}
	for _, a := range pageOfGroups(groups, (found.Page-1)*articlesPerPage) {
		row, ok := listed[a.Code]
		if !ok {
			row = r.describeLot(order.Lot{Article: *a, Price: a.Price(o.Markup), ListNet: a.Net})
		}
		row.Recent = recent[a.Code]
		out.Articles = append(out.Articles, row)
	}
	return nil
}

// pageOfGroups returns the page that follows the first skip articles. Articles without a category come last.
func pageOfGroups(groups map[articleGroup][]*order.Article, skip int) (page []*order.Article) {
	byName := words.Order()
	rank := func(g articleGroup) int {
		switch {
		case g.recent:
			return 0
		case g.category != "":
			return 1
		}
		return 2
	}
	for _, g := range slices.SortedFunc(maps.Keys(groups), func(a, b articleGroup) int {
		return cmp.Or(rank(a)-rank(b), byName(a.category, b.category))
	}) {
		articles := groups[g]
		if skip >= len(articles) {
			skip -= len(articles)
			continue
		}
		first := api.Pager[*order.Article]{Size: skip + articlesPerPage - len(page),
			Cmp: func(a, b *order.Article) int {
				if n := byName(a.Name, b.Name); n != 0 {
					return n
				}
				return cmp.Compare(a.Code, b.Code)
			}}
		for _, a := range articles {
			first.Offer(a)
		}
		rows, _ := first.Result()
		if page, skip = append(page, rows[skip:]...), 0; len(page) == articlesPerPage {
			break
		}
	}
	return page
}

// FindArticles returns up to limit articles that have all the words, and whether there are more. It looks in the open
// orders, and then in the catalogues of the suppliers that have none.
func FindArticles(pr *api.Presenter, words string, limit int) (hits []ArticleHit, more bool) {
	search, ordering := listing.NewQuery(words, ""), map[record.ID]bool{}
	for o := range pr.State.Orders.Active() {
		if o.Status != order.Open {
			continue
		}
		ordering[o.Supplier] = true
		for offer := range pr.State.Orders.Offered(o) {
			a := offer.Article
			if !findsArticle(search, a) {
				continue
			}
			if len(hits) == limit {
				return hits, true
			}
			hits = append(hits, ArticleHit{describeArticle(pr, a, o.Unit), *pr.Item(o.ID),
				pr.FormatAmount(a.Price(o.Markup), o.Unit), o.Unit})
		}
	}
	for id, s := range pr.State.Orders.Suppliers.All() {
		if ordering[id] {
			continue
		}
		for a := range pr.State.Orders.Catalogue(id) {
			if !findsArticle(search, a) {
				continue
			}
			if len(hits) == limit {
				return hits, true
			}
			hits = append(hits, ArticleHit{Article: describeArticle(pr, a, s.Unit), In: *pr.Item(id), Unit: s.Unit})
		}
	}
	return hits, false
}
