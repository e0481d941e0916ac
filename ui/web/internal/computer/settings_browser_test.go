package computer_test

import (
	"context"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/payments"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// TestSettingsWorkInBrowser follows the paths that members take to their settings.
func TestSettingsWorkInBrowser(t *testing.T) {
	tier.Long(t)
	ctx := webtest.Chromium(t)
	t.Run("every section is reachable from Home on a phone", func(t *testing.T) { reachSections(t, ctx) })
	t.Run("recovery offers to remove the lost device", func(t *testing.T) { removeLostDevice(t, ctx) })
	t.Run("a copied teller replacement can be pasted", func(t *testing.T) { copyReplacement(t, ctx) })
}

func reachSections(t *testing.T, ctx context.Context) {
	webtest.Run(t, ctx, chromedp.EmulateViewport(375, 700), webtest.PreferTheme("light"))
	webtest.SignIn(t, ctx, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	webtest.Run(t, ctx, chromedp.EmulateViewport(1280, 900), webtest.AwaitPage("home"),
		chromedp.Click(chromedp.CSS(`#nav a[href="/settings"]`)), webtest.AwaitPage("settings"))
	webtest.Run(t, ctx, chromedp.EmulateViewport(375, 667))
	if height := webtest.Evaluate[int](t, ctx, `document.documentElement.scrollHeight`); height > 1000 {
		t.Errorf("Settings is %d pixels high", height)
	} else {
		t.Logf("Settings is %d pixels high", height)
	}
	for _, section := range []string{"profile", "devices", "security", "backup", "sync-options", "language"} {
		webtest.Evaluate[string](t, ctx, `location.hash = "`+section+`"`)
		webtest.Run(t, ctx, chromedp.WaitVisible(chromedp.CSS("details[open] > #"+section)))
	}
	webtest.Run(t, ctx, chromedp.EmulateViewport(1280, 900))
	webtest.Run(t, ctx, chromedp.Click(chromedp.CSS(`.choice[lang=de]`)), webtest.Activate(`form.flow[action="/language"] button`),
		chromedp.WaitVisible(`//h1[. = "Einstellungen"]`),
		webtest.AwaitLoaded(), chromedp.Click(chromedp.CSS(`.choice[lang=en]`)), webtest.Activate(`form.flow[action="/language"] button`),
		chromedp.WaitVisible(`//h1[. = "Settings"]`))
}

// recovered returns Bo's new computer, which he has set up with his recovery phrase. His lost laptop is still
// authorized.
func recovered(t *testing.T) (ana, bo *nodetest.House, phrase string) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	phrase = others[0].Phrase()
	others[0].Close()
	bo = nodetest.JoinWith(t, street, start.JoinAs{Code: ana.RecoveryCode("Bo"), As: "desk", Words: phrase})
	street.Meet(ana, bo)
	bo.Await("joined", nodetest.Joined)
	nodetest.AwaitSame(ana, bo)
	return ana, bo, phrase
}

func removeLostDevice(t *testing.T, ctx context.Context) {
	ana, bo, _ := recovered(t)
	laptop := bo.See().Me.Devices[0]
	b := webtest.SignIn(t, ctx, bo)
	webtest.Run(t, ctx, webtest.AwaitText("can still act in your name"), webtest.Activate(`main a[href^="/computer/lost"]`), webtest.AwaitPage("lost"),
		chromedp.WaitVisible(`//details[@open]//button[contains(., "Remove laptop permanently")]`),
		webtest.Activate(`button[value=out]`), webtest.AwaitText("The device has been removed"))
	ana.Await("the removal", func(v *view.View) bool { return !v.State.People.Stands(laptop) })
	webtest.WantNoText(t, b.Get("/"), "can still act in your name")
}

// withoutTeller returns Bo's node in a co-op of three whose only teller is gone.
func withoutTeller(t *testing.T) *nodetest.House {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	street.Part(ana)
	bo := others[0]
	bo.Does(payments.Pay{Who: "Chiara", Amount: "1", Unit: "hour"})
	bo.Await("Chiara", func(v *view.View) bool { return len(v.Peers) == 1 && v.Peers[0].Live })
	bo.Sleep(time.Minute) // long enough to give up on Ana
	return bo
}

// copyReplacement selects the text on the page as a user would. Its line break is significant, and a browser
// collapses it unless the element preserves white space.
func copyReplacement(t *testing.T, ctx context.Context) {
	b := webtest.SignIn(t, ctx, withoutTeller(t))
	webtest.Run(t, ctx, webtest.Navigate(b.BaseURL+"/sync/others"), webtest.Activate(`button[value=replace]`), webtest.AwaitText("You have signed"))
	copied := webtest.Evaluate[string](t, ctx,
		`getSelection().selectAllChildren(document.querySelector('.codebox')), getSelection().toString()`)
	webtest.WantText(t, b.Post("/sync/others", "do", "look", "text", copied), "Signed by Bo")
}
