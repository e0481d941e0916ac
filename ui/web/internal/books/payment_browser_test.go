package books_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/service/peers"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

func send(m webtest.Tab) {
	m.T.Helper()
	m.Press(`//button[@value="sign"]`)
}

func TestPaymentsWorkInBrowser(t *testing.T) {
	tier.Long(t)
	ctx := webtest.Chromium(t)
	for _, test := range []struct {
		name string
		run  func(*testing.T, context.Context)
	}{
		{"paying the owner of a need is questioned", payingOwnerOfNeed},
		{"the review counts pending payments and warns of a duplicate", reviewingDuplicate},
		{"a former member gets a final statement", openingFinalStatement},
		{"an approved expense is paid with its purpose", payingApprovedExpense},
		{"minutes are accepted and decimals are echoed", payingInHours},
		{"tellers behind another node lift the offline limit", payingThroughThirdNode},
		{"transactions come before a chart with a scale", readingBalanceChart},
	} {
		t.Run(test.name, func(t *testing.T) { test.run(t, ctx) })
	}
}

func payingOwnerOfNeed(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	need := others[0].Does(market.AddListing{
		ListingFields: market.ListingFields{Kind: new("need"), Title: new("Carry flour"), Price: new("2 euro")}})
	nodetest.AwaitSame(ana, others[0])
	tab := webtest.OpenTab(t, ctx, ana)
	tab.Open("/money/pay?to=Bo&for=" + need.String())
	tab.WantText("Bo asked for help with “Carry flour”", "Here you would pay Bo instead.")
	tab.Press(`//a[contains(., "Request a payment instead")]`)
	tab.Press(`//button[@value="look"]`)
	tab.WantText("You are about to ask Bo to pay you €2.00.", "Carry flour")
	send(tab)
	tab.WantText("You requested €2.00 from Bo")
}

func reviewingDuplicate(t *testing.T, ctx context.Context) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	tab := webtest.OpenTab(t, ctx, ana)
	tab.Review("Bo", "4.40", "euro")
	send(tab)
	tab.Review("Bo", "4,4", "euro")
	tab.WantText("You recently sent the same amount", "€4.40 sent to Bo, awaiting acceptance",
		"Already reserved −€4.40", "Left after reservations −€8.80", "Send €4.40 anyway")
	tab.Review("Bo", "1", "euro")
	tab.WantText("Left after reservations −€5.40")
	if webtest.Evaluate[bool](t, ctx, `!!document.querySelector('#duplicate')`) {
		t.Error("another amount is reported as a duplicate")
	}
}

func openingFinalStatement(t *testing.T, ctx context.Context) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	bo.Does(payments.Pay{Who: "treasury", Amount: "34.40", Unit: "euro", Note: "Vegetable box"})
	nodetest.AwaitSame(ana, bo)
	street.Part(bo)
	ana.Sleep(70 * 24 * time.Hour) // so that the payment is not in the current month
	bo.Sleep(70 * 24 * time.Hour)
	street.Meet(ana, bo)
	boID := bo.See().Me.ID.String()
	leaveWillow(bo, ana)
	tab := webtest.OpenTab(t, ctx, bo)
	tab.Open("/")
	tab.WantText("You owed the co-op €34.40.")
	tab.Press(`//a[contains(., "View statement")]`)
	tab.WantText("Last known balance", "34.40", "Vegetable box")
	if file := tab.Get("/money/statement?save=csv"); !strings.Contains(file, "-34.40") {
		t.Errorf("the download lacks the payment:\n%s", file)
	}
	tab = webtest.OpenTab(t, ctx, ana)
	tab.Open("/money/statement?who=" + boID)
	tab.WantText("Final statement", "Bo (left) owes the co-op €34.40.", "Vegetable box")
}

func payingApprovedExpense(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	nodetest.Decide([]string{"budget:Bo,48 euro,a new scale"}, ana, others[0])
	tab := webtest.OpenTab(t, ctx, ana)
	tab.Open("/treasury?unit=euro")
	tab.WantText("a new scale €48.00 left to pay")
	tab.Press(`//a[contains(., "Review and pay")]`)
	tab.WantText("Approved expense a new scale", "Payer Treasury", "Recipient Bo", "doesn’t have enough to pay €48.00")
	send(tab)
	tab.WantText("from Treasury to Bo", "Approved expense a new scale")
	tab.Open("/treasury?unit=euro")
	tab.WantText("No expenses are waiting", "Bo Approved expense: a new scale")
}

func payingInHours(t *testing.T, ctx context.Context) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	tab := webtest.OpenTab(t, ctx, ana)
	tab.Review("Bo", "1.30", "hour")
	tab.WantText("“1.30” is read as 1 h 18 min.", "change the amount to 1:30")
	tab.Review("Bo", "90 min", "hour")
	tab.WantText("“90 min” is read as 1 h 30 min.")
	send(tab)
	tab.WantText("1 h 30 min sent to Bo")
}

func payingThroughThirdNode(t *testing.T, ctx context.Context) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi", "Dev")
	bo, chi, dev, all := others[0], others[1], others[2], append(others, ana)
	nodetest.Decide([]string{"tellers:Ana,Bo,Chi"}, ana, bo, chi, dev)
	for _, h := range all {
		street.Part(h)
	}
	for _, h := range all {
		h.Sleep(10 * time.Minute) // so that no recent record shows that the tellers are reachable
	}
	street.Meet(ana, bo, chi)
	street.Meet(ana, dev)
	dev.Await("Ana is connected", func(v *view.View) bool { return peers.Connected(v, ana.See().Device) })
	nodetest.AwaitSame(all...)
	if nodetest.Ask(dev, peers.TellersReachable) {
		t.Fatal("the tellers are known to be reachable already, so the payment would need no check")
	}
	tab := webtest.OpenTab(t, ctx, dev)
	tab.Review("treasury", "30", "euro")
	tab.WantText("You are about to send €30.00 to Treasury.")
	send(tab)
	nodetest.AwaitSame(all...)
	tab.Open(webtest.Evaluate[string](t, ctx, `location.pathname`))
	tab.WantText("You paid Treasury €30.00")

	street.Part(dev)
	tab.Review("treasury", "15", "euro")
	if !webtest.Evaluate[bool](t, ctx, `!!document.querySelector('#errors') && !document.querySelector('[value=sign]')`) {
		t.Error("a payment above the offline limit is offered without any connection")
	}
}

func readingBalanceChart(t *testing.T, ctx context.Context) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana.Does(payments.Pay{Who: "treasury", Amount: "12.50"})
	tab := webtest.OpenTab(t, ctx, ana)
	webtest.Run(t, ctx, chromedp.EmulateViewport(1280, 800))
	tab.Open("/money")
	bottom := webtest.Evaluate[float64](t, ctx, `document.querySelector('.transactions li').getBoundingClientRect().bottom`)
	if bottom > 800 {
		t.Errorf("the first transaction ends below the fold, at %.0f px", bottom)
	}
	scale := webtest.Evaluate[string](t, ctx, `[...document.querySelectorAll('.scale text')].map(e => e.textContent).join(' ')`)
	if scale != "€0.00 −€12.50" {
		t.Errorf("the scale of the chart is %q", scale)
	}
}
