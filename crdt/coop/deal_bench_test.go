package coop_test

import (
	"slices"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/target"
)

// BenchmarkTargetDealCost reports the median time to sign and apply the three records of a deal, after 1,000
// earlier deals and after 100,000. The target is that the second is at most twice the first.
func BenchmarkTargetDealCost(b *testing.B) {
	const sample = 500
	for b.Loop() {
		small, large := newTraders(b), newTraders(b)
		for range 1000 {
			small.trade()
		}
		for range 100_000 {
			large.trade()
		}
		var early, late []time.Duration
		for range sample { // in turns, so that both see the same load
			early, late = append(early, small.trade()), append(late, large.trade())
		}
		slices.Sort(early)
		slices.Sort(late)
		b.ReportMetric(float64(early[sample/2].Microseconds()), "µs/deal@1k")
		b.ReportMetric(float64(late[sample/2].Microseconds()), "µs/deal@100k")
		target.AtMost(b, float64(late[sample/2])/float64(early[sample/2]), "ratio", 2)
		if s := large.node.c.State(); s.Committed.Ledger.Payments.Len() < 100_000 || s.Problems().Len() > 0 {
			b.Fatalf("%d payments and these problems: %s", s.Committed.Ledger.Payments.Len(), problems(s))
		}
	}
}

// traders are two members who buy from each other in turn. Their records go to one node, the only teller's.
type traders struct {
	node     *testDevice
	people   [2]*testDevice
	listings [2]record.ID
	turn     int
}

func newTraders(t testing.TB) *traders {
	_, ds := foundUpgraded(t, "Ana")
	ana, bo := ds[0], ds[0].join("Bo")
	ana.decide(nil, proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{bo.id()}})
	tr := &traders{node: ana, people: [2]*testDevice{ana, bo}, listings: [2]record.ID{ana.offer("Bread"), bo.offer("Jam")}}
	ana.pull(bo)
	bo.c = ana.c
	return tr
}

func (tr *traders) write(by *testDevice, kind string, body any) record.ID {
	r := by.sign(kind, record.MarshalFields(body))
	tr.node.add(r)
	tr.node.c.Changed()
	return r.ID
}

// trade completes one deal and returns how long that took.
func (tr *traders) trade() time.Duration {
	tr.turn = 1 - tr.turn
	seller, buyer, start := tr.people[tr.turn], tr.people[1-tr.turn], time.Now()
	id := tr.write(buyer, deal.KindRequest, requestOf(seller, tr.listings[tr.turn], 100))
	tr.write(seller, deal.KindAccept, deal.AnswerBody{Deal: id})
	tr.write(buyer, deal.KindReceive, deal.AmountBody{Deal: id, Amount: 100})
	return time.Since(start)
}
