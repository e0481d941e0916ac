package arith_test

import (
	"math"
	"math/big"
	"math/rand/v2"
	"slices"
	"testing"

	"coop/crdt/arith"
	"coop/crdt/record"
)

func TestMulDivRoundsExactly(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	number := func() int64 { return random.Int64() >> random.IntN(63) }
	for range 20_000 {
		a, b, c := number(), number(), max(number(), 1)
		for round, before := range map[arith.Rounding]int64{arith.Down: 0, arith.HalfUp: c / 2, arith.Up: c - 1} {
			want := new(big.Int).Mul(big.NewInt(a), big.NewInt(b))
			want.Add(want, big.NewInt(before)).Div(want, big.NewInt(c))
			if got, ok := arith.MulDiv(a, b, c, round); ok != want.IsInt64() || ok && got != want.Int64() {
				t.Fatalf("%d×%d/%d with rounding %d is %d, %v; want %v", a, b, c, round, got, ok, want)
			}
		}
	}
	for _, bad := range [][3]int64{{-1, 1, 1}, {1, -1, 1}, {1, 1, 0}} {
		if _, ok := arith.MulDiv(bad[0], bad[1], bad[2], arith.Down); ok {
			t.Errorf("accepted %v", bad)
		}
	}
}

func TestSplitAddsUpInAnyOrder(t *testing.T) {
	random := rand.New(rand.NewPCG(2, 2))
	for range 20_000 {
		parties, room := make([]arith.Party, 1+random.IntN(8)), int64(0)
		for i := range parties {
			parties[i] = arith.Party{ID: record.ID{byte(i)}, Weight: random.Int64N(5), Cap: random.Int64N(30)}
			if parties[i].Weight > 0 {
				room += parties[i].Cap
			}
		}
		total, salt := random.Int64N(100), record.ID{byte(random.Int())}
		shares, ok := arith.Split(total, parties, salt)
		sum := int64(0)
		for i, share := range shares {
			if sum += share; share < 0 || share > parties[i].Cap {
				t.Fatalf("%v got %d", parties[i], share)
			}
		}
		if !ok || sum != min(total, room) {
			t.Fatalf("%d among %v gave %v, %v", total, parties, shares, ok)
		}
		slices.Reverse(parties)
		again, _ := arith.Split(total, parties, salt)
		if slices.Reverse(again); !slices.Equal(shares, again) {
			t.Fatalf("the order of %v matters: %v and %v", parties, shares, again)
		}
	}
}

func TestSplitRemaindersAreFair(t *testing.T) {
	parties := func(weights ...int64) (all []arith.Party) {
		for i, w := range weights {
			all = append(all, arith.Party{ID: record.ID{byte(i)}, Weight: w, Cap: arith.NoCap})
		}
		return all
	}
	if got, _ := arith.Split(10, parties(1, 2, 4), record.ID{}); !slices.Equal(got, []int64{1, 3, 6}) {
		t.Errorf("10 split 1:2:4 is %v", got)
	}
	first := int64(0)
	for salt := range 256 {
		shares, _ := arith.Split(1, parties(1, 1), record.ID{byte(salt)})
		first += shares[0]
	}
	if first < 104 || first > 152 { // three standard deviations
		t.Errorf("one of two equal parties won %d of 256 ties", first)
	}
	if _, ok := arith.Split(1, parties(math.MaxInt64, 1), record.ID{}); ok {
		t.Error("accepted weights whose sum overflows")
	}
}
