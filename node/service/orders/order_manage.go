package orders

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/node/command"
	"coop/node/view"
)

// CloseOrder closes an order, which fixes the cases to buy. An order below its minimum waits for a buyer's decision.
type CloseOrder struct {
	Order string `json:"order"`
}

func (cmd CloseOrder) Records(a *command.Author) ([]command.Unsigned, error) {
	o, err := FindOrder(a.State, cmd.Order)
	return command.FieldRecord(order.KindClose, order.NameBody{Order: o.ID}), err
}

// CancelOrder cancels an order that is not settled, and releases what its baskets have reserved.
type CancelOrder struct {
	Order string `json:"order"`
	Later bool   `json:"later,omitempty"` // also stop repeating it, and cancel the open orders that continue it
}

func (cmd CancelOrder) Records(a *command.Author) ([]command.Unsigned, error) {
	o, err := FindOrder(a.State, cmd.Order)
	all := command.FieldRecord(order.KindCancel, order.NameBody{Order: o.ID})
	if cmd.Later {
		all = append(endSeries(&a.State.Orders, o), all...)
	}
	return all, err
}

// ArticlePrice is a new net price.
type ArticlePrice struct {
	Code string `json:"code"`
	Net  string `json:"net"`
}

// ChangeOrderPrices changes net prices in an open order.
type ChangeOrderPrices struct {
	Order  string         `json:"order"`
	Prices []ArticlePrice `json:"prices"`
}

func (cmd ChangeOrderPrices) Records(a *command.Author) ([]command.Unsigned, error) {
	o, err := findOrderIn(a.State, cmd.Order, order.Open)
	if err != nil {
		return nil, err
	}
	finder := offerFinder(a.View, o)
	var amended []order.Article
	for _, p := range cmd.Prices {
		i, err := finder.findOnce(p.Code)
		if err != nil {
			return nil, err
		}
		article := finder.articles[i]
		net, err := readArticlePrice(a.State, article, p.Net, o.Unit, article.Net)
		if err != nil {
			return nil, err
		}
		if net != article.Net {
			article.Net = net
			amended = append(amended, article)
		}
	}
	if len(amended) == 0 {
		return nil, reason.New("order/same-prices")
	}
	return amendRecords(o, amended, nil), nil
}

// ArticleArrival states how the delivery of an article differs from the order.
type ArticleArrival struct {
	Code     string `json:"code"`
	Quantity string `json:"quantity,omitempty"` // pieces or a weight; empty if it does not differ
	Net      string `json:"net,omitempty"`      // the invoiced net price; empty if it does not differ
	WithTax  bool   `json:"with_tax,omitempty"` // whether the price in net includes tax
}

// priced returns a with the invoiced price.
func (x ArticleArrival) priced(s *coop.State, a order.Article, unit string) (_ order.Article, err error) {
	a.Net, err = readArticlePrice(s, a, x.Net, unit, a.Net)
	if x.WithTax && strings.TrimSpace(x.Net) != "" {
		applyQuote(&a, true, true)
	}
	return a, err
}

// PortionWeight states what a member's portion weighs. It can also be the weight or the volume of pieces whose
// measure is one, such as "100 g".
type PortionWeight struct {
	Code   string `json:"code"`
	Who    string `json:"who"`
	Weight string `json:"weight"` // such as "1.04" or "1040 g"; empty removes the recorded weight
}

// DeliverOrder records the delivery of a closed order. Whatever it does not list arrived as ordered. If the portions
// of a fully delivered article weigh more than was ordered, their total counts as delivered. Once goods were handed
// out, a delivery can only be added to.
type DeliverOrder struct {
	Order    string           `json:"order"`
	Arrivals []ArticleArrival `json:"arrivals,omitempty"`
	Weights  []PortionWeight  `json:"weights,omitempty"`
	Add      bool             `json:"add,omitempty"` // keep what was recorded about other articles and portions

	// whether the articles in weights arrived only as portions, so that light ones leave nothing over
	Portioned bool `json:"portioned,omitempty"`
}

func (cmd DeliverOrder) Records(a *command.Author) ([]command.Unsigned, error) {
	o, finder, err := orderIn(a.View, cmd.Order, order.Closed, order.Delivered)
	if err != nil {
		return nil, err
	}
	if !cmd.Add && a.State.Orders.HasHandOuts(o) {
		return nil, reason.New("order/handed-out", o.Title)
	}
	cmd, unlisted := cmd.splitUnlisted(&a.State.Orders, o)
	extras, err := deliverUnlisted(a.View, o, unlisted)
	if err != nil {
		return nil, err
	}
	// A first delivery has nothing to replace, except what another buyer is entering concurrently.
	first := o.Status == order.Closed
	body := order.DeliverBody{Order: o.ID, Amend: cmd.Add || first, DayShift: deliveryShift(a, o)}
	base, _, err := a.State.Orders.WithDelivery(body)
	if err != nil {
		return nil, err
	}
	arrivals, counted, err := cmd.readArrivals(a.State, o, finder, base.Demand(o).Lots)
	if err != nil {
		return nil, err
	}
	if body.Weights, err = cmd.readWeights(a.View, o, finder); err != nil {
		return nil, err
	}
	weighs := func(lot order.Lot) bool {
		return slices.ContainsFunc(body.Weights, func(w order.Weight) bool { return w.Article == lot.Number })
	}
	before := base.Allocate(o).Lots
	for i, weight := range body.Weights {
		body.Weights[i].Portioned = cmd.Portioned && !counted[weight.Article]
	}
	body.Arrivals = sortedArrivals(arrivals)
	if err := countMeasuredPieces(&a.State.Orders, body, finder.articles); err != nil {
		return nil, err
	}
	next, _, err := a.State.Orders.WithDelivery(body)
	if err != nil {
		return nil, err
	}
	after := next.Allocate(o).Lots
	keepPounds(before, after, arrivals, counted)
	for _, lot := range after {
		portioned := cmd.Portioned && lot.Weighed() && lot.Surplus != 0 && weighs(lot)
		if (portioned || (lot.Surplus < 0 && lot.Delivered >= lot.Ordered)) && !counted[lot.Number] {
			arrivals[lot.Number] = order.Arrival{Article: lot.Number, Quantity: lot.Delivered - lot.Surplus,
				Net: lot.Net}
		}
	}
	if body.Weights, err = keepExtras(&a.State.Orders, body, sortedArrivals(arrivals), counted); err != nil {
		return nil, err
	}
	if err := checkCounted(&a.State.Orders, body, arrivals, counted); err != nil {
		return nil, err
	}
	for n, arrival := range arrivals { // computed quantities must not undo a concurrent price
		priced := func(typed order.Arrival) bool { return typed.Article == n && !typed.Unpriced }
		arrival.Unpriced = !slices.ContainsFunc(body.Arrivals, priced)
		arrival.Code = finder.articles[n].Code
		arrivals[n] = arrival
	}
	for i, weight := range body.Weights {
		body.Weights[i].Code = finder.articles[weight.Article].Code
	}
	released := releaseLeftovers(a.State, o, before, arrivals)
	return slices.Concat(released, deliveryRecords(body, arrivals), cmd.requote(a.State, o, finder), extras), nil
}

// deliveryShift returns the [order.DeliverBody.DayShift] of an order whose delivery is recorded now.
func deliveryShift(a *command.Author, o order.Order) int64 {
	at := a.Now
	if pickup := a.State.Orders.PlanOf(o.ID).Pickup; pickup != 0 && pickup < at.UnixMilli() {
		at = time.UnixMilli(pickup)
	}
	return int64(bank.DayOf(at.In(view.ZoneOf(a.State.People))) - bank.DayOf(at.UTC()))
}

// requote returns the records that keep the prices with tax of a valid delivery exact; see [order.Article.Quote].
func (cmd DeliverOrder) requote(s *coop.State, o order.Order, finder *articleFinder) []command.Unsigned {
	var put []order.Article
	for _, typed := range cmd.Arrivals {
		i, _ := finder.find(typed.Code)
		offer, _ := s.Orders.FindOffer(o, finder.articles[i].Code)
		if invoiced, _ := typed.priced(s, offer.Article, o.Unit); invoiced.Quoted != offer.Quoted {
			invoiced.Net = offer.Net // the article keeps the price that it was ordered at
			put = append(put, invoiced)
		}
	}
	return amendRecords(o, put, nil)
}

// readArrivals returns the arrivals by article, and the articles whose quantity the user stated.
func (cmd DeliverOrder) readArrivals(
	s *coop.State, o order.Order, finder *articleFinder, lots []order.Lot,
) (arrivals map[uint32]order.Arrival, counted map[uint32]bool, err error) {
	arrivals, counted = map[uint32]order.Arrival{}, map[uint32]bool{}
	for _, typed := range cmd.Arrivals {
		i, err := finder.findOnce(typed.Code)
		if err != nil {
			return nil, nil, err
		}
		lot := lots[i]
		quantity, badQuantity := readArrived(lot.Article, typed.Quantity)
		invoiced, badNet := typed.priced(s, lot.Article, o.Unit)
		if err := cmp.Or(badQuantity, badNet); err != nil {
			return nil, nil, err
		}
		if counted[lot.Number] = strings.TrimSpace(typed.Quantity) != ""; !counted[lot.Number] {
			quantity = lot.Delivered
		}
		arrivals[lot.Number] = order.Arrival{Article: lot.Number, Quantity: quantity, Net: invoiced.Net,
			Uncounted: !counted[lot.Number], Unpriced: strings.TrimSpace(typed.Net) == ""}
	}
	return arrivals, counted, nil
}

func (cmd DeliverOrder) readWeights(
	v *view.View, o order.Order, finder *articleFinder,
) (weights []order.Weight, err error) {
	for _, typed := range cmd.Weights {
		i, err := finder.find(typed.Code)
		if err != nil {
			return nil, err
		}
		who, badWho := FindBasketOwner(v, o, typed.Who)
		a := finder.articles[i]
		grams, badWeight := readMeasured(a, v.State.Orders.MeasuredSize(o, a), typed.Weight)
		if err := cmp.Or(badWho, badWeight); err != nil {
			return nil, err
		}
		weight := order.Weight{Article: uint32(i), Member: who, Grams: grams,
			Clear: strings.TrimSpace(typed.Weight) == ""}
		at, twice := slices.BinarySearchFunc(weights, weight, order.Weight.Compare)
		if twice {
			return nil, reason.New("order/code-twice", typed.Code+":"+typed.Who)
		}
		weights = slices.Insert(weights, at, weight)
	}
	return weights, nil
}

func sortedArrivals(arrivals map[uint32]order.Arrival) []order.Arrival {
	return slices.SortedFunc(maps.Values(arrivals), func(a, b order.Arrival) int {
		return cmp.Compare(a.Article, b.Article)
	})
}

// deliveryRecords spreads a delivery over as many records as it needs. It keeps everything about one article in
// one record, because the rules compare the weights of an article with its quantity.
func deliveryRecords(whole order.DeliverBody, arrivals map[uint32]order.Arrival) (all []command.Unsigned) {
	byArticle := map[uint32]order.DeliverBody{}
	for n, arrival := range arrivals {
		byArticle[n] = order.DeliverBody{Arrivals: []order.Arrival{arrival}}
	}
	for _, weight := range whole.Weights {
		part := byArticle[weight.Article]
		part.Weights = append(part.Weights, weight)
		byArticle[weight.Article] = part
	}
	size := func(n uint32) int { return fieldsSize(byArticle[n]) }
	for i, run := range splitForBodies(slices.Sorted(maps.Keys(byArticle)), size) {
		body := order.DeliverBody{Order: whole.Order, Amend: whole.Amend || i > 0, DayShift: whole.DayShift}
		for _, n := range run {
			body.Arrivals = append(body.Arrivals, byArticle[n].Arrivals...)
			body.Weights = append(body.Weights, byArticle[n].Weights...)
		}
		all = append(all, command.FieldRecord(order.KindDeliver, body)...)
	}
	return all
}

// SettleOrder charges the members for a delivered order, and credits the supplier. Members are asked to accept what
// goes beyond their maximum.
type SettleOrder struct {
	Order string `json:"order"`
	// the totals that the user reviewed, as the order gives them; if they are set and differ now, nothing is charged
	Charged  string `json:"charged,omitempty"`
	Gross    string `json:"gross,omitempty"`
	Owed     string `json:"owed,omitempty"`
	Invoiced string `json:"invoiced,omitempty"`
}

func (cmd SettleOrder) Records(a *command.Author) ([]command.Unsigned, error) {
	o, err := findOrderIn(a.State, cmd.Order, order.Delivered)
	if err != nil {
		return nil, err
	}
	now := a.State.Orders.Allocate(o)
	unit, _ := a.State.People.Unit(o.Unit)
	differs := func(reviewed string, n int64) bool { return reviewed != "" && reviewed != ledger.FormatAmount(n, unit) }
	if differs(cmd.Charged, now.Charged) || differs(cmd.Gross, now.Gross) || differs(cmd.Owed, now.Owed) ||
		differs(cmd.Invoiced, now.Invoiced) {
		return nil, reason.New("order/totals-changed", o.Title)
	}
	return command.FieldRecord(order.KindSettle, now.Settlement(o)), nil
}

// RefundOrder refunds spoiled goods, or the deposit of returned containers, from a settled order.
type RefundOrder struct {
	Order   string `json:"order"`
	Who     string `json:"who"`
	Code    string `json:"code"`
	Count   string `json:"count"` // pieces or a weight
	Empties bool   `json:"empties,omitempty"`
	Undo    bool   `json:"undo,omitempty"` // instead, take back all their refunds for this article; it needs no count
}

// Resolve returns the body of the refund and its amount in minor units.
func (cmd RefundOrder) Resolve(s *coop.State) (body order.CreditBody, amount int64, err error) {
	o, err := findOrderIn(s, cmd.Order, order.Settled)
	who, badWho := view.FindMember(s, cmd.Who)
	sold := s.Orders.Sold(o.ID)
	i, badCode := newArticleFinder(sold, order.Sold.Article).find(cmd.Code)
	if err := cmp.Or(err, badWho, badCode); err != nil {
		return body, 0, err
	}
	key := order.Key{In: o.ID, Of: basketOwner(s, o, who)}
	body = order.CreditBody{
		Order: o.ID, Article: sold[i].Number, Code: sold[i].Code, Member: key.Of, Empties: cmd.Empties,
	}
	if body.Count, err = ReadQuantity(sold[i].Article(), cmd.Count); err != nil && !cmd.Undo {
		return body, 0, err
	}
	receipt := s.Orders.Receipt(o.ID, key.Of)
	at := slices.IndexFunc(receipt, func(item order.Item) bool { return item.Article == body.Article })
	if at < 0 {
		return body, 0, reason.New("order/no-portion", who.ID, sold[i].Name)
	}
	item, article := receipt[at], sold[i].Article()
	body.Refunded = item.Refunded
	if cmd.Undo {
		return body, -item.Refunded, nil
	}
	if weight := notedWeight(&s.Orders, o, key, sold[i]); weight > 0 && article.Weighed() && !cmd.Empties {
		body.Count, amount, err = refundNoted(s, key, item, sold[i], weight, body.Count)
		return body, amount, err
	}
	after, err := refundItem(s, key, item, article, body.Count, body.Empties)
	return body, after.Refunded - item.Refunded, err
}

func (cmd RefundOrder) Records(a *command.Author) ([]command.Unsigned, error) {
	body, _, err := cmd.Resolve(a.State)
	if err == nil && cmd.Undo {
		return takeBackRefunds(a.View, body)
	}
	if err != nil || body.Empties {
		return command.FieldRecord(order.KindCredit, body), err
	}
	return append(command.FieldRecord(order.KindCredit, body), dropOwed(&a.State.Orders, body)...), nil
}

// releaseLeftovers returns the hand-out that takes a loss from the pieces that customers reserved after the delivery
// and have not collected. They would otherwise keep them at the cost of someone who ordered in time.
func releaseLeftovers(
	s *coop.State, o order.Order, lots []order.Lot, arrivals map[uint32]order.Arrival,
) []command.Unsigned {
	body := order.PortionsBody{Order: o.ID}
	latestFirst := func(a, b order.Claim) int {
		x, _ := s.Sales.Sales.Get(a.Member)
		y, _ := s.Sales.Sales.Get(b.Member)
		return cmp.Compare(y.Number, x.Number)
	}
	for _, lot := range lots {
		arrival, stated := arrivals[lot.Number]
		if !stated || arrival.Uncounted || lot.Weighed() {
			continue
		}
		short := lot.Delivered - max(lot.Surplus, 0) - arrival.Quantity
		for _, c := range slices.SortedFunc(slices.Values(lot.Claims), latestFirst) {
			if cut := min(short, c.Quantity); cut > 0 && c.Customer && c.Count == 0 && !c.Collected {
				p := order.MemberPortion{Code: lot.Code, Member: c.Member, Quantity: c.Quantity - cut}
				body.Portions, short = append(body.Portions, p), short-cut
			}
		}
	}
	if len(body.Portions) == 0 {
		return nil
	}
	return command.FieldRecord(order.KindHandOut, body)
}
