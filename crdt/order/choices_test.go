package order_test

import (
	"testing"

	"coop/crdt/member"
	"coop/crdt/order"
)

func TestCorrectedSeriesLeavesAnEmptiedBasket(t *testing.T) {
	w := newWorld5(t)
	w.standing(bo, 5000, 5, order.StandingLine{Code: "a", Count: 3, MaxPrice: 150})
	id := w.openWeekly(piece("a", 100, 1))
	equal(t, "placed", w.counts(bo, id), counts{"a": 3})
	w.save(bo, id, order.SavedLine{Code: "a"})
	for _, series := range []string{"Other", "Weekly"} {
		w.do(ana, order.KindEdit, order.EditBody{Order: id, Changed: order.TermSeries, Series: series})
		equal(t, series, w.counts(bo, id), nil)
	}
}

func TestReopenedOrderStaysOwedToItsSupplier(t *testing.T) {
	w := newWorld5(t)
	w.join(ana, member.Treasurer, member.Buyer)
	w.join(bo, member.Buyer)
	id := w.openAtMill(piece("a", 100, 1))
	w.save(chi, id, w.want(id, "a", 3))
	w.close(id)
	w.reopen(id)
	w.do(bo, order.KindOwn, order.OwnBody{Supplier: mill, Own: true})
	equal(t, "own goods, by a buyer", w.SellsOwn(w.order(id)), false)
	w.do(ana, order.KindOwn, order.OwnBody{Supplier: mill, Own: true})
	equal(t, "own goods, by a treasurer", w.SellsOwn(w.order(id)), true)
}
