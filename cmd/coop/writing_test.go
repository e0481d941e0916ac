package main_test

import (
	"context"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"coop/internal/lab/browse"
	"coop/internal/lab/tier"
	"coop/ui/api"
	"coop/ui/api/marketapi"
)

// typist is a person with a running node, and a browser that has a draft open in the editor.
type typist struct {
	*browserTab
	name  string
	node  *exec.Cmd
	typed []rune

	deleted string // in the rounds in which the editor refused a key
}

func (w *typist) inPage(script string) string { return `(page => ` + script + `)(document)` }

func (w *typist) editorText() string {
	text, _ := chromedp.Run(w.tab, chromedp.Evaluate[string](w.inPage(browse.EditorText))) // "" while it loads
	return text
}

// typeRound types a word and an emoji, and composes two characters, both in the first paragraph and at the end.
func (w *typist) typeRound(round int) {
	w.t.Helper()
	word := fmt.Sprintf(" %s%d", strings.ToLower(w.name), round)
	emoji := string(rune(0x1f400 + len(w.typed)%64))
	composed := string([]rune{rune(0x4e00 + len(w.typed)), rune(w.name[0]) + 0x5000})

	w.waitFor(w.inPage(browse.SelectInEditor("We buy", "")))
	w.isTrue(w.inPage(watchKeys))
	w.do(chromedp.KeyEvent(word), browse.Compose(emoji), browse.Compose(composed, "に", "にほ"))
	w.do(chromedp.KeyEvent(kb.End, chromedp.KeyModifiers(kb.ModifierCtrl)))
	w.do(browse.Compose(composed, "に"), chromedp.KeyEvent(word+"x"+kb.Backspace), browse.Compose(emoji))
	meant := strings.Repeat(word+emoji+composed, 2)
	taken, err := chromedp.Run(w.tab, chromedp.Evaluate[takenKeys](`taken`))
	if err != nil {
		w.t.Fatal(err)
	}
	if !taken.Refused {
		w.typed = append(w.typed, []rune(meant)...)
		return
	}
	w.t.Logf("%s was asked to choose a wording in round %d", w.name, round)
	w.typed = append(w.typed, []rune(taken.Inserted)...)
	w.deleted += taken.Deleted
}

// takenKeys is what an editor did with the keys of one round.
type takenKeys struct {
	Refused           bool // whether it asked to choose a wording first, as it does for a key in a conflict
	Inserted, Deleted string
}

// watchKeys is a script that starts to collect [takenKeys] in window.taken.
const watchKeys = `(view => {
	const note = page.getElementById('editor-refused')
	window.taken = {Refused: false, Inserted: '', Deleted: ''}
	if (Object.hasOwn(view, 'update')) return true
	new MutationObserver(() => { taken.Refused ||= !note.hidden }).observe(note, {attributes: true})
	view.update = transactions => {
		for (const tr of transactions.filter(tr => tr.isUserEvent('input') || tr.isUserEvent('delete'))) {
			tr.changes.iterChanges((from, to, _from, _to, inserted) => {
				taken.Inserted += inserted
				taken.Deleted += tr.startState.sliceDoc(from, to)
			})
		}
		Object.getPrototypeOf(view).update.call(view, transactions)
	}
	return true
})(` + browse.EditorView + `)`

// TestThreePeopleTypeThroughFaults has three people type in the same places, each with a real browser and node. One is
// cut off, one reloads, and one's node is killed. All must end with the same text, which has every character once.
func TestThreePeopleTypeThroughFaults(t *testing.T) {
	tier.Long(t)
	const start = "We buy flour together.\n\nThe end"
	h := newClusterDir(t)
	browser := startBrowser(t)
	h.createCoop("Ana", 0)
	ana := &typist{name: "Ana", node: h.startNode("Ana")}
	bo := &typist{name: "Bo", node: h.join("Ana", "Bo", "Bo")}
	chi := &typist{name: "Chi", node: h.join("Ana", "Chi", "Chi")}
	all := []*typist{ana, bo, chi}
	draft := h.mustRun("Ana", "proposal", "draft", "--title", "Flour", "--text", start, "--quiet")
	h.waitForSameState("Ana", "Bo")
	h.waitForSameState("Ana", "Chi")

	// Each start uses a new port, so nobody finds Chi afterwards.
	for _, w := range all {
		h.mustRun(w.name, "down")
		w.node.Wait()
	}
	for _, w := range all {
		w.node = h.startNode(w.name)
		w.browserTab = openEditorTab(t, browser, h.home(w.name), draft)
	}
	h.connectNodes("Ana", "Bo")
	rounds := 0
	typeRounds := func(n int) {
		for range n {
			rounds++
			for _, w := range all {
				w.typeRound(rounds)
			}
		}
	}

	typeRounds(2)
	bo.waitFor(bo.inPage(browse.EditorRoot + `.querySelector('.caret')?.dataset.name == 'Ana'`))
	ana.typeRound(0)
	ana.isTrue(`(window.before = true)`)
	ana.do(chromedp.Reload())
	ana.waitFor(`!window.before && ` + ana.inPage(browse.EditorSaved))

	// Bo's node dies with typing that it has not signed, and he goes on without it.
	typeRounds(1)
	bo.node.Process.Kill()
	bo.node.Wait()
	typeRounds(1)
	bo.wantText("This browser keeps your typing")
	bo.node = h.startNode("Bo")
	h.connectNodes("Bo", "Ana")
	typeRounds(1)

	if text := chi.editorText(); strings.Contains(text, "ana") || strings.Contains(text, "bo") {
		t.Fatalf("Chi was not cut off: %s", text)
	}
	h.connectNodes("Chi", "Ana", "Bo")
	typeRounds(2)

	want := slices.Sorted(slices.Values(slices.Concat([]rune(start), ana.typed, bo.typed, chi.typed)))
	for _, char := range ana.deleted + bo.deleted + chi.deleted {
		i := slices.Index(want, char)
		want = slices.Delete(want, i, i+1)
	}
	for _, w := range all {
		w.waitFor(w.inPage(browse.EditorSaved))
	}
	for end := time.Now().Add(maxSyncWait); ; time.Sleep(100 * time.Millisecond) {
		texts := []string{ana.editorText(), bo.editorText(), chi.editorText()}
		complete := slices.Equal(slices.Sorted(slices.Values([]rune(texts[0]))), want)
		if complete && texts[0] == texts[1] && texts[0] == texts[2] {
			break
		}
		if time.Now().After(end) {
			t.Fatalf("want one text with the characters %q, got:\n%s", string(want), strings.Join(texts, "\n---\n"))
		}
	}
	t.Log(ana.editorText())

	// The text is that of the records, and the browsers hold nothing more.
	signed := ""
	for _, part := range askForText(t, h.client("Chi"), draft).Written {
		signed += part.Text
	}
	if signed != ana.editorText() {
		t.Errorf("the records say:\n%s", signed)
	}
	for _, w := range all {
		w.waitFor(`localStorage.length == 0`)
	}
}

func askForText(t *testing.T, c *api.Client, draft string) marketapi.TextResponse {
	t.Helper()
	text, err := api.Call(t.Context(), c, marketapi.TextRoute, marketapi.TextRequest{ID: draft})
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// openEditorTab opens a draft for editing, in a browser profile of its own.
func openEditorTab(t *testing.T, browser context.Context, home, draft string) *browserTab {
	address := launchApp(t, home)
	tab, end := chromedp.NewContext(browser, chromedp.WithNewBrowserContext())
	t.Cleanup(end)
	if err := chromedp.Do(tab, chromedp.EmulateViewport(1280, 900), chromedp.Navigate(address.String())); err != nil {
		t.Fatal(err)
	}
	s := &browserTab{t: t, tab: tab, host: address.Host}
	s.visit("/drafts/" + draft + "?edit")
	s.waitFor(`(page => ` + browse.EditorSaved + `)(document)`)
	return s
}
