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
	"coop/crdt/rules/order"
	"coop/node/command"
	"coop/node/view"
)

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

// splitUnlisted takes out the arrivals of the co-op's own goods that are only in the catalogue, because nobody has
// ordered them.
func (cmd DeliverOrder) splitUnlisted(
	orders *order.State, o order.Order,
) (rest DeliverOrder, unlisted []ArticleArrival) {
	rest = cmd
	rest.Arrivals = nil
	for _, typed := range cmd.Arrivals {
		if offer, ok := orders.FindOffer(o, typed.Code); ok && !offer.Listed && orders.SellsOwn(o) {
			unlisted = append(unlisted, typed)
		} else {
			rest.Arrivals = append(rest.Arrivals, typed)
		}
	}
	return rest, unlisted
}

// deliverUnlisted returns the records that add articles of the catalogue to an order, and then to its delivery.
func deliverUnlisted(v *view.View, o order.Order, unlisted []ArticleArrival) ([]command.Unsigned, error) {
	if len(unlisted) == 0 {
		return nil, nil
	}
	var added []order.Article
	finder, arrivals := offerFinder(v, o), map[uint32]order.Arrival{}
	for _, typed := range unlisted {
		i, err := finder.findOnce(typed.Code)
		if err != nil {
			return nil, err
		}
		a, number := finder.articles[i], o.Articles+uint32(len(added))
		quantity, badQuantity := ReadQuantity(a, typed.Quantity)
		invoiced, badNet := typed.priced(v.State, a, o.Unit)
		if err := cmp.Or(badQuantity, badNet); err != nil {
			return nil, err
		}
		a.Quoted = invoiced.Quoted
		added = append(added, a)
		arrivals[number] = order.Arrival{Article: number, Code: a.Code, Quantity: quantity, Net: invoiced.Net}
	}
	delivery := deliveryRecords(order.DeliverBody{Order: o.ID, Amend: true}, arrivals)
	return append(amendRecords(o, added, nil), delivery...), nil
}
