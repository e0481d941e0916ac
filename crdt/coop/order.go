package coop

import (
	"time"

	"coop/crdt/member"
	"coop/crdt/order"
	"coop/crdt/record"
)

// orderRules is the [module] for suppliers and collective orders.
type orderRules struct{ noRules }

func (orderRules) kinds() map[string]kind {
	const scans = 16 // the weight of an act that can visit every basket of an order
	act := (*step).applyOrder
	return map[string]kind{
		order.KindSupplier:  {act: act, body: order.SupplierBody{}},
		order.KindCatalogue: {act: act, body: order.CatalogueBody{}},
		order.KindOpen:      {act: act, body: order.OpenBody{}, weight: scans},
		order.KindArticles:  {act: act, body: order.ArticlesBody{}, weight: scans},
		order.KindBasket:    {act: act, body: order.BasketBody{}},
		order.KindStanding:  {act: act, body: order.StandingBody{}, weight: 4},
		order.KindPrice:     {act: act, body: order.PriceBody{}},
		order.KindClose:     {act: act, body: order.NameBody{}, weight: scans},
		order.KindExpire:    {act: act, body: order.NameBody{}, weight: scans, automatic: true},
		order.KindCancel:    {act: act, body: order.NameBody{}, weight: scans},
		order.KindDeliver:   {act: act, body: order.DeliverBody{}, weight: scans},
		order.KindSettle:    {act: act, body: order.SettleBody{}, weight: scans},
		order.KindCredit:    {act: act, body: order.CreditBody{}, weight: 4},
	}
}

func (s *step) orderEnv() order.Env { return order.Env{People: s.People, Ledger: s.Ledger} }

func (s *step) applyOrder(by member.Member, r *record.Record) error {
	return s.Orders.Apply(s.orderEnv(), by, r)
}

func (orderRules) depart(s *step, who record.ID) { s.Orders.Depart(s.orderEnv(), who) }

func (orderRules) review(s *step) { s.Orders.Review(s.orderEnv()) }

func (orderRules) superseded() []string {
	return []string{"order/is-closed", "order/is-settled", "order/is-failed", "order/is-cancelled",
		"order/totals-changed", "order/refunded-meanwhile", "supplier/exists"}
}

// due returns one record for each open order whose closing time has passed.
func (orderRules) due(c *Coop, device record.Key, now time.Time) (due []Automatic, next time.Time) {
	people := c.People()
	for o := range c.layer.Orders.Active() {
		if o.Status != order.Open || o.ClosesAt == 0 {
			continue
		}
		if _, err := o.Expired.With(people, device); err != nil {
			continue
		}
		if at := time.UnixMilli(o.ClosesAt); at.After(now) {
			next = earliest(next, at)
		} else {
			due = append(due, Automatic{order.KindExpire, record.MarshalFields(order.NameBody{Order: o.ID})})
		}
	}
	return due, next
}
