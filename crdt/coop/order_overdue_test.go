package coop_test

import (
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

func TestBuyersClockDoesNotMakeADeliveryOverdue(t *testing.T) {
	m := newMill(t, member.Rules)
	m.appoint(m.bo, member.Buyer)
	id := m.do(m.bo, order.KindOpen, order.OpenBody{Title: "Week", Unit: "euro", Articles: []order.Article{potatoes}})
	closed := time.Unix(1_800_000_000, 0)
	m.clock = 0
	m.bo.act(order.KindClose, record.MarshalFields(order.NameBody{Order: id}))
	m.clock = closed.UnixMilli()
	m.ana.pull(m.bo).ack()
	for days, want := range map[int]int{13: 0, 15: 1} {
		due, _ := m.ana.c.Due(m.ana.device(), closed.AddDate(0, 0, days))
		equal(t, "statements that it is overdue", len(due), want)
	}
}
