package web_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/sim/flood"
	"coop/node/service/people"
	"coop/ui/web/internal/webtest"
)

// BenchmarkTargetDevicelessPages measures Home and the list of people (target 50 ms each) with 1,000 members. Half of
// them have no device, and the user helps them all.
func BenchmarkTargetDevicelessPages(b *testing.B) {
	const each = 500
	c := &foodCoop{House: nodetest.Found(b, nodetest.NewStreet(), "Ana"), b: b}
	var names []string
	for i := range each {
		names = append(names, fmt.Sprint("Neighbour ", i))
	}
	for part := range slices.Chunk(names, member.MaxDeviceless) {
		c.Votes(c.Does(people.ProposeWithoutDevice{Names: part, Helpers: []string{"Ana"}}), proposal.Yes)
	}
	people := c.See().State.People
	c.appendRecords(func() {
		flood.Enrol(people, c.teller.Key, 1, each, func(kind string, body []byte) { c.write(c.teller, kind, body) })
		c.write(c.teller, proposal.KindCast, record.Marshal(proposal.CastBody{Proposal: c.last.ID, Option: proposal.Yes}))
	})
	ana := webtest.OpenAsMember(b, c.House)
	webtest.WantText(b, ana.Get("/people"), "Members 1,000")
	for b.Loop() {
		webtest.WithinMilliseconds(b, "home", 50, 21, func() { ana.Get("/") })
		webtest.WithinMilliseconds(b, "people", 50, 21, func() { ana.Get("/people") })
	}
}
