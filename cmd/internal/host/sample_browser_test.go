package host

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"coop/internal/lab/browse"
	"coop/internal/lab/machine"
	"coop/internal/lab/tier"
)

var shotsFolder = flag.String("shots", "", "write pictures of the samples into this folder")

// The frames of the tour, by their names.
const (
	topFrame  = ""
	alexFrame = "alex"
	boFrame   = "bo"
)

// A tab is a browser tab whose user has a mouse, and never scrolls.
type tab struct {
	t      *testing.T
	ctx    context.Context
	clicks int
}

// newTab starts a browser that can resolve only the loopback address.
func newTab(t *testing.T) *tab {
	all, end := chromedp.NewExecAllocator(context.Background(), chromedp.ExecPath(machine.Chromium(t)), chromedp.Headless,
		chromedp.DisableGPU, chromedp.Flag("disable-quic", true), chromedp.Flag("disable-component-update", true),
		chromedp.Flag("hide-scrollbars", true), chromedp.Flag("host-resolver-rules", "MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"))
	t.Cleanup(end)
	ctx, end := chromedp.NewContext(all)
	t.Cleanup(end)
	must(t, chromedp.Do(ctx))
	return &tab{t: t, ctx: ctx}
}

func (b *tab) do(steps ...chromedp.Action[chromedp.Void]) {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, browserPatience)
	defer cancel()
	must(b.t, browse.Do(ctx, steps...))
}

// evaluate runs a script in a frame. It returns the zero value while the frame is loading.
func evaluate[T any](b *tab, frame, script string) (value T) {
	ctx, cancel := context.WithTimeout(b.ctx, browserPatience)
	defer cancel()
	_ = chromedp.Do(ctx, chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		tree, err := chromedp.Call(ctx, page.GetFrameTree, cdp.Empty{})
		if err != nil {
			return err
		}
		for _, f := range append(tree.FrameTree.ChildFrames, tree.FrameTree) {
			if f.Frame.Name != frame {
				continue
			}
			world, err := chromedp.Call(ctx, page.CreateIsolatedWorld,
				page.CreateIsolatedWorldParams{FrameID: f.Frame.ID, WorldName: "test"})
			if err != nil {
				return err
			}
			inWorld := func(p *runtime.EvaluateParams) { p.ContextID = world.ExecutionContextID }
			value, _ = chromedp.Run(ctx, chromedp.Evaluate[T](script, inWorld))
		}
		return nil
	}))
	return value
}

// await waits until a script is true in a frame that has loaded.
func (b *tab) await(frame, script string) {
	b.t.Helper()
	loaded := `document.readyState == 'complete' && document.fonts.status == 'loaded' && `
	for end := time.Now().Add(browserPatience); !evaluate[bool](b, frame, loaded+"!!("+script+")"); {
		if time.Now().After(end) {
			b.t.Fatalf("frame %q waited in vain for %s. It says:\n%s", frame, script, evaluate[string](b, frame, shownText))
		}
		time.Sleep(100 * time.Millisecond)
	}
}

const (
	editorRoot = `document.getElementById('editor-text')?.shadowRoot`
	shownText  = `(document.body.innerText + (` + editorRoot + `?.querySelector('.cm-content').innerText ?? ''))
		.replace(/[\u2068\u2069]/g, '')`
)

func (b *tab) awaitText(frame string, texts ...string) {
	b.t.Helper()
	for _, text := range texts {
		b.await(frame, fmt.Sprintf(`%s.includes(%q)`, shownText, text))
	}
}

func (b *tab) wantNoText(frame, text string) {
	b.t.Helper()
	b.await(frame, fmt.Sprintf(`!%s.includes(%q)`, shownText, text))
}

// clickOn clicks near the end of the element that a script finds, once all of it is on the screen.
func (b *tab) clickOn(frame, element string) {
	b.t.Helper()
	box := element + `?.getBoundingClientRect()`
	b.await(frame, `(r => r?.width && r.top >= 0 && r.bottom <= innerHeight && r.right <= innerWidth)(`+box+`)`)
	at := evaluate[[2]float64](b, frame, `(r => [r.right - 8, r.top + r.height / 2])(`+box+`)`)
	if frame != topFrame {
		corner := evaluate[[2]float64](b, topFrame,
			`(r => [r.left, r.top])(document.querySelector('iframe[name=`+frame+`]').getBoundingClientRect())`)
		at[0] += corner[0]
		at[1] += corner[1]
	}
	b.clicks++
	b.do(chromedp.MouseClickXY(at[0], at[1]))
}

// press clicks the visible button that starts with a label.
func (b *tab) press(frame, label string) {
	b.t.Helper()
	b.clickOn(frame, fmt.Sprintf(`[...document.querySelectorAll('button')]
		.find(b => b.checkVisibility() && b.innerText.trim().startsWith(%q))`, label))
}

// addWords types before the full stop of a line of the draft.
func (b *tab) addWords(frame string, line int, words string) {
	b.t.Helper()
	b.clickOn(frame, fmt.Sprintf(`%s?.querySelectorAll('.cm-line')[%d]`, editorRoot, line))
	b.await(frame, editorRoot+`.querySelector('.cm-focused')`)
	b.do(chromedp.KeyEvent(kb.ArrowLeft + words))
}

// openWelcome shows the welcome page of an empty data folder.
func (b *tab) openWelcome(width, height int64) {
	address, err := thisComputer{group: newGroup(b.t)}.Open(b.t.Context(), "", "")
	must(b.t, err)
	b.do(chromedp.EmulateViewport(width, height), chromedp.Navigate(address))
}

// writeTogether takes the first step of the tour, from the welcome page.
func (b *tab) writeTogether() {
	b.press(topFrame, "Take the one-minute tour")
	b.addWords(alexFrame, 0, " in the garden")
	b.addWords(boFrame, 1, " and jam")
	b.awaitText(alexFrame, "Saturday in the garden.", "reached Carmen", "Bring bread.")
	b.awaitText(boFrame, "Bring bread and jam.", "Saved on this computer", "We meet on Saturday.")
	b.press(topFrame, "Plug Bo in")
	for _, frame := range []string{alexFrame, boFrame} {
		b.awaitText(frame, "We meet on Saturday in the garden.", "Bring bread and jam.")
	}
}

// TestTourShowsThreeMerges takes the whole tour on a phone's screen.
func TestTourShowsThreeMerges(t *testing.T) {
	tier.Long(t)
	b := newTab(t)
	b.openWelcome(375, 667)
	b.writeTogether()
	if b.clicks > 4 {
		t.Errorf("the first merge takes %d clicks, want at most 4", b.clicks)
	}
	b.await(topFrame, `document.documentElement.scrollWidth <= innerWidth && document.documentElement.scrollHeight <= innerHeight`)

	b.press(topFrame, "Next step")
	b.press(alexFrame, "Submit vote")
	b.press(boFrame, "Submit vote")
	b.awaitText(alexFrame, "You voted", "Confirmed")
	b.awaitText(boFrame, "You voted", "Not delivered yet")
	b.wantNoText(alexFrame, "Passed")
	b.press(topFrame, "Plug Bo in")
	b.awaitText(alexFrame, "Passed")
	b.awaitText(boFrame, "Passed")
	b.await(alexFrame, `!document.body.innerText.includes('Change vote')`)

	b.press(topFrame, "Next step")
	b.press(boFrame, "Send")
	b.awaitText(boFrame, "not confirmed yet")
	b.awaitText(alexFrame, "You requested")
	b.press(topFrame, "Plug Bo in")
	b.awaitText(boFrame, "Paid and confirmed")
	b.wantNoText(alexFrame, "You requested")
	if b.clicks > 11 {
		t.Errorf("the three steps take %d clicks, want at most 11", b.clicks)
	}

	b.press(topFrame, "Create a co-op")
	b.awaitText(topFrame, "Kind of co-op")
}

func TestTourCanBePlayedAgain(t *testing.T) {
	tier.Long(t)
	b := newTab(t)
	b.openWelcome(1280, 800)
	b.press(topFrame, "Take the one-minute tour")
	b.press(topFrame, "Plug Bo in")
	b.press(topFrame, "Next step")
	b.press(alexFrame, "Submit vote")
	b.press(boFrame, "Submit vote")
	b.awaitText(boFrame, "You voted")
	b.press(topFrame, "Plug Bo in")
	b.awaitText(alexFrame, "Passed")
	b.clickOn(topFrame, `[...document.links].find(link => link.innerText === 'Leave the tour')`)
	b.press(topFrame, "Sample co-op: Take the tour")
	b.press(topFrame, "Plug Bo in")
	b.press(topFrame, "Next step")
	for _, frame := range []string{alexFrame, boFrame} {
		b.awaitText(frame, "Submit vote")
		b.wantNoText(frame, "Passed")
	}
}

// savePicture writes what is on the screen.
func (b *tab) savePicture(name string) {
	b.t.Helper()
	picture, err := chromedp.Run(b.ctx, chromedp.CaptureScreenshot())
	must(b.t, err)
	picture, err = browse.ReduceColours(picture)
	must(b.t, err)
	must(b.t, os.WriteFile(filepath.Join(*shotsFolder, name+".png"), picture, 0o600))
}

// browserPatience limits each step in the browser. It allows for a machine that runs many other tests.
const browserPatience = 5 * time.Minute
