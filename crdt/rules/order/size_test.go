package order_test

import (
	"testing"

	"coop/crdt/rules/order"
)

func TestSizesAreQuantities(t *testing.T) {
	for measure, want := range map[string]order.Size{
		"100 g": {N: 100, Unit: "g"}, "Kopf ca.1,5KG": {N: 1500, Unit: "g"}, "75cl": {N: 750, Unit: "ml"},
		"Liter": {N: 1000, Unit: "ml"}, "1 lb": {N: 454, Unit: "g"}, "(250g)": {N: 250, Unit: "g"},
		"": {}, "bunch": {}, "6 x 1 l": {}, "1.000 g": {}, "400-600 g": {}, "1/3 kg": {}, "0 g": {},
		"1/2 kg": {N: 500, Unit: "g"}, "gr. 250": {N: 250, Unit: "g"}, "etto": {N: 100, Unit: "g"},
	} {
		equal(t, measure, order.SizeOf(measure), want)
	}
	for pair, want := range map[[2]string]bool{
		{"500 g", "500g"}: true, {"0,5 kg jar", "500 gr. Jar"}: true, {"6×1 l", "6 x 1000ml"}: true,
		{"500 g", "500 ml"}: false, {"500 g", "50 g"}: false, {"1,5 l", "15 l"}: false, {"1 l jar", "1 l can"}: false,
	} {
		equal(t, pair[0]+" is "+pair[1], order.SameMeasure(pair[0], pair[1]), want)
	}
}

func FuzzSize(f *testing.F) {
	f.Add("999999.999 kg")
	f.Add("..5 g g")
	f.Fuzz(func(t *testing.T, measure string) {
		if size := order.SizeOf(measure); size.N < 0 || size.N > order.MaxQuantity || (size.N == 0) != (size.Unit == "") {
			t.Errorf("%q is %v", measure, size)
		}
	})
}

func TestPiecesAreBilledByTheirMeasure(t *testing.T) {
	w, cheese := newWorld5(t), piece("cheese", 200, 1)
	cheese.Measure, cheese.Deposit = "100 g", 10
	id := w.openAtMill(cheese, piece("egg", 40, 1))
	w.save(bo, id, w.want(id, "cheese", 4))
	w.close(id)
	weigh := func(weight order.Weight) order.DeliverBody {
		weight.Member = bo
		return order.DeliverBody{Order: id, Weights: []order.Weight{weight}}
	}
	w.refuse(ana, order.KindDeliver, weigh(order.Weight{Article: 1, Grams: 60, Pieces: 1}), "order/not-weighed")
	w.do(ana, order.KindDeliver, weigh(order.Weight{Grams: 4400, Pieces: 4}))
	w.do(ana, order.KindDeliver, weigh(order.Weight{Grams: 440, Pieces: 4}))
	w.do(ana, order.KindCollect, w.tick(id, bo))
	w.deliver(id)
	w.settle(id)
	w.expect(bo, -880-40, 0)
	w.expect(mill, 880+40, 0)
	equal(t, "the weight and its excess", []int64{w.Measured(id, bo, 0), w.Sold(id)[0].Excess}, []int64{440, 40})
}

func TestMarkupOnADepositGoesByThePiece(t *testing.T) {
	w, honey := newWorld5(t), piece("honey", 1000, 1)
	honey.Measure, honey.Deposit = "1 kg", 300
	b := terms(honey)
	b.Markup = 100_000
	id := w.do(ana, order.KindOpen, b)
	w.save(bo, id, w.want(id, "honey", 1))
	w.close(id)
	w.do(ana, order.KindDeliver, order.DeliverBody{Order: id,
		Weights: []order.Weight{{Member: bo, Grams: 800, Pieces: 1}}})
	w.settle(id)
	w.expect(bo, -880-330, 0)
}

func TestPoundsAndGrossDepositsCostWhatWasSaid(t *testing.T) {
	cheese := order.Article{Measure: "1 lb", Per: 1}
	equal(t, "1.5 lb", cheese.CostByMeasure(1, order.SizeOf("1.5 lb").N-454, 1800, 0), 2700)
	equal(t, "the same size", order.SameMeasure("25 dag", "250 g jar"), true)

	w, jar := newWorld5(t), piece("jar", 124, 1)
	jar.Tax, jar.Quoted, jar.Deposit, jar.QuotedDeposit = 130_000, 140, 88, 100
	id := w.openAtMill(jar)
	w.save(bo, id, w.want(id, "jar", 2))
	w.finish(id)
	w.expect(bo, -480, 0)
	w.do(ana, order.KindCredit, order.CreditBody{Order: id, Code: "jar", Member: bo, Count: 2, Empties: true})
	w.expect(bo, -280, 0)
}
