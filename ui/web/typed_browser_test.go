package web_test

import (
	"context"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/ui/web/internal/webtest"
)

// typeGuarded types into a field, and waits until the page guards it.
func typeGuarded(t *testing.T, ctx context.Context, selector, text string) {
	t.Helper()
	webtest.Run(t, ctx, chromedp.SendKeys(chromedp.CSS(selector), text), chromedp.WaitVisible(chromedp.CSS("[data-guarded]")))
}

func TestLeavingAnUnsentMessageAsksFirst(t *testing.T) {
	tier.Long(t)
	ctx := webtest.SlowBrowser(t)
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	tab := webtest.OpenTab(t, ctx, ana)
	tab.Open("/messages/Bo")
	typeGuarded(t, ctx, "main textarea", "The key is <under> the mat")
	for _, answer := range []string{"keep", "discard"} {
		webtest.Run(t, ctx, webtest.Activate(`#nav a[href="/money"]`), chromedp.WaitVisible(chromedp.CSS("dialog[open]")))
		if got := webtest.Evaluate[string](t, ctx, `document.querySelector('dialog q').textContent`); got != "The key is <under> the mat" {
			t.Errorf("the question quotes %q", got)
		}
		if *webtest.ShotsFolder != "" {
			webtest.SaveScreenshot(t, ctx, "unsaved-question", chromedp.CaptureScreenshot())
		}
		webtest.Run(t, ctx, webtest.Activate("dialog [value="+answer+"]"))
		if answer == "keep" {
			webtest.Run(t, ctx, chromedp.WaitVisible(chromedp.CSS("main textarea:focus")))
		}
	}
	webtest.Run(t, ctx, webtest.AwaitPage("money"))
	if stored := webtest.Evaluate[string](t, ctx, `JSON.stringify([sessionStorage, localStorage]).includes('the mat') + ''`); stored != "false" {
		t.Error("the private text is in the browser's storage")
	}
}

func TestLiveUpdateTakesAwayABallotThatNoLongerApplies(t *testing.T) {
	tier.Long(t)
	ctx := webtest.SlowBrowser(t)
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo, tab := others[0], webtest.OpenTab(t, ctx, ana)
	for _, reason := range []string{"", "Too dear"} {
		id := bo.Does(decide.OpenProposal{Title: "A new oven " + reason}).String()
		nodetest.AwaitSame(ana, bo)
		tab.Open("/decisions/" + id)
		if reason != "" {
			typeGuarded(t, ctx, "#reason", reason)
		}
		bo.Does(decide.WithdrawProposal{Proposal: id})
		webtest.Run(t, ctx, chromedp.WaitReady(chromedp.CSS("form[data-retired]")))
		const shown = `[...document.querySelectorAll('#reason, [value=vote], .retired')]
			.filter(element => element.checkVisibility()).map(element => element.value ?? element.textContent).join()`
		want := ""
		if reason != "" {
			want = "This form no longer applies. You can still copy what you typed.," + reason
		}
		if got := webtest.Evaluate[string](t, ctx, shown); got != want {
			t.Errorf("the ballot shows %q, want %q", got, want)
		}
	}
}

func TestAMeetingsPageUpdatesItsMinutes(t *testing.T) {
	tier.Long(t)
	ctx := webtest.SlowBrowser(t)
	_, ana, others := nodetest.Willow(t, true, "Bo")
	id := ana.Does(decide.CallMeeting{
		Title: "Assembly", Agenda: "Roof", Secretary: "Bo", Start: ana.Now().Add(-time.Hour).Format("2006-01-02 15:04"),
	})
	nodetest.AwaitSame(ana, others[0])
	webtest.OpenTab(t, ctx, others[0]).Open("/meetings/" + id.String())
	text := "The roof will be mended."
	meeting, _ := ana.See().State.Meetings.Meetings.Get(id)
	ana.Does(decide.EditText{Draft: meeting.Doc.String(), Text: text})
	webtest.AwaitMainText(t, ctx, text)
}
