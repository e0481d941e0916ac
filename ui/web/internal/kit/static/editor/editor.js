// @ts-check
// The live editor of a draft. It sets up CodeMirror in the partial "writing-editor", and joins it to a link.
import {
  EditorState, EditorView, Transaction, history, historyKeymap, keymap, placeholder, standardKeymap,
} from '../codemirror.min.js'
import {goToNextClash, refreshChooser} from './chooser.js'
import {refreshFoot} from './foot.js'
import {guardWords, refuses} from './guard.js'
import {guardLeaving, maxSaveWait} from './leaving.js'
import {Link, post} from './link.js'
import {drawUpdate, drawWritten, hidePeople, showOthers} from './others.js'
import {part, say, setText} from './page.js'
import {holdPastes, keepPastes, removePastes, setPastes, undecidedPastes} from './paste.js'
import {takeSlots} from './storage.js'
import {theme} from './theme.js'

/**
 * @import {Slot} from './storage.js'
 * @import {Arrival, Typing, Update} from './typing.js'
 */

const {doc = '', me} = part('text').dataset
const remote = [Transaction.remote.of(true), Transaction.addToHistory.of(false)]
const ended = new AbortController()

/** @type {Link} */
let link
/** @type {EditorView | undefined} nothing until the text is known */
let view

/**
 * Starts a new line. At the end of the text, that line gets a break of its own, so that two people who both add a line
 * there do not end up in the same one.
 * @param {EditorView} view
 */
function breakLine(view) {
  const {from, to} = view.state.selection.main
  if (view.state.readOnly) return false
  view.dispatch({
    changes: {from, to, insert: to === view.state.doc.length ? '\n\n' : '\n'},
    selection: {anchor: from + 1}, scrollIntoView: true, userEvent: 'input',
  })
  return true
}

/**
 * Gives pasted text the node's line breaks, and replaces halves of characters, which it could not store.
 * @param {string} text
 */
const cleanPaste = text => text.replace(/\r\n?|[\u2028\u2029]/g, '\n').replace(/\p{Surrogate}/gu, '\ufffd')

/** @param {Typing} typing */
function createView(typing) {
  // The content security policy refuses CodeMirror's style element. In a shadow root, it adopts a style sheet instead.
  const root = part('text').attachShadow({mode: 'open'})
  const created = new EditorView({
    root, parent: root, doc: typing.text,
    extensions: [
      theme, showOthers, holdPastes, guardWords, history(), placeholder(say('placeholder')),
      keymap.of([{key: 'Enter', run: breakLine, shift: breakLine}, ...standardKeymap, ...historyKeymap]),
      EditorState.lineSeparator.of('\n'),
      // Restored typing cannot be added to before the node has said how much of it is signed.
      EditorState.changeFilter.of(tr => !typing.restored || !!tr.annotation(Transaction.remote)),
      EditorView.clipboardInputFilter.of(cleanPaste),
      EditorView.scrollMargins.of(() => ({top: 64, bottom: part('foot').offsetHeight + 72})),
      EditorView.contentAttributes.of({
        'aria-label': say('label'), spellcheck: 'true', autocorrect: 'on', autocapitalize: 'sentences', dir: 'auto',
      }),
      EditorView.updateListener.of(update => {
        if (ended.signal.aborted) return
        const own = update.transactions.filter(tr => !tr.annotation(Transaction.remote))
        const isKey = own.length > 0 && own.every(tr => tr.isUserEvent('input.type'))
        if (isKey && !document.hidden) link.typed()
        else if (own.length || update.focusChanged) link.changed()
        else if (update.geometryChanged) refreshChooser(update.view, link)
      }),
    ],
    dispatchTransactions(transactions, view) {
      const own = transactions.filter(tr => tr.docChanged && !tr.annotation(Transaction.remote))
      if (own.some(tr => refuses(view, tr))) return
      for (const tr of own) typing.type(tr.changes)
      view.update(transactions)
    },
  })
  created.dispatch({effects: setPastes.of(link.slot.read()?.pastes ?? []), annotations: remote})
  if (document.activeElement === document.body) created.focus()
  return created
}

/**
 * Returns how far the caret is from the top of the window, or nothing unless the user can see it there.
 * @param {EditorView} view
 */
function findCaretTop(view) {
  const top = view.coordsAtPos(view.state.selection.main.head)?.top
  return top !== undefined && top >= 0 && top < innerHeight ? top : undefined
}

/**
 * Scrolls the page so that the caret stays where it was, although lines have come or gone above it.
 * @param {EditorView} view
 * @param {number} top
 */
function keepCaretAt(view, top) {
  const {head} = view.state.selection.main
  const now = view.coordsAtPos(head)?.top
  if (now === undefined) view.dispatch({effects: EditorView.scrollIntoView(head, {y: 'center'}), annotations: remote})
  else if (Math.abs(now - top) >= 1) scrollBy({top: now - top, behavior: 'instant'})
}

/** Whether the latest update had words that others are typing. */
let showsPreviews = false

/** @param {Arrival[]} arrivals @param {Update} update */
function receive(arrivals, update) {
  if (!link.typing) return
  const hasPreviews = !!update.people?.some(({words}) => words?.length)
  const movesText = arrivals.length > 0 || hasPreviews || showsPreviews
  const caretTop = movesText && view?.hasFocus ? findCaretTop(view) : undefined
  showsPreviews = hasPreviews
  if (view) {
    for (const {changes, written} of arrivals) {
      view.dispatch({changes, effects: drawWritten(written.filter(({by}) => by.id !== me), view), annotations: remote})
    }
  }
  view ??= createView(link.typing)
  view.dispatch({effects: drawUpdate(update, link.typing), annotations: remote})
  if (caretTop !== undefined) keepCaretAt(view, caretTop)
}

function refresh() {
  refreshFoot(link)
  if (!view) return
  refreshChooser(view, link)
  if (!link.connected) view.dispatch({effects: hidePeople(), annotations: remote})
}

/**
 * Saves what another closed tab has left. Pastes wait until an editor shows them.
 * @param {Slot} slot
 */
function saveLeftover(slot) {
  if (slot.read()?.pastes.length) return
  /** @type {Link} */
  const leftover = new Link(doc, slot, {
    receive() {}, caret: () => -1, pastes: () => [],
    refresh() { if (leftover.typing?.isSaved) leftover.stop() },
  })
  leftover.start()
}

/** Closes the editor for minutes that were signed meanwhile, and shows the typing that they lack. */
function closeIfSigned() {
  if (ended.signal.aborted || !document.querySelector('#writing-text .signed')) return
  ended.abort()
  link.catchUp()
  link.stop()
  import('./leftovers.js')
}

/** @param {SubmitEvent} event */
async function unlock(event) {
  event.preventDefault()
  const field = /** @type {HTMLInputElement} */ (part('passphrase'))
  const answer = await post('unlock', {passphrase: field.value}).catch(() => null)
  field.value = ''
  setText(part('unlock-error'), answer?.refusal?.text ?? '')
  if (answer && !answer.refusal) view?.focus()
}

/** @param {string} name @param {(view: EditorView) => void} action */
function onPress(name, action) {
  part(name).addEventListener('click', () => {
    if (!view) return
    view.focus()
    action(view)
  })
}

async function start() {
  const [slot, ...leftovers] = await takeSlots(doc)
  link = new Link(doc, slot, {
    receive, refresh,
    caret: () => view?.state.selection.main.head ?? -1,
    pastes: () => view ? undecidedPastes(view.state) : slot.read()?.pastes ?? [],
  })
  if (link.typing) view = createView(link.typing)
  link.start()
  leftovers.forEach(saveLeftover)

  onPress('keep', keepPastes)
  onPress('remove', removePastes)
  onPress('conflicts', goToNextClash)
  part('unsynced').addEventListener('click', () => post('unsynced', {}).catch(() => {}))
  part('unlock').addEventListener('submit', unlock)
  part('chooser').addEventListener('keydown', event => { if (event.key === 'Escape') view?.focus() })
  document.getElementById('say')?.removeAttribute('action') // so that posting a comment returns to the editor
  guardLeaving(link, ended.signal)
  new MutationObserver(closeIfSigned).observe(/** @type {Element} */ (part('live').parentElement), {
    childList: true, subtree: true,
  })
  closeIfSigned()
  document.addEventListener('visibilitychange', () => link.catchUp())
  addEventListener('pagehide', () => {
    link.catchUp()
    link.stop()
  })
  // A browser allows six connections to one server, so a hidden tab gives its stream back.
  document.addEventListener('visibilitychange', async () => {
    if (ended.signal.aborted) return
    if (!document.hidden) return link.start()
    if (!link.typing?.isSaved) await link.save(maxSaveWait)
    if (document.hidden) link.stop()
  })
}

/** Reports whether the browser has what the editor needs. Some refuse storage by throwing. */
function isSupported() {
  try {
    return !!(document.adoptedStyleSheets && navigator.locks && localStorage)
  } catch {
    return false
  }
}

if (isSupported()) {
  part('live').hidden = false
  part('help').hidden = false
  start()
} else {
  location.replace('?edit=plain')
}
