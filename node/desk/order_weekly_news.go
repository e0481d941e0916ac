package desk

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
)

// notifyOfOrder reports the steps of an order. Records are read from the latest back, and judged by the current
// state.
func notifyOfOrder(r *notifier, n Notification, kind string, ref history.Ref) {
	var read func(Notification, order.Order, *record.Record)
	switch kind {
	case order.KindOpen, order.KindCycle:
		if o, ok := r.State.Orders.Orders.Get(r.State.Orders.OpenedBy(n.ID)); ok {
			r.readOrderOpening(n, o)
		}
		return
	case order.KindEdit:
		read = r.readOrderEdit
	case order.KindClose, order.KindExpire:
		read = r.readOrderClosing
	case order.KindDeliver:
		read = r.readOrderArrival
	case order.KindCancel, order.KindSettle, order.KindCredit:
		read = r.readOrderEnd
	default:
		return
	}
	if _, rejected := r.State.Problem(n.ID); rejected {
		return
	}
	rec := r.Load(ref)
	id, _ := order.NamedBy(rec)
	if o, ok := r.State.Orders.Orders.Get(id); ok {
		read(n, o, rec)
	}
}

// isLatest reports whether no later record has reported the same step of an order.
func (r *notifier) isLatest(o order.Order, step string) bool { return r.first(o.ID, step) }

func (r *notifier) readOrderOpening(n Notification, o order.Order) {
	switch basket, _ := r.State.Orders.Baskets.Get(r.basketKey(o.ID)); {
	case basket.Standing:
		most := reason.Amount{N: r.State.Orders.ConsentsOf(o, r.Me.ID).Maximum(), Unit: o.Unit}
		r.notify(n, WhyAccount, o.ID, reason.New("order/news-standing", o.Title, most))
	case o.Status != order.Open:
	case r.State.Orders.PlanOf(o.ID).Follows != (record.ID{}): // its author may not know, since nodes open it unasked
		r.notify(n, WhyAll, o.ID, reason.New("order/news-repeated", o.Title))
	case n.by != r.Me.ID:
		r.notify(n, WhyAll, o.ID, reason.New("order/news-open", n.by, o.Title))
	}
}

// readOrderEdit reports a reopening, and the latest change of the deadline, the breaks and the pickup time.
func (r *notifier) readOrderEdit(n Notification, o order.Order, rec *record.Record) {
	b, _ := decodeFields[order.EditBody](rec)
	plan, mine := r.State.Orders.PlanOf(o.ID), n.by == r.Me.ID
	if (b.Reopen || b.Changed&order.TermClosesAt != 0) && r.isLatest(o, "deadline") && o.Status == order.Open && !mine {
		closes := time.UnixMilli(o.ClosesAt)
		reopened := b.Reopen && plan.ClosedAt != 0 && plan.ClosedAt <= rec.Time
		what := reason.New("order/news-deadline", o.Title, closes)
		switch {
		case reopened && o.ClosesAt == 0:
			what = reason.New("order/news-reopened", o.Title)
		case reopened:
			what = reason.New("order/news-reopened-until", o.Title, closes)
		case o.ClosesAt == 0:
			what = reason.New("order/news-no-deadline", o.Title)
		}
		r.notify(n, WhyAll, o.ID, what)
	}
	if b.Changed&order.TermBreaks != 0 {
		r.readOrderBreaks(n, r.State.Orders.LatestOf(o))
	}
	if b.Changed&order.TermPickup == 0 || !r.isLatest(o, "pickup") || mine ||
		(o.Status != order.Open && !r.takesPart(o)) {
		return
	}
	if at, ok := r.PickupOf(o); ok {
		r.notify(n, WhyAll, o.ID, reason.New("order/news-pickup", o.Title, at))
	} else {
		r.notify(n, WhyAll, o.ID, reason.New("order/news-no-pickup", o.Title))
	}
}

// readOrderBreaks announces the coming breaks of the series whose latest order is o, or that all were removed.
func (r *notifier) readOrderBreaks(n Notification, o order.Order) {
	if !r.isLatest(o, "breaks") || n.by == r.Me.ID {
		return
	}
	var days []string
	for _, b := range r.ComingBreaks(o) {
		days = append(days, strings.Replace(b.String(), "..", " – ", 1))
	}
	if len(days) > 0 {
		r.notify(n, WhyAll, o.ID, reason.New("order/news-breaks", o.Title, days))
	} else if len(r.State.Orders.BreaksOf(o.ID)) == 0 {
		r.notify(n, WhyAll, o.ID, reason.New("order/news-no-breaks", o.Title))
	}
}

func (r *notifier) readOrderClosing(n Notification, o order.Order, rec *record.Record) {
	if !r.isLatest(o, "closing") || (rec.Kind == order.KindClose && n.by == r.Me.ID) {
		return
	}
	switch {
	case o.Status == order.Failed:
		r.notify(n, WhyAll, o.ID, reason.New("order/is-failed", o.Title))
	case o.BelowMinimum():
		r.notify(n, WhyAll, o.ID, reason.New("order/news-below-minimum", o.Title))
	case o.Status == order.Closed:
		r.notify(n, WhyAll, o.ID, reason.New("order/news-closed", o.Title))
	}
}

// readOrderArrival tells those who take part that the goods have arrived. Only the first delivery record counts,
// because the others correct it.
func (r *notifier) readOrderArrival(n Notification, o order.Order, _ *record.Record) {
	if !r.isLatest(o, "arrival") {
		r.Found = slices.DeleteFunc(r.Found, func(later Notification) bool {
			return later.About == o.ID &&
				(later.What.Code == "order/news-arrived" || later.What.Code == "order/news-ready")
		})
	}
	if n.by == r.Me.ID || !r.takesPart(o) {
		return
	}
	if at, ok := r.PickupOf(o); ok {
		r.notify(n, WhyAccount, o.ID, reason.New("order/news-ready", o.Title, at))
	} else {
		r.notify(n, WhyAccount, o.ID, reason.New("order/news-arrived", o.Title))
	}
}

// readOrderEnd reports that an order was settled or cancelled, or that the user got a refund from it.
func (r *notifier) readOrderEnd(n Notification, o order.Order, rec *record.Record) {
	switch {
	case rec.Kind == order.KindCredit:
		if b, _ := decodeFields[order.CreditBody](rec); b.Member == r.Me.ID {
			what := reason.New("order/news-refund", o.Title)
			if p, ok := r.State.Ledger.Payments.Get(ledger.DerivedID(o.ID, order.LabelRefund, n.ID)); ok {
				what = reason.New("order/news-refunded", n.by,
					reason.Amount{N: p.Amount, Unit: p.Unit}, o.Title, p.Note)
			}
			r.notify(n, WhyAccount, o.ID, r.describeRefund(o.ID, n, what))
		}
	case n.by == r.Me.ID:
	case rec.Kind == order.KindSettle:
		if p, ok := r.State.Ledger.Payments.Get(ledger.DerivedID(o.ID, order.LabelCharge, r.Me.ID)); ok {
			r.notify(n, WhyAccount, o.ID, reason.New("order/news-charged", o.Title,
				reason.Amount{N: p.Amount, Unit: p.Unit}))
		}
	case o.Status == order.Cancelled:
		r.notify(n, WhyAll, o.ID, reason.New("order/is-cancelled", o.Title))
	}
}
