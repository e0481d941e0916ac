package web_test

import (
	"fmt"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/ui/web/internal/webtest"
)

// BenchmarkTargetEverydayPages measures pages after three years of weekly orders, for someone whose only payment is
// not confirmed yet. The target for each page is 50 ms, also with 400 households.
func BenchmarkTargetEverydayPages(b *testing.B) {
	const weeks = 156
	for _, households := range []int{40, 400} {
		b.Run(fmt.Sprint(households), func(b *testing.B) {
			c := enrol(b, households)
			c.lines = 4
			for range weeks {
				c.settleOrder()
			}
			open, _ := c.fillOrder(6)
			c.Reopen()
			handover := c.Does(decide.OpenProposal{Title: "Teller", Effects: []string{"tellers:Member 17"}})
			c.appendRecords(func() {
				for _, p := range append(c.pens, c.teller) {
					c.write(p, proposal.KindCast, record.Marshal(proposal.CastBody{Proposal: handover, Option: proposal.Yes}))
				}
			})
			payment := c.Does(payments.Pay{Who: "Member 17", Amount: "1"})
			if s := c.See().State; s.InLog(payment) || s.Problems().Len() > 0 {
				b.Fatalf("want a pending payment, and got %d rejected records", s.Problems().Len())
			}
			ana := webtest.OpenAsMember(b, c.House)
			for name, path := range map[string]string{
				"home": "/", "news": "/news", "offers": "/offers", "orders": "/orders", "order": "/orders/" + open.String(),
				"decisions": "/decisions", "money": "/money", "statement": "/money/statement", "pay": "/money/pay",
				"payment": "/payments/" + payment.String(), "people": "/people", "search": "/find?q=bread",
			} {
				webtest.WithinMilliseconds(b, name, 50, 201, func() { ana.Get(path) }) // enough to outlast a collection
			}
		})
	}
}
