package order_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/internal/lab/tier"
)

// offered returns the codes of what an order offers.
func (w *world) offered(id record.ID) (codes []string) {
	for offer := range w.Offered(w.order(id)) {
		codes = append(codes, offer.Code)
	}
	return codes
}

func (w *world) stock(articles ...order.Article) {
	w.Helper()
	w.do(ana, order.KindCatalogue, order.CatalogueBody{Supplier: mill, Put: articles})
}

func in(category string, a order.Article) order.Article {
	a.Category = category
	return a
}

func catalogueOrder(categories ...string) order.OpenBody {
	return order.OpenBody{Title: "Week 1", Unit: "euro", Supplier: mill, Catalogue: true, Categories: categories}
}

func TestCatalogueOrderListsOnlyWhatIsOrdered(t *testing.T) {
	w := newWorld3(t)
	w.stock(in("Fruit", piece("a", 100, 1)), in("Soap", piece("b", 200, 1)), in("Fruit", piece("c", 300, 1)),
		in("Fruit", piece("d", 400, 1)))
	equal(t, "the whole catalogue", w.offered(w.do(ana, order.KindOpen, catalogueOrder())), []string{"a", "b", "c", "d"})
	id := w.do(ana, order.KindOpen, catalogueOrder("fruit"))
	equal(t, "one category", w.offered(id), []string{"a", "c", "d"})
	w.save(bo, id, w.want(id, "c", 1), piece("b", 200, 1).Sign(w.order(id), 1, 0, 0))
	equal(t, "another category is left out", w.missed(bo, id), []string{"b"})
	w.save(chi, id, w.want(id, "C", 2))
	equal(t, "listed", w.order(id).Articles, 1)
	w.refuse(bo, order.KindBasket, basket(id, line(0, 1, 0, 300)), "order/needs-codes")
	w.refuse(ana, order.KindPrice, order.PriceBody{Order: id}, "order/needs-codes")

	w.stock(in("Fruit", piece("a", 110, 1)), in("Fruit", piece("c", 999, 1)))
	equal(t, "only a listed article keeps its price", []int64{w.want(id, "a", 1).Estimate, w.want(id, "c", 1).Estimate},
		[]int64{110, 300})
	w.do(ana, order.KindAmend, order.AmendBody{Order: id, Withdraw: []string{"d"}})
	equal(t, "offered", w.offered(id), []string{"c", "a"})
	w.close(id)
	w.do(ana, order.KindEnter, portions(id, portion(chi, "a", 1)))
	w.deliver(id)
	w.settle(id)
	w.expect(bo, -300, 0)
	w.expect(chi, -710, 0)
	w.expect(mill, 1010, 0)
	equal(t, "offered once it is over", w.offered(id), nil)
}

func TestBadPlansAreRefused(t *testing.T) {
	w := newWorld3(t)
	for _, c := range []struct {
		code  string
		spoil func(*order.OpenBody)
	}{
		{"order/needs-supplier", func(b *order.OpenBody) { b.Supplier = record.ID{} }},
		{"order/needs-supplier", func(b *order.OpenBody) { *b = terms(piece("a", 1, 1)); b.Repeat = true }},
		{"order/article-count", func(b *order.OpenBody) { b.Catalogue = false }},
		{"order/range", func(b *order.OpenBody) { b.Pickup = 1 << 62 }},
		{"order/range", func(b *order.OpenBody) { b.Categories = make([]string, order.MaxCategories+1) }},
		{"order/long-field", func(b *order.OpenBody) { b.Categories = []string{fmt.Sprintf("%081d", 0)} }},
		{"order/not-repeating", func(b *order.OpenBody) { b.Follows = bo }},
	} {
		b := catalogueOrder()
		c.spoil(&b)
		w.refuse(ana, order.KindOpen, b, c.code)
	}
}

func TestRepeatingOrderHasOneSuccessor(t *testing.T) {
	w := newWorld3(t)
	repeating := func() (ids []record.ID) {
		for o := range w.Repeating() {
			ids = append(ids, o.ID)
		}
		return ids
	}
	b := catalogueOrder()
	b.Repeat = true
	first := w.do(ana, order.KindOpen, b)
	w.finish(first)
	equal(t, "a settled order still repeats", repeating(), []record.ID{first})
	b.Follows = first
	second := w.do(ana, order.KindOpen, b)
	w.refuse(ana, order.KindOpen, b, "order/not-repeating")
	equal(t, "the links", []record.ID{w.PlanOf(first).Next, w.PlanOf(second).Follows}, []record.ID{second, first})
	equal(t, "only the last repeats", repeating(), []record.ID{second})

	w.do(ana, order.KindEdit, order.EditBody{Order: second, Changed: order.TermRepeat})
	equal(t, "after stopping", repeating(), nil)
	b.Follows = second
	w.refuse(ana, order.KindOpen, b, "order/not-repeating")

	b.Follows = record.ID{}
	for range order.MaxActive {
		w.do(ana, order.KindCancel, order.NameBody{Order: w.do(ana, order.KindOpen, b)})
	}
	w.refuse(ana, order.KindOpen, b, "order/too-many")
}

func TestLargeCatalogueStaysWithinLimits(t *testing.T) {
	tier.Long(t)
	w := newWorld3(t)
	var many []order.Article
	for i := range order.MaxLargeCatalogue {
		many = append(many, piece(fmt.Sprint(i), 1, 1))
	}
	w.do(ana, order.KindCatalogue, order.CatalogueBody{Supplier: mill, Put: many, Layout: "code;name"})
	w.stock(many[0])
	equal(t, "the layout is kept", w.LayoutOf(mill), "code;name")
	extra := []order.Article{piece("extra", 1, 1)}
	w.refuse(ana, order.KindCatalogue, order.CatalogueBody{Supplier: mill, Put: extra}, "supplier/too-many-articles")
	w.refuse(ana, order.KindCatalogue, order.CatalogueBody{Supplier: mill, Layout: fmt.Sprintf("%02001d", 0)},
		"order/long-field")
	id := w.do(ana, order.KindOpen, catalogueOrder())
	w.amend(id, many...)
	w.refuse(ana, order.KindAmend, order.AmendBody{Order: id, Put: extra}, "order/article-count")
}

// TestOrdersInProgressSurviveAdoption begins the same order under rules version 2, and adopts version 3 at each stage.
// Bo reserves 0.99 for a line that is dropped, 2.10 for two pieces and 1.05 for cheese. He gets goods for 5.00.
func TestOrdersInProgressSurviveAdoption(t *testing.T) {
	for stage, want := range map[order.Status]struct{ paid, owed int64 }{
		order.Incomplete: {414, 86}, order.Open: {414, 86},
		order.Closed: {315, 185}, order.Delivered: {315, 185}, // closing released the dropped line
		order.Settled: {305, 0}, // each line was capped
	} {
		t.Run(stage.String(), func(t *testing.T) {
			w := newWorld(t)
			w.People.Tellers = []record.Key{record.Key(chi)}
			b := terms(piece("dear", 100, 1), piece("a", 100, 1))
			b.Parts, b.ClosesAt = 1, day
			id := w.do(ana, order.KindOpen, b)
			cheese := []order.Article{weighed("b", 1000, 100)}
			for _, step := range []func(){
				func() { w.do(ana, order.KindArticles, order.ArticlesBody{Order: id, Part: 1, Articles: cheese}) },
				func() {
					w.fill(bo, id, line(0, 1, 0, 99), line(1, 2, 0, 105), line(2, 100, 0, 1050))
					w.do(chi, order.KindExpire, order.NameBody{Order: id})
				},
				func() {
					w.do(ana, order.KindDeliver, order.DeliverBody{Order: id,
						Arrivals: []order.Arrival{{Article: 2, Quantity: 300, Net: 1000}},
						Weights:  []order.Weight{{Article: 2, Member: bo, Grams: 300}}})
				},
				func() {
					if stage < order.Settled { // its articles can now be named by code
						w.do(ana, order.KindHandOut, portions(id, portion(bo, "A", 2)))
						equal(t, "closed at", w.PlanOf(id).ClosedAt, day)
					}
					w.settle(id)
				},
				func() { w.adjust(id, change(bo, 10)) },
			} {
				if w.order(id).Status == stage {
					w.upgrade()
				}
				step()
			}
			w.expect(bo, -want.paid, 0)
			equal(t, "owed", w.owes(bo), slices.DeleteFunc([]int64{want.owed, 10}, func(n int64) bool { return n == 0 }))
			w.do(ana, order.KindCredit, order.CreditBody{Order: id, Code: "a", Member: bo, Count: 1})
			w.refuse(ana, order.KindAdjust, w.adjustment(id, change(bo, 99-want.paid)), "order/refund-too-much")
			w.adjust(id, change(bo, 100-want.paid))
			w.expect(bo, 0, 0)
		})
	}
}

func TestOlderRulesRefuseNewFields(t *testing.T) {
	w := newWorld(t)
	w.People.Tellers = []record.Key{record.Key(ana)}
	id := w.open(piece("a", 100, 1))
	w.refuse(ana, order.KindOpen, catalogueOrder(), "act/unreadable")
	w.refuse(ana, order.KindCatalogue, order.CatalogueBody{Layout: "x"}, "act/unreadable")
	w.refuse(ana, order.KindExpire, order.DeadlineBody{Order: id, At: 1}, "act/unreadable")
	w.close(id)
	_, due := w.NextDeadline(w.People, w.order(id), record.Key(ana))
	equal(t, "a teller has something to state", due, false)
	w.refuse(ana, order.KindDeliver, order.DeliverBody{Order: id, Arrivals: []order.Arrival{{Code: "a"}}}, "act/unreadable")
	w.refuse(ana, order.KindDeliver, order.DeliverBody{Order: id, Weights: []order.Weight{{Code: "a"}}}, "act/unreadable")
	w.refuse(ana, order.KindSettle, order.SettleBody{Order: id, Owed: 1}, "act/unreadable")
	w.refuse(ana, order.KindSettle, order.SettleBody{Order: id, Invoiced: 1}, "act/unreadable")
	w.refuse(ana, order.KindCredit, order.CreditBody{Order: id, Code: "a"}, "act/unreadable")
}
