package main_test

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"coop/cmd/internal/host"
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/proposal"
	"coop/internal/sim/flood"
	"coop/node/service/decide"
	"coop/node/store"
	"coop/node/view"
)

// The size of a neighbourhood's food co-op.
const households, weeklyArticles, basketLines = 40, 120, 12

// A foodCoop writes the records of a food co-op, whose buyer is also its only teller.
type foodCoop struct {
	random  *rand.Rand
	teller  *flood.Pen
	members []*flood.Pen
	records []*record.Record // starts with the last one that was stored before
}

// addWeeklyOrders gives the shop's co-op its households and a past. Each household has filled a basket every week, and
// made a payment every fourth. It returns one more order, which is still open, and the number of records.
func addWeeklyOrders(s *shop, weeks int) (open record.ID, records int) {
	credit := s.do(decide.OpenProposal{Title: "Credit", Effects: []string{"bylaw:credit-limit/euro=1000000"}})
	s.do(decide.Vote{Proposal: credit.ID.String(), Option: "yes"})
	var people *member.State
	check(s.t, s.Node.Read(s.t.Context(), func(v *view.View) { people = v.State.People }))
	records = s.appendRecords(func(teller *flood.Pen, _ int) []*record.Record {
		c := &foodCoop{random: rand.New(rand.NewPCG(1, 1)), teller: teller, records: []*record.Record{teller.Last}}
		open = c.writeWeeks(people, weeks)
		return c.records[1:]
	})
	if problems := s.status().Full.Problems; len(problems) > 0 {
		s.t.Fatalf("%d records were rejected, such as %+v", len(problems), problems[0])
	}
	return open, records
}

// appendRecords restarts the shop with the records that write returns, and returns the number of all. The shop must
// have signed the last stored record.
func (s *shop) appendRecords(write func(pen *flood.Pen, stored int) []*record.Record) (records int) {
	s.Close()
	dataDir, err := host.OpenKeys(s.t.Context(), s.dir, nil)
	check(s.t, err)
	stored, err := store.Open(dataDir.StoreDir())
	check(s.t, err)
	last, err := stored.Record(stored.Count() - 1)
	check(s.t, err)
	for batch := range slices.Chunk(write(&flood.Pen{Key: dataDir.Device(), Last: last}, stored.Count()), 500) {
		check(s.t, stored.Append(batch))
	}
	records = stored.Count()
	check(s.t, stored.Close())
	dataDir.Close()
	s.start()
	return records
}

// writeWeeks admits the households, and writes their orders and payments. It returns the order that is still open.
func (c *foodCoop) writeWeeks(people *member.State, weeks int) (open record.ID) {
	c.members = flood.Enrol(people, c.teller.Key, 0, households,
		func(kind string, body []byte) { c.write(c.teller, kind, body) })
	yes := proposal.CastBody{Proposal: c.teller.Last.ID, Option: proposal.Yes}
	c.write(c.teller, proposal.KindCast, record.Marshal(yes))
	for week := range weeks {
		c.settle(c.fillOrder(week))
		for i := week % 4; i < households; i += 4 {
			dues := ledger.TransferBody{To: people.Coop, Unit: "euro", Amount: 500, Note: "Monthly dues"}
			c.write(c.members[i], ledger.KindTransfer, record.Marshal(dues))
		}
	}
	open, _ = c.fillOrder(weeks)
	return open
}

// write adds a record. The teller acknowledges each one of a member by itself, as an always-on computer does.
func (c *foodCoop) write(p *flood.Pen, kind string, body []byte) record.ID {
	c.records = append(c.records, p.Write(kind, body, c.records[len(c.records)-1]))
	if p != c.teller {
		c.write(c.teller, coop.KindAck, nil)
	}
	return p.Last.ID
}

// fillOrder opens an order and fills every household's basket. It returns the value of all baskets.
func (c *foodCoop) fillOrder(week int) (id record.ID, total int64) {
	offer := order.OpenBody{Title: fmt.Sprint("Week ", week+1), Unit: "euro"}
	for i := range int64(weeklyArticles) {
		offer.Articles = append(offer.Articles, order.Article{
			Code: fmt.Sprint(1000 + i), Name: fmt.Sprint("Organic article ", i), Measure: "500 g",
			Category: fmt.Sprint("Shelf ", i%10), Net: 100 + i, Per: 1, Case: 1, Step: 1,
		})
	}
	id = c.write(c.teller, order.KindOpen, record.MarshalFields(offer))
	for _, p := range c.members {
		basket := order.BasketBody{Order: id}
		for _, i := range slices.Sorted(slices.Values(c.random.Perm(weeklyArticles)[:basketLines])) {
			line := order.Line{Article: uint32(i), Count: 1 + c.random.Int64N(3), MaxPrice: offer.Articles[i].Net}
			basket.Lines, total = append(basket.Lines, line), total+line.Count*line.MaxPrice
		}
		c.write(p, order.KindBasket, record.MarshalFields(basket))
	}
	return id, total
}

func (c *foodCoop) settle(id record.ID, total int64) {
	c.write(c.teller, order.KindClose, record.MarshalFields(order.NameBody{Order: id}))
	c.write(c.teller, order.KindDeliver, record.MarshalFields(order.DeliverBody{Order: id}))
	c.write(c.teller, order.KindSettle, record.MarshalFields(order.SettleBody{Order: id, Charged: total, Gross: total}))
}
