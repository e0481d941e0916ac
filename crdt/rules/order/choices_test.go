package order_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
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

func TestCorrectedSeriesReplacesStandingBaskets(t *testing.T) {
	w := newWorld5(t)
	for _, who := range []record.ID{ana, bo, chi} {
		w.standing(who, 5000, 5, order.StandingLine{Code: "a", Count: 3, MaxPrice: 150})
	}
	w.do(bo, order.KindStanding, order.StandingBody{Series: "Friday", Unit: "euro",
		Lines: []order.StandingLine{{Code: "a", Count: 1, MaxPrice: 150}},
		Terms: order.StandingTerms{Supplier: mill, MaxTotal: 5000, Orders: 5, Packs: []order.Pack{{Per: 1}}}})
	id := w.openWeekly(piece("a", 100, 1))
	w.save(ana, id, w.want(id, "a", 2))
	w.do(ana, order.KindEdit, order.EditBody{Order: id, Changed: order.TermSeries, Series: "New"})
	w.expect(chi, 0, 300)
	w.do(ana, order.KindEdit, order.EditBody{Order: id, Changed: order.TermSeries, Series: "Friday"})
	w.expect(ana, 0, 200)
	w.expect(bo, 0, 100)
	w.expect(chi, 0, 0)
}

func TestLaterOrdersTakeEditedTerms(t *testing.T) {
	for _, when := range []string{"not yet open", "open", "cancelled"} {
		w, fund := newWorld5(t), idOf("fund")
		w.Ledger.Owners.Put(fund, ledger.Owner{ID: fund, Kind: ledger.OwnerFund})
		b := terms(piece("a", 100, 1))
		b.Supplier, b.Repeat = mill, true
		b.Follows = w.do(ana, order.KindOpen, b)
		latest := func() order.Order { return w.LatestOf(w.order(b.Follows)) }
		if when != "not yet open" {
			w.do(ana, order.KindOpen, b)
		}
		if when == "cancelled" {
			w.do(ana, order.KindCancel, order.NameBody{Order: latest().ID})
		}
		w.do(ana, order.KindEdit, order.EditBody{Order: b.Follows, Fund: fund, Series: "Friday", Categories: "Veg\n",
			Changed: order.TermFund | order.TermSeries | order.TermCategories})
		if when == "not yet open" {
			w.do(ana, order.KindOpen, b)
		}
		equal(t, when+": the second has the fund", latest().Fund == fund, when != "cancelled")
		third := w.Successor(latest(), order.CycleBody{})
		equal(t, when, []any{third.Fund, third.Series, third.Categories}, []any{fund, "Friday", []string{"Veg"}})
	}
}
