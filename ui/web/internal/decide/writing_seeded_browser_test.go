package decide_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"coop/internal/lab/browse"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// takeStep is a script's function that makes one step in the editor, at the word that a number selects. Each word is
// one letter. It returns the text before and after the step.
const takeStep = `((step, number, letter) => {
	const view = ` + browse.EditorView + `, before = view.state.doc.toString()
	const words = [...before.matchAll(/(?<!\S)\S /g)], at = words[number % words.length].index
	const select = (anchor, head) => view.dispatch({selection: {anchor, head}})
	const press = key => view.contentDOM.dispatchEvent(new KeyboardEvent('keydown', {key, ctrlKey: true}))
	const useClipboard = (event, text) => {
		const clipboardData = new DataTransfer()
		if (text) clipboardData.setData('text/plain', text)
		view.contentDOM.dispatchEvent(new ClipboardEvent(event, {clipboardData}))
		return clipboardData.getData('text/plain')
	}
	view.focus()
	if (step == 'type') view.dispatch({changes: {from: at, to: at + 1, insert: letter}, userEvent: 'input.type'})
	if (step == 'undo') press('z')
	if (step == 'redo') press('y')
	if (step == 'move') {
		select(at, at + 2)
		const cut = useClipboard('cut')
		select(0, 0)
		if (cut && !before.startsWith(cut)) useClipboard('paste', cut)
	}
	if (step == 'paste all') {
		select(0, before.length)
		useClipboard('paste', before.slice(0, at) + letter + before.slice(at + 1))
	}
	return before + '|' + view.state.doc
})`

// unmarkedText is a script that returns the editor's text without its clashes.
const unmarkedText = `[...` + browse.EditorRoot + `.querySelectorAll('.cm-line')].map(line => {
	const copy = line.cloneNode(true)
	copy.querySelectorAll('.clash, .preview, .caret').forEach(mark => mark.replaceWith(' '))
	return copy.textContent
}).join(' ')`

// TestTypistsInBrowsersLeaveOnlyTypedWords plays rounds in which two people revise a text, and sync afterwards. Package
// live plays many more such stories, with a model of the editor.
func TestTypistsInBrowsersLeaveOnlyTypedWords(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	reviseInBrowsers(t, 1)
}

func TestMoreTypistsInBrowsers(t *testing.T) {
	tier.Repetition(t)
	for seed := uint64(2); seed < 8; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { reviseInBrowsers(t, seed) })
	}
}

func reviseInBrowsers(t *testing.T, seed uint64) {
	const start = "a b c d \ne f g h \ni j k l \nm n o p \n"
	browser := webtest.SlowBrowser(t)
	street, anaNode, others := nodetest.Willow(t, true, "Bo")
	boNode := others[0]
	draft := anaNode.Does(decide.DraftProposal{Title: "Letters", Text: start}).String()
	nodetest.AwaitSame(anaNode, boNode)
	ana, bo := webtest.OpenEditor(t, browser, anaNode, draft), webtest.OpenEditor(t, browser, boNode, draft)
	save := func(e webtest.Editor) {
		e.Evaluate(`page.getElementById('editor-paste').hidden || page.getElementById('editor-keep').click()`)
		e.AwaitTrue(`(fetch('/writing/flush', {method: 'POST', body: '{"doc": "` + draft + `"}'}), ` +
			browse.EditorSaved + `)`)
	}

	rng := rand.New(rand.NewPCG(seed, 5))
	steps := []string{"type", "type", "undo", "undo", "redo", "move", "paste all"}
	letter := rune(0xAC00)
	for round := range 10 {
		first := ana.Evaluate(browse.EditorText)
		touched := "" // the letters that someone has inserted or deleted in this round
		street.Part(boNode)
		for _, e := range []webtest.Editor{ana, bo, ana, bo} {
			letter++
			step := steps[rng.IntN(len(steps))]
			texts := e.Evaluate(fmt.Sprintf("%s(%q, %d, %q)", takeStep, step, rng.IntN(1000), string(letter)))
			before, after, _ := strings.Cut(texts, "|")
			for _, char := range before + after {
				if step == "move" || strings.Count(before, string(char)) != strings.Count(after, string(char)) {
					touched += string(char)
				}
			}
			save(e)
		}
		street.Meet(anaNode, boNode)
		nodetest.AwaitSame(anaNode, boNode)
		merged := mergedText(anaNode, draft)
		for _, e := range []webtest.Editor{ana, bo} {
			e.AwaitText(merged)
			e.AwaitTrue(`!/\S\S|[\/—]/.test(` + unmarkedText + `)`)
		}
		for _, word := range strings.Fields(first) {
			if !strings.ContainsAny(touched, word) && strings.Count(merged, word) != strings.Count(first, word) {
				t.Fatalf("round %d: nobody touched %q, but %q became %q", round, word, first, merged)
			}
		}
		if !strings.HasSuffix(merged, "\n") { // nobody writes there
			t.Fatalf("round %d: a word has moved behind the last line of %q", round, merged)
		}
		t.Logf("round %d: %q", round, merged)
		if round%3 == 2 { // the rounds between have to live with their conflicts
			chooseAll(ana)
			nodetest.AwaitSame(anaNode, boNode)
			bo.AwaitText(mergedText(anaNode, draft))
		}
	}
}

// mergedText returns a draft's signed text as editors show it.
func mergedText(h *nodetest.House, draft string) string {
	return nodetest.Ask(h, func(v *view.View) string {
		text, _ := view.FindText(v.State, draft)
		return text.Text
	})
}

// chooseAll keeps the first wording of each conflict.
func chooseAll(e webtest.Editor) {
	e.TB.Helper()
	e.AwaitTrue(`(count => count.hidden || (count.click(), page.querySelector('#editor-chooser button').click()))(
		page.getElementById('editor-conflicts'))`)
}
