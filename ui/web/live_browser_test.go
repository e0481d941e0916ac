package web_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/ui/web/internal/webtest"
)

// TestLiveUpdatesKeepTypedText checks that changes by others appear on an open page without discarding typed text. Updates move buttons, so
// the test presses them with the keyboard.
func TestLiveUpdatesKeepTypedText(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	ctx := webtest.Chromium(t)
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	bread := webtest.PagePath(b.Post("/offers/new", "kind", "offer", "title", "Bread"))
	nodetest.AwaitSame(ana, others[0])
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()), webtest.Navigate(a.BaseURL+bread),
		chromedp.SendKeys(chromedp.CSS("#text"), "Is there"))
	b.Post(bread, "do", "say", "text", "Two are left.")
	webtest.Run(t, ctx, chromedp.WaitVisible(`//*[contains(text(), "Two are left.")]`), chromedp.SendKeys(chromedp.CSS("#text"), " rye?"),
		chromedp.Focus(chromedp.CSS(`button[value="say"]`)), chromedp.KeyEvent(" "), chromedp.WaitVisible(`//*[contains(text(), "Is there rye?")]`))
}

// TestLiveUpdatesReachThePartThatTheAddressNames checks that a region is updated although a link has put the focus
// on its heading, and that the focus stays there.
func TestLiveUpdatesReachThePartThatTheAddressNames(t *testing.T) {
	tier.Long(t)
	ctx := webtest.Chromium(t)
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	const isFocused = `document.activeElement.matches('#decisions #discussions')`
	b.Post("/discussions", "do", "start", "title", "Opening hours", "text", "Shall we open earlier?")
	nodetest.AwaitSame(ana, others[0])
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()), webtest.Navigate(a.BaseURL+"/decisions#discussions"))
	if _, err := chromedp.Run(ctx, chromedp.Poll[bool](isFocused)); err != nil {
		t.Fatalf("the link does not focus the heading: %v", err)
	}
	b.Post("/discussions", "do", "start", "title", "A new fridge", "text", "The old one is loud.")
	webtest.Run(t, ctx, chromedp.WaitVisible(`//*[contains(text(), "A new fridge")]`))
	if kept, err := chromedp.Run(ctx, chromedp.Evaluate[bool](isFocused)); err != nil || !kept {
		t.Errorf("the update took the focus away: %v", err)
	}
}

// TestLiveUpdatesWaitForThePointer checks that a page does not change while the pointer moves.
func TestLiveUpdatesWaitForThePointer(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	ctx := webtest.Chromium(t)
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	bread := webtest.PagePath(b.Post("/offers/new", "kind", "offer", "title", "Bread"))
	nodetest.AwaitSame(ana, others[0])
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()), webtest.Navigate(a.BaseURL+bread), chromedp.Evaluate[chromedp.Void](`
		window.swaps = 0
		addEventListener('htmx:before:swap', event => { if (event.detail.tasks) window.swaps++ })
		window.move = () => dispatchEvent(new Event('pointermove'))
		move()
		window.hand = setInterval(move, 50)`))
	b.Post(bread, "do", "say", "text", "Two are left.")
	if _, err := chromedp.Run(ctx, chromedp.Poll[bool](`window.swaps > 0`)); err != nil {
		t.Fatal(err)
	}
	there, err := chromedp.Run(ctx, chromedp.Evaluate[bool](`document.body.textContent.includes('Two are left.')`))
	if err != nil || there {
		t.Errorf("it comes in under the pointer: %v", err)
	}
	webtest.Run(t, ctx, chromedp.Evaluate[chromedp.Void](`clearInterval(window.hand)`), chromedp.WaitVisible(`//*[contains(text(), "Two are left.")]`))
}

// TestClickMissesAButtonThatJustMovedIn checks that a click aimed at one payment does not decline the one that took its place.
func TestClickMissesAButtonThatJustMovedIn(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	ctx := webtest.Chromium(t)
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	a, payers := webtest.OpenAsMember(t, ana), map[string]*nodetest.House{}
	for _, h := range others {
		payers[h.Does(payments.Pay{Who: "Ana", Amount: "1"}).String()] = h
	}
	nodetest.AwaitSame(append(others, ana)...)
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()), webtest.Navigate(a.BaseURL+"/money"))
	first, err := chromedp.Run(ctx, chromedp.Evaluate[string](`(() => {
		const button = () => document.querySelector('[value=decline]'), id = () => button().form.elements.id.value
		const first = id()
		let x, y, now = performance.now() + 10000
		performance.now = () => now // a busy machine must not use up the second
		addEventListener('htmx:before:swap', () => { if (id() == first) ({x, y} = button().getBoundingClientRect()) }, true)
		const press = () => button().dispatchEvent(new MouseEvent('click', {clientX: x + 5, clientY: y + 5, view: window, detail: 1, bubbles: true, cancelable: true}))
		addEventListener('submit', event => event.preventDefault())
		new MutationObserver((_, watch) => {
			if (id() == first) return
			watch.disconnect()
			const atOnce = press()
			now += 1100
			window.pressed = 'at once ' + atOnce + ', later ' + press()
		}).observe(document.body, {subtree: true, childList: true, attributes: true})
		return first
	})()`))
	if err != nil {
		t.Fatal(err)
	}
	payers[first].Does(payments.Cancel{Payment: first})
	if got, err := chromedp.Run(ctx, chromedp.Poll[string](`window.pressed`)); got != "at once false, later true" {
		t.Errorf("a press counts: %s %v", got, err)
	}
}

// TestResultsFollowTheTypedQuery checks that results follow the typed query, and that live updates keep that query.
func TestResultsFollowTheTypedQuery(t *testing.T) {
	tier.Long(t)
	ctx := webtest.Chromium(t)
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	a := webtest.OpenAsMember(t, ana)
	for _, title := range []string{"Bread", "Plums"} {
		a.Post("/offers/new", "kind", "offer", "title", title)
	}
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()), webtest.Navigate(a.BaseURL+"/offers?sort=newest"), chromedp.WaitVisible(`//h2[contains(., "Plums")]`),
		chromedp.SendKeys(chromedp.CSS("#s"), "brea"), chromedp.WaitNotPresent(`//h2[contains(., "Plums")]`))
	for _, title := range []string{"More plums", "Rye bread"} {
		a.Post("/offers/new", "kind", "offer", "title", title)
	}
	webtest.Run(t, ctx, chromedp.WaitVisible(`//h2[contains(., "Rye bread")]`))
	shown, err := chromedp.Run(ctx, chromedp.Evaluate[string](`document.querySelector('#listings').innerText + location.search + document.querySelector('#s').value`))
	if err != nil || strings.Contains(strings.ToLower(shown), "plums") || !strings.HasSuffix(shown, "?sort=newest&q=breabrea") {
		t.Errorf("who looks for bread sees %q: %v", shown, err)
	}
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+"/find"), chromedp.SendKeys(chromedp.CSS("#s"), "plu"), chromedp.WaitVisible(`//a[contains(., "More plums")]`))
}

// TestLiveVotesKeepTheTypedReason checks that other people's votes and comments appear while the user types the reason for a vote.
func TestLiveVotesKeepTheTypedReason(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	ctx := webtest.Chromium(t)
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chiara", "Dilnoza")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	at := "/decisions/" + ana.Does(decide.OpenProposal{Title: "Bo pays", Effects: []string{"office:Bo,treasurer"}}).String()
	nodetest.AwaitSame(append(others, ana)...)
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()), webtest.Navigate(a.BaseURL+at),
		chromedp.SendKeys(chromedp.CSS("#reason"), "He can"))
	b.Post(at, "do", "vote", "option", "abstain", "reason", "It is me.")
	b.Post(at, "do", "say", "text", "Ask me anything.")
	webtest.Run(t, ctx, chromedp.WaitVisible(`//*[contains(text(), "It is me.")]`),
		chromedp.WaitVisible(`//*[contains(text(), "Ask me anything.")]`), chromedp.SendKeys(chromedp.CSS("#reason"), " count."),
		chromedp.Focus(chromedp.CSS(`input[value="yes"]`)), chromedp.KeyEvent(" "), chromedp.Focus(chromedp.CSS(`button[value="vote"]`)), chromedp.KeyEvent(" "),
		chromedp.WaitVisible(`//blockquote/*[contains(text(), "He can count.")]`))
}
