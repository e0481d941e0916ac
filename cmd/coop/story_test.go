package main_test

import (
	"context"
	"coop/node/nodetest/machine"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// screen is a browser of its own, in front of the window of somebody's real program.
type screen struct {
	t    *testing.T
	tab  context.Context
	host string
	way
}

// way is how somebody uses a browser.
type way struct {
	keys  bool // with a keyboard alone
	plain bool // without JavaScript, so they reload a page to see what is new
}

// do does one thing after the other. What does not come about in time never will.
func (s *screen) do(steps ...chromedp.Action[chromedp.Void]) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.tab, waitMax)
	defer cancel()
	if err := chromedp.Do(ctx, steps...); err != nil {
		page, _ := chromedp.Run(s.tab, chromedp.Text(chromedp.CSS("body")))
		s.t.Fatalf("%v; the page says:\n%s", err, page)
	}
}

func (s *screen) visit(path string) { s.t.Helper(); s.do(chromedp.Navigate("http://" + s.host + path)) }

// sees waits until the open page says something. Nobody reloads it, where it can do so by itself.
func (s *screen) sees(texts ...string) {
	s.t.Helper()
	page := ""
	for end := time.Now().Add(waitMax); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		var err error
		page, err = chromedp.Run(s.tab, chromedp.Evaluate[string](`document.querySelector('main')?.innerText ?? ''`))
		if err == nil && !slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(page, text) }) {
			return
		}
		if s.plain {
			s.do(chromedp.Reload())
		}
	}
	s.t.Fatalf("the page does not come to say %q:\n%s", texts, page)
}

// press presses the button or link that says something, and waits for the page to which that leads.
func (s *screen) press(says string) {
	s.t.Helper()
	s.evaluates(`(window.before = true)`)
	if s.keys {
		s.reach(fmt.Sprintf(`e.matches('main a, main button') && says(e, %q)`, says))
		s.do(chromedp.KeyEvent(kb.Enter))
	} else {
		has := fmt.Sprintf(`[contains(normalize-space(.), "%s")]`, says)
		s.do(chromedp.Focus(`(//main//button` + has + ` | //main//a` + has + `)[1]`)) // a click may miss it: pages scroll
		s.do(chromedp.KeyEvent(kb.Enter))
	}
	for end := time.Now().Add(waitMax); !s.evaluates(`!window.before && document.readyState == 'complete'`); {
		if time.Now().After(end) {
			s.t.Fatalf("%q leads nowhere", says)
		}
		time.Sleep(20 * time.Millisecond)
	}
}

// chooses ticks what says something.
func (s *screen) chooses(says string) {
	s.t.Helper()
	if !s.keys {
		s.do(chromedp.Click(fmt.Sprintf(`(//main//label[contains(normalize-space(.), "%s")])[1]`, says)))
		return
	}
	labelled := fmt.Sprintf(`[...e.labels ?? []].some(l => says(l, %q))`, says)
	s.reach(`e.type == 'checkbox' && ` + labelled +
		` || e.type == 'radio' && [...e.form.elements[e.name]].some(e => ` + labelled + `)`)
	if s.focused(`e.type == 'checkbox'`) {
		s.do(chromedp.KeyEvent(" "))
		return
	}
	s.do(chromedp.KeyEvent(" "))
	for !s.focused(labelled) { // it is one of them, and the arrows go round
		s.do(chromedp.KeyEvent(kb.ArrowDown))
	}
}

// reach goes from one link, button or field to the next until one is what a script says. It skips the
// navigation, as the first link of a page offers.
func (s *screen) reach(is string) {
	s.t.Helper()
	if s.focused(`e == document.body`) {
		s.do(chromedp.KeyEvent(kb.Tab))
	}
	if s.focused(`e.matches('.skip')`) {
		s.do(chromedp.KeyEvent(kb.Enter))
	}
	for range 200 {
		if s.focused(is) {
			return
		}
		s.do(chromedp.KeyEvent(kb.Tab))
	}
	s.t.Fatalf("the keyboard does not lead to %s", is)
}

// focused reports whether what a key would go to is what a script says.
func (s *screen) focused(is string) bool {
	return s.evaluates(`((e, says) => !!(` + is + `))(document.activeElement,
		(e, text) => e.textContent.replace(/\s+/g, ' ').includes(text))`)
}

// evaluates reports whether something is so in the page; false while there is none.
func (s *screen) evaluates(script string) bool {
	so, err := chromedp.Run(s.tab, chromedp.Evaluate[bool](script))
	return err == nil && so
}

// types writes into a field, in place of what stands there; of a list it takes what begins so.
func (s *screen) types(field, text string) {
	s.t.Helper()
	css := `main [name="` + field + `"]`
	s.do(chromedp.WaitVisible(chromedp.CSS(css)))
	if s.keys {
		s.reach(fmt.Sprintf(`e.name == %q`, field))
	} else {
		s.do(chromedp.Focus(chromedp.CSS(css)))
	}
	s.evaluates(`(document.activeElement.select?.(), true)`)
	s.do(chromedp.KeyEvent(text))
}

// awaits waits until something is so in the open page.
func (s *screen) awaits(script string) {
	s.t.Helper()
	for end := time.Now().Add(waitMax); !s.evaluates(script); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(end) {
			s.t.Fatalf("it does not come about: %s", script)
		}
		if s.plain {
			s.do(chromedp.Reload())
		}
	}
}

// pictures writes a picture of a part of the page into a file.
func (s *screen) pictures(css, file string) {
	s.t.Helper()
	b, err := chromedp.Run(s.tab, chromedp.ScreenshotScale(chromedp.CSS("main "+css), 2))
	if err == nil {
		err = os.WriteFile(file, b, 0o600)
	}
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *screen) reads(css string) string {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.tab, waitMax)
	defer cancel()
	text, err := chromedp.Run(ctx, chromedp.TextContent(chromedp.CSS(css)))
	if err != nil {
		s.t.Fatal(err)
	}
	return strings.TrimSpace(text)
}

// TestStory: three people who never saw a terminal live a day of their co-op, each in a browser in front of
// their own node. Each sees what the others do without reloading a page, and needs no mouse; or they have no
// JavaScript.
func TestStory(t *testing.T) {
	t.Run("keyboard", func(t *testing.T) { live(t, way{keys: true}) })
	t.Run("plain", func(t *testing.T) { live(t, way{plain: true}) })
}

// browse starts a browser that reaches nothing but this computer.
func browse(t *testing.T) context.Context {
	path, err := exec.LookPath("chromium")
	if err != nil {
		machine.Lacks(t, "there is no chromium: install chromium")
	}
	all, end := chromedp.NewExecAllocator(t.Context(), chromedp.ExecPath(path), chromedp.Headless,
		chromedp.DisableGPU, chromedp.Flag("disable-quic", true), chromedp.Flag("disable-component-update", true),
		chromedp.Flag("host-resolver-rules", "MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"))
	t.Cleanup(end)
	browser, end := chromedp.NewContext(all)
	t.Cleanup(end)
	if err := chromedp.Do(browser); err != nil {
		t.Fatal(err)
	}
	return browser
}

func live(t *testing.T, w way) {
	browser, dir := browse(t), shortDir(t)
	sit := func(who string) *screen {
		address := opened(t, filepath.Join(dir, who))
		tab, end := chromedp.NewContext(browser, chromedp.WithNewBrowserContext())
		t.Cleanup(end)
		if err := chromedp.Do(tab, chromedp.EmulateViewport(1280, 900), scripts(!w.plain), chromedp.Navigate(address.String())); err != nil {
			t.Fatal(err)
		}
		return &screen{t, tab, address.Host, w}
	}

	ana := sit("ana")
	ana.press("Start one")
	ana.types("name", "Willow Street")
	ana.types("as", "Ana")
	ana.press("Start it")
	ana.sees("Nothing waits for you, Ana")

	join := func(who, as string, byPicture bool) *screen {
		ana.visit("/invites")
		ana.press("Make it")
		s := sit(who)
		if byPicture {
			code := filepath.Join(dir, "code.png")
			ana.pictures(".qr", code)
			s.visit("/join")
			s.do(chromedp.SetUploadFiles(chromedp.CSS("#picture"), []string{code}))
			s.press("Read the picture")
		} else {
			s.types("code", strings.Join(strings.Fields(ana.reads(".codebox")), ""))
			s.press("Go on")
		}
		s.types("as", as)
		s.press("Knock at the door")
		s.sees("which four words")
		words := s.reads(".fingerprint")
		ana.visit("/")
		ana.sees(as+" wants to join", words)
		ana.press("They match: let in")
		s.sees("Nothing waits for you, " + as)
		return s
	}
	bo, chi := join("bo", "Bo", false), join("chi", "Chiara", true)

	ana.visit("/decisions/new?what=members")
	ana.chooses("Bo")
	ana.chooses("Chiara")
	ana.types("title", "Bo and Chiara become members")
	ana.press("Look at it")
	ana.press("Open it")
	ana.chooses("Yes")
	ana.press("Sign my vote")
	ana.sees("Passed")

	chi.visit("/offers")
	bo.visit("/offers/new")
	bo.types("title", "Bread, baked on Fridays")
	bo.types("price", "1 hour")
	bread := filepath.Join(dir, "bread.png")
	bo.pictures("form", bread)
	bo.do(chromedp.SetUploadFiles(chromedp.CSS("#photo"), []string{bread}))
	bo.press("Put it up")
	chi.sees("Bread, baked on Fridays")
	chi.awaits(`document.querySelector('main img')?.naturalWidth > 0`)
	chi.types("q", "drill")
	chi.press("Search")
	chi.sees("Nothing has all these words.")
	chi.types("q", "friday bread")
	chi.press("Search")
	chi.press("Bread, baked on Fridays")
	chi.types("text", "Is there rye in it?")
	chi.press("Say it")
	bo.sees("Is there rye in it?")

	bo.visit("/")
	chi.press("Pay for this")
	chi.types("amount", "1")
	chi.press("Go on")
	chi.press("Sign and pay")
	bo.sees("Chiara pays you 1.00 hour")
	bo.press("Accept")
	bo.visit("/money")
	bo.sees("1.00 hour", "Chiara")
	chi.visit("/money")
	chi.sees("−1.00")

	// Two write one text at the same time, and both stay.
	bo.visit("/drafts/new")
	bo.types("title", "A lock for the shed")
	bo.types("text", "The old one is rusty.\n\nA new one costs five hours.")
	bo.press("Begin it")
	bo.sees("The old one is rusty.")
	ana.visit("/decisions")
	ana.press("A lock for the shed")
	bo.types("text", "The old one is rusty and loud.\n\nA new one costs five hours.")
	ana.types("text", "The old one is rusty.\n\nA new one costs five hours, with two keys.")
	bo.press("Save")
	ana.press("Save")
	ana.sees("rusty and loud", "with two keys")

	chi.visit("/")
	ana.press("Propose it")
	ana.press("The treasury pays for something")
	ana.types("who", "Bo")
	ana.types("amount", "5")
	ana.types("for", "a lock")
	ana.press("Look at it")
	ana.press("Open it")
	chi.sees("A lock for the shed")
	for _, s := range []*screen{chi, ana} {
		s.visit("/decisions")
		s.press("A lock for the shed")
		s.chooses("Yes")
		s.press("Sign my vote")
	}
	ana.sees("Passed")
	bo.visit("/treasury")
	bo.sees("A lock for the shed", "5.00 hour")
	bo.visit("/money")
	bo.press("Statement")
	bo.sees("Print this page")
	paper := bo.prints()
	for _, there := range []string{"Statement in hours", "Willow Street", "From Chiara", "+1.00"} {
		if !strings.Contains(paper, there) {
			t.Errorf("the paper does not say %q:\n%s", there, paper)
		}
	}
	if strings.Contains(paper, "Print this page") || strings.Contains(paper, "Decisions") {
		t.Errorf("more than the sheet is printed:\n%s", paper)
	}
}

// prints prints the open page, and returns what stands on the paper.
func (s *screen) prints() (paper string) {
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

// scripts has a browser run the scripts of pages, or not.
func scripts(run bool) chromedp.Action[chromedp.Void] {
	return chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		_, err := chromedp.Call(ctx, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: !run})
		return err
	})
}
