package web_test

import (
	"context"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/start"
)

// TestSettingsInBrowser follows the paths that members take to their settings.
func TestSettingsInBrowser(t *testing.T) {
	ctx := chromium(t)
	t.Run("every section is reachable from Home on a phone", func(t *testing.T) { reachSections(t, ctx) })
	t.Run("recovery offers to remove the lost device", func(t *testing.T) { removeLostDevice(t, ctx) })
}

func reachSections(t *testing.T, ctx context.Context) {
	run(t, ctx, chromedp.EmulateViewport(375, 700), themed("light"))
	signIn(t, ctx, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	run(t, ctx, awaitPage("home"), chromedp.Click(chromedp.CSS(`#nav a[href="/settings"]`)), awaitPage("settings"))
	for _, section := range []string{"Profile", "Devices", "Security", "Backup", "Sync", "Language"} {
		evaluate[bool](t, ctx, `scrollTo(0, 0), true`)
		run(t, ctx, chromedp.Click(`//main//nav/a[normalize-space() = "`+section+`"]`))
		heading := evaluate[string](t, ctx, `new Promise(done => requestAnimationFrame(() => {
			const target = document.querySelector(':target'), {x, y} = target.getBoundingClientRect()
			done(document.elementFromPoint(x + 5, y + 5) == target ? target.textContent : 'something hidden')
		}))`)
		if heading != section {
			t.Errorf("the link %q leads to %s", section, heading)
		}
	}
	run(t, ctx, chromedp.Click(chromedp.CSS(`.choice[lang=de]`)), activate(`form.flow[action="/language"] button`),
		chromedp.WaitVisible(`//h1[. = "Einstellungen"]`),
		chromedp.Evaluate[chromedp.Void](`document.querySelector('.languages [value=en]').click()`),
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
	b := signIn(t, ctx, bo)
	run(t, ctx, awaitText("can still act in your name"), activate(`main a[href^="/computer/lost"]`), awaitPage("lost"),
		chromedp.WaitVisible(`//details[@open]//button[contains(., "Remove laptop permanently")]`),
		activate(`button[value=out]`), awaitText("The device has been removed"))
	ana.Await("the removal", func(d *desk.Desk) bool { return !d.State.People.Stands(laptop) })
	hush(t, b.get("/"), "can still act in your name")
}
