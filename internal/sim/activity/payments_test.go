package activity_test

import (
	"coop/crdt/coop"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

func init() { settledFacts = append(settledFacts, paymentDates) }

var paymentDates = settledFact{name: "the date of the payment", since: member.DatedPayments,
	list: func(a *coop.Acts, fact func(key, value any)) {
		for id, p := range a.Ledger.Payments.All() {
			if day := a.Ledger.StatedDay(p); day != 0 && p.Status == ledger.StatusAccepted && !p.Asked {
				fact(id, [...]any{day, a.YearEnv().DateOf(p)})
			}
		}
	}}
