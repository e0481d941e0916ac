package activity

import (
	"cmp"
	"fmt"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

// checkOrderCosts checks that no order cost its fund more than what counts towards an allowance or was approved.
func checkOrderCosts(s *coop.Acts) error {
	uncounted := map[record.ID]int64{}
	for _, p := range s.Ledger.Payments.All() {
		o, ok := s.Orders.Orders.Get(p.For)
		beforeAllowances := o.Status == order.Settled && s.Orders.PlanOf(o.ID).ClosedAt == 0
		switch {
		case !ok || beforeAllowances || !s.Ledger.Labels.Has(p.ID):
		case p.From == o.Fund:
			uncounted[o.ID] += p.Amount
		case p.To == o.Fund:
			uncounted[o.ID] -= p.Amount
		}
	}
	for _, c := range s.Allowances.Costs.All() {
		if c.Status == allowance.Spent || c.Status == allowance.Approved {
			uncounted[c.Cause] -= c.Amount
		}
	}
	for id, n := range uncounted {
		if n -= s.Orders.CoveredByCustomers(id); n > 0 {
			return fmt.Errorf("order %s cost its fund %d outside any allowance", id.Short(), n)
		}
	}
	return nil
}

// agreements holds upper bounds of what members signed. It reads their records, and not the state's consents.
type agreements struct {
	orders   *order.State
	lines    map[order.Key]map[string]int64 // by order, member and code, in millionths of a minor unit
	accepted map[order.Key]int64            // the debts that they paid
	standing map[order.Key]int64            // by series and member, the most that one basket may cost
	series   map[record.ID]string           // by order, as of the record that is being read
	moved    map[record.ID]bool             // the orders whose series comes from an edit
}

// CheckCharges returns an error if an order charged a member more than their own records signed or accepted.
func CheckCharges(c *coop.Coop) error {
	s := c.State()
	var refs []history.Ref
	for _, kind := range []string{order.KindOpen, order.KindArticles, order.KindStanding, order.KindBasket,
		order.KindCycle, order.KindEdit, order.KindLines, order.KindRelease, order.KindAnswer, coop.KindOnBehalf} {
		for _, ref := range c.History().OfKind(kind) {
			if id := c.Record(ref).ID; !s.Acts.Problems.Has(id) && !s.Deferred.Has(id) {
				refs = append(refs, ref)
			}
		}
	}
	slices.SortFunc(refs, func(a, b history.Ref) int {
		if c.Precedes(a, b) {
			return -1
		}
		return 1
	})
	all := agreements{&s.Orders, map[order.Key]map[string]int64{}, map[order.Key]int64{}, map[order.Key]int64{},
		map[record.ID]string{}, map[record.ID]bool{}}
	for _, ref := range refs {
		r, owner := coop.Unwrap(c.Record(ref))
		device, _ := s.People.Devices.Get(r.Device)
		all.add(s.People.Coop, consenting(&s.Acts, cmp.Or(owner, device.Member), r), r)
	}
	charged := map[order.Key]int64{}
	for id, p := range s.Ledger.Payments.All() {
		if label, _ := s.Ledger.Labels.Get(id); label == order.LabelCharge {
			charged[order.Key{In: p.For, Of: p.From}] += p.Amount
		}
	}
	for k, paid := range charged {
		if most := all.most(k); paid > most {
			return fmt.Errorf("order %s charged %s %d, who agreed to %d", k.In.Short(), k.Of.Short(), paid, most)
		}
	}
	return nil
}

// consenting returns for whom a record agrees: its author or, if a second person accepts a leaver's debt, the leaver.
func consenting(s *coop.Acts, author record.ID, r *record.Record) record.ID {
	if r.Kind != order.KindAnswer {
		return author
	}
	debt, _ := s.Orders.Debts.Get(bodyOf[order.AnswerBody](r).Debt)
	for _, c := range s.People.Register.All() {
		if c.Member == debt.Member && c.Status.Gone() && debt.By != author {
			return debt.Member
		}
	}
	return author
}

func (g agreements) most(k order.Key) int64 {
	var whole, millionths int64
	for _, n := range g.lines[k] {
		whole, millionths = whole+n/arith.Million, millionths+n%arith.Million
	}
	return g.accepted[k] + whole + millionths/arith.Million
}

// raise notes a signed amount. A line that was left out keeps the earlier one, so the greater of them counts.
func (g agreements) raise(k order.Key, code string, amount, margin int64) {
	if g.lines[k] == nil {
		g.lines[k] = map[string]int64{}
	}
	g.lines[k][code] = max(g.lines[k][code], amount*(arith.Million+margin))
}

func bodyOf[B any](r *record.Record) (body B) {
	_ = record.UnmarshalFields(r.Body, &body, member.Rules) // it was accepted
	return body
}

// add applies an accepted record by who.
func (g agreements) add(coopID, who record.ID, r *record.Record) {
	id, _ := order.NamedBy(r)
	k := order.Key{In: cmp.Or(id, g.orders.OpenedBy(r.ID)), Of: who}
	switch r.Kind {
	case order.KindStanding:
		b := bodyOf[order.StandingBody](r)
		g.standing[order.Key{In: order.SeriesID(coopID, b.Series, b.Unit), Of: who}] = standingTotal(b)
	case order.KindOpen, order.KindArticles, order.KindCycle, order.KindEdit:
		for _, joined := range g.joinSeries(k.In, r) {
			o, _ := g.orders.Orders.Get(joined)
			series := order.SeriesID(coopID, g.series[o.ID], o.Unit)
			for standing, total := range g.standing {
				if standing.In == series {
					g.raise(order.Key{In: o.ID, Of: standing.Of}, "", total, 0)
				}
			}
		}
	case order.KindBasket:
		delete(g.lines, k)
		g.raise(k, "", g.basketTotal(bodyOf[order.BasketBody](r)), 0)
	case order.KindLines:
		b := bodyOf[order.LinesBody](r)
		if b.Replace {
			delete(g.lines, k)
		}
		for _, l := range b.Lines {
			if l.Count+l.Tolerance == 0 {
				delete(g.lines[k], order.CodeKey(l.Code))
			} else {
				g.raise(k, order.CodeKey(l.Code), l.Estimate, b.Margin)
			}
		}
	case order.KindRelease:
		delete(g.lines, k)
	case order.KindAnswer:
		if b := bodyOf[order.AnswerBody](r); !b.Dispute {
			g.accepted[k] += b.Amount
		}
	}
}

// joinSeries notes the series that a record gives an order and its successors. It returns the orders in which the
// record can place standing orders.
func (g agreements) joinSeries(id record.ID, r *record.Record) (joined []record.ID) {
	switch follows := g.orders.PlanOf(id).Follows; {
	case r.Kind == order.KindCycle, r.Kind == order.KindOpen && g.moved[follows]:
		g.series[id], g.moved[id] = g.series[follows], g.moved[follows]
	case r.Kind == order.KindOpen:
		g.series[id] = bodyOf[order.OpenBody](r).Series
	case r.Kind == order.KindEdit:
		b := bodyOf[order.EditBody](r)
		for ; b.Changed&order.TermSeries != 0 && id != (record.ID{}); id = g.orders.PlanOf(id).Next {
			if _, opened := g.series[id]; opened {
				g.series[id], g.moved[id], joined = b.Series, true, append(joined, id)
			}
		}
		return joined
	}
	return []record.ID{id}
}

// lineTotal returns the cost of a quantity at a price for per, rounded up.
func lineTotal(quantity, price, per int64) int64 {
	if n, ok := arith.MulDiv(quantity, price, per, arith.Up); ok {
		return min(n, ledger.MaxAmount)
	}
	return ledger.MaxAmount
}

func standingTotal(b order.StandingBody) (total int64) {
	if b.Terms.Orders > 0 {
		return min(b.Terms.MaxTotal, ledger.MaxAmount)
	}
	for _, l := range b.Lines {
		total += lineTotal(l.Count+l.Tolerance, l.MaxPrice, 1)
	}
	return min(total, ledger.MaxAmount)
}

func (g agreements) basketTotal(b order.BasketBody) (total int64) {
	per := map[uint32]int64{}
	for _, sold := range g.orders.Sold(b.Order) {
		per[sold.Number] = sold.Per
	}
	for _, l := range b.Lines {
		total += lineTotal(l.Count+l.Tolerance, l.MaxPrice, cmp.Or(per[l.Article], 1))
	}
	return min(total, ledger.MaxAmount)
}
