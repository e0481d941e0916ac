package period_test

import (
	"flag"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
)

var histories = flag.Int("histories", 40, "number of random histories that are compared with the naive model")

// model recomputes levies and dividends from plain lists, without the ledger's tables.
type model struct {
	balance   map[record.ID]int64
	seen      map[record.ID][]int64 // every balance of the open period
	received  map[record.ID]int64   // in the open period, since the turnover levy exists
	levies    map[string]period.LevyBody
	purchases []purchase
	period    period.PeriodNumber
}

type purchase struct {
	buyer  record.ID
	cents  int64 // negative for a refund
	deal   bool
	period period.PeriodNumber
}

// sale is a payment between two people, which its payee may refund.
type sale struct {
	id, from, to          record.ID
	cents, levy, refunded int64
	deal                  bool
}

func (m *model) move(from, to record.ID, cents int64) {
	m.balance[from] -= cents
	m.balance[to] += cents
	m.seen[from], m.seen[to] = append(m.seen[from], m.balance[from]), append(m.seen[to], m.balance[to])
}

func (m *model) startPeriod() {
	m.period++
	m.seen, m.received = map[record.ID][]int64{}, map[record.ID]int64{}
	for _, id := range persons {
		m.seen[id] = []int64{m.balance[id]}
	}
}

func (m *model) close() {
	for _, id := range persons {
		lowest, highest, owed := slices.Min(m.seen[id]), slices.Max(m.seen[id]), int64(0)
		for kind, base := range map[string]int64{
			ledger.LevyTurnover:  m.received[id],
			ledger.LevyDemurrage: lowest - m.levies[ledger.LevyDemurrage].Floor,
			ledger.LevyDebit:     -highest,
		} {
			owed += max(base, 0) * m.levies[kind].Rate / 1_000_000
		}
		if id != dan {
			owed += m.levies[ledger.LevyDues].Amount
		}
		m.move(id, treasury, owed)
	}
	m.startPeriod()
}

// weights returns the positive weights of the full members, and their sum.
func (m *model) weights(b period.DividendBody) (weights map[record.ID]int64, sum int64) {
	weights = map[record.ID]int64{}
	for _, p := range m.purchases {
		if p.buyer != dan && p.period >= b.From && p.period <= b.To && (b.Deals || !p.deal) {
			weights[p.buyer] += p.cents
		}
	}
	maps.DeleteFunc(weights, func(_ record.ID, n int64) bool { return n <= 0 })
	for _, n := range weights {
		sum += n
	}
	return weights, sum
}

// history applies random steps to both the rules and the model.
type history struct {
	*world
	model
	rand      *rand.Rand
	sales     []*sale
	dividends int
}

func (h *history) person() record.ID { return persons[h.rand.IntN(len(persons))] }

func (h *history) setLevy() {
	kind := ledger.LevyKinds()[h.rand.IntN(5)]
	b := period.LevyBody{Name: kind, Kind: kind, Rate: 1 + h.rand.Int64N(100_000)}
	switch _, exists := h.levies[kind]; {
	case kind == ledger.LevyDues:
		b.Rate, b.Amount = 0, 1+h.rand.Int64N(900)
	case kind == ledger.LevyDemurrage:
		b.Floor = h.rand.Int64N(2000)
	case kind == ledger.LevyTurnover && !exists:
		clear(h.received)
	}
	h.levy(b)
	h.levies[kind] = b
}

func (h *history) sell() {
	s := &sale{from: h.person(), to: h.person(), cents: 1 + h.rand.Int64N(3000), deal: h.rand.IntN(3) == 0}
	if s.from == s.to {
		return
	}
	if s.deal {
		s.id = h.derive("deal/payment", s.from, s.to, s.cents)
		h.purchases = append(h.purchases, purchase{s.from, s.cents, true, h.period})
	} else {
		s.id, s.levy = h.pay(s.from, s.to, s.cents), s.cents*h.levies[ledger.LevyTrade].Rate/1_000_000
	}
	h.move(s.from, s.to, s.cents)
	h.move(s.from, treasury, s.levy)
	h.received[s.to] += s.cents
	h.sales = append(h.sales, s)
}

func (h *history) refund() {
	if len(h.sales) == 0 {
		return
	}
	s := h.sales[h.rand.IntN(len(h.sales))]
	if s.refunded == s.cents {
		return
	}
	cents := 1 + h.rand.Int64N(s.cents-s.refunded)
	h.must(h.reverse(s.id, cents))
	h.move(s.to, s.from, cents)
	h.move(treasury, s.from, s.levy*(s.refunded+cents)/s.cents-s.levy*s.refunded/s.cents)
	s.refunded += cents
	h.received[s.to] -= cents
	if s.deal {
		h.purchases = append(h.purchases, purchase{s.from, -cents, true, h.period})
	}
}

func (h *history) shop() {
	buyer, cents, n := h.person(), 1+h.rand.Int64N(3000), h.rand.IntN(6)
	if n < 2 {
		h.derive([]string{"order/refund", "shelf/refund"}[n], treasury, buyer, cents)
		cents = -cents
	} else {
		h.derive([]string{"order/charge", "shelf/take"}[n%2], buyer, treasury, cents)
	}
	h.move(buyer, treasury, cents)
	h.purchases = append(h.purchases, purchase{buyer, cents, false, h.period})
}

func (h *history) endPeriod() {
	h.world.close()
	h.audit()
	h.model.close()
}

// distribute pays a dividend. The model leaves open who gets an odd cent, as long as the sum is exact.
func (h *history) distribute() {
	if h.period == 1 || h.model.balance[treasury] < 1 {
		return
	}
	b := period.DividendBody{
		Unit: "euro", Amount: 1 + h.rand.Int64N(h.model.balance[treasury]), To: h.period - 1, Cash: h.rand.Int64N(100),
		From: 1 + period.PeriodNumber(h.rand.IntN(int(h.period-1))), Deals: h.rand.IntN(2) == 0, Shares: "share",
	}
	weights, sum := h.weights(b)
	if sum == 0 {
		h.refused(h.next().PayDividend(b), "dividend/no-purchases")
		return
	}
	h.must(h.next().PayDividend(b))
	d, _ := h.Books.Dividends.Get(ledger.Number(h.dividends))
	c, _ := h.Books.Classes.Get("share")
	paid := int64(0)
	for p := range h.Books.PortionsOf(d.ID) {
		exact := b.Amount * weights[p.Member]
		if p.Weight != weights[p.Member] || p.Amount < exact/sum || p.Amount > (exact+sum-1)/sum {
			h.t.Fatalf("%+v: got %+v for a weight of %d in %d", b, p, weights[p.Member], sum)
		}
		h.move(treasury, p.Member, p.Amount)
		for left := p.Amount - p.Amount*b.Cash/100; left >= c.Price; left -= c.Price {
			h.move(p.Member, c.Capital, c.Price)
		}
		paid += p.Amount
	}
	equal(h.t, "distributed", paid, b.Amount)
	equal(h.t, "capital", h.model.balance[c.Capital], c.Issued*c.Price)
	h.dividends++
}

func TestLeviesAndDividendsMatchModel(t *testing.T) {
	dividends := 0
	for seed := range uint64(*histories) {
		w, _ := withShares(t)
		h := &history{world: w, rand: rand.New(rand.NewPCG(seed, 28))}
		h.model = model{balance: map[record.ID]int64{}, levies: map[string]period.LevyBody{}}
		h.startPeriod()
		h.set(member.CreditLimit+"/euro", 1_000_000)
		h.must(h.Ledger.SetLimit(h.People, dan, "euro", 100_000_000))
		steps := []func(){h.setLevy, h.sell, h.sell, h.sell, h.refund, h.shop, h.shop, h.endPeriod, h.distribute}
		for step := range 80 {
			steps[h.rand.IntN(len(steps))]()
			for id, want := range h.model.balance {
				if got := h.Ledger.Account(euro(id)).Balance; got != want {
					t.Fatalf("seed %d, step %d: a balance is %d, and %d in the model", seed, step, got, want)
				}
			}
		}
		dividends += h.dividends
	}
	if dividends < *histories {
		t.Errorf("only %d dividends were paid", dividends)
	}
}
