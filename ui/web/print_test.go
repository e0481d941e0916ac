package web_test

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/ui/web/internal/webtest"
)

// TestPagesPrintWholeWithoutControls checks that printable pages print whole, dark on white, on the expected number of sheets, and without
// their controls.
func TestPagesPrintWholeWithoutControls(t *testing.T) {
	tier.Long(t)
	ctx := webtest.SlowBrowser(t)
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	bo, chiara := others[0], others[1]
	a := webtest.OpenAsMember(t, ana)
	for range 40 {
		ana.Does(payments.Pay{Who: "treasury", Amount: "0.25", Note: "Dues"})
	}
	ana.Does(payments.Pay{Who: "treasury", Amount: "1", Note: strings.Repeat("Donaudampfschifffahrt", 12)})
	bike := ana.Does(decide.OpenProposal{Title: "A second cargo bike", Text: "One bike makes the trip four times.\n\n- It lives in the shed.",
		Effects: []string{"budget:Bo,480 euro,a used cargo bike,3,30"}})
	ana.Does(decide.Vote{Proposal: bike.String(), Option: "no", Reason: "Too dear."})
	ana.Does(decide.Vote{Proposal: bike.String(), Option: "yes", Reason: "It is worth it."})
	nodetest.AwaitSame(ana, bo, chiara)
	bo.Does(decide.Vote{Proposal: bike.String(), Option: "yes"})
	nodetest.AwaitSame(ana, bo, chiara)

	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()), webtest.PreferTheme("light"))
	opens := func(path string) { webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+path)) }
	opens("/money/statement")
	checkPrinted(t, ctx, "statement", 2, "Statement", "Ana · Willow Street · hours", "Balance\n", "Dues", "−11 h",
		"Includes confirmed entries")
	opens("/words")
	checkPrinted(t, ctx, "words", 1, append(strings.Fields(ana.Phrase()), "Ana", "Willow Street", "Keep them secret")...)
	opens("/people/register")
	checkPrinted(t, ctx, "register", 1, "Register of members", "Willow Street", "As of", "Chiara", "All entries are confirmed")
	opens("/decisions/" + bike.String())
	checkPrinted(t, ctx, "decision", 2, "A second cargo bike", "Passed", "It lives in the shed.", "€480.00",
		"It is worth it.", "Too dear.", "more than half", "Audit trail", "Willow Street", "log entry")
	opens("/invites")
	webtest.Run(t, ctx, chromedp.Click(chromedp.CSS("#make button")), chromedp.WaitVisible(chromedp.CSS(".qr")),
		chromedp.Click(chromedp.CSS(`button[value="poster"]`)), chromedp.WaitVisible(chromedp.CSS(".poster")))
	checkPrinted(t, ctx, "poster", 1, "Willow Street", "Ask Ana for a copy", "Valid for 1 person")
}

// The printable area of A4, in CSS pixels.
const paperWide, paperHigh = 673, 978

// checkPrinted prints the open page and checks the result.
func checkPrinted(t *testing.T, ctx context.Context, what string, sheets int, says ...string) {
	t.Helper()
	webtest.Run(t, ctx, chromedp.EmulateViewport(paperWide, paperHigh), webtest.EmulateMedia(emulation.SetEmulatedMediaParams{Media: "print",
		Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: "dark"}}}))
	paper, err := chromedp.Run(ctx, chromedp.Evaluate[struct{ Says, Cut, Screen, Pale, Folded, Again []string }](`(() => {
		const seen = [...document.querySelectorAll('body *')].filter(e => e.checkVisibility({visibilityProperty: true}) &&
			e.getBoundingClientRect().width > 1)
		const short = all => all.map(e => e.outerHTML.slice(0, 160))
		const pale = e => /\S/.test([...e.childNodes].map(n => n.nodeType == 3 ? n.data : '').join('')) &&
			Math.min(...getComputedStyle(e).color.match(/[\d.]+/g).slice(0, 3)) > 160
		return {
			Says: [document.body.innerText],
			Cut: short(seen.filter(e => e.getBoundingClientRect().right > innerWidth + 1 || e.getBoundingClientRect().left < -1 ||
				getComputedStyle(e).overflowX != 'visible' && e.scrollWidth > e.clientWidth + 1)),
			Screen: short(seen.filter(e => e.matches('form, input, button, nav, .btn, .back, [role=status]'))),
			Pale: short(seen.filter(pale)),
			Folded: short([...document.querySelectorAll('thead')].filter(e => !seen.includes(e))),
			Again: short(seen.filter(e => getComputedStyle(e).display == 'table-footer-group')),
		}
	})()`))
	var pdf []byte
	if err == nil {
		pdf, err = chromedp.Run(ctx, chromedp.PrintToPDF(chromedp.PDFPreferCSSPageSize()))
	}
	if err == nil && *webtest.ShotsFolder != "" {
		err = os.WriteFile(filepath.Join(*webtest.ShotsFolder, what+".pdf"), pdf, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range says {
		if !strings.Contains(paper.Says[0], s) {
			t.Errorf("the %s on paper does not say %q:\n%s", what, s, paper.Says[0])
		}
	}
	for wrong, parts := range map[string][]string{"is cut": paper.Cut, "is for a screen": paper.Screen, "is pale": paper.Pale,
		"is folded as on a phone": paper.Folded, "stands on each sheet again": paper.Again} {
		if len(parts) > 0 {
			t.Errorf("on the %s on paper this %s: %s", what, wrong, strings.Join(parts[:min(3, len(parts))], "\n"))
		}
	}
	if n := bytes.Count(pdf, []byte("/Type /Page\n")); n != sheets {
		t.Errorf("the %s takes %d sheets, want %d", what, n, sheets)
	}
	webtest.Run(t, ctx, webtest.PreferTheme("light"))
}
