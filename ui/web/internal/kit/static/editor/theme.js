// @ts-check
// The look of the text in the editor. The page's colours and fonts reach the shadow root as custom properties.
import {Decoration, EditorView, ViewPlugin, highlightSpecialChars} from '../codemirror.min.js'

const styles = EditorView.theme({
  '&.cm-focused': {outline: 'none'},
  '.cm-scroller': {font: '400 var(--editor-size, 1.0625rem)/2 var(--serif)', overflow: 'visible'},
  '.cm-content': {
    minHeight: 'var(--editor-height, 14rem)', padding: 'var(--s5) var(--inset)', caretColor: 'var(--ink) !important',
  },
  '.cm-line': {padding: '0', contain: 'layout', textRendering: 'optimizeSpeed'}, // a key lays out only its line
  '.cm-placeholder': {color: 'var(--ink-3)'},
  '.heading': {fontWeight: '600'},
  '.pasted': {background: 'var(--pencil-wash)', borderBottom: '2px dashed var(--pencil)'},
  '.clash': {
    color: 'var(--warn)', background: 'var(--warn-wash)', fontWeight: '600', borderRadius: 'var(--r1)',
    boxShadow: '0 0 0 1px var(--warn)', padding: '0 .2em', margin: '0 .1em',
  },
  '.arrived': {background: 'var(--writer-tint)'},
  '.preview': {color: 'var(--writer)', fontStyle: 'italic'},
  '.preview-deleted': {textDecoration: 'line-through 2px var(--writer)'},
  '.caret': {position: 'relative', margin: '0 -1px', borderLeft: '2px solid var(--writer)'},
  '.caret::after': { // it fits between two lines, and so covers no letters
    content: 'attr(data-name)', position: 'absolute', bottom: 'calc(100% - 3px)', left: '-2px',
    maxWidth: '7rem', padding: '0 .3rem',
    overflow: 'hidden', textOverflow: 'ellipsis', whiteSpace: 'nowrap', pointerEvents: 'none',
    font: '600 .6875rem/1.1 var(--sans)', color: 'var(--sheet)', background: 'var(--writer)', borderRadius: '3px',
  },
  '&': {overflowX: 'clip'}, // a name at the end of a line must not widen the page
})

const headingLine = Decoration.line({class: 'heading'})

/** @param {EditorView} view */
function findHeadings({viewport, state: {doc}}) {
  const found = []
  for (let n = doc.lineAt(viewport.from).number; n <= doc.lineAt(viewport.to).number; n++) {
    const line = doc.line(n)
    if (/^#{1,6} /.test(line.text)) found.push(headingLine.range(line.from))
  }
  return Decoration.set(found)
}

const headings = ViewPlugin.define(view => ({
  decorations: findHeadings(view),
  update(update) {
    if (update.docChanged || update.viewportChanged) this.decorations = findHeadings(update.view)
  },
}), {decorations: plugin => plugin.decorations})

export const theme = [styles, headings, highlightSpecialChars(), EditorView.lineWrapping]
