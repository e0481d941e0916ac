package coop

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/shelf"
	"coop/crdt/rules/shift"
)

// delegable describes a kind of act that a helper can sign. No such act may depend on its author's roles.
type delegable struct {
	scope member.Scope
	act   func(*step, member.Member, *record.Record) error
	stake func(a *Acts, owner record.ID, r *record.Record) stake // called before and after act
}

// stake is an owner's part in the thing that an act concerns.
type stake struct {
	thing    record.ID     // a payment, deal, order, series or booking
	promised reason.Amount // what it can cost without another signature, beyond what is reserved
	other    record.ID     // the payee of a transfer or the other party to a deal, or zero
	forgone  reason.Amount // what the act waives of other's debt to the owner
}

// delegableAs lists the kinds that a helper can sign.
func delegableAs(kind string) (delegable, bool) {
	switch kind {
	case ledger.KindTransfer:
		return delegable{member.ScopePay, (*step).applyLedger, transferStake}, true
	case ledger.KindAccept, ledger.KindDecline, ledger.KindCancel:
		return delegable{member.ScopePay, (*step).applyLedger, answerStake}, true
	case ledger.KindRequest:
		return delegable{member.ScopePay, (*step).applyLedger, ownStake}, true
	case ledger.KindDated:
		return delegable{member.ScopePay, (*step).applyDated, datedStake}, true
	case order.KindLines:
		return delegable{member.ScopeOrder, (*step).applyOrder, basketStake}, true
	case order.KindStanding:
		return delegable{member.ScopeOrder, (*step).applyOrder, standingStake}, true
	case order.KindAnswer, order.KindRelease, order.KindPause:
		return delegable{member.ScopeOrder, (*step).applyOrder, ownStake}, true
	case shelf.KindTake, shelf.KindPay:
		return delegable{member.ScopeOrder, (*step).applyShelf, shelfStake}, true
	case deal.KindRequest, deal.KindAccept, deal.KindDecline, deal.KindCancel, deal.KindDeliver, deal.KindReceive,
		deal.KindReturn, deal.KindDispute, deal.KindSettle:
		return delegable{member.ScopeTrade, (*step).applyDeal, dealStake}, true
	case shift.KindJoin, shift.KindLeave:
		return delegable{member.ScopeShifts, (*step).applyShift, ownStake}, true
	}
	return delegable{}, false
}

// ScopeOf returns the scope that a helper needs for a kind of act, or 0 if people can only sign it for themselves.
func ScopeOf(kind string) member.Scope {
	d, _ := delegableAs(kind)
	return d.scope
}

// arrayBody and fieldsBody decode a body as far as they can. The act's own rule rejects a malformed one.
func arrayBody[B any](r *record.Record) (b B) {
	_ = record.Unmarshal(r.Body, &b)
	return b
}

func fieldsBody[B any](r *record.Record) (b B) {
	_ = record.UnmarshalFields(r.Body, &b, member.Rules)
	return b
}

func ownStake(_ *Acts, _ record.ID, r *record.Record) stake { return stake{thing: r.ID} }

func transferStake(_ *Acts, _ record.ID, r *record.Record) stake {
	return stake{thing: r.ID, other: arrayBody[ledger.TransferBody](r).To}
}

func answerStake(_ *Acts, _ record.ID, r *record.Record) stake {
	return stake{thing: arrayBody[ledger.AnswerBody](r).ID}
}

func basketStake(a *Acts, owner record.ID, r *record.Record) stake {
	var o order.Order
	_ = member.WithSharedBody(a.People, r, func(b order.LinesBody) error { // applying it rejects an unreadable one
		o, _ = a.Orders.Orders.Get(b.Order)
		return nil
	})
	signed := a.Orders.ConsentsOf(o, owner)
	return stake{thing: o.ID, promised: reason.Amount{N: signed.Maximum() - signed.Estimate(), Unit: o.Unit}}
}

func standingStake(a *Acts, owner record.ID, r *record.Record) stake {
	b := fieldsBody[order.StandingBody](r)
	series := order.SeriesID(a.People.Coop, b.Series, b.Unit)
	key := order.Key{In: series, Of: owner}
	terms := a.Orders.TermsOf(key)
	if a.countsEachBasket(owner) && a.People.Acted.Has(standingID(key)) { // one from older rules was counted whole
		terms.Orders = 0
	}
	return stake{thing: series, promised: reason.Amount{N: terms.MaxTotal * int64(terms.Orders), Unit: b.Unit}}
}

func shelfStake(a *Acts, _ record.ID, r *record.Record) stake {
	st := stake{thing: r.ID}
	if r.Kind == shelf.KindPay {
		st.thing = fieldsBody[shelf.BookingBody](r).Booking
	}
	if b, ok := a.Shop.Bookings.Get(st.thing); ok && b.Status == shelf.Unpaid {
		st.promised = reason.Amount{N: b.Total, Unit: b.Unit}
	}
	return st
}

func dealStake(a *Acts, owner record.ID, r *record.Record) (st stake) {
	var asks int64
	switch r.Kind {
	case deal.KindRequest:
		st.thing = r.ID
	case deal.KindDeliver:
		b := fieldsBody[deal.DeliverBody](r)
		st.thing, asks = b.Deal, b.Amount
	case deal.KindReceive, deal.KindSettle:
		b := fieldsBody[deal.AmountBody](r)
		st.thing, asks = b.Deal, b.Amount
	default:
		st.thing = fieldsBody[deal.AnswerBody](r).Deal
	}
	d, _ := a.Deals.Deals.Get(st.thing)
	st.other = d.Other(owner)
	if d.Status == deal.Requested && d.Requester == owner && d.Recipient() == owner {
		st.promised = d.Sum(d.Estimate + d.LeviesOn(a.People, a.Ledger, d.Estimate).Total())
	}
	lowers := r.Kind == deal.KindDeliver || r.Kind == deal.KindSettle || r.Kind == deal.KindCancel
	if lowers && d.Status != deal.Requested && d.Provider() == owner {
		st.forgone = d.Sum(max(0, d.Amount-max(0, asks)))
	}
	return st
}
