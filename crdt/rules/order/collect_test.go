package order_test

import (
	"math/rand/v2"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/order"
)

func (w *world) tick(id, who record.ID) order.CollectBody {
	return order.CollectBody{Order: id, Member: who, Taken: w.Allocate(w.order(id)).TakenBy(who)}
}

// deliveredBread returns an order in which Ana, Bo and Chi want 1, 3 and 2 loaves.
func deliveredBread(t *testing.T) (w *world, id record.ID, gets func(...int64)) {
	w = newWorld5(t)
	id = w.openAtMill(piece("rye", 500, 1))
	for i, who := range []record.ID{ana, bo, chi} {
		w.save(who, id, w.want(id, "rye", []int64{1, 3, 2}[i]))
	}
	w.close(id)
	w.deliver(id)
	return w, id, func(want ...int64) {
		t.Helper()
		equal(t, "the loaves", []int64{w.gets(id, 0, ana), w.gets(id, 0, bo), w.gets(id, 0, chi)}, want)
	}
}

func loaves(n int64) order.Arrival { return order.Arrival{Quantity: n, Net: 500} }

func TestShortageFallsOnThoseWhoHaveNotCollected(t *testing.T) {
	w, id, gets := deliveredBread(t)
	w.refuse(bo, order.KindCollect, w.tick(id, bo), "order/not-buyer")
	w.refuse(ana, order.KindCollect, w.tick(id, mill), "order/no-basket")
	w.do(ana, order.KindCollect, w.tick(id, bo))
	w.deliver(id, loaves(5))
	gets(1, 3, 1)
	w.refuse(ana, order.KindHandOut, portions(id, portion(chi, "rye", 2)), "order/too-many-pieces")
	w.refuse(ana, order.KindDeliver, order.DeliverBody{Order: id, Arrivals: []order.Arrival{loaves(2)}}, "order/collected")
	w.do(ana, order.KindCollect, order.CollectBody{Order: id, Member: bo, Undo: true})
	gets(1, 2, 2)
}

func TestLateGoodsGoToTheOthersUpToTheirOrder(t *testing.T) {
	w, id, gets := deliveredBread(t)
	w.deliver(id, loaves(4))
	w.do(ana, order.KindCollect, w.tick(id, bo))
	w.deliver(id, loaves(6))
	gets(1, 2, 2)
	w.do(ana, order.KindHandOut, portions(id, portion(bo, "rye", 3)))
	w.settle(id)
	w.expect(bo, -1500, 0)
}

func TestTickKeepsWhatItsSignerSaw(t *testing.T) {
	w, id, gets := deliveredBread(t)
	seen := w.tick(id, bo)
	w.deliver(id, loaves(3))
	w.do(ana, order.KindCollect, seen)
	gets(0, 3, 0)
}

// TestCollectingChangesNoPortion mixes ticks with corrections of the delivery.
func TestCollectingChangesNoPortion(t *testing.T) {
	for seed := range uint64(60) {
		w, r := newWorld5(t), rand.New(rand.NewPCG(seed, 0))
		id, people := w.openAtMill(piece("rye", 500, 1)), w.households(7)
		for _, who := range people {
			w.save(who, id, piece("rye", 500, 1).Sign(w.order(id), 1+r.Int64N(9), r.Int64N(3), 0))
		}
		w.close(id)
		w.deliver(id)
		got := map[record.ID]int64{}
		for _, who := range people {
			if r.IntN(2) == 0 { // it is refused if more was collected
				_, _ = w.try(ana, order.KindDeliver, order.DeliverBody{Order: id, Arrivals: []order.Arrival{loaves(r.Int64N(50))}})
			}
			before := w.Allocate(w.order(id)).Lots[0]
			got[who] = w.gets(id, 0, who)
			w.do(ana, order.KindCollect, w.tick(id, who))
			for i, c := range w.Allocate(w.order(id)).Lots[0].Claims {
				if c.Quantity != before.Claims[i].Quantity || c.Collected && c.Quantity != got[c.Member] ||
					c.Quantity > c.Count+c.Tolerance || !c.Collected && c.Quantity < c.Count && before.Surplus != 0 {
					t.Fatalf("seed %d: %+v became %+v", seed, before.Claims[i], c)
				}
			}
		}
	}
}

func TestTickCountsAfterAConcurrentDeliveryOfTooFew(t *testing.T) {
	w, id, gets := deliveredBread(t)
	bos, chis := w.tick(id, bo), w.tick(id, chi)
	w.deliver(id, loaves(1))
	w.do(ana, order.KindCollect, bos)
	w.do(ana, order.KindCollect, chis)
	gets(0, 3, 2)
	w.refuse(ana, order.KindSettle, w.Allocate(w.order(id)).Settlement(w.order(id)), "order/collected")
	w.do(ana, order.KindCollect, order.CollectBody{Order: id, Member: chi, Undo: true})
	w.deliver(id, loaves(3))
	w.settle(id)
	w.expect(bo, -1500, 0)
}

func TestDeliveryFollowsWeightsFromSeveralRecords(t *testing.T) {
	for _, c := range []struct {
		stated, bos, chis, delivered int64
		portioned                    bool
	}{
		{1500, 560, 540, 1600, false}, {1580, 590, 420, 1580, false},
		{1500, 450, 580, 1530, true}, {1500, 450, 480, 1430, true}, {1500, 280, 480, 1260, true},
	} {
		w, cheese := newWorld5(t), piece("cheese", 1600, 100)
		cheese.Per, cheese.Step = order.Kilogram, 100
		id := w.openAtMill(cheese)
		for _, who := range []record.ID{ana, bo, chi} {
			w.save(who, id, w.want(id, "cheese", 500))
		}
		w.close(id)
		w.deliver(id, order.Arrival{Quantity: c.stated, Net: 1600})
		for _, b := range []order.DeliverBody{
			{Weights: []order.Weight{{Member: bo, Grams: c.bos, Portioned: c.portioned}}},
			{Weights: []order.Weight{{Member: chi, Grams: c.chis}}},
			{Arrivals: []order.Arrival{{Quantity: c.delivered, Net: 1000, Uncounted: true}}},
		} {
			b.Order, b.Amend = id, true
			w.do(ana, order.KindDeliver, b)
			equal(t, "the unweighed portion", w.gets(id, 0, ana), 500)
			if len(b.Weights) == 0 || b.Weights[0].Member == chi {
				equal(t, "the delivery", w.Allocate(w.order(id)).Lots[0].Delivered, c.delivered)
			}
		}
		w.settle(id)
		equal(t, "the settled delivery", w.Sold(id)[0].Delivered, c.delivered)
	}
}

func TestNewPriceKeepsAPortionedDelivery(t *testing.T) {
	w, cheese := newWorld5(t), piece("cheese", 1600, 100)
	cheese.Per, cheese.Step = order.Kilogram, 100
	id := w.openAtMill(cheese)
	for _, who := range []record.ID{bo, chi} {
		w.save(who, id, w.want(id, "cheese", 500))
	}
	w.close(id)
	weights := []order.Weight{{Member: bo, Grams: 450, Portioned: true}}
	w.do(ana, order.KindDeliver, order.DeliverBody{Order: id, Weights: weights})
	noShow := []order.MemberPortion{{Member: chi, Code: "cheese"}}
	w.do(ana, order.KindHandOut, order.PortionsBody{Order: id, Portions: noShow})
	price := []order.Arrival{{Quantity: 950, Net: 1000, Uncounted: true}}
	w.do(ana, order.KindDeliver, order.DeliverBody{Order: id, Amend: true, Arrivals: price})
	lot := w.Allocate(w.order(id)).Lots[0]
	equal(t, "delivered, left over and price", []int64{lot.Delivered, lot.Surplus, lot.Net}, []int64{950, 500, 1000})

	price[0].Uncounted, weights[0] = false, order.Weight{Member: bo, Grams: 400}
	w.do(ana, order.KindDeliver, order.DeliverBody{Order: id, Amend: true, Arrivals: price})
	w.do(ana, order.KindDeliver, order.DeliverBody{Order: id, Amend: true, Weights: weights})
	equal(t, "a stated delivery after a lighter portion", w.Allocate(w.order(id)).Lots[0].Delivered, 950)
}

func TestConcurrentCountAndPriceBothHold(t *testing.T) {
	count, price := order.Arrival{Quantity: 5, Net: 500, Unpriced: true}, order.Arrival{Quantity: 6, Net: 400, Uncounted: true}
	for _, both := range [][]order.Arrival{{count, price}, {price, count}} {
		w, id, _ := deliveredBread(t)
		for i := range both {
			w.do(ana, order.KindDeliver, order.DeliverBody{Order: id, Amend: true, Arrivals: both[i : i+1]})
		}
		lot := w.Allocate(w.order(id)).Lots[0]
		equal(t, "the quantity and the price", []int64{lot.Delivered, lot.Net}, []int64{5, 400})
	}
}

func TestDeliveryCanShrinkAfterItsSparePiecesWerePromised(t *testing.T) {
	w, id, gets := deliveredBread(t)
	w.deliver(id, loaves(8))
	w.do(ana, order.KindHandOut, portions(id, portion(ana, "rye", 3)))
	w.refuse(ana, order.KindHandOut, portions(id, portion(ana, "rye", 4)), "order/too-many-pieces")
	w.do(ana, order.KindDeliver, order.DeliverBody{Order: id, Amend: true, Arrivals: []order.Arrival{loaves(7)}})
	gets(3, 2, 2)
}

func TestCancelledSaleLeavesNoMeasurement(t *testing.T) {
	w, cheese, sale := newWorld5(t), piece("cheese", 200, 1), record.ID{9, 9}
	cheese.Measure = "100 g"
	id := w.openAtMill(cheese)
	w.save(bo, id, w.want(id, "cheese", 1))
	wanted := []order.Wanted{{Code: "cheese", Quantity: 4, MaxPrice: order.NoLimit}}
	if _, err := w.PlaceSale(w.Env, w.order(id), sale, wanted); err != nil {
		t.Fatal(err)
	}
	w.close(id)
	w.do(ana, order.KindDeliver, order.DeliverBody{Order: id, Weights: []order.Weight{{Member: sale, Grams: 440, Pieces: 4}}})
	w.CancelSale(w.Env, id, sale, false)
	w.settle(id)
	equal(t, "the excess weight", w.Sold(id)[0].Excess, 0)
}

func TestOverCollectedArticleHoldsUpNoOther(t *testing.T) {
	w := newWorld5(t)
	id := w.openAtMill(piece("rye", 500, 1), piece("salt", 100, 1))
	w.save(bo, id, w.want(id, "rye", 3))
	w.save(chi, id, w.want(id, "salt", 1))
	w.close(id)
	w.deliver(id)
	bos := w.tick(id, bo)
	w.deliver(id, loaves(1))
	w.do(ana, order.KindCollect, bos)
	salt := []order.Arrival{{Code: "salt", Quantity: 2, Net: 100}}
	w.do(ana, order.KindDeliver, order.DeliverBody{Order: id, Amend: true, Arrivals: salt})
	w.do(ana, order.KindHandOut, portions(id, portion(chi, "salt", 2)))
	w.refuse(ana, order.KindHandOut, portions(id, portion(chi, "salt", 3)), "order/too-many-pieces")
	w.refuse(ana, order.KindHandOut, portions(id, portion(chi, "rye", 1)), "order/collected")
}
