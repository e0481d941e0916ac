package orders

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/node/view"
)

// notifyOfOrder reports the steps of an order. Records are read from the latest back, and judged by the current
// state.
func notifyOfOrder(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	var read func(view.Notification, order.Order, *record.Record)
	switch kind {
	case order.KindOpen, order.KindCycle:
		if o, ok := r.State.Orders.Orders.Get(r.State.Orders.OpenedBy(n.ID)); ok {
			readOrderOpening(r, n, o)
		}
		return
	case order.KindEdit:
		read = func(n view.Notification, o order.Order, rec *record.Record) { readOrderEdit(r, n, o, rec) }
	case order.KindClose, order.KindExpire:
		read = func(n view.Notification, o order.Order, rec *record.Record) { readOrderClosing(r, n, o, rec) }
	case order.KindDeliver:
		read = func(n view.Notification, o order.Order, xxx *record.Record) { readOrderArrival(r, n, o, xxx) }
	case order.KindCancel, order.KindSettle, order.KindCredit:
		read = func(n view.Notification, o order.Order, rec *record.Record) { readOrderEnd(r, n, o, rec) }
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
func isLatest(r *view.Notifier, o order.Order, step string) bool { return first(r, o.ID, step) }

func readOrderOpening(r *view.Notifier, n view.Notification, o order.Order) {
	switch basket, _ := r.State.Orders.Baskets.Get(BasketKey(r.View, o.ID)); {
	case basket.Standing:
		most := reason.Amount{N: r.State.Orders.ConsentsOf(o, r.Me.ID).Maximum(), Unit: o.Unit}
		r.Notify(n, view.WhyAccount, o.ID, reason.New("order/news-standing", o.Title, most))
	case o.Status != order.Open:
	case r.State.Orders.PlanOf(o.ID).Follows != (record.ID{}): // its author may not know, since nodes open it unasked
		r.Notify(n, view.WhyAll, o.ID, reason.New("order/news-repeated", o.Title))
	case n.By != r.Me.ID:
		r.Notify(n, view.WhyAll, o.ID, reason.New("order/news-open", n.By, o.Title))
	}
}

// readOrderEdit reports a reopening, and the latest change of the deadline, the breaks and the pickup time.
func readOrderEdit(r *view.Notifier, n view.Notification, o order.Order, rec *record.Record) {
	b, _ := view.DecodeFields[order.EditBody](rec)
	plan, mine := r.State.Orders.PlanOf(o.ID), n.By == r.Me.ID
	if (b.Reopen || b.Changed&order.TermClosesAt != 0) && isLatest(r, o, "deadline") &&
		o.Status == order.Open && !mine {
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
		r.Notify(n, view.WhyAll, o.ID, what)
	}
	if b.Changed&order.TermBreaks != 0 {
		readOrderBreaks(r, n, r.State.Orders.LatestOf(o))
	}
	if b.Changed&order.TermPickup == 0 || !isLatest(r, o, "pickup") || mine ||
		(o.Status != order.Open && !takesPart(r.View, o)) {
		return
	}
	if at, ok := PickupOf(r.View, o); ok {
		r.Notify(n, view.WhyAll, o.ID, reason.New("order/news-pickup", o.Title, at))
	} else {
		r.Notify(n, view.WhyAll, o.ID, reason.New("order/news-no-pickup", o.Title))
	}
}

// readOrderBreaks announces the coming breaks of the series whose latest order is o, or that all were removed.
func readOrderBreaks(r *view.Notifier, n view.Notification, o order.Order) {
	if !isLatest(r, o, "breaks") || n.By == r.Me.ID {
		return
	}
	var days []string
	for _, b := range ComingBreaks(r.View, o) {
		days = append(days, strings.Replace(b.String(), "..", " – ", 1))
	}
	if len(days) > 0 {
		r.Notify(n, view.WhyAll, o.ID, reason.New("order/news-breaks", o.Title, days))
	} else if len(r.State.Orders.BreaksOf(o.ID)) == 0 {
		r.Notify(n, view.WhyAll, o.ID, reason.New("order/news-no-breaks", o.Title))
	}
}

func readOrderClosing(r *view.Notifier, n view.Notification, o order.Order, rec *record.Record) {
	if !isLatest(r, o, "closing") || (rec.Kind == order.KindClose && n.By == r.Me.ID) {
		return
	}
	switch {
	case o.Status == order.Failed:
		r.Notify(n, view.WhyAll, o.ID, reason.New("order/is-failed", o.Title))
	case o.BelowMinimum():
		r.Notify(n, view.WhyAll, o.ID, reason.New("order/news-below-minimum", o.Title))
	case o.Status == order.Closed:
		r.Notify(n, view.WhyAll, o.ID, reason.New("order/news-closed", o.Title))
	}
}

// readOrderArrival tells those who take part that the goods have arrived. Only the first delivery record counts,
// because the others correct it.
func readOrderArrival(r *view.Notifier, n view.Notification, o order.Order, _ *record.Record) {
	if !isLatest(r, o, "arrival") {
		r.Found = slices.DeleteFunc(r.Found, func(later view.Notification) bool {
			return later.About == o.ID &&
				(later.What.Code == "order/news-arrived" || later.What.Code == "order/news-ready")
		})
	}
	if n.By == r.Me.ID || !takesPart(r.View, o) {
		return
	}
	if at, ok := PickupOf(r.View, o); ok {
		r.Notify(n, view.WhyAccount, o.ID, reason.New("order/news-ready", o.Title, at))
	} else {
		r.Notify(n, view.WhyAccount, o.ID, reason.New("order/news-arrived", o.Title))
	}
}

// readOrderEnd reports that an order was settled or cancelled, or that the user got a refund from it.
func readOrderEnd(r *view.Notifier, n view.Notification, o order.Order, rec *record.Record) {
	switch {
	case rec.Kind == order.KindCredit:
		if b, _ := view.DecodeFields[order.CreditBody](rec); b.Member == r.Me.ID {
			what := reason.New("order/news-refund", o.Title)
			if p, ok := r.State.Ledger.Payments.Get(ledger.DerivedID(o.ID, order.LabelRefund, n.ID)); ok {
				what = reason.New("order/news-refunded", n.By,
					reason.Amount{N: p.Amount, Unit: p.Unit}, o.Title, p.Note)
			}
			r.Notify(n, view.WhyAccount, o.ID, describeRefund(r.View, o.ID, n, what))
		}
	case n.By == r.Me.ID:
	case rec.Kind == order.KindSettle:
		if p, ok := r.State.Ledger.Payments.Get(ledger.DerivedID(o.ID, order.LabelCharge, r.Me.ID)); ok {
			r.Notify(n, view.WhyAccount, o.ID, reason.New("order/news-charged", o.Title,
				reason.Amount{N: p.Amount, Unit: p.Unit}))
		}
	case o.Status == order.Cancelled:
		r.Notify(n, view.WhyAll, o.ID, reason.New("order/is-cancelled", o.Title))
	}
}
