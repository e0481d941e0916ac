// @ts-check
// One tab's side of the protocol of the node's package live, without I/O.
//
// The editor shows the confirmed text, then the one push that is under way, then what was typed since. Until the node
// has signed all of that, the tab can describe it in a form that the node accepts any number of times.
import {ChangeSet} from '../codemirror.min.js'
import {toChanges, toOffset, toPosition, toRanges, toSplices, toText} from './splices.js'

/**
 * @import {Splice} from './splices.js'
 *
 * @typedef {{id: string, name: string}} Person
 * @typedef {{seq: number, splices: Splice[]}} Step a push, or someone else's change if seq is 0
 * @typedef {{seq?: number, splices?: Splice[], by?: Person[], saved?: boolean}} Change
 * @typedef {{from: number, to: number, wordings: {text: string, by?: Person[]}[]}} Clash
 * @typedef {{person: Person, device: string, caret: number, words?: Splice[]}} Presence
 * @typedef {{code: string, text: string, hint?: string}} Said
 *
 * @typedef {object} Update
 * @property {number} rev
 * @property {string} [text] only in the answer to "open"
 * @property {number} seq
 * @property {string[]} version
 * @property {Change[]} [changes]
 * @property {Clash[]} [clashes]
 * @property {Presence[]} [people]
 * @property {{unsigned?: boolean, delivery?: string, reached?: Person[]}} status
 * @property {Said} [problem]
 * @property {Said} [warning]
 *
 * @typedef {{text: string, version: string[], steps: Step[]}} Kept
 * @typedef {{seq: number, kept: Kept, sent: boolean, unsent: Splice[]}} Snapshot if sent, the last step is unconfirmed
 * @typedef {{changes: ChangeSet, written: {from: number, to: number, by: Person}[]}} Arrival a change for the editor
 */

const maxKeyLength = 2 // UTF-16 units

/**
 * Returns the lines that a tab has changed after its push with the number applied.
 * @param {Snapshot} snapshot
 * @param {number} applied
 */
export function listLinesAfter({seq, kept, unsent}, applied) {
  let text = toText(kept.text)
  /** @type {{from: number, to: number}[]} */
  let typed = []
  for (const step of [...kept.steps, {seq: seq + 1, splices: unsent}]) {
    const changes = toChanges(step.splices, text)
    text = changes.apply(text)
    typed = typed.map(({from, to}) => ({from: changes.mapPos(from, -1), to: changes.mapPos(to, 1)}))
    if (step.seq > applied) changes.iterChangedRanges((_from, _to, from, to) => typed.push({from, to}))
  }
  const lines = Array.from({length: text.lines}, (_, i) => text.line(i + 1))
  return lines.filter(line => typed.some(({from, to}) => from <= line.to && line.from <= to)).map(line => line.text)
}

export class Typing {
  rev = 0
  seq = 0 // of the latest push
  /** @type {string[]} */
  version = []
  /** @type {Step[]} what leads from the saved text to the confirmed one */
  steps = []
  /** @type {ChangeSet | null} the push that the node may or may not have */
  sent = null
  /** Whether this was read from the browser's storage, and the node has not seen it since. */
  restored = false

  /** @param {string} text */
  constructor(text) {
    this.saved = text
    this.confirmed = toText(text)
    this.unsent = ChangeSet.empty(this.confirmed.length)
  }

  /** @param {Snapshot} snapshot */
  static restore({seq, kept, sent, unsent}) {
    const typing = new Typing(kept.text)
    typing.restored = true
    typing.seq = seq
    typing.version = kept.version
    typing.steps = sent ? kept.steps.slice(0, -1) : kept.steps
    for (const {splices} of typing.steps) {
      typing.confirmed = toChanges(splices, typing.confirmed).apply(typing.confirmed)
    }
    if (sent) typing.sent = toChanges(kept.steps[kept.steps.length - 1].splices, typing.confirmed)
    typing.unsent = toChanges(unsent, typing.#afterSent())
    return typing
  }

  /** @returns {Snapshot} */
  snapshot() {
    const sent = this.sent ? [{seq: this.seq, splices: toSplices(this.sent, this.confirmed)}] : []
    return {
      seq: this.seq,
      kept: {text: this.saved, version: this.version, steps: [...this.steps, ...sent]},
      sent: !!this.sent,
      unsent: toSplices(this.unsent, this.#afterSent()),
    }
  }

  #afterSent() { return this.sent?.apply(this.confirmed) ?? this.confirmed }

  /** The text in the editor. */
  get text() { return this.unsent.apply(this.#afterSent()) }

  /** Whether the node has everything that was typed. */
  get isConfirmed() { return !this.sent && this.unsent.empty }

  /** Whether the node has signed it too. */
  get isSaved() { return this.isConfirmed && !this.steps.some(step => step.seq) }

  /** Whether the node has yet to take a replacement that is longer than a key, such as a paste that was just kept. */
  get hasLongReplacement() {
    let found = false
    for (const changes of [this.sent, this.unsent]) {
      changes?.iterChangedRanges((from, to, start, end) => { found ||= from < to && end - start > maxKeyLength })
    }
    return found
  }

  /** @param {ChangeSet} changes */
  type(changes) { this.unsent = this.unsent.compose(changes) }

  /**
   * Turns the unsent typing into the next push. No other may be under way.
   * @param {number} caret an offset in the editor, or -1
   */
  nextPush(caret) {
    const splices = toSplices(this.unsent, this.confirmed)
    const text = this.text
    if (splices.length) {
      this.sent = this.unsent
      this.seq++
    }
    this.unsent = ChangeSet.empty(text.length)
    return {rev: this.rev, seq: this.sent ? this.seq : 0, splices, caret: caret < 0 ? -1 : toPosition(text, caret)}
  }

  /** Takes back a push that the node has refused, so that later typing can change it. */
  takeBack() {
    if (!this.sent) return
    this.unsent = this.sent.compose(this.unsent)
    this.sent = null
    this.seq--
  }

  /**
   * Reports whether an update changes a line with typing that the node has not taken. Typing that was moved onto that
   * change would claim to have seen it, and a clash would go unmarked.
   * @param {Update} update
   */
  collides(update) {
    const isFirst = update.text !== undefined
    if (isFirst && this.#hasOutdatedStorage(update)) return false
    const trial = Object.assign(new Typing(''), this, {steps: []})
    if (isFirst) trial.#confirm()
    const arrivals = trial.receive(update)
    const theirs = arrivals.reduce((sum, {changes}) => sum.compose(changes), ChangeSet.empty(this.unsent.newLength))
    if (theirs.empty) return false
    const text = trial.text
    const mine = trial.sent?.compose(trial.unsent) ?? trial.unsent
    let collides = false
    theirs.iterChangedRanges((_from, _to, from, to) => {
      collides ||= !!mine.invertedDesc.touchesRange(text.lineAt(from).from, text.lineAt(to).to)
    })
    return collides
  }

  /**
   * A browser that was killed may have lost its last writes. The node then has what seems to be unsent.
   * @param {Update} first
   */
  #hasOutdatedStorage(first) { return this.restored && first.seq > this.seq }

  /**
   * Notes that the node has every step of the snapshot, and stays on the version that this tab has seen.
   * @param {Update} first the node's answer
   */
  acknowledge(first) {
    this.#confirm()
    this.restored = false
    this.seq = Math.max(this.seq, first.seq)
  }

  /**
   * Handles the node's answer to the snapshot, after which it has every step.
   * @param {Update} first
   */
  reopen(first) {
    /** @type {Arrival[]} */
    const arrivals = []
    const isOutdated = this.#hasOutdatedStorage(first)
    this.acknowledge(first)
    if (isOutdated) {
      arrivals.push({changes: this.unsent.invert(this.confirmed), written: []})
      this.unsent = ChangeSet.empty(this.confirmed.length)
    }
    return [...arrivals, ...this.receive(first)]
  }

  /**
   * Handles an update, and returns what the editor must apply.
   * @param {Update} update
   */
  receive(update) {
    /** @type {Arrival[]} */
    const arrivals = []
    for (const change of update.changes ?? []) {
      if (change.saved) {
        this.saved = this.confirmed.toString()
        this.steps = []
      } else if (change.seq) {
        this.#confirm()
      } else {
        arrivals.push(this.#merge(change.splices ?? [], change.by ?? []))
      }
    }
    this.rev = update.rev
    this.version = update.version
    return arrivals
  }

  #confirm() {
    if (!this.sent) return
    this.steps.push({seq: this.seq, splices: toSplices(this.sent, this.confirmed)})
    this.confirmed = this.sent.apply(this.confirmed)
    this.sent = null
  }

  /**
   * Merges someone else's change. Where both inserted at one place, this tab's text comes first, so that a word that
   * is being typed stays whole.
   * @param {Splice[]} splices
   * @param {Person[]} by
   * @returns {Arrival}
   */
  #merge(splices, by) {
    let growth = 0
    const written = toRanges(splices, this.confirmed).map(({from, to, insert}, i) => {
      const start = from + growth
      growth += insert.length - (to - from)
      return {from: start, to: start + insert.length, by: by[i]}
    })
    let theirs = toChanges(splices, this.confirmed)
    this.confirmed = theirs.apply(this.confirmed)
    this.steps.push({seq: 0, splices})
    if (this.sent) [this.sent, theirs] = [this.sent.map(theirs, true), theirs.map(this.sent)]
    const changes = theirs.map(this.unsent)
    this.unsent = this.unsent.map(theirs, true)
    const shown = written.map(({from, to, by}) => ({from: this.#map(from, 1), to: this.#map(to, -1), by}))
    return {changes, written: shown.filter(({from, to, by}) => from < to && by?.name)}
  }

  /** @param {number} offset in the confirmed text @param {number} side */
  #map(offset, side) { return this.unsent.mapPos(this.sent?.mapPos(offset, side) ?? offset, side) }

  /**
   * Returns the offset in the editor of a position in the latest update.
   * @param {number} position
   * @param {number} side 1 to end up behind what this tab has typed there, or -1 before it
   */
  locate(position, side) {
    return this.#map(Math.min(toOffset(this.confirmed, position), this.confirmed.length), side)
  }
}
