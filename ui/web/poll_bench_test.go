package web_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/sim/flood"
	"coop/node/service/decide"
	"coop/ui/web/internal/webtest"
)

// appendRecords stops the node, stores the records that write adds, and starts the node again.
func (c *foodCoop) appendRecords(write func()) {
	err := c.Node.Close()
	if err == nil {
		c.last, err = c.Store.Record(c.Store.Count() - 1)
	}
	if err != nil {
		c.b.Fatal(err)
	}
	c.teller, c.batch = &flood.Pen{Key: c.DataDir.Device(), Last: c.last}, nil
	write()
	if err := c.Store.Append(c.batch); err != nil {
		c.b.Fatal(err)
	}
	c.Reopen()
}

// BenchmarkTargetResultPage measures the page of an election with every stage (target 50 ms). It has 30 candidates for
// 7 seats, and 999 of 1,000 members have each ranked ten.
func BenchmarkTargetResultPage(b *testing.B) {
	const members, candidates, ranked = 1000, 30, 10
	c := &foodCoop{House: nodetest.Found(b, nodetest.NewStreet(), "Ana"), b: b, random: rand.New(rand.NewPCG(1, 1))}
	people := c.See().State.People
	c.appendRecords(func() {
		c.pens = flood.Enrol(people, c.teller.Key, 1, members, func(kind string, body []byte) { c.write(c.teller, kind, body) })
		c.write(c.teller, proposal.KindCast, record.Marshal(proposal.CastBody{Proposal: c.last.ID, Option: proposal.Yes}))
	})
	election := decide.OpenProposal{Title: "Board", Type: "elect", Seats: 7}
	for i := range candidates {
		election.Options = append(election.Options, decide.PollOption{Person: fmt.Sprint("Member ", 100+i)})
	}
	id := c.Does(election)
	poll := c.See().State.Proposals.PollOf(id)
	c.appendRecords(func() {
		for i, pen := range c.pens {
			// No two candidates have equally many first choices, so the count never waits for a lot.
			first, order := int(math.Sqrt(0.9*float64(i))), c.random.Perm(candidates)
			order[slices.Index(order, first)], order[0] = order[0], first
			kind, body := poll.BallotRecord(1, order[:ranked], "")
			c.write(pen, kind, body)
		}
		c.write(c.teller, coop.KindAck, nil)
	})
	ana, at := webtest.OpenAsMember(b, c.House), "/decisions/"+id.String()
	page := ana.Get(at)
	if webtest.WantText(b, page, "999 of 1,000 have voted."); strings.Count(page, `id="stage-`) < candidates/2 {
		b.Fatalf("the page lacks stages:\n%s", webtest.MainText(page))
	}
	for b.Loop() {
		webtest.WithinMilliseconds(b, "page", 50, 21, func() { ana.Get(at) })
	}
	b.ReportMetric(float64(len(page))/1e3, "page-kB")
}
