package wish

import (
	"cmp"
	"maps"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/node/desk"
)

// BasketLine is a member's quantity of one article. Quantities are pieces, or weights such as "1.5" or "500 g".
type BasketLine struct {
	Code      string `json:"code"` // the article's code, or its name if that is unique
	Count     string `json:"count"`
	Tolerance string `json:"tolerance,omitempty"` // how much more they take to fill a case
	MaxPrice  string `json:"max_price,omitempty"` // the highest price that they accept; by default 5% above the price
}

// FillBasket replaces the user's basket in an open order, and reserves the most that it can cost. It respects the
// offline limit of the bylaws.
type FillBasket struct {
	Order string       `json:"order"`
	Lines []BasketLine `json:"lines"`         // lines with no quantity are left out
	Add   bool         `json:"add,omitempty"` // keep the lines for other articles
}

// BasketDraft is a basket before it is signed.
type BasketDraft struct {
	Order    order.Order
	Lines    []order.Line
	Cost     int64 // the counts at the current prices
	Reserved int64

	articles []order.Article
}

// Draft resolves the lines of the basket.
func (w FillBasket) Draft(d *desk.Desk) (b BasketDraft, err error) {
	o, finder, err := orderIn(d.State, w.Order, order.Open)
	if err != nil {
		return b, err
	}
	lines := map[uint32]order.Line{}
	if before, _ := d.State.Orders.Baskets.Get(order.Key{In: o.ID, Of: d.Me.ID}); w.Add {
		for _, l := range before.Lines {
			lines[l.Article] = l
		}
	}
	for _, typed := range w.Lines {
		l, err := typed.resolve(d, o, finder)
		if err != nil {
			return b, err
		}
		if lines[l.Article] = l; l.Count+l.Tolerance == 0 {
			delete(lines, l.Article)
		}
	}
	b = BasketDraft{Order: o, articles: finder.articles}
	for _, n := range slices.Sorted(maps.Keys(lines)) {
		l, a := lines[n], finder.articles[n]
		b.Lines = append(b.Lines, l)
		b.Cost += a.Cost(l.Count, a.Price(o.Markup))
		b.Reserved += l.Reservation(a)
	}
	return b, nil
}

func (typed BasketLine) resolve(d *desk.Desk, o order.Order, finder *articleFinder) (l order.Line, err error) {
	i, err := finder.findOnce(typed.Code)
	if err != nil {
		return l, err
	}
	a := finder.articles[i]
	price := a.Price(o.Markup)
	count, badCount := ReadQuantity(a, typed.Count)
	tolerance, badTolerance := ReadQuantity(a, typed.Tolerance)
	limit, badLimit := readArticlePrice(d.State, a, typed.MaxPrice, o.Unit, order.DefaultMaxPrice(price))
	l = order.Line{Article: uint32(i), Count: count, Tolerance: tolerance, MaxPrice: limit}
	if err := cmp.Or(badCount, badTolerance, badLimit); err != nil {
		return l, err
	}
	if limit < price {
		return l, reason.New("order/limit-low", a.Name, reason.Amount{N: price, Unit: o.Unit})
	}
	return l, l.CheckSteps(a)
}

func (w FillBasket) Statements(a *Author) ([]Statement, error) {
	b, err := w.Draft(a.Desk)
	if err != nil {
		return nil, err
	}
	key := order.Key{In: b.Order.ID, Of: a.Me.ID}
	before, had := a.State.Orders.Baskets.Get(key)
	if !had && len(b.Lines) == 0 {
		return nil, reason.New("order/basket-empty")
	}
	// If the funds are too low as well, the rules say so, which is the more useful error.
	more := b.Reserved - before.Reserved
	if more > 0 && more <= a.State.Ledger.Available(a.State.People, b.Order.Account(a.Me.ID)) {
		if err := a.Offline(b.Order.Unit, more); err != nil {
			return nil, err
		}
	}
	return fieldStatement(order.KindBasket, order.BasketBody{Order: b.Order.ID, Lines: b.Lines}), nil
}

// standingMargin is how far prices may rise, in millionths, before a standing order leaves an article out.
const standingMargin = 250_000

// RepeatBasket makes the user's basket in an open order their standing order, which is placed in every later order of
// the same series. An article is left out while its price is more than 25% above today's.
type RepeatBasket struct {
	Order string `json:"order"`
	Stop  bool   `json:"stop,omitempty"` // end the standing order instead; any order of the series will do
}

func (w RepeatBasket) Statements(a *Author) ([]Statement, error) {
	o, err := desk.FindOrder(a.State, w.Order)
	if err != nil {
		return nil, err
	}
	body := order.StandingBody{Series: o.Series, Unit: o.Unit}
	key := order.Key{In: order.SeriesID(a.State.People.Coop, o.Series, o.Unit), Of: a.Me.ID}
	switch {
	case o.Series == "":
		return nil, reason.New("order/no-series", o.Title)
	case w.Stop && !a.State.Orders.Standing.Has(key):
		return nil, reason.New("order/no-standing", o.Series)
	case w.Stop:
		return fieldStatement(order.KindStanding, body), nil
	}
	b, err := FillBasket{Order: w.Order, Add: true}.Draft(a.Desk)
	if err != nil {
		return nil, err
	}
	if len(b.Lines) == 0 {
		return nil, reason.New("order/basket-empty")
	}
	for _, l := range b.Lines {
		article := b.articles[l.Article]
		limit, _ := arith.MulDiv(article.Price(o.Markup), arith.Million+standingMargin, arith.Million, arith.Up)
		body.Lines = append(body.Lines,
			order.StandingLine{Code: article.Code, Count: l.Count, Tolerance: l.Tolerance,
				MaxPrice: max(limit, l.MaxPrice)})
	}
	return fieldStatement(order.KindStanding, body), nil
}
