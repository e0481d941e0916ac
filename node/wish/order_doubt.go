package wish

import (
	"slices"
	"sync"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/node/desk"
)

// A quantity is doubted if it is at least this large, and more than a few cases.
const (
	doubtedGrams  = 30 * order.Kilogram
	doubtedPieces = 100
	doubtedCases  = 4
	// A portion, a delivery or its price is doubted if it is this many times what was ordered.
	doubtedFactor = 3
)

// Doubts returns a question about each new quantity that is probably mistyped, such as 500 for 500 g.
func (b BasketDraft) Doubts() (all []*reason.Reason) {
	for _, l := range b.touched {
		i := slices.IndexFunc(b.articles, func(a order.Article) bool { return a.Code == l.Code })
		a := b.articles[i]
		n := l.Count + l.Tolerance
		cost := reason.Amount{N: l.Estimate, Unit: b.Order.Unit}
		switch {
		case n <= doubtedCases*a.Case:
		case a.Weighed() && n >= doubtedGrams:
			all = append(all, reason.New("order/doubt-kg", n/order.Kilogram, a.Name, cost))
		case !a.Weighed() && n >= doubtedPieces:
			all = append(all, reason.New("order/doubt-pieces", n, a.Name, cost))
		}
	}
	return all
}

// Doubts returns a question about each new weight, quantity and price that is far above what was ordered, and about
// the weights that w discards. It has none if w is invalid.
func (w DeliverOrder) Doubts(d *desk.Desk) (all []*reason.Reason) {
	o, finder, err := orderIn(d, w.Order, order.Closed, order.Delivered)
	if err != nil {
		return nil
	}
	w, _ = w.splitUnlisted(&d.State.Orders, o)
	weights, _ := w.readWeights(d, o, finder)
	lots := d.State.Orders.Demand(o).Lots
	arrivals, _, _ := w.readArrivals(d.State, o, finder, lots)
	for _, a := range sortedArrivals(arrivals) {
		switch lot := lots[a.Article]; {
		case a.Quantity == lot.Delivered || lot.Ordered == 0 || a.Quantity <= doubtedFactor*lot.Ordered:
		case lot.Weighed():
			all = append(all, reason.New("order/doubt-arrived-grams", lot.Name, a.Quantity, lot.Ordered))
		default:
			all = append(all, reason.New("order/doubt-arrived", lot.Name, a.Quantity, lot.Ordered))
		}
		invoiced := func(c order.Claim) bool { return c.Customer && c.Collected && c.Quantity > 0 }
		if lot := lots[a.Article]; a.Net < lot.Net && slices.ContainsFunc(lot.Claims, invoiced) {
			all = append(all, reason.New("order/doubt-invoiced", lot.Name))
		}
		if lot := lots[a.Article]; a.Net != lot.Net && lot.ListNet > 0 && a.Net > doubtedFactor*lot.ListNet {
			all = append(all, reason.New("order/doubt-price", lot.Name,
				reason.Amount{N: a.Net, Unit: o.Unit}, reason.Amount{N: lot.ListNet, Unit: o.Unit}))
		}
	}
	for _, weight := range weights {
		if lot := &lots[weight.Article]; changesInvoice(lot, weight) {
			x, _ := d.State.Sales.Sales.Get(weight.Member)
			all = append(all, reason.New("order/doubt-handed", lot.Name, desk.SaleReference(x.Source)))
		}
		if lot := &lots[weight.Article]; !lot.Weighed() {
			c, _ := lot.ClaimOf(weight.Member)
			size := order.SizeOf(lot.Measure)
			n := max(1, c.Count+c.Tolerance, c.Quantity) * size.N
			tooLight := 0 < weight.Grams && doubtedFactor*weight.Grams < size.N
			if (weight.Grams > 2*n || tooLight) && weight.Grams != c.Measured {
				all = append(all, reason.New("order/doubt-measure", lot.Name, weight.Grams, n, size.Unit))
			}
			continue
		}
		for _, c := range lots[weight.Article].Claims {
			ordered, known := c.Count+c.Tolerance, c.Weighed && c.Quantity == weight.Grams
			if c.Member == weight.Member && ordered > 0 && weight.Grams > doubtedFactor*ordered && !known {
				all = append(all, reason.New("order/doubt-weight", lots[weight.Article].Name, weight.Grams, ordered))
			}
		}
	}
	after := sync.OnceValue(func() []order.Lot { return lotsAfter(d, o, w) })
	all = slices.Concat(all, w.doubtOtherPortions(d, o, weights, after), w.doubtPounds(finder, after))
	if !w.Add && !d.State.Orders.HasHandOuts(o) {
		all = append(all, droppedWeights(lots, weights)...)
	}
	return all
}

// changesInvoice reports whether a weight is new, and for goods that a customer has collected.
func changesInvoice(lot *order.Lot, w order.Weight) bool {
	c, _ := lot.ClaimOf(w.Member)
	known := c.Measured
	if lot.Weighed() {
		known = c.Quantity
	}
	return c.Customer && c.Collected && w.Grams != known
}

// Doubts names each article whose pieces must be measured again after w. It has none if w is invalid.
func (w HandOut) Doubts(d *desk.Desk) []*reason.Reason {
	o, body, err := w.resolve(d)
	if err != nil {
		return nil
	}
	_, lost := moveMeasurements(&d.State.Orders, o, body)
	return lost
}

// Doubts names the other people who would get less because of w. It has none if w is invalid.
func (w EnterBasket) Doubts(d *desk.Desk) []*reason.Reason {
	o, _ := desk.FindOrder(d.State, w.Order)
	who, _ := d.FindBasketOwner(o, w.Who)
	if o.Status != order.Closed {
		return nil
	}
	after := lotsAfter(d, o, w)
	if after == nil {
		return nil
	}
	var losses []*reason.Reason
	for i, lot := range d.State.Orders.Allocate(o).Lots {
		var losers []record.ID
		for _, was := range lot.Claims {
			if is, _ := after[i].ClaimOf(was.Member); was.Member != who && is.Quantity < min(was.Quantity, was.Count) {
				losers = append(losers, was.Member)
			}
		}
		if losers != nil {
			losses = append(losses, reason.New("order/late-for", lot.Name, losers))
		}
	}
	if losses == nil {
		return nil
	}
	return []*reason.Reason{reason.New("order/doubt-takes", losses)}
}

// Doubts names the articles that undoing a tick would share out differently. It has none if w is invalid.
func (w CollectOrder) Doubts(d *desk.Desk) (all []*reason.Reason) {
	if !w.Undo {
		return nil
	}
	same := func(a, b order.Claim) bool { return a.Quantity == b.Quantity }
	for _, typed := range append([]string{w.Order}, w.Also...) {
		o, _ := desk.FindOrder(d.State, typed)
		before := d.State.Orders.Allocate(o).Lots
		for i, lot := range lotsAfter(d, o, w) {
			if !slices.EqualFunc(lot.Claims, before[i].Claims, same) {
				all = append(all, reason.New("order/shared-again", desk.WithSize(lot.Name, lot.Measure)))
			}
		}
	}
	return all
}

// Doubts warns if baskets or standing orders would lose the article. It has none if w is invalid.
func (w EditCatalogueArticle) Doubts(d *desk.Desk) []*reason.Reason {
	supplier, _ := d.FindSupplier(w.Supplier)
	before, unknown := FindInCatalogue(d.State, supplier, w.Article)
	after, err := w.apply(d.State, before, supplier.Unit)
	same := before.Per == after.Per && (before.Measure == "" || order.SameMeasure(before.Measure, after.Measure))
	change := CatalogueChange{Supplier: supplier}
	if unknown != nil || err != nil || same || !change.codesInUse(d.State)[order.CodeKey(before.Code)] {
		return nil
	}
	return []*reason.Reason{reason.New("order/doubt-size", before.Name)}
}

// Doubts names each article that members or customers would lose from an open order. It has none if w is invalid.
func (w RemoveCatalogueArticles) Doubts(d *desk.Desk) (all []*reason.Reason) {
	change, err := w.change(&Author{Desk: d})
	if err != nil {
		return nil
	}
	updates, _ := change.updateOrders(d, nil)
	for _, a := range change.Removed {
		var titles []string
		for _, u := range updates {
			if slices.ContainsFunc(u.Removed, func(o order.Article) bool { return o.Code == a.Code }) {
				titles = append(titles, u.Order.Title)
			}
		}
		if titles != nil {
			all = append(all, reason.New("order/doubt-removal", desk.WithSize(a.Name, a.Measure), titles))
		}
	}
	return all
}

// lotsAfter returns the lots of an order as a command would leave them, or nil if it fails.
func lotsAfter(d *desk.Desk, o order.Order, w Wish) []order.Lot {
	statements, err := w.Statements(&Author{Desk: d})
	if err != nil {
		return nil
	}
	trial := d.Coop.Trial(d.Device)
	for _, s := range statements {
		if trial.Apply(trial.NextID(), s.Kind, s.Body) != nil {
			return nil
		}
	}
	o, _ = trial.Acts().Orders.Orders.Get(o.ID)
	return trial.Acts().Orders.Allocate(o).Lots
}
