package books_test

import (
	"net/http"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/ui/web/internal/webtest"
)

// TestPayerIsLedToTheOpenRequest checks that someone who is about to pay for a listing is led to its open request, and that
// the request mentions a separate payment until that is refunded.
func TestPayerIsLedToTheOpenRequest(t *testing.T) {
	tier.Long(t)
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, all := others[0], append(others, ana)
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, bo)
	post := func(title string) string {
		return bo.Does(market.AddListing{ListingFields: market.ListingFields{Kind: new("need"), Title: &title}}).String()
	}
	need, unrelated := post("Carry <b>flour</b>"), post("Paint")
	nodetest.AwaitSame(all...)
	request := ana.Does(payments.Request{Who: "Bo", Amount: "12.50", Unit: "euro", For: need}).String()
	nodetest.AwaitSame(all...)
	review := func(to string) string {
		return b.Post("/money/pay", "to", to, "for", need, "amount", "12", "unit", "euro", "do", "look")
	}
	const (
		open  = "Ana has requested €12.50 from you for this listing."
		paid  = "There is already a payment for this listing."
		named = "Listing: Carry <b>flour</b>"
	)
	for _, page := range []string{b.Get("/offers/" + need), b.Get("/money/pay?for=" + need), review("Ana")} {
		webtest.WantText(t, page, open)
		webtest.WantNoText(t, page, paid)
		if !strings.Contains(page, `href="/payments/`+request+`"`) {
			t.Errorf("the page does not lead to the request:\n%s", webtest.MainText(page))
		}
	}
	webtest.WantText(t, review("Ana"), "Send €12.00 anyway")
	webtest.WantNoText(t, review("Chi"), open, "anyway")
	webtest.WantNoText(t, b.Get("/offers/"+unrelated), open)
	webtest.WantNoText(t, webtest.OpenAsMember(t, others[1]).Get("/offers/"+need), "€12.50")
	webtest.WantText(t, a.Get("/offers/"+need), "You requested €12.50 from Bo")
	webtest.WantText(t, b.Get("/"), named)

	payment := bo.Does(payments.Pay{Who: "Ana", Amount: "12.50", Unit: "euro", For: need}).String()
	nodetest.AwaitSame(all...)
	webtest.WantText(t, b.Get("/payments/"+request), paid, "€12.50 sent to Ana, awaiting acceptance", "Send €12.50 anyway")
	webtest.WantText(t, a.Get("/"), "Bo sent you €12.50 "+named)
	ana.Does(payments.Accept{Payment: payment})
	nodetest.AwaitSame(all...)
	for _, path := range []string{"/", "/money", "/payments/" + request, "/offers/" + need} {
		webtest.WantText(t, b.Get(path), paid, "You paid Ana €12.50 on ")
	}
	webtest.WantText(t, a.Get("/money"), paid)
	webtest.WantText(t, a.Get("/offers/"+need), "Bo paid you €12.50 on ")
	webtest.WantText(t, a.Get("/money/euro"), "Bo"+named)
	webtest.WantText(t, b.Get("/money/statement?unit=euro"), "Payment to Ana"+named, "Download for accounting software (hledger)")

	ana.Does(payments.Reverse{Payment: payment})
	nodetest.AwaitSame(all...)
	webtest.WantNoText(t, b.Get("/payments/"+request), paid)
	bo.Does(payments.Accept{Payment: request})
	nodetest.AwaitSame(all...)
	webtest.WantNoText(t, b.Get("/offers/"+need), open)
	webtest.WantText(t, b.Get("/offers/"+need), "You paid Ana €12.50 on ")
}

// TestBothSidesLearnWhyAGuestCannotPay checks that both sides learn why a guest cannot pay.
func TestBothSidesLearnWhyAGuestCannotPay(t *testing.T) {
	_, ana, others := nodetest.Willow(t, false, "Bo")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	const remedy = "ask a member to propose you for membership"
	form := func(to, amount string) []string {
		return []string{"to", to, "amount", amount, "unit", "euro", "do", "look"}
	}
	webtest.WantText(t, b.PostExpecting("/money/pay", http.StatusConflict, form("Ana", "5")...), remedy)
	webtest.WantNoText(t, a.Get("/money/pay"), remedy)
	webtest.WantText(t, a.Post("/money/ask", form("Bo", "5")...), "Bo has only €0.00 available", "Guests have no credit")
	webtest.WantNoText(t, b.Post("/money/ask", form("Ana", "50.01")...), "has only") // it is not a guest's to know
	request := ana.Does(payments.Request{Who: "Bo", Amount: "5", Unit: "euro"}).String()
	nodetest.AwaitSame(ana, others[0])
	webtest.WantText(t, b.Get("/payments/"+request), remedy)
	webtest.WantText(t, a.Get("/"), "Members can vote and get the co-op’s standard credit limit")

	nodetest.Decide([]string{"members:Bo"}, ana)
	nodetest.AwaitSame(ana, others[0])
	webtest.WantNoText(t, b.Post("/money/ask", form("Ana", "50")...), "has only")
	tooMuch := b.Post("/money/ask", form("Ana", "50.01")...)
	webtest.WantText(t, tooMuch, "Ana has only €50.00 available")
	webtest.WantNoText(t, tooMuch, "Guests have no credit")
}

// TestBalanceNamesWhatItLeavesOut checks that balances name the payments that they leave out, and the credit that they include.
func TestBalanceNamesWhatItLeavesOut(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	payment := others[0].Does(payments.Pay{Who: "Ana", Amount: "20", Unit: "euro"}).String()
	others[0].Does(payments.Request{Who: "Ana", Amount: "3", Unit: "euro"})
	nodetest.AwaitSame(ana, others[0])
	for _, path := range []string{"/", "/money/euro", "/money/statement?unit=euro"} {
		webtest.WantText(t, a.Get(path), "Not included: €20.00 in incoming payments")
		webtest.WantNoText(t, a.Get(path), "in outgoing payments")
		webtest.WantText(t, b.Get(path), "Not included: €20.00 in outgoing payments")
	}
	webtest.WantNoText(t, a.Get("/money/statement?unit=euro&from=2020-01-01&to=2020-01-31"), "Not included")
	webtest.WantText(t, b.Get("/money/euro"), "Available to spend: €30.00, all of it credit.")
	ana.Does(payments.Accept{Payment: payment})
	nodetest.AwaitSame(ana, others[0])
	webtest.WantNoText(t, a.Get("/"), "Not included")
	webtest.WantText(t, a.Get("/money/euro"), "Available to spend: €70.00, of which €50.00 is credit.")
	webtest.WantText(t, a.Get("/money/pay"), "€70.00, of which €50.00 is credit")
}
