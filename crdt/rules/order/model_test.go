package order_test

import (
	"bytes"
	"crypto/sha256"
	"flag"
	"fmt"
	"math/big"
	"math/rand/v2"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/internal/lab/tier"
)

// This file has a slow model of docs/protocol/order.md. It uses exact fractions, hands out one step
// at a time, and shares no code with packages order and arith.

var modelOrders = flag.Int("orders", 500, "compare this many random orders with the model")

type modelLine struct {
	who                        record.ID
	count, tolerance, maxPrice int64
	weight                     int64 // or -1
}

// nearest rounds n×num/den half up.
func nearest(n, num, den int64) int64 {
	x := new(big.Rat).Mul(big.NewRat(n, 1), big.NewRat(num, den))
	x.Add(x, big.NewRat(1, 2))
	return new(big.Int).Div(x.Num(), x.Denom()).Int64()
}

func modelPrice(a order.Article, markup int64) int64 {
	return nearest(nearest(a.Net+a.Deposit, 1e6+a.Tax, 1e6), 1e6+markup, 1e6)
}

// modelOrdered adds cases while one is needed and can be filled.
func modelOrdered(a order.Article, lines []modelLine) (quantity int64) {
	var least, most int64
	for _, l := range lines {
		least, most = least+l.count, most+l.count+l.tolerance
	}
	for quantity < least && quantity+a.Case <= most {
		quantity += a.Case
	}
	return quantity
}

// modelShare gives each step to the party that is furthest below its exact share.
func modelShare(steps int64, limits []int64, lines []modelLine, salt [32]byte) []int64 {
	got, total := make([]int64, len(limits)), int64(0)
	for _, limit := range limits {
		total += limit
	}
	steps = min(steps, total)
	lacks := func(i int) *big.Rat { return big.NewRat(steps*limits[i]-got[i]*total, total) }
	lot := func(i int) []byte {
		sum := sha256.Sum256(bytes.Join([][]byte{[]byte("coop/1 split\x00"), salt[:], lines[i].who[:]}, nil))
		return sum[:]
	}
	for range steps {
		best := 0
		for i := range limits {
			if c := lacks(i).Cmp(lacks(best)); c > 0 || c == 0 && bytes.Compare(lot(i), lot(best)) < 0 {
				best = i
			}
		}
		got[best]++
	}
	return got
}

// modelPortions returns the quantity of each line. The lines are in log order.
func modelPortions(a order.Article, lines []modelLine, delivered int64, byPlace bool, salt [32]byte) []int64 {
	var counts, tolerances []int64
	left := delivered / a.Step
	for _, l := range lines {
		counts, tolerances = append(counts, l.count/a.Step), append(tolerances, l.tolerance/a.Step)
		left -= l.count / a.Step
	}
	switch {
	case left >= 0:
		for i, extra := range modelShare(left, tolerances, lines, salt) {
			counts[i] += extra
		}
	case byPlace:
		for i := len(counts) - 1; left < 0; {
			if counts[i] == 0 {
				i--
				continue
			}
			counts[i]--
			left++
		}
	default:
		counts = modelShare(delivered/a.Step, counts, lines, salt)
	}
	for i, l := range lines {
		if counts[i] *= a.Step; l.weight >= 0 {
			counts[i] = l.weight
		}
	}
	return counts
}

func modelCharge(a order.Article, l modelLine, quantity, price int64) int64 {
	reserved := ((l.count+l.tolerance)*l.maxPrice + a.Per - 1) / a.Per
	return min(nearest(quantity, min(price, l.maxPrice), a.Per), reserved)
}

func randomArticle(r *rand.Rand, n int) order.Article {
	a := order.Article{Code: fmt.Sprint(n), Name: "article", Net: r.Int64N(2000), Deposit: r.Int64N(2) * r.Int64N(50),
		Tax: []int64{0, 55_000, 70_000, 190_000}[r.IntN(4)], Per: 1, Step: 1 + r.Int64N(2)*r.Int64N(3)}
	if r.IntN(3) == 0 {
		a.Per, a.Step = order.Kilogram, 50*(1+r.Int64N(5))
	}
	a.Case = a.Step * (1 + r.Int64N(12))
	return a
}

func TestAllocationEqualsModel(t *testing.T) {
	tier.Long(t)
	for seed := range uint64(*modelOrders) {
		if compareWithModel(t, rand.New(rand.NewPCG(seed, 2))); t.Failed() {
			t.Fatalf("seed %d", seed)
		}
	}
}

// compareWithModel takes a random order through to settlement, and checks every portion and balance.
func compareWithModel(t *testing.T, r *rand.Rand) {
	w, byPlace := newWorld(t), r.IntN(4) == 0
	if w.written = r.IntN(1 << 30); byPlace {
		w.People.Bylaws = w.People.Bylaws.With(member.Setting{Name: member.OrderShort, Text: "place"})
	}
	b := terms()
	for n := range 1 + r.IntN(3) {
		b.Articles, b.Markup = append(b.Articles, randomArticle(r, n)), r.Int64N(200_000)
	}
	id, people := w.do(ana, order.KindOpen, b), w.households(1+r.IntN(7))
	lines := make([][]modelLine, len(b.Articles))
	for _, who := range people {
		var placed []order.Line
		for n, a := range b.Articles {
			price := modelPrice(a, b.Markup)
			l := modelLine{who, a.Step * r.Int64N(7), a.Step * r.Int64N(5), max(0, price-5+r.Int64N(60)), -1}
			if l.count+l.tolerance == 0 {
				continue
			}
			if placed = append(placed, line(uint32(n), l.count, l.tolerance, l.maxPrice)); l.maxPrice >= price {
				lines[n] = append(lines[n], l)
			}
		}
		w.fill(who, id, placed...)
	}
	w.close(id)
	delivery, owes, gets := order.DeliverBody{Order: id}, map[record.ID]int64{}, map[order.Key]int64{}
	for n, a := range b.Articles {
		delivered := modelOrdered(a, lines[n])
		if r.IntN(2) == 0 {
			delivered, a.Net = r.Int64N(delivered+3*a.Step), max(0, a.Net-30+r.Int64N(60))
			delivery.Arrivals = append(delivery.Arrivals,
				order.Arrival{Article: uint32(n), Quantity: delivered, Net: a.Net})
		}
		salt := sha256.Sum256(append(id[:], 0, 0, 0, byte(n)))
		portions := modelPortions(a, lines[n], delivered, byPlace, salt)
		if a.Weighed() && len(portions) > 0 && r.IntN(2) == 0 {
			lines[n][0].weight = r.Int64N(portions[0] + delivered%a.Step + 1)
			weight := order.Weight{Article: uint32(n), Member: lines[n][0].who, Grams: lines[n][0].weight}
			delivery.Weights, portions = append(delivery.Weights, weight),
				modelPortions(a, lines[n], delivered, byPlace, salt)
		}
		for i, l := range lines[n] {
			owes[l.who] += modelCharge(a, l, portions[i], modelPrice(a, b.Markup))
			gets[order.Key{In: record.ID{byte(n)}, Of: l.who}] = portions[i]
			if delivered -= portions[i]; delivered < 0 || l.weight < 0 && portions[i] > l.count+l.tolerance {
				t.Errorf("the model hands out too much of article %d", n)
			}
		}
	}
	w.do(ana, order.KindDeliver, delivery)
	w.settle(id)
	for _, who := range people {
		w.expect(who, -owes[who], 0)
		for _, item := range w.Receipt(id, who) {
			if want := gets[order.Key{In: record.ID{byte(item.Article)}, Of: who}]; item.Quantity != want {
				t.Errorf("a member gets %d of article %d, want %d", item.Quantity, item.Article, want)
			}
		}
	}
}
