package order_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

func TestEditChangesOnlyTheNamedTerms(t *testing.T) {
	w := newWorld3(t)
	id := w.openAtMill(piece("a", 100, 1))
	b := order.EditBody{Order: id, Changed: order.TermTitle | order.TermPickup, Title: "Week 2", Note: "At the hall",
		Repeat: true, ClosesAt: 5, Pickup: 9, Minimum: 300, Markup: 100_000}
	state := func() []any {
		o, p := w.order(id), w.PlanOf(id)
		return []any{o.Title, o.Note, p.Repeat, o.ClosesAt, p.Pickup, o.Minimum, o.Markup}
	}
	w.refuse(bo, order.KindEdit, b, "order/not-buyer")
	w.do(ana, order.KindEdit, b)
	equal(t, "two terms", state(), []any{"Week 2", "", false, 0, 9, 0, 0})
	b.Changed, b.Title = order.TermNote|order.TermRepeat|order.TermClosesAt|order.TermMinimum|order.TermMarkup, ""
	w.do(ana, order.KindEdit, b)
	equal(t, "the others", state(), []any{"Week 2", "At the hall", true, 5, 9, 300, 100_000})

	w.refuse(ana, order.KindEdit, order.EditBody{Order: id, Changed: order.TermTitle}, "order/empty-field")
	w.refuse(ana, order.KindEdit, order.EditBody{Order: id, Changed: order.TermMarkup, Markup: -1}, "order/range")
	w.refuse(ana, order.KindEdit, order.EditBody{Order: id, Changed: order.TermPickup, Pickup: -1}, "order/range")
	w.refuse(ana, order.KindEdit, order.EditBody{Order: id, Changed: order.TermMarkup << 1}, "order/range")
	w.refuse(ana, order.KindEdit, order.EditBody{Order: bo}, "order/none")

	w.close(id)
	w.deliver(id)
	w.refuse(ana, order.KindEdit, order.EditBody{Order: id, Reopen: true}, "order/is-delivered")
	w.settle(id)
	w.refuse(ana, order.KindEdit, order.EditBody{Order: id, Reopen: true}, "order/is-settled")
	w.refuse(ana, order.KindEdit, order.EditBody{Order: id, Changed: order.TermMarkup}, "order/is-settled")
	w.do(ana, order.KindEdit, order.EditBody{Order: id, Changed: order.TermTitle | order.TermRepeat, Title: "Week 3"})
	equal(t, "after the settlement", state(), []any{"Week 3", "At the hall", false, 5, 9, 300, 100_000})
}

func TestOrderBelowItsMinimumWaits(t *testing.T) {
	w := newWorld3(t)
	b := terms(piece("a", 100, 1))
	b.Minimum = 300
	id := w.do(ana, order.KindOpen, b)
	w.save(bo, id, w.want(id, "a", 2))
	w.close(id)
	equal(t, "it waits", w.order(id).BelowMinimum(), true)
	w.expect(bo, 0, 200)
	w.do(ana, order.KindEnter, portions(id, portion(chi, "a", 1)))
	equal(t, "with a late basket", []any{w.order(id).Net, w.order(id).BelowMinimum()}, []any{300, false})
}

func TestReopeningRemovesThoseWhoLeft(t *testing.T) {
	w := newWorld3(t)
	id := w.open(piece("a", 100, 1))
	w.save(bo, id, w.want(id, "a", 2))
	w.save(chi, id, w.want(id, "a", 3))
	w.close(id)
	w.expel(bo)
	w.expect(bo, 0, 200)
	w.reopen(id)
	w.expect(bo, 0, 0)
	w.expect(chi, 0, 300)
	equal(t, "baskets", w.order(id).Baskets, 1)
}

func TestWithdrawnArticleLeavesAllBaskets(t *testing.T) {
	w := newWorld3(t)
	id := w.open(piece("a", 100, 1), piece("b", 200, 1))
	w.save(bo, id, w.want(id, "a", 1), w.want(id, "b", 1))
	w.fill(chi, id, line(0, 2, 0, 105))
	withdraw := order.AmendBody{Order: id, Withdraw: []string{"A"}}
	w.refuse(bo, order.KindAmend, withdraw, "order/not-buyer")
	w.do(ana, order.KindAmend, withdraw)
	w.expect(bo, 0, 200)
	w.expect(chi, 0, 0)
	equal(t, "Bo's maximum", w.maximum(bo, id), 240)
	equal(t, "the notices", [][]string{w.missed(bo, id), w.missed(chi, id)}, [][]string{{"a"}, {"a"}})
	equal(t, "offered", w.offered(id), []string{"b"})
	w.refuse(ana, order.KindAmend, withdraw, "order/no-article")
	w.refuse(chi, order.KindBasket, basket(id, line(0, 1, 0, 100)), "order/no-article")

	w.amend(id, weighed("a", 900, 100), piece("c", 1, 1))
	equal(t, "offered again", w.offered(id), []string{"a", "b", "c"})
	w.close(id)
	w.refuse(ana, order.KindAmend, withdraw, "order/is-closed")
}

func TestOrderedQuantitiesKeepTheirMeaning(t *testing.T) {
	w := newWorld3(t)
	a := piece("a", 100, 6)
	id := w.open(a)
	w.save(bo, id, w.want(id, "a", 3))
	a.Measure, a.Step = "5 kg", 3
	w.amend(id, a) // it had no measure
	pairs, loose, small := a, a, a
	pairs.Step, loose.Per, small.Measure = 2, order.Kilogram, "1 kg"
	for _, changed := range []order.Article{pairs, loose, small} {
		w.refuse(ana, order.KindAmend, order.AmendBody{Order: id, Put: []order.Article{changed}}, "order/article-in-use")
	}
	w.refuse(ana, order.KindAmend, order.AmendBody{Order: id, Put: []order.Article{a, a}}, "order/code-twice")
	w.refuse(ana, order.KindAmend, order.AmendBody{Order: id, Put: []order.Article{piece("b", 1, 0)}}, "order/range")
	w.close(id)
	w.refuse(ana, order.KindAmend, order.AmendBody{Order: id, Put: []order.Article{loose}}, "order/article-in-use")
	w.amend(id, small)
	w.reopen(id)
	w.do(ana, order.KindAmend, order.AmendBody{Order: id, Withdraw: []string{"a"}, Put: []order.Article{loose}})
	equal(t, "withdrawn and added at once", [][]string{w.offered(id), w.missed(bo, id)}, [][]string{{"a"}, {"a"}})
	w.expect(bo, 0, 0)
}

func TestCorrectedPricesKeepWhoGotWhat(t *testing.T) {
	// Bo got 2 within his limit of 1.05. Chi's limit was too low, so she got none.
	delivered := func(t *testing.T) (*world, record.ID) {
		w := newWorld3(t)
		id := w.openAtMill(piece("a", 100, 1))
		w.fill(bo, id, line(0, 2, 0, 105))
		w.save(chi, id, limited(w.want(id, "a", 3), 95))
		w.close(id)
		w.deliver(id)
		return w, id
	}
	for name, c := range map[string]struct {
		correct           func(*world, record.ID)
		paid, owed, gross int64
	}{
		"a higher price": {func(w *world, id record.ID) { w.amend(id, piece("a", 120, 1)) }, 210, 30, 240},
		"a lower price":  {func(w *world, id record.ID) { w.amend(id, piece("a", 90, 1)) }, 180, 0, 180},
		"a higher markup": {func(w *world, id record.ID) {
			w.do(ana, order.KindEdit, order.EditBody{Order: id, Changed: order.TermMarkup, Markup: 100_000})
		}, 210, 10, 200},
		"a price that the delivery stated": {func(w *world, id record.ID) {
			w.deliver(id, order.Arrival{Quantity: 2, Net: 1020})
			w.amend(id, piece("a", 102, 1))
		}, 204, 0, 204},
		"only the name": {func(w *world, id record.ID) {
			w.deliver(id, order.Arrival{Quantity: 2, Net: 103})
			w.amend(id, order.Article{Code: "a", Name: "Apples", Net: 100, Per: 1, Case: 1, Step: 1})
		}, 206, 0, 206},
	} {
		t.Run(name, func(t *testing.T) {
			w, id := delivered(t)
			c.correct(w, id)
			w.settle(id)
			w.expect(bo, -c.paid, 0)
			w.expect(chi, 0, 0)
			w.expect(mill, c.gross, 0)
			equal(t, "owed", []int64{w.TabOf(id, bo).Owed, w.TabOf(id, chi).Owed}, []int64{c.owed, 0})
		})
	}
}

func TestPriceAboveALimitDropsALineUntilDelivery(t *testing.T) {
	w := newWorld3(t)
	id := w.open(piece("a", 100, 1))
	w.save(bo, id, limited(w.want(id, "a", 2), 105))
	w.close(id)
	w.amend(id, piece("a", 106, 1))
	equal(t, "the order's value", w.order(id).Net, 0)
}

func TestFundBuysSurplusOfRoundedUpCase(t *testing.T) {
	w := newWorld3(t)
	id := w.openAtMill(piece("a", 100, 6))
	w.save(bo, id, w.want(id, "a", 3))
	w.save(chi, id, piece("a", 100, 6).Sign(w.order(id), 1, 1, 0))
	cases := func(c order.CaseCount) order.CasesBody {
		return order.CasesBody{Order: id, Cases: []order.CaseCount{c}}
	}
	one := cases(order.CaseCount{Code: "a", Cases: 1})
	w.refuse(ana, order.KindCases, one, "order/is-open")
	w.close(id)
	w.refuse(bo, order.KindCases, one, "order/not-buyer")
	w.refuse(ana, order.KindCases, cases(order.CaseCount{Code: "b", Cases: 1}), "order/no-article")
	w.refuse(ana, order.KindCases, cases(order.CaseCount{Code: "a", Cases: -1}), "order/range")
	w.refuse(ana, order.KindCases, cases(order.CaseCount{Code: "a", Cases: order.MaxQuantity/6 + 1}), "order/range")
	w.do(ana, order.KindCases, one)
	equal(t, "with one case", w.order(id).Net, 600)
	w.do(ana, order.KindCases, cases(order.CaseCount{Code: "a", Cases: 1, Clear: true}))
	equal(t, "as the baskets say", w.order(id).Net, 0)
	w.do(ana, order.KindCases, one)
	w.reopen(id)
	w.close(id)
	w.deliver(id)
	w.refuse(ana, order.KindCases, one, "order/is-delivered")
	w.settle(id)
	w.expect(bo, -300, 0)
	w.expect(chi, -200, 0) // with her tolerance
	w.expect(mill, 600, 0)
	equal(t, "the fund buys the surplus", []int64{w.Sold(id)[0].Surplus, w.used()}, []int64{1, 100})
}

func TestEnteredBasketsSignNothing(t *testing.T) {
	w := newWorld3(t)
	id := w.open(piece("a", 100, 1), weighed("b", 1000, 100))
	w.save(bo, id, w.want(id, "a", 10))
	late := portions(id, portion(chi, "a", 2), portion(bo, "b", 300))
	w.refuse(ana, order.KindEnter, late, "order/is-open")
	w.close(id)
	w.refuse(chi, order.KindEnter, late, "order/not-buyer")
	w.refuse(ana, order.KindEnter, portions(id, portion(chi, "b", 150)), "order/step-grams")
	w.refuse(ana, order.KindEnter, portions(id, portion(chi, "a", -1)), "order/range")
	w.refuse(ana, order.KindEnter, portions(id, portion(chi, "c", 1)), "order/no-article")
	w.refuse(ana, order.KindEnter, portions(id, portion(mill, "a", 1)), "order/not-customer")
	w.do(ana, order.KindEnter, late)
	w.expect(bo, 0, 1000)
	w.expect(chi, 0, 0)
	w.deliver(id)
	w.refuse(ana, order.KindEnter, late, "order/is-delivered")
	w.settle(id)
	w.expect(bo, -1200, 0)
	w.expect(chi, 0, 0)
	equal(t, "owed", [][]int64{w.owes(bo), w.owes(chi)}, [][]int64{{100}, {200}})
}

func TestEnteringKeepsConsentsAndPlaces(t *testing.T) {
	w := newWorld3(t)
	w.People.Bylaws = w.People.Bylaws.With(member.Setting{Name: member.OrderShort, Text: member.ShortByPlace})
	id := w.open(piece("a", 100, 1), piece("b", 110, 1))
	w.fill(bo, id, line(0, 2, 0, 120))
	w.save(chi, id, w.want(id, "b", 2))
	w.save(ana, id, w.want(id, "a", 1))
	w.close(id)
	w.do(ana, order.KindEnter, portions(id, portion(bo, "a", 0), portion(ana, "a", 0), portion(bo, "b", 2)))
	equal(t, "Bo's only line was swapped", w.counts(bo, id), counts{"b": 2})
	w.expect(bo, 0, 240)
	w.expect(ana, 0, 0)
	w.deliver(id, order.Arrival{Article: 1, Quantity: 2, Net: 110})
	w.settle(id)
	w.expect(bo, -220, 0)
	w.expect(chi, 0, 0)
}

func TestHandOutsMovePieces(t *testing.T) {
	w := newWorld3(t)
	id := w.openAtMill(piece("a", 100, 1))
	w.save(bo, id, w.want(id, "a", 5))
	w.save(chi, id, w.want(id, "a", 2))
	w.close(id)
	w.refuse(ana, order.KindHandOut, portions(id, portion(bo, "a", 1)), "order/undelivered")
	w.deliver(id)
	w.refuse(bo, order.KindHandOut, portions(id, portion(bo, "a", 1)), "order/not-buyer")
	w.refuse(ana, order.KindHandOut, portions(id, portion(bo, "a", 6)), "order/too-many-pieces")
	w.do(ana, order.KindHandOut, portions(id, portion(bo, "a", 6), portion(chi, "a", 1)))
	got := func() []int64 { return []int64{w.gets(id, 0, ana), w.gets(id, 0, bo), w.gets(id, 0, chi)} }
	equal(t, "after moving one", got(), []int64{0, 6, 1})
	fewer := order.DeliverBody{Order: id, Amend: true, Arrivals: []order.Arrival{{Quantity: 6, Net: 100}}}
	w.refuse(ana, order.KindDeliver, fewer, "order/too-many-pieces")
	w.do(ana, order.KindHandOut, portions(id, order.MemberPortion{Code: "a", Member: bo, Clear: true}, portion(ana, "a", 1)))
	equal(t, "after clearing Bo's", got(), []int64{1, 5, 1})
	w.settle(id)
	w.expect(ana, 0, 0)
	w.expect(bo, -500, 0)
	w.expect(chi, -100, 0)
	equal(t, "Ana had no basket, and owes", w.owes(ana), []int64{100})
}

func TestSubstituteArticleCanBeHandedOut(t *testing.T) {
	w := newWorld3(t)
	id := w.openAtMill(piece("a", 100, 1), piece("dear", 300, 1))
	w.save(bo, id, w.want(id, "a", 4))
	w.save(chi, id, limited(w.want(id, "dear", 1), 280))
	w.close(id)
	w.deliver(id, order.Arrival{Net: 100})
	instead := order.DeliverBody{Order: id, Amend: true,
		Arrivals: []order.Arrival{{Code: "b", Quantity: 4, Net: 110}, {Article: 1, Quantity: 1, Net: 300}}}
	w.refuse(ana, order.KindDeliver, instead, "order/no-article")
	w.amend(id, piece("b", 110, 1))
	w.do(ana, order.KindDeliver, instead)
	w.do(ana, order.KindHandOut, portions(id, portion(bo, "b", 4), portion(chi, "dear", 1)))
	w.settle(id)
	w.expect(bo, -440, 0)
	w.expect(chi, -280, 0) // her line was dropped, and its limit still holds
	equal(t, "Chi owes", w.owes(chi), []int64{20})
}
