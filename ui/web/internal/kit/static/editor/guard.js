// @ts-check
// Refuses the steps that would leave text that nobody typed, without a mark.
//
// A clash is marked only while its characters are those of the concurrent edits. Typing them again, as Undo or a paste
// would, makes them ordinary text, so the writer has to choose a wording before changing or copying them. And Undo
// would put the writer's old words into the middle of those with which someone else has replaced them.
import {EditorView, StateEffect, StateField, Transaction, invertedEffects} from '../codemirror.min.js'
import {clashesIn} from './others.js'
import {part, say, setText} from './page.js'

/**
 * @import {StateEffectType, Text} from '../codemirror.min.js'
 * @typedef {{from: number, to: number}} Span
 * @typedef {Span & {arrival: number}} Foreign a range that someone else changed, and the number of that change
 */

/**
 * Widens a span to the nearest blanks.
 * @param {Text} text
 * @param {Span} span
 */
function widenToWords(text, {from, to}) {
  const first = text.lineAt(from)
  const last = text.lineAt(to)
  while (from > first.from && /\S/.test(first.text[from - first.from - 1])) from--
  while (to < last.to && /\S/.test(last.text[to - last.from])) to++
  return {from, to}
}

/** @param {Text} text @param {Span} span */
function wordsAround(text, span) {
  const {from, to} = widenToWords(text, span)
  return text.sliceString(from, to)
}

/**
 * Maps a span so that it includes what is inserted at its ends.
 * @param {Span} span
 * @param {Transaction} tr
 */
const mapSpan = ({from, to}, {changes}) => ({from: changes.mapPos(from, -1), to: changes.mapPos(to, 1)})

/** @type {StateField<{arrivals: number, ranges: Foreign[]}>} */
const foreign = StateField.define({
  create: () => ({arrivals: 0, ranges: /** @type {Foreign[]} */ ([])}),
  update(old, tr) {
    if (!tr.docChanged) return old
    const ranges = old.ranges.map(range => ({...mapSpan(range, tr), arrival: range.arrival}))
    if (!tr.annotation(Transaction.remote)) return {arrivals: old.arrivals, ranges}
    const arrival = old.arrivals + 1
    tr.changes.iterChanges((fromBefore, toBefore, from, to, inserted) => {
      const text = inserted.toString()
      if (fromBefore < toBefore) {
        ranges.push({from, to, arrival})
      } else if (text.trim()) {
        ranges.push({from: to - text.trimStart().length, to: from + text.trimEnd().length, arrival})
      }
    })
    return {arrivals: arrival, ranges}
  },
})

/** The history keeps this with each step: the number of others' changes that had arrived before it. */
const madeAfter = /** @type {StateEffectType<number>} */ (StateEffect.define())

/**
 * Reports whether tr inserts text, and changes something on both sides of a span. Undoing a paste does that to an edit
 * inside it: the old text comes back whole, and the edit's words end up behind it.
 * @param {Transaction} tr
 * @param {Span} span
 */
function replacesAround({changes}, span) {
  let inserts = false, startsBefore = false, endsAfter = false
  changes.iterChangedRanges((from, to, start, end) => {
    inserts ||= start < end
    startsBefore ||= from < span.from
    endsAfter ||= to > span.to
  })
  return inserts && startsBefore && endsAfter
}

/**
 * Reports whether tr undoes or redoes a step in words that someone else has changed since.
 * @param {Transaction} tr
 */
function disturbsLaterEdit(tr) {
  const seen = Math.min(...tr.effects.filter(effect => effect.is(madeAfter)).map(effect => effect.value))
  return tr.startState.field(foreign).ranges.some(range => {
    if (range.arrival <= seen) return false
    const changesWords = wordsAround(tr.startState.doc, range) !== wordsAround(tr.newDoc, mapSpan(range, tr))
    return changesWords || replacesAround(tr, range)
  })
}

// What the node counts as part of a neighbouring word: letters and digits, and the punctuation between them.
const letter = String.raw`[\p{L}\p{M}\p{N}$%]`
const connectors = String.raw`[.,:;'’\-‐‑–/\\@_&=?#+~]{0,3}`
const wordStart = new RegExp(`^(?:${connectors}${letter})*`, 'u')
const wordEnd = new RegExp(`(?:${letter}${connectors})*$`, 'u')
const maxWordLength = 64

/**
 * Returns what continues the first and the last word of a span.
 * @param {Text} text
 * @param {Span} span
 */
function findAttached(text, {from, to}) {
  const inside = text.sliceString(from, to)
  const before = text.sliceString(Math.max(0, from - maxWordLength), from)
  const after = text.sliceString(to, to + maxWordLength)
  const beginsWord = wordStart.exec(inside)?.[0]
  const endsWord = wordEnd.exec(inside.slice(-maxWordLength))?.[0]
  return `${beginsWord && wordEnd.exec(before)?.[0]} ${endsWord && wordStart.exec(after)?.[0]}`
}

/**
 * Reports whether tr would end a clash: it changes the range, or the word that the range begins or ends with. Writing
 * on beside it does not.
 * @param {Transaction} tr
 * @param {Span} clash
 */
function changesClash({changes, startState, newDoc}, clash) {
  if (clash.from === clash.to) return !!changes.touchesRange(clash.from)
  let overlaps = false
  changes.iterChangedRanges((from, to) => { overlaps ||= from < clash.to && clash.from < to })
  const moved = {from: changes.mapPos(clash.from, 1), to: changes.mapPos(clash.to, -1)}
  return overlaps || findAttached(startState.doc, clash) !== findAttached(newDoc, moved)
}

/**
 * Shows why a step was refused, or nothing.
 * @param {'choose-first' | 'undo-stopped' | ''} key
 */
function explain(key) {
  part('refused').hidden = !key
  setText(part('refused-text'), key && say(key))
}

/**
 * Asks for a choice, and scrolls to the clash if it is selected. The caret and the focus stay, because the writer's
 * next key would land in the wrong place or press a button.
 * @param {EditorView} view
 * @param {Span} clash
 */
function askToChoose(view, {from, to}) {
  const selected = view.state.selection.main
  const isSelected = selected.from <= to && from <= selected.to
  explain('choose-first')
  if (isSelected) view.dispatch({effects: EditorView.scrollIntoView(to)})
}

/**
 * Reports whether the writer's transaction must be dropped, and says why.
 * @param {EditorView} view
 * @param {Transaction} tr
 */
export function refuses(view, tr) {
  if (tr.isUserEvent('delete.pasted')) return false // or Remove would keep the paste
  const clash = clashesIn(tr.startState).find(clash => changesClash(tr, clash))
  if (clash) {
    askToChoose(view, clash)
    return true
  }
  const disturbs = disturbsLaterEdit(tr)
  explain(disturbs ? 'undo-stopped' : '')
  return disturbs
}

/**
 * Keeps a clash off the clipboard. Without a selection, the editor copies the caret's line.
 * @param {Event} _event
 * @param {EditorView} view
 */
function refusesCopy(_event, view) {
  const {main} = view.state.selection
  const copied = main.empty ? view.state.doc.lineAt(main.head) : main
  const clash = clashesIn(view.state).find(({from, to}) => from < copied.to && copied.from < to)
  if (clash) askToChoose(view, clash)
  return !!clash
}

export const guardWords = [
  foreign,
  invertedEffects.of(tr => tr.docChanged ? [madeAfter.of(tr.startState.field(foreign).arrivals)] : []),
  EditorView.domEventHandlers({copy: refusesCopy, cut: refusesCopy, dragstart: refusesCopy}),
  EditorView.updateListener.of(({startState, state}) => {
    if (clashesIn(state).length < clashesIn(startState).length) explain('')
  }),
]
