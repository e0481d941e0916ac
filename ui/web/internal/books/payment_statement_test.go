package books_test

import (
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/payments"
	"coop/ui/web/internal/webtest"
)

func TestStatementShowsAllTimesInMinutes(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	a := webtest.OpenAsMember(t, ana)
	ana.Does(payments.Pay{Who: "treasury", Amount: "15.75"})
	webtest.WantNoText(t, a.Get("/money/statement"), "nearest minute")
	ana.Does(payments.Pay{Who: "treasury", Amount: "2.58"})
	page := a.Get("/money/statement")
	webtest.WantText(t, page, "−15 h 45 min", "−2 h 35 min", "−18 h 20 min", "nearest minute")
	webtest.WantNoText(t, page, "2.58", "18.33")
}

func TestStatementNamesRefunds(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	paid := bo.Does(payments.Pay{Who: "Ana", Amount: "2"}).String()
	nodetest.AwaitSame(ana, bo)
	ana.Does(payments.Accept{Payment: paid})
	ana.Does(payments.Reverse{Payment: paid, Amount: "1"})
	nodetest.AwaitSame(ana, bo)
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, bo)
	for _, page := range []string{"/money/statement", "/money"} {
		webtest.WantText(t, a.Get(page), "Refund to Bo")
		webtest.WantText(t, b.Get(page), "Refund from Ana")
	}
	webtest.WantText(t, a.Get("/money/statement"), "Payment from Bo")
	webtest.WantText(t, b.Get("/money/statement"), "Payment to Ana")
	if journal := a.Get("/money/statement?save=journal"); strings.Count(journal, "; refunds:"+paid) != 1 {
		t.Errorf("the journal does not tag the refund:\n%s", journal)
	}
}
