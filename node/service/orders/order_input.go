package orders

import (
	"cmp"
	"iter"
	"regexp"
	"slices"
	"strings"
	"time"

	"coop/crdt/amount"
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/internal/scale"
	"coop/node/command"
	"coop/node/format/pricelist"
	"coop/node/view"
)

// ReadQuantity parses a quantity of an article: a whole number of pieces, or a weight such as "1.5", "1,5 kg", "500 g"
// or "2 lb", which it returns in grams. An empty text is zero.
func ReadQuantity(a order.Article, typed string) (n int64, err error) {
	typed = strings.TrimSpace(typed)
	number := strings.ToLower(typed)
	kilograms, inKilograms := strings.CutSuffix(number, "kg")
	grams, inGrams := strings.CutSuffix(number, "g")
	switch {
	case typed == "":
		return 0, nil
	case !a.Weighed():
		n, ok := parse.Int[int64](typed)
		if !ok || n < 0 || n > order.MaxQuantity {
			return 0, reason.New("order/pieces", a.Name, typed)
		}
		return n, nil
	case (inPounds.MatchString(number) || strings.HasSuffix(number, "dag")) && order.SizeOf(number).N > 0:
		return order.SizeOf(number).N, nil
	case inGrams && !inKilograms:
		n, err = amount.Parse(strings.TrimSpace(grams), "g", 0, order.MaxQuantity)
	default:
		if strings.Count(kilograms, ",") == 1 && !strings.Contains(kilograms, ".") { // scales show 1,080
			kilograms = strings.Replace(kilograms, ",", ".", 1)
		}
		n, err = amount.Parse(strings.TrimSpace(kilograms), "kg", 3, order.MaxQuantity)
	}
	if err != nil {
		return 0, reason.New("order/weight", a.Name, typed)
	}
	return n, nil
}

var inPounds = regexp.MustCompile(`(?i)^\s*[\d.,]+\s*(lbs?|oz)\s*$`)

// readMeasured parses what a portion of an article measures, and returns grams or millilitres. A bare number is in
// the [scale.Unit] of its pieces, or else in kilograms.
func readMeasured(a order.Article, size order.Size, typed string) (int64, error) {
	if size.N > 0 {
		typed = scale.Complete(typed, scale.Unit(a.Measure))
	}
	switch stated := order.SizeOf(typed); {
	case a.Weighed():
		return ReadQuantity(a, typed)
	case size.N == 0:
		return 0, reason.New("order/not-weighed", a.Name)
	case stated.Unit == size.Unit && strings.IndexAny(strings.TrimSpace(typed), "0123456789") == 0:
		return stated.N, nil
	case size.Unit == "g":
		return ReadQuantity(order.Article{Name: a.Name, Per: order.Kilogram}, typed)
	}
	n, err := ReadQuantity(order.Article{Per: order.Kilogram}, typed)
	if err != nil || strings.ContainsAny(typed, "gG") {
		return 0, reason.New("order/volume", a.Name, typed)
	}
	return n, nil
}

// readArticlePrice parses a price of an article, or returns otherwise if typed is empty.
func readArticlePrice(s *coop.State, a order.Article, typed, unit string, otherwise int64) (int64, error) {
	if strings.TrimSpace(typed) == "" {
		return otherwise, nil
	}
	_, n, err := command.ReadAmount(s, typed, unit)
	if err != nil {
		return 0, reason.New("order/in-article", a.Name, err)
	}
	return n, nil
}

// readMarkup parses a percentage and returns it in millionths. An empty text is zero.
func readMarkup(typed string) (int64, error) {
	n, ok := parse.Percent(typed)
	if !ok {
		return 0, reason.New("order/markup", typed)
	}
	return n, nil
}

// ReadTaxRate parses a percentage and returns it in millionths. An empty text is zero.
func ReadTaxRate(typed string) (int64, error) {
	n, ok := parse.Percent(typed)
	if !ok {
		return 0, reason.New("order/tax-rate", typed)
	}
	return n, nil
}

// completeSizes gives an article the default step and case if it has none.
func completeSizes(a *order.Article) {
	if a.Step == 0 && a.Weighed() {
		a.Step = pricelist.DefaultStep(a.Case)
	}
	a.Step = max(a.Step, 1)
	a.Case = cmp.Or(a.Case, a.Step)
}

// readClosingTime parses a local time in the future and returns it in Unix milliseconds. A day alone means its last
// minute, and an empty text is zero.
func readClosingTime(typed string, now time.Time) (int64, error) {
	if typed = strings.TrimSpace(typed); typed == "" {
		return 0, nil
	}
	m, err := parse.Time(typed)
	switch {
	case err != nil:
		return 0, parse.Or(err, reason.New("order/closes", typed))
	case !m.Deadline().After(now):
		return 0, reason.New("order/closes-past", typed)
	}
	return m.Deadline().UnixMilli(), nil
}

// articleFinder resolves what people type for the articles of one order.
type articleFinder struct {
	articles []order.Article // by number; findOffer appends those that are only in the catalogue
	byCode   map[string]int
	taken    map[int]bool

	view  *view.View // nil unless it was made by [articleFinder.in]
	order order.Order
}

// in ties f to the order that has its articles, and returns f.
func (f *articleFinder) in(v *view.View, o order.Order) *articleFinder {
	f.view, f.order = v, o
	return f
}

func newArticleFinder[T any](items []T, article func(T) order.Article) *articleFinder {
	f := &articleFinder{byCode: make(map[string]int, len(items)), taken: map[int]bool{}}
	for i, item := range items {
		f.articles = append(f.articles, article(item))
		f.byCode[order.CodeKey(f.articles[i].Code)] = i
	}
	return f
}

// find returns the index of the article that has a code, or else of the only one that has it as its name. In an order
// that offers a catalogue, it knows only the articles that somebody has ordered. See [articleFinder.findOffer].
func (f *articleFinder) find(typed string) (int, error) {
	if i, ok := f.byCode[order.CodeKey(text.Line(typed))]; ok {
		return i, nil
	}
	a, err := findByName(slices.Values(f.articles), typed)
	return f.byCode[order.CodeKey(a.Code)], err
}

// findByName returns the only article that has a name. Otherwise its error suggests the codes of similar ones.
func findByName(all iter.Seq[order.Article], typed string) (found order.Article, err error) {
	const maxSuggestions = 5
	typed = text.Line(typed)
	var similar []string
	folded, named := text.Fold(typed), 0
	for a := range all {
		name := text.Fold(a.Name)
		if name == folded {
			found, named = a, named+1
		}
		if len(similar) < maxSuggestions && strings.Contains(text.Fold(a.Code)+" "+name, folded) {
			similar = append(similar, a.Code)
		}
	}
	switch {
	case named == 1:
		return found, nil
	case similar != nil && typed != "":
		return order.Article{}, reason.New("order/article-similar", typed, similar)
	}
	return order.Article{}, reason.New("order/no-article", typed)
}

// findOffer is like find, but also looks in the catalogue if the order offers it. An article that is only there gets an
// index from [order.Order.Articles] on, which has no lot, so a record must name it by its code.
func (f *articleFinder) findOffer(typed string) (i int, err error) {
	orders := &f.view.State.Orders
	if _, known := f.byCode[order.CodeKey(text.Line(typed))]; known || !orders.PlanOf(f.order.ID).Catalogue {
		return f.find(typed)
	}
	offer, ok := orders.FindOffer(f.order, text.Line(typed))
	if !ok {
		offer.Article, err = findByName(func(yield func(order.Article) bool) {
			orders.Offered(f.order)(func(o order.Offer) bool { return yield(o.Article) })
		}, typed)
	}
	key := order.CodeKey(offer.Code)
	if _, known := f.byCode[key]; !known && err == nil {
		f.byCode[key], f.articles = len(f.articles), append(f.articles, offer.Article)
	}
	return f.byCode[key], err
}

// findOnce is like find, but refuses an article that it has returned before.
func (f *articleFinder) findOnce(typed string) (int, error) { return f.once(f.find(typed)) }

// findOfferOnce is like findOffer, but refuses an article that it has returned before.
func (f *articleFinder) findOfferOnce(typed string) (int, error) { return f.once(f.findOffer(typed)) }

func (f *articleFinder) once(i int, err error) (int, error) {
	if err != nil {
		return 0, err
	}
	if f.taken[i] {
		return 0, reason.New("order/code-twice", f.articles[i].Code)
	}
	f.taken[i] = true
	return i, nil
}

// orderIn returns an order that has one of the given statuses, and a finder for its articles while it is in progress.
func orderIn(v *view.View, typed string, allowed ...order.Status) (order.Order, *articleFinder, error) {
	o, err := findOrderIn(v.State, typed, allowed...)
	f := newArticleFinder(v.State.Orders.Articles(o), func(l order.Listed) order.Article { return l.Article })
	return o, f.in(v, o), err
}

// findOrderIn returns an order, and fails unless it has one of the allowed statuses.
func findOrderIn(s *coop.State, typed string, allowed ...order.Status) (order.Order, error) {
	o, err := FindOrder(s, typed)
	if err == nil {
		err = o.Require(allowed...)
	}
	return o, err
}

// maxListBytes is how much of a body a list may take. The rest is room for the other fields.
const maxListBytes = member.MaxFieldsLen - 2048

// splitForBodies splits items into as few runs as possible whose sizes each fit one body. It returns at least one run.
func splitForBodies[T any](items []T, size func(T) int) (runs [][]T) {
	start, used := 0, 0
	for i, item := range items {
		n := size(item)
		if used += n; used > maxListBytes && i > start {
			runs = append(runs, slices.Clip(items[start:i]))
			start = i
			used = n
		}
	}
	return append(runs, items[start:])
}

func fieldsSize[T any](v T) int { return len(record.MarshalFields(v)) }
