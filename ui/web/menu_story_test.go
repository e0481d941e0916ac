package web_test

import (
	"context"
	"fmt"
	"path"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/internal/tier"
	"coop/node/nodetest"
)

// newUser is someone who uses only what a screen of 375 by 667 pixels shows.
type newUser struct {
	moneyTab
	seen *int // number of pages that were inspected
}

// frameFaults is a script that lists what is wrong with the navigation of the open page.
const frameFaults = `document.fonts.ready.then(() => {
	const boxes = selector => [...document.querySelectorAll(selector)].map(e => e.getBoundingClientRect()).filter(b => b.width)
	return [
		boxes('#nav a').length > 5 && 'more than five tabs',
		new Set(boxes('.menu a').map(b => b.top)).size > 1 && 'the menu wraps',
		boxes('.menu [aria-current]').some(b => b.left < 0 || b.right > innerWidth) && 'the current entry is out of view',
		boxes('h1, .idhead')[0].top + scrollY > innerHeight / 3 && 'the content starts below the top third',
	].filter(Boolean)
})`

// inspect checks the open page in German and in English.
func (u newUser) inspect() {
	u.t.Helper()
	*u.seen++
	at := evaluate[string](u.t, u.ctx, `location.pathname + location.search`)
	for _, language := range []string{"de", "en"} {
		run(u.t, u.ctx, preferLanguage(language))
		u.open(at)
		if faults := evaluate[[]string](u.t, u.ctx, frameFaults); len(faults) > 0 {
			u.t.Errorf("%s in %s: %q", at, language, faults)
		}
		if *shots != "" {
			name := fmt.Sprintf("first-%s-%s-%02d", language, path.Base(u.t.Name()), *u.seen)
			saveScreenshot(u.t, u.ctx, name, chromedp.CaptureScreenshot())
		}
		checkUsable(u.t, u.ctx, at+" in "+language, 375, language == "de")
	}
}

func (u newUser) selectTab(label string) {
	u.t.Helper()
	u.press(fmt.Sprintf(`//nav[@id="nav"]//a[span[.=%q]]`, label))
}

// follow selects a step or a task on Home.
func (u newUser) follow(step string) {
	u.t.Helper()
	u.open("/")
	u.click(step)
	u.inspect()
}

func (u newUser) wantDone(step string) {
	u.t.Helper()
	u.selectTab("Home")
	u.wantText(step + " (done)")
}

func (u newUser) voteYes() {
	u.t.Helper()
	run(u.t, u.ctx, chromedp.Focus(chromedp.CSS(`input[value="yes"]`)), chromedp.KeyEvent(" "))
	u.press(`//button[@value="vote"]`)
}

// TestSweepFirstHour follows the checklist of each kind of co-op to its first order, decision or exchange.
func TestSweepFirstHour(t *testing.T) {
	tier.Long(t)
	ctx := chromium(t)
	run(t, ctx, chromedp.EmulateViewport(375, 667), preferTheme("light"))
	for template, story := range map[string]func(context.Context, templateCoop, newUser){
		"food": firstOrder, "worker": firstDecision, "time-bank": firstExchange,
	} {
		t.Run(template, func(t *testing.T) {
			c := newTemplateCoop(t, template)
			ana := newUser{openMoneyTab(t, ctx, c.ana), new(int)}
			ana.open("/")
			ana.inspect()
			story(ctx, c, ana)
		})
	}
}

func firstOrder(ctx context.Context, c templateCoop, ana newUser) {
	ana.follow("Add the bank account")
	ana.enter("name", "Current account", "iban", bankIBAN)
	ana.click("Start the vote")
	ana.voteYes()
	ana.follow("Add a supplier")
	uploadCatalogue(ana.moneyTab, millList)
	ana.click("Import")
	ana.follow("Open the first order")
	ana.click("Open an order")
	ana.click("Open the order")
	ana.wantDone("Open the first order")
	ana.follow("Invite people")

	house := c.guest("Bo")
	ana.follow("Review and endorse")
	ana.click("Endorse as a member")
	nodetest.AwaitSame(c.ana, house)
	bo := newUser{openMoneyTab(c.t, ctx, house), ana.seen}
	bo.follow("Top up your balance")
	bo.selectTab("Order")
	bo.inspect()
	bo.follow("Fill your basket")
	bo.enter("n:flour", "3")
	bo.click("Save basket")
	bo.wantDone("Fill your first basket")
	bo.selectTab("More")
	bo.inspect()
	for _, label := range []string{"Manage", "Former members"} {
		bo.click(label)
		bo.inspect()
	}
}

func firstDecision(_ context.Context, _ templateCoop, ana newUser) {
	ana.follow("Take your first decision")
	ana.click("New proposal")
	ana.inspect()
	ana.click("Start a poll")
	ana.enter("title", "Meet on Mondays?")
	ana.click("Preview")
	ana.click("Start the vote")
	ana.voteYes()
	ana.wantText("Passed")
	ana.wantDone("Take your first decision")
	ana.selectTab("Hours")
	ana.inspect()
	ana.enter("hours", "7:30")
	ana.click("Save hours")
	ana.wantDone("Record your first hours")
}

func firstExchange(ctx context.Context, c templateCoop, ana newUser) {
	ana.follow("Post an offer or request")
	ana.enter("title", "Guitar lesson", "price", "1 hour")
	ana.click("Publish")
	house := c.guest("Bo")
	ana.selectTab("Home")
	ana.click("Start the vote")
	ana.voteYes()
	nodetest.AwaitSame(c.ana, house)

	bo := newUser{openMoneyTab(c.t, ctx, house), ana.seen}
	bo.follow("Make your first exchange")
	for _, label := range []string{"Guitar lesson", "Request this offer", "Continue", "Send request"} {
		bo.click(label)
	}
	bo.wantDone("Make your first exchange")
	bo.inspect()
	bo.selectTab("Offers")
	bo.wantText("Guitar lesson")
}
