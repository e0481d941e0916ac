package webtest

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
)

// Tab drives the Money pages of one member in a browser.
type Tab struct {
	T   *testing.T
	Ctx context.Context
	*User
}

// OpenTab serves the pages of h, and signs the browser in.
func OpenTab(t *testing.T, ctx context.Context, h *nodetest.House) Tab {
	p := OpenAsMember(t, h)
	Run(t, ctx, Navigate(p.BaseURL+p.Server.Ticket()))
	return Tab{t, ctx, p}
}

// Open navigates to a page.
func (m Tab) Open(path string) {
	m.T.Helper()
	Run(m.T, m.Ctx, Navigate(m.BaseURL+path))
}

// Press clicks the element that an XPath selects, and waits for the next page.
func (m Tab) Press(xpath string) {
	m.T.Helper()
	Run(m.T, m.Ctx, chromedp.Evaluate[chromedp.Void](`document.body.id = 'before'`), reach(xpath),
		chromedp.KeyEvent("\r"), chromedp.WaitVisible(chromedp.CSS("body:not(#before) main")), AwaitLoaded())
}

// Review fills in the pay form and submits it.
func (m Tab) Review(to, amount, unit string) {
	m.T.Helper()
	m.Open("/money/pay?unit=" + unit)
	Run(m.T, m.Ctx, chromedp.SendKeys(chromedp.CSS("#to"), to), chromedp.SendKeys(chromedp.CSS("#amt"), amount))
	m.Press(`//button[@value="look"]`)
}

// WantText checks the visible text of the page, ignoring line breaks.
func (m Tab) WantText(want ...string) {
	m.T.Helper()
	text := strings.Join(strings.Fields(Evaluate[string](m.T, m.Ctx, `document.querySelector('main').innerText`)), " ")
	for _, w := range want {
		if !strings.Contains(text, w) {
			m.T.Errorf("the page does not show %q:\n%s", w, text)
		}
	}
}

// Click presses the link or button with a label.
func (m Tab) Click(label string) {
	m.T.Helper()
	m.Press(fmt.Sprintf(`//main//*[self::a or self::button][contains(., %q)]`, label))
}

// Enter fills in fields, which alternates names and values.
func (m Tab) Enter(fields ...string) {
	m.T.Helper()
	for i := 0; i < len(fields); i += 2 {
		Run(m.T, m.Ctx, chromedp.SendKeys(chromedp.CSS(fmt.Sprintf(`input[name=%q]`, fields[i])), fields[i+1]))
	}
}
