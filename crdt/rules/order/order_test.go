package order_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

func TestPriceFollowsFoodsoft(t *testing.T) {
	a := order.Article{Net: 120, Deposit: 15, Tax: 70_000, Per: 1}
	if gross, price := a.Gross(), a.Price(50_000); gross != 144 || price != 151 {
		t.Errorf("gross %d and price %d, want 144 and 151", gross, price)
	}
	if got := (order.Article{Net: 150, Tax: 70_000}).Gross(); got != 161 {
		t.Errorf("160.5 is rounded to %d", got)
	}
}

func TestCasesFollowFoodsoft(t *testing.T) {
	for _, c := range [][3]int64{{0, 2, 0}, {0, 5, 0}, {2, 1, 0}, {2, 2, 1}, {4, 2, 1}, {4, 4, 1}, {5, 3, 2},
		{5, 4, 2}} {
		if got := piece("a", 1, 4).Cases(c[0], c[1]); got != c[2] {
			t.Errorf("%d+%d gives %d cases of 4, want %d", c[0], c[1], got, c[2])
		}
	}
}

func TestToleranceIsSharedInProportion(t *testing.T) {
	for _, c := range []struct{ size, bo, boMore, chi, chiMore, boGets, chiGets int64 }{
		{5, 2, 2, 1, 1, 3, 2}, {21, 3, 5, 9, 4, 8, 13},
	} {
		w := newWorld(t)
		id := w.open(piece("a", 100, c.size))
		w.fill(bo, id, line(0, c.bo, c.boMore, 100))
		w.fill(chi, id, line(0, c.chi, c.chiMore, 100))
		if first, second := w.gets(id, 0, bo), w.gets(id, 0, chi); first != c.boGets || second != c.chiGets {
			t.Errorf("%+v: they get %d and %d", c, first, second)
		}
	}
}

func TestOrderBalancesFromOpeningToRefund(t *testing.T) {
	w := newWorld(t)
	w.do(ana, order.KindSupplier, order.SupplierBody{Name: "Mill", Unit: "euro"})
	if order.SupplierID(coopID, "MILL") != mill {
		t.Error("a supplier's ID depends on the case of its name")
	}
	juice := order.Article{Code: "j", Name: "Juice", Net: 120, Deposit: 15, Tax: 70_000, Per: 1, Case: 6, Step: 1}
	b := terms(juice, weighed("cheese", 1000, 100))
	b.Supplier, b.Markup = mill, 50_000
	id := w.do(ana, order.KindOpen, b)
	w.fill(bo, id, line(0, 4, 0, 159), line(1, 500, 0, 1103))
	w.fill(chi, id, line(0, 1, 1, 159))
	w.expect(bo, 0, 4*159+552)
	w.expect(chi, 0, 2*159) // the tolerance is reserved too
	w.refuse(ana, order.KindDeliver, order.DeliverBody{Order: id}, "order/is-open")
	w.close(id)
	w.refuse(ana, order.KindBasket, basket(id, line(0, 1, 0, 159)), "order/is-closed")
	w.refuse(ana, order.KindSettle, w.settlement(id), "order/undelivered")

	w.deliver(id)
	reviewed := w.settlement(id)
	heavy := order.DeliverBody{Order: id, Weights: []order.Weight{{Article: 1, Member: bo, Grams: 520}}, Amend: true}
	w.refuse(ana, order.KindDeliver, heavy, "order/overweight")
	w.deliver(id, order.Arrival{Article: 0, Quantity: 5, Net: 120}, order.Arrival{Article: 1, Quantity: 520, Net: 1000})
	w.do(ana, order.KindDeliver, heavy)
	w.refuse(ana, order.KindSettle, reviewed, "order/totals-changed")
	w.settle(id)
	w.refuse(ana, order.KindSettle, reviewed, "order/is-settled")
	w.refuse(ana, order.KindCancel, order.NameBody{Order: id}, "order/is-settled")
	w.expect(bo, -(4*151 + 546), 0)
	w.expect(chi, -151, 0)
	w.expect(mill, 5*144+520, 0)
	if label, _ := w.Ledger.Labels.Get(ledger.DerivedID(id, "order/charge", bo)); label != "order/charge" {
		t.Errorf("the charge has the label %q", label)
	}

	empties := order.CreditBody{Order: id, Member: bo, Count: 3, Empties: true}
	w.do(ana, order.KindCredit, empties)
	w.expect(bo, -(4*151+546)+3*16, 0)
	w.refuse(ana, order.KindCredit, empties, "order/refunded-meanwhile")
	empties.Refunded = 48
	w.refuse(ana, order.KindCredit, empties, "order/refund-count")
	w.refuse(ana, order.KindCredit, order.CreditBody{Order: id, Member: ana, Count: 1}, "order/refund-self")
	w.refuse(ana, order.KindCredit, order.CreditBody{Order: id, Article: 1, Member: chi, Count: 1}, "order/no-portion")
	w.do(ana, order.KindCredit, order.CreditBody{Order: id, Member: bo, Count: 4, Refunded: 48})
	w.expect(bo, -546, 0) // the refunds stop at the charge
}

func TestOnlyBuyersManageOrders(t *testing.T) {
	w := newWorld(t)
	id := w.open(piece("a", 100, 1))
	w.refuse(bo, order.KindClose, order.NameBody{Order: id}, "order/not-buyer")
	w.join(bo, member.Buyer)
	w.refuse(ana, order.KindClose, order.NameBody{Order: id}, "order/not-buyer")
	w.do(bo, order.KindClose, order.NameBody{Order: id})
}

func TestBadOrdersAreRefused(t *testing.T) {
	w := newWorld(t)
	w.do(ana, order.KindSupplier, order.SupplierBody{Name: "Clock", Unit: "hour"})
	for _, c := range []struct {
		code  string
		spoil func(*order.OpenBody)
	}{
		{"order/empty-field", func(b *order.OpenBody) { b.Title = "" }},
		{"order/unit", func(b *order.OpenBody) { b.Unit = "yen" }},
		{"order/fund", func(b *order.OpenBody) { b.Fund = ana }},
		{"supplier/none", func(b *order.OpenBody) { b.Supplier = ana }},
		{"supplier/unit", func(b *order.OpenBody) { b.Supplier = order.SupplierID(coopID, "Clock") }},
		{"order/range", func(b *order.OpenBody) { b.Markup = -1 }},
		{"order/range", func(b *order.OpenBody) { b.Articles[0].Net = 1 << 62 }},
		{"order/range", func(b *order.OpenBody) { b.Articles[0].Per = 0 }},
		{"order/range", func(b *order.OpenBody) { b.Articles[0].Step = 0 }},
		{"order/case-step", func(b *order.OpenBody) { b.Articles[0].Step = 4 }},
		{"order/article-count", func(b *order.OpenBody) { b.Articles = nil }},
		{"order/code-twice", func(b *order.OpenBody) { b.Articles = append(b.Articles, piece("A", 1, 1)) }},
	} {
		b := terms(piece("a", 100, 6))
		c.spoil(&b)
		w.refuse(ana, order.KindOpen, b, c.code)
	}
	for range order.MaxActive {
		w.open(piece("a", 100, 6))
	}
	w.refuse(ana, order.KindOpen, terms(piece("a", 100, 6)), "order/too-many")
}

func TestBadBasketsReserveNothing(t *testing.T) {
	w := newWorld(t)
	id := w.open(piece("a", 100, 1), weighed("b", 100, 100))
	w.fill(bo, id, line(0, 30, 0, 100))
	w.refuse(bo, order.KindBasket, basket(id, line(0, 50, 1, 100)), "order/short")
	w.refuse(bo, order.KindBasket, basket(id, line(0, order.MaxQuantity, 0, ledger.MaxAmount)), "order/short")
	w.refuse(bo, order.KindBasket, basket(id, line(0, -1, 2, 100)), "order/range")
	w.refuse(bo, order.KindBasket, basket(id, line(1, 150, 0, 100)), "order/step-grams")
	w.refuse(bo, order.KindBasket, basket(id, line(2, 1, 0, 100)), "order/article-number")
	w.refuse(bo, order.KindBasket, basket(id, line(0, 1, 0, 100), line(0, 1, 0, 100)), "order/unsorted")
	w.expect(bo, 0, 3000)
	w.fill(bo, id, line(0, 50, 0, 100))
	w.fill(bo, id)
	w.expect(bo, 0, 0)
	people := w.households(order.MaxBaskets)
	for _, who := range people {
		w.fill(who, id, line(0, 1, 0, 100))
	}
	w.refuse(bo, order.KindBasket, basket(id, line(0, 1, 0, 100)), "order/too-many-baskets")
	w.fill(people[0], id, line(0, 2, 0, 100))
}

func TestChargesStayWithinTheBasket(t *testing.T) {
	w := newWorld(t)
	id := w.open(piece("a", 100, 1), weighed("b", 1000, 100))
	w.fill(bo, id, line(0, 2, 0, 105))
	w.fill(chi, id, line(0, 2, 2, 130), line(1, 100, 0, 1050))
	w.do(ana, order.KindPrice, order.PriceBody{Order: id, Prices: []order.NewPrice{{Net: 110}}})
	w.close(id)
	w.expect(bo, 0, 0) // the line dropped out
	w.do(ana, order.KindDeliver, order.DeliverBody{Order: id,
		Arrivals: []order.Arrival{{Quantity: 2, Net: 200}, {Article: 1, Quantity: 900, Net: 1000}},
		Weights:  []order.Weight{{Article: 1, Member: chi, Grams: 900}}})
	w.settle(id)
	w.expect(bo, 0, 0)
	w.expect(chi, -(2*130 + 105), 0)
}

func TestOrdersThatEndEarlyReleaseEverything(t *testing.T) {
	w := newWorld(t)
	b := terms(piece("a", 100, 1))
	b.Minimum = 300
	small, enough := w.do(ana, order.KindOpen, b), w.do(ana, order.KindOpen, b)
	w.fill(bo, small, line(0, 2, 0, 100))
	w.fill(bo, enough, line(0, 3, 0, 100))
	w.close(small)
	w.close(enough)
	if first, second := w.order(small).Status, w.order(enough).Status; first != order.Failed || second != order.Closed {
		t.Errorf("the orders are %v and %v", first, second)
	}
	w.expect(bo, 0, 300)
	w.do(ana, order.KindCancel, order.NameBody{Order: enough})
	w.expect(bo, 0, 0)
}

func TestMostTellersCloseAnOrder(t *testing.T) {
	w := newWorld(t)
	w.People.Tellers = []record.Key{record.Key(ana), record.Key(bo)}
	b := terms(piece("a", 100, 1))
	w.refuse(bo, order.KindExpire, order.NameBody{Order: w.do(ana, order.KindOpen, b)}, "order/no-deadline")
	b.ClosesAt = 1
	first, second := order.NameBody{Order: w.do(ana, order.KindOpen, b)},
		order.NameBody{Order: w.do(ana, order.KindOpen, b)}
	w.refuse(chi, order.KindExpire, first, "close/not-teller")
	w.do(bo, order.KindExpire, first)
	w.do(bo, order.KindExpire, second)
	w.fill(chi, first.Order, line(0, 1, 0, 100))
	w.do(ana, order.KindExpire, first)
	w.refuse(chi, order.KindBasket, basket(first.Order), "order/is-closed")
	w.People.Tellers = w.People.Tellers[1:]
	w.Review(w.Env)
	w.refuse(chi, order.KindBasket, basket(second.Order), "order/is-closed")
}

func TestStandingOrdersWaitForAllParts(t *testing.T) {
	w := newWorld(t)
	standing := func(who record.ID, lines ...order.StandingLine) {
		w.do(who, order.KindStanding, order.StandingBody{Series: "weekly", Unit: "euro", Lines: lines})
	}
	standing(bo, order.StandingLine{Code: "B", Count: 2, MaxPrice: 900}, order.StandingLine{Code: "gone", Count: 1},
		order.StandingLine{Code: "a", Count: 1, MaxPrice: 99})
	standing(chi, order.StandingLine{Code: "a", Count: 60, MaxPrice: 100})
	b := terms(piece("a", 100, 1))
	b.Series, b.Parts = "Weekly", 1
	id := w.do(ana, order.KindOpen, b)
	w.refuse(bo, order.KindBasket, basket(id), "order/is-incomplete")
	rest := order.ArticlesBody{Order: id, Part: 2, Articles: []order.Article{piece("b", 200, 1)}}
	w.refuse(ana, order.KindArticles, rest, "order/part")
	rest.Part = 1
	w.do(ana, order.KindArticles, rest)
	w.expect(bo, 0, 2*210)
	w.expect(chi, 0, 0)
	if missed, _ := w.Missed.Get(order.Key{In: id, Of: bo}); !slices.Equal(missed.Codes, []string{"gone", "a"}) {
		t.Errorf("Bo missed %+v", missed)
	}
	if missed, _ := w.Missed.Get(order.Key{In: id, Of: chi}); !missed.Short {
		t.Errorf("Chi missed %+v", missed)
	}
}

func TestDepartureLeavesClosedOrders(t *testing.T) {
	w := newWorld(t)
	open, closed := w.open(piece("a", 100, 1)), w.open(piece("a", 100, 1))
	w.fill(bo, open, line(0, 1, 0, 100))
	w.fill(bo, closed, line(0, 2, 0, 100))
	w.do(bo, order.KindStanding, order.StandingBody{Series: "s", Unit: "euro",
		Lines: []order.StandingLine{{Code: "a", Count: 1}}})
	w.close(closed)
	w.People.Members.Put(bo, member.Member{ID: bo, Status: member.StatusExpelled})
	w.Depart(w.Env, bo)
	w.expect(bo, 0, 200)
	w.deliver(closed)
	w.settle(closed)
	w.expect(bo, -200, 0)
	w.refuse(ana, order.KindCredit, order.CreditBody{Order: closed, Member: bo, Count: 1}, "order/refund-gone")
	if w.Standing.Len() > 0 {
		t.Error("the standing order remains")
	}
}

func TestCatalogueCanBeChangedWithinLimit(t *testing.T) {
	w := newWorld(t)
	w.do(ana, order.KindSupplier, order.SupplierBody{Name: "Mill", Unit: "euro"})
	w.refuse(ana, order.KindSupplier, order.SupplierBody{Name: "mill", Unit: "hour"}, "supplier/exists")
	w.do(ana, order.KindCatalogue, order.CatalogueBody{Supplier: mill,
		Put: []order.Article{piece("a", 1, 1), piece("b", 2, 1)}})
	w.do(ana, order.KindCatalogue, order.CatalogueBody{Supplier: mill, Put: []order.Article{piece("B", 3, 1)},
		Remove: []string{"A"}})
	supplier, _ := w.Suppliers.Get(mill)
	if got := slices.Collect(w.Catalogue(mill)); !slices.Equal(got, []order.Article{piece("B", 3, 1)}) ||
		supplier.Articles != 1 {
		t.Errorf("the catalogue has %d articles: %+v", supplier.Articles, got)
	}
	var many []order.Article
	for i := range order.MaxCatalogue {
		many = append(many, piece(fmt.Sprint(i), 1, 1))
	}
	w.refuse(ana, order.KindCatalogue, order.CatalogueBody{Supplier: mill, Put: many}, "supplier/too-many-articles")
}

// TestAnyOrderOfActsKeepsTheBooks applies random acts, many of them invalid.
func TestAnyOrderOfActsKeepsTheBooks(t *testing.T) {
	settled := 0
	for seed := range uint64(60) {
		r, w := rand.New(rand.NewPCG(seed, 1)), newWorld(t)
		number := func() int64 { return []int64{0, 1, 2, 3, 100, 200, 300, -1, 1 << 62}[r.IntN(7+r.IntN(3))] }
		id := w.open(piece("a", 2, 3), weighed("b", 100, 300))
		for range 150 {
			who, article := []record.ID{ana, bo, chi}[r.IntN(3)], r.Uint32N(2)
			refunded := int64(0)
			if receipt := w.Receipt(id, who); len(receipt) > 0 {
				refunded = receipt[0].Refunded
			}
			switch n := r.IntN(40); {
			case n < 20:
				w.try(who, order.KindBasket, basket(id, line(article, number(), number(), number())))
			case n < 22:
				w.try(ana, order.KindPrice, order.PriceBody{Order: id,
					Prices: []order.NewPrice{{Article: article, Net: number()}}})
			case n < 24:
				w.try(ana, order.KindClose, order.NameBody{Order: id})
			case n < 28:
				w.try(ana, order.KindDeliver, order.DeliverBody{Order: id, Amend: r.IntN(2) == 0,
					Arrivals: []order.Arrival{{Article: article, Quantity: number(), Net: number()}}})
			case n < 30:
				w.try(ana, order.KindDeliver, order.DeliverBody{Order: id, Amend: true,
					Weights: []order.Weight{{Article: 1, Member: who, Grams: number()}}})
			case n < 33:
				if _, err := w.try(ana, order.KindSettle, w.settlement(id)); err == nil {
					settled++
				}
			case n < 37:
				w.try(ana, order.KindCredit, order.CreditBody{Order: id, Article: article, Member: who, Count: number(),
					Refunded: refunded})
			case n < 38:
				w.Depart(w.Env, who)
			case w.order(id).Status.Final():
				id = w.open(piece("a", 2, 3), weighed("b", 100, 300))
			case r.IntN(4) == 0:
				w.do(ana, order.KindCancel, order.NameBody{Order: id})
			}
			w.checkBooks()
			if a := w.Ledger.Account(w.order(id).Account(who)); a.Balance > 0 || a.Balance-a.Reserved < -5000 {
				t.Fatalf("seed %d: a member has %+v", seed, a)
			}
		}
	}
	if settled < 30 {
		t.Errorf("only %d orders were settled", settled)
	}
}
