package main_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"coop/internal/lab/browse"
	"coop/internal/lab/machine"
	"coop/internal/lab/tier"
)

// browserTab is one person's browser tab on the web UI of the real program.
type browserTab struct {
	t      *testing.T
	tab    context.Context
	host   string
	clicks int // the number of pages visited, links and buttons pressed, and options chosen
	inputMode
}

// inputMode says how a person uses the browser.
type inputMode struct {
	keys  bool // only with the keyboard
	plain bool // without JavaScript, so pages must be reloaded to show changes
}

// do runs browser actions in order, and ends the test if one fails or times out.
func (s *browserTab) do(steps ...chromedp.Action[chromedp.Void]) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.tab, maxSyncWait)
	defer cancel()
	if err := browse.Do(ctx, steps...); err != nil {
		s.t.Fatalf("%v; the page says:\n%s", err, s.text())
	}
}

// text returns the visible text of the page's main content, or "" while there is none.
func (s *browserTab) text() string {
	ctx, cancel := context.WithTimeout(s.tab, maxSyncWait)
	defer cancel()
	text, _ := chromedp.Run(ctx, chromedp.Evaluate[string](`document.querySelector('main')?.innerText ?? ''`))
	return text
}

// visit opens a path.
func (s *browserTab) visit(path string) {
	s.t.Helper()
	s.clicks++
	s.do(chromedp.Navigate("http://" + s.host + path))
}

// wantClicksAtMost checks that a task takes at most maxClicks clicks.
func (s *browserTab) wantClicksAtMost(maxClicks int, task string, do func()) {
	s.t.Helper()
	start := s.clicks
	do()
	if clicks := s.clicks - start; clicks > maxClicks {
		s.t.Errorf("%s takes %d clicks, want at most %d", task, clicks, maxClicks)
	}
}

// wantText waits until the open page contains the texts. It reloads the page only if JavaScript is off,
// and gives up at once if the page reports a rejected form.
func (s *browserTab) wantText(texts ...string) {
	s.t.Helper()
	for end := time.Now().Add(maxSyncWait); ; time.Sleep(50 * time.Millisecond) {
		page := s.text()
		if !slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(page, text) }) {
			return
		}
		if time.Now().After(end) || s.isTrue(`!!document.querySelector('#errors')`) {
			s.t.Fatalf("the page does not say %q:\n%s", texts, page)
		}
		if s.plain {
			s.do(chromedp.Reload())
		}
	}
}

// find returns an XPath for the first element in the main content that matches a condition. If there
// is none, it ends the test without waiting, so use [browserTab.wantText] first for content that may come later.
func (s *browserTab) find(condition string) (xpath string) {
	s.t.Helper()
	xpath = `(//main//*[` + condition + `])[1]`
	if !s.isTrue(fmt.Sprintf(`!!document.evaluate(%q, document).iterateNext()`, xpath)) {
		s.t.Fatalf("the page has no %s:\n%s", xpath, s.text())
	}
	return xpath
}

// activate focuses the link, button or disclosure whose label contains says, and presses Enter. A
// mouse click could miss it, because pages scroll.
func (s *browserTab) activate(says string) {
	s.t.Helper()
	s.clicks++
	const activatable = `(self::summary or ((self::a or self::button) and not(ancestor::details[not(@open)])))`
	xpath := s.find(fmt.Sprintf(activatable+` and contains(normalize-space(.), %q)`, says))
	if s.keys {
		s.tabTo(fmt.Sprintf(`e.matches('main a, main button, main summary') && says(e, %q)`, says))
	} else {
		s.do(chromedp.Focus(xpath))
	}
	s.do(chromedp.KeyEvent(kb.Enter))
}

// press activates a link or button, and waits for the next page.
func (s *browserTab) press(says string) {
	s.t.Helper()
	s.isTrue(`(window.before = true)`)
	s.activate(says)
	for end := time.Now().Add(maxSyncWait); !s.isTrue(`!window.before && document.readyState == 'complete'`); {
		if time.Now().After(end) {
			s.t.Fatalf("%q did not open a page:\n%s", says, s.text())
		}
		time.Sleep(20 * time.Millisecond)
	}
}

// choose checks the checkbox or radio button whose label contains says.
func (s *browserTab) choose(says string) {
	s.t.Helper()
	s.clicks++
	xpath := s.find(fmt.Sprintf(`self::label and contains(normalize-space(.), %q)`, says))
	if !s.keys {
		s.do(chromedp.Focus(xpath+"//input"), chromedp.KeyEvent(" ")) // a mouse click could miss, as in activate
		if !s.focused(`e.checked`) {
			s.t.Fatalf("%q was not checked:\n%s", says, s.text())
		}
		return
	}
	labelled := fmt.Sprintf(`[...e.labels ?? []].some(l => says(l, %q))`, says)
	s.tabTo(`e.type == 'checkbox' && ` + labelled +
		` || e.type == 'radio' && [...e.form.elements[e.name]].some(e => ` + labelled + `)`)
	s.do(chromedp.KeyEvent(" "))
	for range maxKeyPresses { // the arrow keys cycle through a group of radio buttons
		if s.focused(labelled) {
			return
		}
		s.do(chromedp.KeyEvent(kb.ArrowDown))
	}
	s.t.Fatalf("the arrow keys do not reach %q", says)
}

// maxKeyPresses limits the search for an element with the keyboard.
const maxKeyPresses = 200

// tabTo presses Tab until the focused element e satisfies a JavaScript condition. It uses the skip
// link to bypass the navigation.
func (s *browserTab) tabTo(is string) {
	s.t.Helper()
	if s.focused(`e == document.body`) {
		s.do(chromedp.KeyEvent(kb.Tab))
	}
	if s.focused(`e.matches('.skip')`) {
		s.do(chromedp.KeyEvent(kb.Enter))
	}
	for range maxKeyPresses {
		if s.focused(is) {
			return
		}
		s.do(chromedp.KeyEvent(kb.Tab))
	}
	s.t.Fatalf("Tab does not reach %s", is)
}

// focused reports whether the focused element e satisfies a JavaScript condition.
func (s *browserTab) focused(is string) bool {
	return s.isTrue(`((e, says) => !!(` + is + `))(document.activeElement,
		(e, text) => e.textContent.replace(/\s+/g, ' ').includes(text))`)
}

// isTrue reports whether a JavaScript expression is true. It is false while no page is loaded.
func (s *browserTab) isTrue(script string) bool {
	so, err := chromedp.Run(s.tab, chromedp.Evaluate[bool](script))
	return err == nil && so
}

// fill replaces the content of a named field. In a select, it picks the option that begins with text.
func (s *browserTab) fill(field, text string) {
	s.t.Helper()
	s.find(fmt.Sprintf(`@name = %q`, field))
	css := `main [name="` + field + `"]`
	s.do(chromedp.WaitVisible(chromedp.CSS(css)))
	if s.keys {
		s.tabTo(fmt.Sprintf(`e.name == %q`, field))
	} else {
		s.do(chromedp.Focus(chromedp.CSS(css)))
	}
	s.isTrue(`(document.activeElement.select?.(), true)`)
	if len(text) <= maxTypedBytes {
		s.do(chromedp.KeyEvent(text))
		return
	}
	s.do(chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		_, err := chromedp.Call(ctx, input.InsertText, input.InsertTextParams{Text: text})
		return err
	}))
}

// maxTypedBytes is the length above which a text is pasted. Typing an invitation code takes a busy machine too long.
const maxTypedBytes = 200

// waitFor waits until a JavaScript expression is true.
func (s *browserTab) waitFor(script string) {
	s.t.Helper()
	for end := time.Now().Add(maxSyncWait); !s.isTrue(script); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(end) {
			s.t.Fatalf("timed out waiting for %s", script)
		}
		if s.plain {
			s.do(chromedp.Reload())
		}
	}
}

// saveScreenshot saves a screenshot of an element in the main content.
func (s *browserTab) saveScreenshot(css, file string) {
	s.t.Helper()
	b, err := chromedp.Run(s.tab, chromedp.ScreenshotScale(chromedp.CSS("main "+css), 2))
	if err == nil {
		err = os.WriteFile(file, b, 0o600)
	}
	if err != nil {
		s.t.Fatal(err)
	}
}

// textOf returns the text of the first element that matches a selector.
func (s *browserTab) textOf(css string) string {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.tab, maxSyncWait)
	defer cancel()
	text, err := chromedp.Run(ctx, chromedp.TextContent(chromedp.CSS(css)))
	if err != nil {
		s.t.Fatal(err)
	}
	return strings.TrimSpace(text)
}

// TestDayWorksWithoutJavaScript plays a day in a co-op without JavaScript. Three people each use a real browser and
// their own node, and never a terminal. It also limits the number of clicks for the most common tasks.
func TestDayWorksWithoutJavaScript(t *testing.T) {
	tier.Long(t)
	playStory(t, inputMode{plain: true})
}

// TestDayWorksByKeyboard plays the same day with JavaScript and only the keyboard. Each person sees
// the others' changes without reloading.
func TestDayWorksByKeyboard(t *testing.T) {
	tier.Long(t)
	playStory(t, inputMode{keys: true})
}

// startBrowser starts a browser that can resolve only the loopback address, which is also a storefront's.
func startBrowser(t *testing.T, options ...chromedp.ExecAllocatorOption) context.Context {
	options = append(options, chromedp.ExecPath(machine.Chromium(t)), chromedp.Headless,
		chromedp.DisableGPU, chromedp.Flag("disable-quic", true), chromedp.Flag("disable-component-update", true),
		chromedp.Flag("host-resolver-rules", "MAP shop.localhost 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"))
	all, end := chromedp.NewExecAllocator(t.Context(), options...)
	t.Cleanup(end)
	browser, end := chromedp.NewContext(all)
	t.Cleanup(end)
	if err := chromedp.Do(browser); err != nil {
		t.Fatal(err)
	}
	return browser
}

// playStory founds a co-op, admits two people, and has them trade, write and vote.
func playStory(t *testing.T, w inputMode) {
	browser, dir := startBrowser(t), shortDir(t)
	sit := func(who string) *browserTab {
		address := launchApp(t, filepath.Join(dir, who))
		tab, end := chromedp.NewContext(browser, chromedp.WithNewBrowserContext())
		t.Cleanup(end)
		browse.AcceptLeaving(tab)
		s := &browserTab{t: t, tab: tab, host: address.Host, inputMode: w}
		err := chromedp.Do(tab, chromedp.EmulateViewport(1280, 900), setJavaScript(!w.plain),
			chromedp.Navigate(address.String()))
		if err != nil {
			t.Fatal(err)
		}
		s.wantText("Create a co-op")
		return s
	}

	ana := sit("ana")
	ana.wantClicksAtMost(2, "founding", func() {
		ana.press("Create a co-op")
		ana.fill("template", "Another")
		ana.fill("name", "Willow Street")
		ana.fill("as", "Ana")
		ana.fill("iso", "Hours")
		ana.press("Create co-op")
	})
	ana.wantText("Welcome, Ana")

	invite := func() {
		ana.visit("/invites")
		ana.press("Create invitation")
	}
	approve := func(s *browserTab, name string) {
		s.wantText("Your verification code")
		words := s.textOf(".fingerprint")
		ana.visit("/")
		ana.wantText(name+" wants to join", words)
		ana.press("Approve as a guest")
		s.wantText("Welcome, " + name)
	}
	invite()
	ana.activate("Show the code as text")
	bo := sit("bo")
	bo.wantClicksAtMost(2, "joining", func() {
		bo.fill("code", strings.Join(strings.Fields(ana.textOf(".codebox")), ""))
		bo.press("Continue")
		bo.fill("as", "Bo")
		bo.press("Ask to join")
	})
	approve(bo, "Bo")

	invite()
	code := filepath.Join(dir, "code.png")
	ana.saveScreenshot(".qr", code)
	chi := sit("chi")
	chi.press("Scan a QR code")
	chi.do(chromedp.SetUploadFiles(chromedp.CSS("#picture"), []string{code}))
	chi.press("Scan image")
	chi.fill("as", "Chiara")
	chi.press("Ask to join")
	approve(chi, "Chiara")

	ana.visit("/decisions/new?what=members")
	ana.choose("Bo")
	ana.choose("Chiara")
	ana.activate("More options")
	ana.fill("title", "Bo and Chiara become members")
	ana.press("Preview")
	ana.press("Decide now")
	ana.wantText("Passed")

	tradeBread(bo, chi, filepath.Join(dir, "bread.png"))
	approveBudget(ana, bo, chi)
	printStatement(bo)
}

// tradeBread has Bo post an offer with a photo, which Chiara finds, comments on and pays for.
func tradeBread(bo, chi *browserTab, photo string) {
	chi.visit("/offers")
	bo.visit("/offers")
	bo.wantClicksAtMost(2, "posting", func() {
		bo.press("Post an offer or request")
		bo.fill("title", "Bread, baked on Fridays")
		bo.fill("price", "1 hour")
		bo.saveScreenshot("form", photo)
		bo.do(chromedp.SetUploadFiles(chromedp.CSS("#photo"), []string{photo}))
		bo.press("Publish")
	})
	chi.wantText("Bread, baked on Fridays")
	chi.waitFor(`document.querySelector('main img')?.naturalWidth > 0`)
	chi.press("Search and filter")
	chi.fill("q", "drill")
	chi.press("Search")
	chi.wantText("No listings match.")
	chi.fill("q", "friday bread")
	chi.press("Search")
	chi.press("Bread, baked on Fridays")
	chi.fill("text", "Is there rye in it?")
	chi.press("Post comment")
	bo.wantText("Is there rye in it?")

	bo.visit("/")
	chi.wantClicksAtMost(3, "paying", func() {
		chi.press("Pay for this offer")
		chi.fill("amount", "1")
		chi.press("Review payment")
		chi.press("Send 1 h")
	})
	bo.wantText("Chiara sent you 1 h")
	bo.press("Accept")
	bo.visit("/money")
	bo.wantText("+1 h", "Chiara")
	chi.visit("/money")
	chi.wantText("−1 h", "Bo")
}

// approveBudget has Ana and Bo edit a draft concurrently, and the members pass it with a budget.
func approveBudget(ana, bo, chi *browserTab) {
	bo.visit("/drafts/new")
	bo.fill("title", "A lock for the shed")
	bo.fill("text", "The old one is rusty.\n\nA new one costs five hours.")
	bo.press("Create draft")
	bo.wantText("The old one is rusty.")
	ana.visit("/decisions")
	ana.wantText("A lock for the shed")
	ana.press("A lock for the shed")
	bo.press("Edit")
	ana.press("Edit")
	if ana.plain {
		bo.fill("text", "The old one is rusty and loud.\n\nA new one costs five hours.")
		ana.fill("text", "The old one is rusty.\n\nA new one costs five hours, with two keys.")
		bo.press("Save changes")
		ana.press("Save changes")
	} else {
		for s, keys := range map[*browserTab]string{
			bo:  kb.End + kb.ArrowLeft + " and loud",
			ana: kb.ArrowDown + kb.ArrowDown + kb.End + kb.ArrowLeft + ", with two keys",
		} {
			s.waitFor(`document.activeElement.id == 'editor-text'`)
			s.do(chromedp.KeyEvent(keys))
			s.press("Done")
		}
	}
	ana.wantText("rusty and loud", "with two keys")

	chi.visit("/")
	ana.press("Put it to a vote")
	ana.press("Approve a budget")
	ana.fill("who", "Bo")
	ana.fill("amount", "5")
	ana.fill("for", "a lock")
	ana.press("Preview")
	ana.press("Start the vote")
	ana.visit("/")
	for _, s := range []*browserTab{chi, ana} {
		s.wantText("A lock for the shed", "Read and vote")
		s.wantClicksAtMost(3, "voting", func() {
			s.press("Read and vote")
			s.choose("Yes")
			s.press("Submit vote")
		})
	}
	ana.wantText("Passed")
	bo.visit("/treasury")
	bo.wantText("A lock for the shed", "5 h left to pay")
}

// printStatement checks that Bo's printed statement has his payment, and no navigation or help.
func printStatement(bo *browserTab) {
	const help = "To print the statement"
	bo.visit("/money")
	bo.press("View statement")
	bo.wantText(help)
	paper := bo.printedText()
	for _, want := range []string{"Statement", "Bo · Willow Street · hours", "Payment from Chiara", "+1 h"} {
		if !strings.Contains(paper, want) {
			bo.t.Errorf("the printout does not say %q:\n%s", want, paper)
		}
	}
	if strings.Contains(paper, help) || strings.Contains(paper, "Decisions") {
		bo.t.Errorf("the printout has more than the statement:\n%s", paper)
	}
}

// printedText prints the open page, and returns the text on the printout.
func (s *browserTab) printedText() (paper string) {
	s.t.Helper()
	on := func(media string) chromedp.Action[chromedp.Void] {
		return chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
			_, err := chromedp.Call(ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: media})
			return err
		})
	}
	s.do(on("print"))
	paper, err := chromedp.Run(s.tab, chromedp.Evaluate[string](`document.body.innerText`))
	if err == nil {
		_, err = chromedp.Run(s.tab, chromedp.PrintToPDF(chromedp.PDFPreferCSSPageSize()))
	}
	s.do(on(""))
	if err != nil {
		s.t.Fatal(err)
	}
	return paper
}

// setJavaScript turns JavaScript on or off.
func setJavaScript(run bool) chromedp.Action[chromedp.Void] {
	return chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		params := emulation.SetScriptExecutionDisabledParams{Value: !run}
		_, err := chromedp.Call(ctx, emulation.SetScriptExecutionDisabled, params)
		return err
	})
}
