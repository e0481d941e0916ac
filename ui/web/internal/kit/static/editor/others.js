// @ts-check
// Draws what others do: their carets, the words that they are typing, what has just arrived from them, and clashes.
// All of it is decoration, and never becomes text.
import {Decoration, EditorView, StateEffect, StateField, WidgetType} from '../codemirror.min.js'

/**
 * @import {DecorationSet, EditorState, Range, StateEffectType} from '../codemirror.min.js'
 * @import {Arrival, Clash, Person, Presence, Typing, Update} from './typing.js'
 */

const writerColours = 'acdeb' // see writing.css
const arrivalTime = 20_000 // milliseconds for which new text keeps its writer's colour

/** @type {string[]} the members in the order in which they appeared, so that the first five differ in colour */
const writers = []

/** @param {Person} person */
export function colourOf({id}) {
  if (!writers.includes(id)) writers.push(id)
  const colour = writerColours[writers.indexOf(id) % writerColours.length]
  return `--writer: var(--writer-${colour}); --writer-tint: var(--tint-${colour})`
}

/** An element without text of the document, which screen readers skip. */
class Ornament extends WidgetType {
  /** @param {string} className @param {string} text @param {Person} [person] */
  constructor(className, text, person) {
    super()
    this.className = className
    this.text = text
    this.person = person
  }

  /** @param {Ornament} other */
  eq({className, text, person}) {
    return className === this.className && text === this.text && person?.id === this.person?.id
  }

  toDOM() {
    const span = Object.assign(document.createElement('span'), {className: this.className, textContent: this.text})
    span.setAttribute('aria-hidden', 'true')
    if (this.person) {
      span.style.cssText = colourOf(this.person)
      span.dataset.name = this.person.name
    }
    return span
  }

  ignoreEvent() { return false }
}

/** Returns a field of decorations that move with the text, and the effect that changes them. */
function defineDecorations() {
  /** @type {StateEffectType<(old: DecorationSet) => DecorationSet>} */
  const change = StateEffect.define()
  /** @type {StateField<DecorationSet>} */
  const field = StateField.define({
    create: () => Decoration.none,
    update: (old, tr) => tr.effects.reduce((set, e) => e.is(change) ? e.value(set) : set, old.map(tr.changes)),
    provide: field => EditorView.decorations.from(field),
  })
  return {field, change}
}

const people = defineDecorations()
const clashes = defineDecorations()
const arrived = defineDecorations()

export const showOthers = [people.field, clashes.field, arrived.field]

/** @param {Presence} presence @param {Typing} typing */
function drawPresence({person, caret, words}, typing) {
  /** @type {Range<Decoration>[]} */
  const drawn = []
  for (const {at, del, text} of words ?? []) {
    const from = typing.locate(at, 1)
    const to = typing.locate(at + del, -1)
    const struck = Decoration.mark({class: 'preview-deleted', attributes: {style: colourOf(person)}})
    if (from < to) drawn.push(struck.range(from, to))
    if (text) drawn.push(Decoration.widget({widget: new Ornament('preview', text, person), side: 1}).range(from))
  }
  if (caret >= 0) {
    const widget = new Ornament('caret', '\u2060', person) // a word joiner gives it a height, and no place to wrap
    drawn.push(Decoration.widget({widget, side: 2}).range(typing.locate(caret, 1)))
  }
  return drawn
}

/** @param {Clash} clash @param {Typing} typing */
function drawClash(clash, typing) {
  const from = typing.locate(clash.from, 1)
  const to = typing.locate(clash.to, -1)
  if (from < to) return Decoration.mark({class: 'clash', clash}).range(from, to)
  return Decoration.widget({widget: new Ornament('clash', '…'), side: 1, clash}).range(from)
}

/**
 * Returns the effects that draw the people and clashes of the latest update.
 * @param {Update} update
 * @param {Typing} typing
 */
export function drawUpdate(update, typing) {
  const here = Decoration.set((update.people ?? []).flatMap(presence => drawPresence(presence, typing)), true)
  const clashing = Decoration.set((update.clashes ?? []).map(clash => drawClash(clash, typing)), true)
  return [people.change.of(() => here), clashes.change.of(() => clashing)]
}

/** Returns the effect that removes everyone, for when there is no news of them. */
export const hidePeople = () => people.change.of(() => Decoration.none)

/**
 * Returns the effect that colours new text. A timer takes the colour away.
 * @param {Arrival['written']} written
 * @param {EditorView} view
 */
export function drawWritten(written, view) {
  const add = written.map(({from, to, by}) =>
    Decoration.mark({class: 'arrived', attributes: {style: colourOf(by)}, written}).range(from, to))
  const fade = arrived.change.of(set => set.update({filter: (_from, _to, mark) => mark.spec.written !== written}))
  if (add.length) setTimeout(() => view.dispatch({effects: fade}), arrivalTime)
  return arrived.change.of(set => set.update({add, sort: true}))
}

/**
 * Returns the clashes in text order, with their offsets in the editor.
 * @param {EditorState} state
 */
export function clashesIn(state) {
  /** @type {{from: number, to: number, clash: Clash}[]} */
  const all = []
  for (const at = state.field(clashes.field).iter(); at.value; at.next()) {
    all.push({from: at.from, to: at.to, clash: at.value.spec.clash})
  }
  return all
}
