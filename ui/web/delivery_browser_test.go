package web_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/messages"
	"coop/ui/web/internal/webtest"
)

// TestMarkFollowsAMessageThroughAThirdComputer never reloads its page.
func TestMarkFollowsAMessageThroughAThirdComputer(t *testing.T) {
	tier.Long(t)
	ctx := webtest.Chromium(t)
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, chi := others[0], others[1]
	street.Part(ana)
	street.Part(bo)
	bo.Does(messages.SendMessage{To: "Ana", Text: "I will be late."})
	chi.Offers("Pears")
	b := webtest.OpenAsMember(t, bo)
	webtest.Run(t, ctx, webtest.Navigate(b.BaseURL+b.Server.Ticket()), webtest.Navigate(b.BaseURL+"/messages/Ana"))
	webtest.AwaitMainText(t, ctx, "Not delivered yet")
	street.Meet(bo, chi)
	webtest.AwaitMainText(t, ctx, "Reached others")
	webtest.WantText(t, b.Get("/sync"), "Just arrived: 1 listing")
	street.Meet(ana, chi)
	nodetest.AwaitSame(ana, bo, chi)
	ana.Offers("Plums") // shows Bo what she holds
	webtest.AwaitMainText(t, ctx, "Reached Ana")
}
