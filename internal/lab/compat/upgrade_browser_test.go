package compat

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/crdt/rules/member"
	"coop/internal/lab/browse"
	"coop/internal/lab/machine"
	"coop/internal/lab/tier"
)

// A tab shows the pages of one running node at a time.
type tab struct {
	*lab
	ctx    context.Context
	origin string
}

// newTab starts a browser that can resolve only the loopback address.
func newTab(t *testing.T, l *lab) *tab {
	ctx, end := chromedp.NewExecAllocator(t.Context(), chromedp.ExecPath(machine.Chromium(t)), chromedp.Headless,
		chromedp.DisableGPU, chromedp.Flag("disable-quic", true), chromedp.Flag("disable-component-update", true),
		chromedp.Flag("host-resolver-rules", "MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"))
	t.Cleanup(end)
	ctx, end = chromedp.NewContext(ctx)
	t.Cleanup(end)
	check(t, chromedp.Do(ctx))
	return &tab{lab: l, ctx: ctx}
}

func (b *tab) visit(address string) {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, maxWait)
	defer cancel()
	check(b.t, browse.Do(ctx, chromedp.Navigate(address)))
}

// signIn opens the Home of a data folder.
func (b *tab) signIn(home string) {
	b.t.Helper()
	link := b.do(home, "open", "--no-browser")
	b.origin, _, _ = strings.Cut(link, "/open")
	b.visit(link)
	b.until("Home", `!!document.querySelector('#hello')`)
}

// until repeats a script, once the page has loaded, until it gives true.
func (b *tab) until(what, script string) {
	b.t.Helper()
	b.await(what, func() bool {
		done, _ := chromedp.Run(b.ctx, chromedp.Evaluate[bool](`document.readyState == 'complete' && `+script))
		return done // the script fails between pages
	})
}

// shows waits for an element whose text matches a regular expression.
func (b *tab) shows(selector, pattern string) {
	b.t.Helper()
	b.until(pattern, fmt.Sprintf(`[...document.querySelectorAll(%q)].some(e => new RegExp(%q).test(e.innerText))`,
		selector, pattern))
}

// press clicks the first button, link or label with a text.
func (b *tab) press(label string) {
	b.t.Helper()
	b.until(label, fmt.Sprintf(`[...document.querySelectorAll('main :is(button, a, label)')]
		.some(e => e.innerText.trim().startsWith(%q) && !e.click())`, label))
}

func (b *tab) voteYes() {
	b.t.Helper()
	b.press("Yes")
	b.press("Submit vote")
	b.shows("main", "Change vote|Passed")
	b.settle()
}

// reviewPayment fills in a payment to Cleo, and goes on to its review.
func (b *tab) reviewPayment() {
	b.t.Helper()
	b.visit(b.origin + "/money/pay?to=Cleo&amount=4&unit=hour")
	b.press("Review payment")
}

// TestCoopUpgradesInABrowserWithoutOneMember has three of four members on rules 6 upgrade. Dee never answers.
func TestCoopUpgradesInABrowserWithoutOneMember(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	l, _ := openFixture(t, release07)
	l.resumeCopies("ana", "bo", "cleo")
	b := newTab(t, l)

	b.signIn("bo")
	b.reviewPayment()
	b.shows("main", "must upgrade its rules before it can do this")
	b.until("the guard of typing, which loads after the page", `'guarded' in document.body.dataset`)
	b.press("See what is needed")
	b.until("the question about the refused form",
		`[...document.querySelectorAll('dialog[open] [value=discard]')].some(e => !e.click())`)
	b.press("Propose the upgrade")
	b.voteYes()

	b.signIn("cleo")
	b.shows("main h3", `waiting for votes from (?=.*Ana)(?=.*Cleo)(?=.*Dee)(?!.*Bo)`)
	b.press("Read and vote")
	b.voteYes()

	b.signIn("ana")
	b.shows("main h3", `waiting for votes from (?=.*Ana)(?=.*Dee)(?!.*Cleo)`)
	b.press("Read and vote")
	b.voteYes()
	l.want(strconv.Itoa(member.Rules), "rules", "bo", "status")

	before := l.do("cleo", "ledger", "payments", "--status", "accepted")
	b.signIn("bo")
	b.reviewPayment()
	b.until("the review", `[...document.querySelectorAll('button[value=sign]')].some(e => !e.click())`)
	l.await("Cleo has the payment", func() bool {
		return strings.Count(l.do("cleo", "ledger", "payments", "--status", "accepted"), "\n") == strings.Count(before, "\n")+1
	})
}
