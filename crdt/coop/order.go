package coop

import (
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
)

// orderRules is the [subject] for suppliers and collective orders.
type orderRules struct{ noRules }

func (orderRules) kinds() map[string]kind {
	const scans = 16 // the weight of an act that can visit every basket of an order
	act := (*step).applyOrder
	corrections := member.OrderCorrections.Since()
	series := member.OrderSeries.Since()
	return map[string]kind{
		order.KindSupplier:  {act: act, body: order.SupplierBody{}},
		order.KindCatalogue: {act: act, body: order.CatalogueBody{}},
		order.KindOpen:      {act: act, body: order.OpenBody{}, weight: scans},
		order.KindArticles:  {act: act, body: order.ArticlesBody{}, weight: scans},
		order.KindBasket:    {act: act, body: order.BasketBody{}},
		order.KindStanding:  {act: act, body: order.StandingBody{}, weight: 4},
		order.KindPrice:     {act: act, body: order.PriceBody{}},
		order.KindClose:     {act: act, body: order.NameBody{}, weight: scans},
		order.KindExpire:    {act: act, body: order.DeadlineBody{}, weight: scans, automatic: true},
		order.KindCancel:    {act: act, body: order.NameBody{}, weight: scans},
		order.KindDeliver:   {act: act, body: order.DeliverBody{}, weight: scans},
		order.KindSettle:    {act: act, body: order.SettleBody{}, weight: scans},
		order.KindCredit:    {act: act, body: order.CreditBody{}, weight: 4},

		order.KindLines:   {act: act, body: order.LinesBody{}, since: member.BasketMaximum.Since()},
		order.KindEdit:    {act: act, body: order.EditBody{}, since: corrections, weight: scans},
		order.KindAmend:   {act: act, body: order.AmendBody{}, since: corrections, weight: scans},
		order.KindCases:   {act: act, body: order.CasesBody{}, since: corrections, weight: scans},
		order.KindEnter:   {act: act, body: order.PortionsBody{}, since: corrections, weight: scans},
		order.KindHandOut: {act: act, body: order.PortionsBody{}, since: corrections, weight: scans},
		order.KindAdjust:  {act: act, body: order.AdjustBody{}, since: corrections, weight: scans},
		order.KindAnswer:  {act: act, body: order.AnswerBody{}, since: corrections},
		order.KindWaive:   {act: act, body: order.WaiveBody{}, since: corrections},
		order.KindOverdue: {act: act, body: order.DeadlineBody{}, since: corrections, automatic: true},
		order.KindRelease: {act: act, body: order.NameBody{}, since: corrections},

		order.KindCycle:   {act: act, body: order.CycleBody{}, since: series, weight: scans, automatic: true},
		order.KindPause:   {act: act, body: order.PauseBody{}, since: series},
		order.KindDetails: {act: act, body: order.DetailsBody{}, since: series},
		order.KindOwn:     {act: act, body: order.OwnBody{}, since: series},

		order.KindCollect: {act: act, body: order.CollectBody{}, since: member.SettledOrders.Since(), weight: scans},
	}
}

func (s *step) orderEnv() order.Env {
	return order.Env{People: s.People, Ledger: s.Ledger, Allowances: &s.Allowances}
}

func (s *step) applyOrder(by member.Member, r *record.Record) error {
	env := s.orderEnv()
	if s.People.Has(member.CustomerBaskets) && r.Kind != order.KindLines { // baskets arrive in bursts
		env.Sales, env.Helpers = sale.Till{State: &s.Sales, Env: s.saleEnv(r)}, helperTotals{s.People}
	}
	err := s.Orders.Apply(env, by, r)
	ends := r.Kind == order.KindSettle || r.Kind == order.KindCancel
	if err == nil && ends && s.People.Has(member.TurnoverOfHelpers) {
		id, _ := order.NamedBy(r)
		s.releaseBaskets(by, id)
	}
	return err
}

func (orderRules) adopt(s *step, from int64) {
	if s.People.Has(member.OrderCorrections) && !member.OrderCorrections.In(from) {
		s.Orders.Adopt()
	}
	if s.People.Has(member.OrderSeries) && !member.OrderSeries.In(from) {
		s.Orders.NameStandingLines()
	}
	if s.People.Has(member.SettledOrders) && !member.SettledOrders.In(from) {
		s.Orders.AdoptSettled()
		for o := range s.Orders.Active() {
			for x := range s.Sales.Of(o.ID) {
				s.Orders.Collect(o.ID, x.ID, x.Status == sale.Completed)
			}
		}
	}
}

func (orderRules) depart(s *step, who record.ID) { s.Orders.Depart(s.orderEnv(), who) }

func (orderRules) review(s *step) { s.Orders.Review(s.orderEnv()) }

func (orderRules) superseded() []string {
	return []string{"order/is-closed", "order/is-settled", "order/is-failed", "order/is-cancelled",
		"order/totals-changed", "order/refunded-meanwhile", "supplier/exists", "order/not-repeating",
		"order/adjusted-meanwhile", "order/debt-ended", "order/is-delivered", "order/cycle-early"}
}

// due returns one record for each order whose closing time has passed, or whose delivery is overdue.
func (orderRules) due(c *Coop, device record.Key, now time.Time) (due []Automatic, next time.Time) {
	people := c.People()
	for o := range c.layer.Orders.Active() {
		d, ok := c.layer.Orders.NextDeadline(people, o, device)
		if ok && d.Kind == order.KindOverdue && d.Due <= now.UnixMilli() {
			d.Due, ok = c.overdueAt(device, c.layer.Orders.PlanOf(o.ID))
		}
		if at := time.UnixMilli(d.Due); ok && at.After(now) {
			next = earliest(next, at)
		} else if ok {
			due = append(due, Automatic{d.Kind, record.MarshalFields(d.Body)})
		}
	}
	return due, next
}

// overdueAt returns when a teller considers a delivery overdue. An order that was closed by hand has the time of its
// buyer's clock, so the wait starts no earlier than when the teller first held that record.
func (c *Coop) overdueAt(device record.Key, p order.Plan) (at int64, known bool) {
	for _, ref := range slices.Backward(c.h.OfKind(order.KindClose)) {
		if v := c.h.At(ref); v.Time == p.ClosedAt {
			since, held := c.cachedHeldSince(device, v.ID)
			return p.OverdueAt(max(p.ClosedAt, since.UnixMilli())), held
		}
	}
	return p.OverdueAt(p.ClosedAt), true
}
