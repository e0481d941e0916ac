package web_test

import (
	"fmt"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/sim/flood"
	"coop/node/service/decide"
	"coop/ui/web/internal/webtest"
)

// BenchmarkTargetChairPage measures the chair's page, and signing a list of 900 by name (target 50 ms each). Of 1,000
// members, 300 have marked themselves as present and have voted on each of ten open items.
func BenchmarkTargetChairPage(b *testing.B) {
	const members, present, items = 1000, 300, 10
	c := &foodCoop{House: nodetest.Found(b, nodetest.NewStreet(), "Ana"), b: b}
	nodetest.Decide([]string{"bylaw:meeting-decides=votes-cast", "bylaw:proxy-max=2", "office:Ana,scrutineer"}, c.House)
	people := c.See().State.People
	yes := func(id record.ID) []byte {
		return record.Marshal(proposal.CastBody{Proposal: id, Option: proposal.Yes})
	}
	c.appendRecords(func() {
		c.pens = flood.Enrol(people, c.teller.Key, 1, members, func(kind string, body []byte) { c.write(c.teller, kind, body) })
		c.write(c.teller, proposal.KindCast, yes(c.last.ID))
	})
	id := c.Does(decide.CallMeeting{Title: "AGM", Start: c.Now().Format(time.RFC3339), Agenda: "All", Secretary: "Member 100"})
	var polls []record.ID
	for i := range items {
		polls = append(polls, c.Does(decide.OpenProposal{Title: fmt.Sprint("Motion ", i), Meeting: id.String()}))
	}
	c.appendRecords(func() {
		for _, pen := range c.pens[:present] {
			c.write(pen, meeting.KindAttend, record.MarshalFields(meeting.AttendBody{Meeting: id}))
			for _, poll := range polls {
				c.write(pen, proposal.KindCast, yes(poll))
			}
		}
		c.write(c.teller, coop.KindAck, nil)
	})
	ana, at := webtest.OpenAsMember(b, c.House), "/items/"+polls[0].String()
	webtest.WantText(b, ana.Get(at), "Quorate: 300 of 1", "Votes cast: 300 of 1", "End the vote in the app")
	var names []string
	for _, m := range c.See().State.People.Members.All() {
		names = append(names, m.Name)
	}
	for b.Loop() {
		webtest.WithinMilliseconds(b, "attendance", 50, 5, func() {
			names = append(names[1:], names[0]) // another list each time
			c.Does(decide.SignAttendance{Meeting: id.String(), Present: names[:meeting.MaxPresent]})
		})
		webtest.WithinMilliseconds(b, "page", 50, 21, func() { ana.Get(at) })
	}
}
