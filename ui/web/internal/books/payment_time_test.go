package books_test

import (
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/ui/web/internal/webtest"
)

func TestRoundedTimeIsShownBeforeItIsPaid(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, bo := webtest.OpenAsMember(t, ana), others[0]
	received := bo.Does(payments.Pay{Who: "Ana", Amount: "1"}).String()
	offer := bo.Does(market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: new("Tea"), Price: new("20 min")}})
	nodetest.AwaitSame(ana, bo)
	ana.Does(payments.Accept{Payment: received})
	nodetest.AwaitSame(ana, bo)

	if form := a.Get("/money/pay?for=" + offer.String()); !strings.Contains(form, `value="20 min"`) {
		t.Errorf("the price is not prefilled:\n%s", form)
	}
	review := a.Post("/money/pay", "do", "look", "to", "Bo", "amount", "20 min", "unit", "hour")
	webtest.WantText(t, review, "“20 min” is rounded to 0.33 h.", "Send 20 min")

	page, before := "/payments/"+received, ana.See().State.Ledger.Payments.Len()
	refund := []string{"do", "back", "amount", "40 min", "unit", "hour"}
	echo := a.Post(page, refund...)
	webtest.WantText(t, echo, "“40 min” is rounded to 0.67 h.")
	if ana.See().State.Ledger.Payments.Len() != before {
		t.Error("the refund was sent before its rounding was shown")
	}
	sent := a.Post(page, append(refund, "echoed", webtest.FilledValue(t, echo, "echoed"))...)
	webtest.WantText(t, sent, "40 min", "View original payment")
}
