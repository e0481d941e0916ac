// @ts-check
// Marks pasted text until the user keeps or removes it. A clipboard may hold a password, and a signed word can never
// be taken back, so the editor sends nothing while a paste is undecided.
import {Decoration, EditorView, StateEffect, StateField, Transaction} from '../codemirror.min.js'

/**
 * @import {EditorState} from '../codemirror.min.js'
 * @typedef {{from: number, to: number, replaced: string}} Paste a range of the text, and what was there before
 * @typedef {object} Pastes
 * @property {Paste[]} undecided
 * @property {string[]} unkept every pasted text that was not kept, so that Undo and Redo cannot bring it back unasked
 */

// A phone's keyboard inserts the clipboard as if it were typed. Nobody types this many characters with one key.
const maxTypedAtOnce = 40

/** Replaces the undecided pastes. */
export const setPastes = /** @type {import('../codemirror.min.js').StateEffectType<Paste[]>} */ (StateEffect.define())

/** What was last copied or cut from the shared text. Everyone has it already. */
let copiedHere = ''

/**
 * @param {Transaction} tr
 * @param {string} text one of its insertions
 * @param {string[]} unkept
 */
function isPaste(tr, text, unkept) {
  if (tr.annotation(Transaction.remote) || !text.trim()) return false
  if (tr.isUserEvent('undo') || tr.isUserEvent('redo')) {
    return unkept.some(pasted => pasted.includes(text.trim()) || text.includes(pasted))
  }
  if (text === copiedHere) return false
  if (tr.isUserEvent('input.paste') || tr.isUserEvent('input.drop')) return true
  return tr.isUserEvent('input.type') && !tr.isUserEvent('input.type.compose') && text.length > maxTypedAtOnce
}

/** @type {StateField<Pastes>} */
const pastes = StateField.define({
  create: () => /** @type {Pastes} */ ({undecided: [], unkept: []}),
  update({undecided, unkept}, tr) {
    undecided = undecided
      .map(paste => ({...paste, from: tr.changes.mapPos(paste.from, 1), to: tr.changes.mapPos(paste.to, -1)}))
      .filter(({from, to}) => from < to)
    tr.changes.iterChanges((fromBefore, toBefore, from, to, inserted) => {
      const text = inserted.toString()
      if (!isPaste(tr, text, unkept)) return
      const overPaste = undecidedPastes(tr.startState).some(paste => paste.from < toBefore && fromBefore < paste.to)
      undecided = [...undecided, {from, to, replaced: overPaste ? '' : tr.startState.sliceDoc(fromBefore, toBefore)}]
      unkept = [...unkept, text.trim()]
    })
    for (const effect of tr.effects) {
      if (!effect.is(setPastes)) continue
      const kept = undecided.map(({from, to}) => tr.newDoc.sliceString(from, to))
      undecided = effect.value
      unkept = unkept.filter(text => !kept.some(keptText => keptText.includes(text)))
        .concat(undecided.map(({from, to}) => tr.newDoc.sliceString(from, to).trim()))
    }
    return {undecided, unkept}
  },
  provide: field => EditorView.decorations.from(field, ({undecided}) =>
    Decoration.set(undecided.map(({from, to}) => Decoration.mark({class: 'pasted'}).range(from, to)), true)),
})

/**
 * @param {EditorState} state
 * @returns {Paste[]}
 */
export const undecidedPastes = state => state.field(pastes).undecided

/** @param {EditorView} view */
export function keepPastes(view) {
  view.dispatch({effects: setPastes.of([])})
}

/** @param {EditorView} view */
export function removePastes(view) {
  const changes = undecidedPastes(view.state).map(({from, to, replaced}) => ({from, to, insert: replaced}))
  view.dispatch({changes, userEvent: 'delete.pasted'})
  view.dispatch({effects: setPastes.of([])})
}

export const holdPastes = [pastes, EditorView.clipboardOutputFilter.of((text, state) => {
  copiedHere = undecidedPastes(state).length ? '' : text
  return text
})]
