package coop

import (
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// With [member.TurnoverOfHelpers], a helper's total limits what nobody else has checked, and not a household's
// turnover.

// standingID returns the key in [member.Helping.Acted] of the helper whose total a standing order's baskets use.
func standingID(key order.Key) record.ID { return ledger.DerivedID(key.In, order.KindStanding, key.Of) }

// countsEachBasket reports whether the standing orders that a helper signs for someone count as they are placed.
func (a *Acts) countsEachBasket(owner record.ID) bool {
	return a.People.Has(member.TurnoverOfHelpers) && a.People.WithoutDevice(owner)
}

// CountBasket implements [order.Helpers].
func (s helperTotals) CountBasket(standing order.Key, o order.Order, most int64) bool {
	id, helped := s.people.Acted.Get(standingID(standing))
	if !helped || !s.people.WithoutDevice(standing.Of) {
		return true
	}
	helper, _ := s.people.Members.Get(id)
	return s.people.CountSpending(helper, standing.Of, o.ID, reason.Amount{N: most, Unit: o.Unit}) == nil
}

type helperTotals struct{ people *member.State }

// releaseBaskets gives the helpers of members without a device back what an order has used of their totals. by has just
// settled or cancelled it. A settlement is no check of the settler's own baskets.
func (s *step) releaseBaskets(by member.Member, id record.ID, owners []record.ID) {
	o, _ := s.Orders.Orders.Get(id)
	for _, owner := range owners {
		if o.Status == order.Cancelled || o.Status == order.Settled && s.People.Independent(by.ID, owner) {
			s.People.ReturnSpending(owner, o.ID, reason.Amount{N: ledger.MaxAmount, Unit: o.Unit})
		}
	}
}

// helpedBaskets returns the members without a device who have a basket in an order.
func (a *Acts) helpedBaskets(id record.ID) (owners []record.ID) {
	for who := range order.Within(a.Orders.Baskets, id) {
		if a.countsEachBasket(who) {
			owners = append(owners, who)
		}
	}
	return owners
}

// releaseRefund runs after an act of the ledger. If that posted a refund, the helper who made the payment gets as much
// of their total back.
func (s *step) releaseRefund(r *record.Record) {
	id := r.ID
	if r.Kind == ledger.KindAccept {
		id = arrayBody[ledger.AnswerBody](r).ID
	}
	if p, _ := s.Ledger.Payments.Get(id); p.Reverses != (record.ID{}) && p.Status == ledger.StatusAccepted {
		s.People.ReturnSpending(p.To, p.Reverses, reason.Amount{N: p.Amount, Unit: p.Unit})
	}
}
