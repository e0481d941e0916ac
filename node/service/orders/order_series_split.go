package orders

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/node/view"
)

// A standing order names only its series. When one of two repeating orders leaves a series, only the members know which
// of the two they meant, so each is asked until they save or stop their standing order.
const (
	codeStandingSplit = "order/standing-split" // for a member, about the order that stays
	codeSeriesSplit   = "order/series-split"   // for buyers, about the order that left
)

// readSeriesSplit reports an accepted edit that has taken a repeating order out of a shared series.
func readSeriesSplit(r *view.Notifier, n view.Notification, ref history.Ref) {
	orders := &r.State.Orders
	b, _ := view.DecodeFields[order.EditBody](r.Load(ref))
	o, known := orders.Orders.Get(b.Order)
	if !known || b.Changed&order.TermSeries == 0 {
		return
	}
	left := orders.LatestOf(o)
	o.Series = seriesBefore(r.View, o, ref)
	stays, shared := SharesSeries(r.View, o)
	if !shared || !orders.PlanOf(left.ID).Repeat || text.Same(left.Series, o.Series) {
		return
	}
	undecided := standingSince(r.View, o, ref)
	if slices.Contains(undecided, r.Me.ID) {
		r.Notify(n, view.WhyAccount, stays.ID, reason.New(codeStandingSplit, stays.Title, left.Title))
	}
	if len(undecided) > 0 && r.State.People.MayBuy(r.Me) {
		r.Notify(n, view.WhyYours, left.ID, reason.New(codeSeriesSplit, stays.Title, left.Title, undecided))
	}
}

// seriesBefore returns the series that o had before an edit. It looks back at most [view.MaxScannedRecords] records.
func seriesBefore(v *view.View, o order.Order, edit history.Ref) string {
	h := v.Coop.History()
	for i := int(edit) - 1; i >= max(0, int(edit)-view.MaxScannedRecords) && h.ID(history.Ref(i)) != o.ID; i-- {
		ref := history.Ref(i)
		if h.At(ref).Kind != order.KindEdit || v.State.Acts.Problems.Has(h.ID(ref)) {
			continue
		}
		if b, _ := view.DecodeFields[order.EditBody](v.Load(ref)); b.Order == o.ID && b.Changed&order.TermSeries != 0 {
			return b.Series
		}
	}
	if ref, ok := h.Find(o.ID); ok && h.At(ref).Kind == order.KindOpen {
		b, _ := view.DecodeFields[order.OpenBody](v.Load(ref))
		return b.Series
	}
	previous, _ := v.State.Orders.Orders.Get(v.State.Orders.PlanOf(o.ID).Follows)
	return previous.Series
}

// standingSince returns who has a standing order in the series of o that they signed without knowing of a record.
func standingSince(v *view.View, o order.Order, since history.Ref) (members []record.ID) {
	h, renewed := v.Coop.History(), map[record.ID]bool{}
	for ref := since + 1; int(ref) < h.Len(); ref++ { // since is recent enough for a notification
		if kind := h.At(ref).Kind; kind != order.KindStanding && kind != coop.KindOnBehalf {
			continue
		}
		if !h.InPast(since, ref) || v.State.Acts.Problems.Has(h.ID(ref)) {
			continue
		}
		act, owner := coop.Unwrap(v.Load(ref))
		if act.Kind != order.KindStanding {
			continue
		}
		if owner == (record.ID{}) {
			author, _ := v.State.People.Person(h.At(ref).Owner)
			owner = author.ID
		}
		if b, _ := view.DecodeFields[order.StandingBody](act); b.Unit == o.Unit && text.Same(b.Series, o.Series) {
			renewed[owner] = true
		}
	}
	for who := range order.Within(v.State.Orders.Standing, standingKey(v, o).In) {
		if !renewed[who] {
			members = append(members, who)
		}
	}
	return members
}

// splitWarning asks the user whether their standing order was meant for o or for an order that has left its series.
func splitWarning(v *view.View, o order.Order) *reason.Reason {
	if !v.State.Orders.Standing.Has(standingKey(v, o)) {
		return nil
	}
	return basketNotifications(v, v.State.Orders.LatestOf(o).ID, codeStandingSplit)
}
