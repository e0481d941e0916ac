package decide_test

import (
	"fmt"
	"log/slog"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"coop/crdt/reason"
	"coop/internal/lab/browse"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node"
	"coop/node/keys"
	"coop/node/service/decide"
	"coop/node/store"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

var undo = chromedp.KeyEvent("z", chromedp.KeyModifiers(kb.ModifierCtrl))

// readersText returns what a node's readers see of a draft.
func readersText(h *nodetest.House, draft string) string {
	return nodetest.Ask(h, func(v *view.View) string {
		out, _ := decideapi.DraftRoute.Answer(api.NewPresenter(v, words.Speaker{Language: words.English}), api.IDRequest{ID: draft})
		return out.Text
	})
}

func awaitSigned(t *testing.T, h *nodetest.House, draft, text string) {
	t.Helper()
	for end := time.Now().Add(time.Minute); readersText(h, draft) != text; time.Sleep(50 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("%s reads %q, want %q", h.Name, readersText(h, draft), text)
		}
	}
}

// drawn is a script that returns the text of the editor's first element with a class.
func drawn(class string) string {
	return browse.EditorRoot + `.querySelector('.` + class + `')?.textContent`
}

// checkEditor audits the open editor on a wide screen and on a phone's.
func checkEditor(t *testing.T, e webtest.Editor, name string) {
	t.Helper()
	for _, look := range []struct {
		theme         string
		width, height int64
	}{{"dark", 375, 667}, {"light", 1280, 800}} {
		e.Do(webtest.PreferTheme(look.theme), chromedp.EmulateViewport(look.width, look.height))
		e.Evaluate(`new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))`)
		picture := fmt.Sprintf("%s-%s-%d", name, look.theme, look.width)
		if *webtest.ShotsFolder != "" {
			webtest.SaveScreenshot(t, e.Ctx, picture, chromedp.CaptureScreenshot())
		}
		webtest.CheckUsable(t, e.Ctx, picture, look.width, true)
	}
}

func TestOthersTypingKeepsTheCaretAndUndo(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	browser := webtest.SlowBrowser(t)
	_, anaNode, others := nodetest.Willow(t, true, "Bo")
	draft := anaNode.Does(decide.DraftProposal{Title: "Picnic", Text: "🧺 Bring:\n\nWe meet"}).String()
	nodetest.AwaitSame(anaNode, others[0])
	ana := webtest.OpenEditor(t, browser, anaNode, draft)
	bo := webtest.OpenEditor(t, browser, others[0], draft)
	ana.AwaitTrue(`page.querySelector('.writers[role=img]')?.title.includes('Bo')`)

	// Bo's words are a preview first. They arrive while Ana has an input method open.
	bo.Replace("Bring:", "", " good 🍞")
	ana.AwaitTrue(drawn("preview") + `== ' good 🍞' && !` + browse.EditorText + `.includes('good')`)
	ana.Replace("We meet", "", " go /")
	ana.Do(browse.Compose("", "に"))
	ana.AwaitTrue(drawn("arrived") + `== ' good 🍞' && !` + drawn("preview"))
	ana.Do(browse.Compose("日本", "にほ"), chromedp.KeyEvent("!"))
	ana.AwaitText("🧺 Bring: good 🍞\n\nWe meet go /日本!")
	bo.AwaitFoot("Saved · reached Ana")

	for range 5 {
		ana.Do(undo)
	}
	ana.Do(browse.PressEnter(), chromedp.KeyEvent("at noon"))
	const result = "🧺 Bring: good 🍞\n\nWe meet\nat noon\n"
	ana.AwaitText(result)
	ana.Do(chromedp.KeyEvent(kb.Tab + kb.Enter)) // Done
	ana.AwaitTrue(`!location.search && page.getElementById('writing-text').innerText.includes('at noon')`)
	bo.AwaitText(result)
}

func TestConflictIsSettledInPlaceByKeyboard(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	browser := webtest.SlowBrowser(t)
	street, anaNode, others := nodetest.Willow(t, true, "Bo", "Chiara")
	boNode, chiaraNode := others[0], others[1]
	text := func(price string) string {
		return "Members can borrow the cargo bike on any day except Thursday, when it carries our orders.\n\n" +
			"# Price\nTrips under two hours are free. A day costs " + price + " for members.\n\n" +
			"# Booking\nBook it one day ahead. The key is behind the till.\n\n" +
			"# Repairs\nThe co-op pays for normal wear. If something breaks,\n"
	}
	draft := anaNode.Does(decide.DraftProposal{Title: "Lending the cargo bike", Text: text("€12")}).String()
	nodetest.AwaitSame(anaNode, boNode, chiaraNode)
	ana := webtest.OpenEditor(t, browser, anaNode, draft)
	street.Part(boNode)
	boNode.Does(decide.EditText{Draft: draft, Text: text("€18")})
	ana.Replace("costs ", "€12", "€15")
	awaitSigned(t, chiaraNode, draft, text("€15"))
	street.Meet(anaNode, boNode, chiaraNode)
	ana.Replace("Book it", "", "")
	ana.AwaitFoot("1 conflict to resolve")

	// The text cannot be proposed meanwhile.
	form := "/decisions/new?what=poll&draft=" + draft
	page := ana.PostExpecting(form, http.StatusBadRequest, "draft", draft, "title", "Bike", "do", "look")
	webtest.WantText(t, page, "the draft has conflicting edits")

	chiara := webtest.OpenEditor(t, browser, chiaraNode, draft)
	ana.Do(chromedp.KeyEvent(kb.Tab + kb.Enter)) // the count of conflicts
	ana.AwaitTrue(`page.activeElement.matches('#editor-chooser button')`)
	chiara.Replace("breaks,", "", " leave a note")
	ana.AwaitTrue(drawn("caret") + ` && ` + drawn("cm-content") + `.includes('a note')`)
	checkEditor(t, ana, "writing")
	if !strings.Contains(ana.Evaluate(`page.activeElement.textContent`), "€18") {
		ana.Do(chromedp.KeyEvent(kb.Tab))
	}
	ana.AwaitTrue(`/€18 · .Bo/.test(page.activeElement.textContent)`)
	result := strings.Replace(text("€18"), "breaks,", "breaks, leave a note", 1)
	ana.Do(chromedp.KeyEvent(kb.Enter))
	awaitSigned(t, boNode, draft, result)
	ana.AwaitText(result)
	ana.AwaitTrue(`page.getElementById('editor-conflicts').hidden && page.activeElement.id == 'editor-text'`)
}

// TestDoneLeavesReadersTheEditorsText checks that a number and a word added at one place, which the editor merges,
// are no conflict for readers after Done.
func TestDoneLeavesReadersTheEditorsText(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	street, anaNode, others := nodetest.Willow(t, true, "Bo")
	boNode := others[0]
	draft := anaNode.Does(decide.DraftProposal{Title: "Picnic", Text: "Buy loaves."}).String()
	nodetest.AwaitSame(anaNode, boNode)
	street.Part(boNode)
	anaNode.Does(decide.EditText{Draft: draft, Text: "Buy 2 loaves."})
	boNode.Does(decide.EditText{Draft: draft, Text: "Buy rye loaves."})
	street.Meet(anaNode, boNode)
	nodetest.AwaitSame(anaNode, boNode)
	ana := webtest.OpenEditor(t, webtest.SlowBrowser(t), anaNode, draft)
	webtest.WantText(t, ana.Get("/drafts/"+draft), "Conflicting edits")

	merged := ana.Evaluate(browse.EditorText)
	ana.Do(webtest.Activate("#editor-done"))
	ana.AwaitTrue(`!location.search`)
	awaitSigned(t, anaNode, draft, merged)
	webtest.WantNoText(t, ana.Get("/drafts/"+draft), "Conflicting edits")
}

func TestCommentReturnsToTheEditor(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	h := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	draft := h.Does(decide.DraftProposal{Title: "Shed", Text: "Sweep"}).String()
	ana := webtest.OpenEditor(t, webtest.SlowBrowser(t), h, draft)
	ana.Replace("Sweep", "", " daily")
	ana.Do(chromedp.SendKeys(chromedp.CSS("#comment"), "Too often?"), webtest.Activate("#say button"))
	ana.AwaitTrue(`location.hash && page.getElementById('comments').innerText.includes('Too often?')`)
	ana.AwaitText("Sweep daily")
}

func TestPasteStaysLocalUntilItIsKept(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	browser := webtest.SlowBrowser(t)
	h := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	draft := h.Does(decide.DraftProposal{Title: "Shed", Text: "The code is secret."}).String()
	ana := webtest.OpenEditor(t, browser, h, draft)
	wantUnsent := func(text string) {
		t.Helper()
		ana.AwaitText(text)
		ana.AwaitFoot("Keep what you pasted?")
		ana.AwaitFoot("Not saved yet")
		time.Sleep(300 * time.Millisecond) // a push that must not happen gives nothing to wait for
		ana.Does(decide.DraftProposal{Title: "Signs what the node has been sent"})
		if got := readersText(h, draft); strings.Contains(got, "4711") {
			t.Fatalf("the paste was signed: %s", got)
		}
	}

	ana.Replace("is ", "secret", "")
	ana.Paste(`'4711'`)
	ana.Do(chromedp.KeyEvent(" now"))
	wantUnsent("The code is 4711 now.")
	checkEditor(t, ana, "writing-paste")
	asked := ana.AcceptLeaving()
	ana.Do(webtest.Navigate(ana.BaseURL + "/drafts/" + draft + "?edit"))
	wantUnsent("The code is 4711 now.")
	if asked.Load() != 1 {
		t.Error("the page was reloaded without a question")
	}
	ana.Do(webtest.Activate("#editor-remove"))
	ana.AwaitText("The code is secret now.")
	ana.Do(undo)
	wantUnsent("The code is 4711 now.")
	ana.Do(webtest.Activate("#editor-keep"))
	ana.AwaitFoot("Saving")
	ana.Do(webtest.Activate("#editor-done"))
	awaitSigned(t, h, draft, "The code is 4711 now.")
}

func TestRefusedTypingStaysInTheEditor(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	const passphrase = "plum ladder frost violin"
	browser := webtest.SlowBrowser(t)
	h := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	draft := h.Does(decide.DraftProposal{Title: "Shed", Text: "Sweep"}).String()
	ana := webtest.OpenEditor(t, browser, h, draft)
	hasLength := func(n int) string { return fmt.Sprint(browse.EditorView, ".state.doc.length == ", n) }

	ana.Replace("Sweep", "", "")
	ana.Paste(`'\r\nmore text'.repeat(30_001)`)
	ana.Do(webtest.Activate("#editor-keep"))
	ana.AwaitFoot("what you pasted is too long")
	ana.AwaitTrue(`!page.getElementById('editor-problem').hidden && ` + hasLength(300_015))
	ana.Do(undo)
	ana.AwaitTrue(`page.getElementById('editor-problem').hidden && ` + browse.EditorSaved + ` && ` + hasLength(5))

	ana.Post("/computer/guard", "guard", "passphrase", "new", passphrase, "again", passphrase)
	ana.Post("/computer/guard", "do", "lock")
	ana.Replace("Sweep", "", " the floor")
	ana.AwaitFoot("Your keys are locked")
	checkEditor(t, ana, "writing-locked")
	ana.Do(chromedp.SendKeys(chromedp.CSS("#editor-passphrase"), "wrong\r"))
	ana.AwaitTrue(`page.getElementById('editor-unlock-error').innerText`)
	ana.Do(chromedp.SendKeys(chromedp.CSS("#editor-passphrase"), passphrase+"\r"))
	awaitSigned(t, h, draft, "Sweep the floor")
	ana.AwaitTrue(`page.getElementById('editor-problem').hidden`)

	h.Does(decide.EditText{Draft: draft, Text: "Sweep" + strings.Repeat("\nmore text", 29_999) + " ends"})
	ana.AwaitTrue(hasLength(300_000))
	ana.Replace("Sweep", "", "s")
	ana.AwaitFoot("has reached its limit")
	ana.AwaitTrue(hasLength(300_001))
	ana.Replace("Sweeps", "\nmore", kb.Backspace)
	ana.AwaitTrue(`page.getElementById('editor-problem').hidden && ` + hasLength(299_996))
}

func TestTypingWaitsForAFullDisk(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	h := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	draft := h.Does(decide.DraftProposal{Title: "Shed", Text: "Sweep"}).String()
	ana := webtest.OpenEditor(t, webtest.SlowBrowser(t), h, draft)
	h.Close()
	dataDir, err := keys.Open(filepath.Dir(h.DataDir.StoreDir()))
	if err != nil {
		t.Fatal(err)
	}
	full, err := store.OpenFixed(dataDir.StoreDir(), reason.New(store.Full, dataDir.StoreDir(), "no space left on device"))
	if err != nil {
		t.Fatal(err)
	}
	readOnly, err := node.Open(node.Config{DataDir: dataDir, Store: full, Now: h.Now, Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	ana.Server.Attach(readOnly, api.Process{})

	ana.Replace("Sweep", "", " the floor")
	ana.AwaitFoot("is full")
	ana.AwaitFoot("This browser keeps your typing")
	readOnly.Close()
	full.Close()
	dataDir.Close()
	if err := h.Start(); err != nil {
		t.Fatal(err)
	}
	ana.Server.Attach(h.Node, api.Process{})
	awaitSigned(t, h, draft, "Sweep the floor")
}

// TestOutdatedStorageDoublesNothing puts back each state that the browser has stored, as if it had been killed before
// its later writes reached the disk.
func TestOutdatedStorageDoublesNothing(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	h := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	draft := h.Does(decide.DraftProposal{Title: "Shed", Text: "Sweep"}).String()
	ana := webtest.OpenEditor(t, webtest.SlowBrowser(t), h, draft)
	ana.Evaluate(`(setItem => Storage.prototype.setItem = function (key, value) {
		setItem.call(this, key, value)
		const all = new Set(JSON.parse(sessionStorage.states ?? '[]')).add(JSON.stringify([key, value]))
		setItem.call(sessionStorage, 'states', JSON.stringify([...all]))
	})(Storage.prototype.setItem)`)
	ana.Replace("Sweep", "", "er")
	ana.Do(webtest.Activate("#editor-done"))
	ana.AwaitTrue(`!location.search && localStorage.length == 0`)

	states := webtest.Evaluate[[]string](t, ana.Ctx, `JSON.parse(sessionStorage.states)`)
	if len(states) < 3 {
		t.Fatalf("the browser stored only %q", states)
	}
	for _, state := range states {
		ana.Evaluate(`localStorage.setItem(...` + state + `)`)
		ana.Do(webtest.Navigate(ana.BaseURL + "/drafts/" + draft + "?edit"))
		ana.AwaitTrue(browse.EditorSaved + ` && localStorage.length == 0`)
		if got := ana.Evaluate(browse.EditorText); got != "Sweeper" {
			t.Fatalf("after %s, the text is %q", state, got)
		}
	}
}

func TestSignedMinutesHaveNoEditor(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	_, anaNode, others := nodetest.Willow(t, true, "Bo")
	boNode := others[0]
	id := webtest.BeginMeeting(anaNode)
	anaNode.Does(decide.WriteMinutes{Meeting: id, Text: "The roof"})
	draft := nodetest.Ask(anaNode, func(v *view.View) string {
		m, _ := decide.FindMeeting(v.State, id)
		return m.Doc.String()
	})
	ana := webtest.OpenEditor(t, webtest.SlowBrowser(t), anaNode, draft)
	ana.AwaitTrue(`page.getElementById('editor-done').pathname == '/meetings/` + id + `'`)
	ana.Replace("The roof", "", " leaks.")
	awaitSigned(t, boNode, draft, "The roof leaks.")
	for _, officer := range []*nodetest.House{anaNode, boNode} {
		nodetest.AwaitSame(anaNode, boNode)
		officer.Does(decide.SignMinutes{Meeting: id, Present: []string{"Ana", "Bo"}})
	}
	ana.AwaitTrue(`!page.getElementById('editor-text').checkVisibility()`)

	anaNode.Does(decide.EditText{Draft: draft, Text: "The roof is fine."})
	page := ana.Get("/drafts/" + draft + "?edit")
	webtest.WantText(t, page, "The roof leaks.", "Minutes signed")
	if strings.Contains(page, "editor.js") || strings.Contains(page, `name="base"`) {
		t.Error("signed minutes can be edited")
	}
}
