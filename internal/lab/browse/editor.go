package browse

import (
	"context"
	"fmt"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// Scripts that look into the live editor. In each, page must be the document that has it.
const (
	// EditorRoot is the shadow root in which the text is drawn.
	EditorRoot = `page.getElementById('editor-text').shadowRoot`

	// EditorView is CodeMirror's view.
	EditorView = EditorRoot + `.querySelector('.cm-content').cmTile.root.view`

	// EditorText is the whole text, of which the page has only the visible part.
	EditorText = EditorView + `.state.doc.toString()`

	// EditorSaved is true while the foot says that all typing is saved.
	EditorSaved = `/^(idle|saved|reached)/.test(page.getElementById('editor-status').dataset.status)`
)

// SelectInEditor returns a script that focuses the editor, and selects the first occurrence of passage after the first
// of before. An empty passage places the caret.
func SelectInEditor(before, passage string) string {
	return fmt.Sprintf(`((view, before, passage) => {
		const text = view.state.doc.toString(), anchor = text.indexOf(passage, text.indexOf(before) + before.length)
		if (!text.includes(before) || anchor < 0) return false
		view.focus()
		view.dispatch({selection: {anchor, head: anchor + passage.length}, scrollIntoView: true})
		return true
	})(%s, %q, %q)`, EditorView, before, passage)
}

// Compose enters text with an input method, which first shows each of the candidates. If text is empty, the last
// candidate stays open.
func Compose(text string, candidates ...string) chromedp.Action[chromedp.Void] {
	return chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		for _, candidate := range candidates {
			end := int64(len([]rune(candidate)))
			_, err := chromedp.Call(ctx, input.ImeSetComposition,
				input.ImeSetCompositionParams{Text: candidate, SelectionStart: end, SelectionEnd: end})
			if err != nil {
				return err
			}
		}
		if text == "" {
			return nil
		}
		_, err := chromedp.Call(ctx, input.InsertText, input.InsertTextParams{Text: text})
		return err
	})
}

// PressEnter presses Enter as a keyboard does. [chromedp.KeyEvent] sends the character separately, so it is inserted
// even if the editor has handled the key.
func PressEnter() chromedp.Action[chromedp.Void] {
	return chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		key := input.DispatchKeyEventParams{Key: "Enter", Code: "Enter", WindowsVirtualKeyCode: '\r'}
		down, up := key, key
		down.Type = kb.KeyDown
		down.Text = "\r"
		up.Type = kb.KeyUp
		if _, err := chromedp.Call(ctx, input.DispatchKeyEvent, down); err != nil {
			return err
		}
		_, err := chromedp.Call(ctx, input.DispatchKeyEvent, up)
		return err
	})
}
