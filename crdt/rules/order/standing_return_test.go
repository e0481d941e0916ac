package order_test

import (
	"testing"

	"coop/crdt/rules/order"
)

func TestReturningArticleJoinsStandingBaskets(t *testing.T) {
	a, b := order.StandingLine{Code: "a", Count: 3, MaxPrice: 150}, order.StandingLine{Code: "b", Count: 2, MaxPrice: 150}
	w := newWorld5(t)
	tight := w.households(1)[0]
	w.standing(ana, 5000, 5, a, b)
	w.standing(bo, 510, 1, a, b)
	w.standing(chi, 5000, 5, b)
	w.standing(tight, 499, 5, a, b)
	id := w.openWeekly(piece("a", 100, 1))
	w.save(ana, id, w.want(id, "a", 4))
	w.amend(id, piece("b", 151, 1))
	w.expect(bo, 0, 300)
	for range 2 {
		w.amend(id, piece("b", 100, 1))
		w.expect(ana, 0, 400)
		w.expect(bo, 0, 500)
		w.expect(chi, 0, 200)
		w.expect(tight, 0, 300)
	}
	equal(t, "the maximum", w.maximum(bo, id), 510)
	equal(t, "notices", []int{len(w.missed(ana, id)), len(w.missed(bo, id))}, []int{1, 0})
	series := order.SeriesID(w.People.Coop, w.order(id).Series, "euro")
	equal(t, "orders left", w.TermsOf(order.Key{In: series, Of: chi}).Orders, 4)
}
