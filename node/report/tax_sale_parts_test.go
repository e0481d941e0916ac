package report

import (
	"maps"
	"math/rand/v2"
	"testing"

	"coop/crdt/rules/bank"
	"coop/internal/lab/tier"
)

func TestSaleTaxFollowsWhatWasCorrected(t *testing.T) {
	tier.Long(t)
	for seed := range uint64(300) {
		r := rand.New(rand.NewPCG(seed, 0))
		same := func(what string, got, want goodsByRate) {
			t.Helper()
			if got.beyond(want).total()+want.beyond(got).total() != 0 {
				t.Fatalf("seed %d: %s is %v, want %v", seed, what, got, want)
			}
		}
		s := taxedSale{goods: goodsByRate{0: 1 + r.Int64N(5000), 1: r.Int64N(5000)}, paid: map[bank.Day]int64{}}
		s.amount = s.goods.total()
		for day := bank.Day(1); day < 12; day++ {
			price, paid := s.priceOn(day-1), s.paidOn(day-1)
			c := priceChange{day: day, rate: r.Int64N(3), rated: r.IntN(2) == 0}
			if c.amount = r.Int64N(8000) - s.amount; c.rated {
				c.amount = r.Int64N(2)*r.Int64N(3000) - price[c.rate]
			}
			s.changes, s.amount = append(s.changes, c), s.amount+c.amount
			received := []int64{s.received(day), s.amount, s.amount + 880, s.amount / 2}[r.IntN(4)]
			s.paid[day] = received - s.received(day)

			same("the earlier price", s.priceOn(day-1), price)
			same("what was paid earlier", s.paidOn(day-1), paid)
			want := maps.Clone(price)
			if want[c.rate] += c.amount; c.rated {
				same("the price", s.priceOn(day), want)
			}
			if received == s.amount || received > s.amount && paid.total() <= s.amount {
				same("what is paid", s.paidOn(day), s.priceOn(day))
			}
			if s.priceOn(day).total() != s.amount || s.paidOn(day).total() > received {
				t.Fatalf("seed %d: the parts of %+v do not add up", seed, s)
			}
		}
	}
}
