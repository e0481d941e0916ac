package wish

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"coop/crdt/amount"
	"coop/crdt/arith"
	"coop/crdt/coop"
	"coop/crdt/member"
	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/desk"
)

// ReadQuantity parses a quantity of an article: a whole number of pieces, or a weight such as "1.5", "1,5 kg" or
// "500 g", which it returns in grams. An empty text is zero.
func ReadQuantity(a order.Article, typed string) (n int64, err error) {
	typed = strings.TrimSpace(typed)
	number := strings.ToLower(typed)
	kilograms, inKilograms := strings.CutSuffix(number, "kg")
	grams, inGrams := strings.CutSuffix(number, "g")
	switch {
	case typed == "":
		return 0, nil
	case !a.Weighed():
		if n, err = strconv.ParseInt(typed, 10, 64); err != nil || n < 0 || n > order.MaxQuantity {
			return 0, reason.New("order/pieces", a.Name, typed)
		}
		return n, nil
	case inGrams && !inKilograms:
		n, err = amount.Parse(strings.TrimSpace(grams), "g", 0, order.MaxQuantity)
	default:
		n, err = amount.Parse(strings.TrimSpace(kilograms), "kg", 3, order.MaxQuantity)
	}
	if err != nil {
		return 0, reason.New("order/weight", a.Name, typed)
	}
	return n, nil
}

// readArticlePrice parses a price of an article, or returns otherwise if typed is empty.
func readArticlePrice(s *coop.State, a order.Article, typed, unit string, otherwise int64) (int64, error) {
	if strings.TrimSpace(typed) == "" {
		return otherwise, nil
	}
	_, n, err := ReadAmount(s, typed, unit)
	if err != nil {
		return 0, reason.New("order/in-article", a.Name, err)
	}
	return n, nil
}

// readMarkup parses a percentage and returns it in millionths. An empty text is zero.
func readMarkup(typed string) (int64, error) {
	number := strings.TrimSpace(strings.TrimSuffix(strings.TrimSpace(typed), "%"))
	n, err := amount.Parse(cmp.Or(number, "0"), "%", 4, arith.Million)
	if err != nil {
		return 0, reason.New("order/markup", typed)
	}
	return n, nil
}

// readClosingTime parses a local time in the future and returns it in Unix milliseconds. A day alone means its last
// minute, and an empty text is zero.
func readClosingTime(typed string, now time.Time) (int64, error) {
	if typed = strings.TrimSpace(typed); typed == "" {
		return 0, nil
	}
	full := strings.Replace(typed, " ", "T", 1)
	if len(full) == len(time.DateOnly) {
		full += "T23:59"
	}
	for _, layout := range []string{"2006-01-02T15:04", "2006-01-02T15:04:05", time.RFC3339} {
		if at, err := time.ParseInLocation(layout, full, time.Local); err == nil && at.After(now) {
			return at.UnixMilli(), nil
		} else if err == nil {
			return 0, reason.New("order/closes-past", typed)
		}
	}
	return 0, reason.New("order/closes", typed)
}

// articleFinder resolves what people type for the articles of one order.
type articleFinder struct {
	articles []order.Article
	byCode   map[string]int
	taken    map[int]bool
}

func newArticleFinder[T any](items []T, article func(T) order.Article) *articleFinder {
	f := &articleFinder{byCode: make(map[string]int, len(items)), taken: map[int]bool{}}
	for i, item := range items {
		f.articles = append(f.articles, article(item))
		f.byCode[order.CodeKey(f.articles[i].Code)] = i
	}
	return f
}

// find returns the index of the article that has a code, or else of the only one that has it as its name.
func (f *articleFinder) find(typed string) (int, error) {
	typed = text.Line(typed)
	if i, ok := f.byCode[order.CodeKey(typed)]; ok {
		return i, nil
	}
	const maxSuggestions = 5
	var named []int
	var similar []string
	for i, a := range f.articles {
		if text.Same(a.Name, typed) {
			named = append(named, i)
		}
		if len(similar) < maxSuggestions && strings.Contains(text.Fold(a.Code+" "+a.Name), text.Fold(typed)) {
			similar = append(similar, a.Code)
		}
	}
	switch {
	case len(named) == 1:
		return named[0], nil
	case similar != nil && typed != "":
		return 0, reason.New("order/article-similar", typed, similar)
	}
	return 0, reason.New("order/no-article", typed)
}

// findOnce is like find, but refuses an article that it has returned before.
func (f *articleFinder) findOnce(typed string) (int, error) {
	i, err := f.find(typed)
	if err == nil && f.taken[i] {
		return 0, reason.New("order/code-twice", f.articles[i].Code)
	}
	f.taken[i] = true
	return i, err
}

// orderIn returns an order that has one of the given statuses, and a finder for its articles while it is in progress.
func orderIn(s *coop.State, typed string, allowed ...order.Status) (order.Order, *articleFinder, error) {
	o, err := desk.FindOrder(s, typed)
	if err == nil {
		err = o.Require(allowed...)
	}
	return o, newArticleFinder(s.Orders.Articles(o), func(l order.Listed) order.Article { return l.Article }), err
}

// maxListBytes is how much of a body a list may take. The rest is room for the other fields.
const maxListBytes = member.MaxFieldsLen - 2048

// splitForBodies splits items into as few runs as possible whose sizes each fit one body. It returns at least one run.
func splitForBodies[T any](items []T, size func(T) int) (runs [][]T) {
	start, used := 0, 0
	for i, item := range items {
		n := size(item)
		if used += n; used > maxListBytes && i > start {
			runs, start, used = append(runs, slices.Clip(items[start:i])), i, n
		}
	}
	return append(runs, items[start:])
}

func fieldsSize[T any](v T) int { return len(record.MarshalFields(v)) }
