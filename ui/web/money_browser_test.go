package web_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/internal/tier"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/wish"
)

// moneyTab drives the Money pages of one member in a browser.
type moneyTab struct {
	t   *testing.T
	ctx context.Context
	*testUser
}

func openMoneyTab(t *testing.T, ctx context.Context, h *nodetest.House) moneyTab {
	p := openAsMember(t, h)
	run(t, ctx, chromedp.Navigate(p.baseURL+p.server.Ticket()))
	return moneyTab{t, ctx, p}
}

func (m moneyTab) open(path string) {
	m.t.Helper()
	run(m.t, m.ctx, chromedp.Navigate(m.baseURL+path))
}

// press clicks the element that an XPath selects, and waits for the next page.
func (m moneyTab) press(xpath string) {
	m.t.Helper()
	run(m.t, m.ctx, chromedp.Evaluate[chromedp.Void](`document.body.id = 'before'`), chromedp.Focus(xpath),
		chromedp.KeyEvent("\r"), chromedp.WaitVisible(chromedp.CSS("body:not(#before) main")), awaitLoaded())
}

// review fills in the pay form and submits it.
func (m moneyTab) review(to, amount, unit string) {
	m.t.Helper()
	m.open("/money/pay?unit=" + unit)
	run(m.t, m.ctx, chromedp.SendKeys(chromedp.CSS("#to"), to), chromedp.SendKeys(chromedp.CSS("#amt"), amount))
	m.press(`//button[@value="look"]`)
}

func (m moneyTab) send() {
	m.t.Helper()
	m.press(`//button[@value="sign"]`)
}

// wantText checks the visible text of the page, ignoring line breaks.
func (m moneyTab) wantText(want ...string) {
	m.t.Helper()
	text := strings.Join(strings.Fields(evaluate[string](m.t, m.ctx, `document.querySelector('main').innerText`)), " ")
	for _, w := range want {
		if !strings.Contains(text, w) {
			m.t.Errorf("the page does not show %q:\n%s", w, text)
		}
	}
}

func TestSweepMoneyInBrowser(t *testing.T) {
	tier.Long(t)
	ctx := chromium(t)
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
	need := others[0].Does(wish.AddListing{
		Listing: wish.Listing{Kind: new("need"), Title: new("Carry flour"), Price: new("2 euro")}})
	nodetest.AwaitSame(ana, others[0])
	tab := openMoneyTab(t, ctx, ana)
	tab.open("/money/pay?to=Bo&for=" + need.String())
	tab.wantText("Bo asked for help with “Carry flour”", "Here you would pay Bo instead.")
	tab.press(`//a[contains(., "Request a payment instead")]`)
	tab.press(`//button[@value="look"]`)
	tab.wantText("You are about to ask Bo to pay you €2.00.", "Carry flour")
	tab.send()
	tab.wantText("You requested €2.00 from Bo")
}

func reviewingDuplicate(t *testing.T, ctx context.Context) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	tab := openMoneyTab(t, ctx, ana)
	tab.review("Bo", "4.40", "euro")
	tab.send()
	tab.review("Bo", "4,4", "euro")
	tab.wantText("You recently sent the same amount", "€4.40 sent to Bo, awaiting acceptance",
		"Your pending payments −€4.40", "Balance once paid −€8.80", "Send €4.40 anyway")
	tab.review("Bo", "1", "euro")
	tab.wantText("Balance once paid −€5.40")
	if evaluate[bool](t, ctx, `!!document.querySelector('#duplicate')`) {
		t.Error("another amount is reported as a duplicate")
	}
}

func openingFinalStatement(t *testing.T, ctx context.Context) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	bo.Does(wish.Pay{Who: "treasury", Amount: "34.40", Unit: "euro", Note: "Vegetable box"})
	nodetest.AwaitSame(ana, bo)
	street.Part(bo)
	ana.Sleep(70 * 24 * time.Hour) // so that the payment is not in the current month
	bo.Sleep(70 * 24 * time.Hour)
	street.Meet(ana, bo)
	boID := bo.See().Me.ID.String()
	leaveWillow(bo, ana)
	tab := openMoneyTab(t, ctx, bo)
	tab.open("/")
	tab.wantText("You owe the co-op €34.40.")
	tab.press(`//a[contains(., "View final statement")]`)
	statement := []string{"Final statement", "Bo (left) owes the co-op €34.40.", "Vegetable box"}
	tab.wantText(statement...)
	if file := tab.get("/money/statement?save=csv"); !strings.Contains(file, "-34.40") {
		t.Errorf("the download lacks the payment:\n%s", file)
	}
	tab = openMoneyTab(t, ctx, ana)
	tab.open("/money/statement?who=" + boID)
	tab.wantText(statement...)
}

func payingApprovedExpense(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	nodetest.Decide([]string{"budget:Bo,48 euro,a new scale"}, ana, others[0])
	tab := openMoneyTab(t, ctx, ana)
	tab.open("/treasury?unit=euro")
	tab.wantText("a new scale €48.00 left to pay")
	tab.press(`//a[contains(., "Review and pay")]`)
	tab.wantText("Approved expense a new scale", "Payer treasury", "Recipient Bo", "doesn’t have enough to pay €48.00")
	tab.send()
	tab.wantText("from treasury to Bo", "Approved expense a new scale")
	tab.open("/treasury?unit=euro")
	tab.wantText("No expenses are waiting", "Payment to Bo Approved expense: a new scale")
}

func payingInHours(t *testing.T, ctx context.Context) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	tab := openMoneyTab(t, ctx, ana)
	tab.review("Bo", "1.30", "hour")
	tab.wantText("“1.30” is read as 1 h 18 min.", "change the amount to 1:30")
	tab.review("Bo", "90 min", "hour")
	tab.wantText("“90 min” is read as 1 h 30 min.")
	tab.send()
	tab.wantText("1 h 30 min sent to Bo")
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
	dev.Await("Ana is connected", func(d *desk.Desk) bool { return d.Connected(ana.See().Device) })
	nodetest.AwaitSame(all...)
	if nodetest.Ask(dev, (*desk.Desk).Reachable) {
		t.Fatal("the tellers are known to be reachable already, so the payment would need no check")
	}
	tab := openMoneyTab(t, ctx, dev)
	tab.review("treasury", "30", "euro")
	tab.wantText("You are about to send €30.00 to treasury.")
	tab.send()
	nodetest.AwaitSame(all...)
	tab.open(evaluate[string](t, ctx, `location.pathname`))
	tab.wantText("You paid treasury €30.00")

	street.Part(dev)
	tab.review("treasury", "15", "euro")
	if !evaluate[bool](t, ctx, `!!document.querySelector('#errors') && !document.querySelector('[value=sign]')`) {
		t.Error("a payment above the offline limit is offered without any connection")
	}
}

func readingBalanceChart(t *testing.T, ctx context.Context) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana.Does(wish.Pay{Who: "treasury", Amount: "12.50"})
	tab := openMoneyTab(t, ctx, ana)
	run(t, ctx, chromedp.EmulateViewport(1280, 800))
	tab.open("/money")
	bottom := evaluate[float64](t, ctx, `document.querySelector('.ledger tbody tr').getBoundingClientRect().bottom`)
	if bottom > 800 {
		t.Errorf("the first transaction ends below the fold, at %.0f px", bottom)
	}
	scale := evaluate[string](t, ctx, `[...document.querySelectorAll('.scale text')].map(e => e.textContent).join(' ')`)
	if scale != "€0.00 −€12.50" {
		t.Errorf("the scale of the chart is %q", scale)
	}
}
