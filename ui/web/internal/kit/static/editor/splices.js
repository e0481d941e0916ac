// @ts-check
// Converts between CodeMirror's changes, which count UTF-16 units, and the node's splices, which count code points.
import {ChangeSet, Text} from '../codemirror.min.js'

/** @typedef {{at: number, del: number, text: string}} Splice each of a list applies to the result of the one before */

/**
 * Returns a text in which only "\n" ends a line, as for the node.
 * @param {string} string
 */
export const toText = string => Text.of(string.split('\n'))

const surrogatePair = /[\ud800-\udbff][\udc00-\udfff]/g

/** @type {WeakMap<Text, number[]>} */
const knownPairs = new WeakMap()

/**
 * Returns the offsets of the characters that take two units.
 * @param {Text} text
 */
function pairsOf(text) {
  const pairs = knownPairs.get(text) ?? [...text.toString().matchAll(surrogatePair)].map(match => match.index)
  knownPairs.set(text, pairs)
  return pairs
}

/**
 * Returns how many of the first items of a list pass a test that no later item passes.
 * @param {number[]} list
 * @param {(item: number, index: number) => boolean} test
 */
function countLeading(list, test) {
  let low = 0, high = list.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (test(list[middle], middle)) low = middle + 1
    else high = middle
  }
  return low
}

/** @param {Text} text @param {number} offset */
export const toPosition = (text, offset) => offset - countLeading(pairsOf(text), pair => pair < offset)

/** @param {Text} text @param {number} position */
export const toOffset = (text, position) => position + countLeading(pairsOf(text), (pair, i) => pair - i < position)

/**
 * Leaves out what only replaces a passage with itself, such as a deletion that was undone.
 * @param {ChangeSet} changes
 * @param {Text} text what they apply to
 */
export function toSplices(changes, text) {
  /** @type {Splice[]} */
  const splices = []
  let growth = 0
  changes.iterChanges((from, to, _from, _to, inserted) => {
    const insert = inserted.toString()
    if (insert === text.sliceString(from, to)) return
    const at = toPosition(text, from)
    const del = toPosition(text, to) - at
    splices.push({at: at + growth, del, text: insert})
    growth += [...insert].length - del
  })
  return splices
}

/**
 * Returns the ranges of a text that splices replace.
 * @param {Splice[]} splices ascending and disjoint
 * @param {Text} text
 */
export function toRanges(splices, text) {
  let growth = 0
  return splices.map(({at, del, text: insert}) => {
    const from = at - growth
    growth += [...insert].length - del
    return {from: toOffset(text, from), to: toOffset(text, from + del), insert}
  })
}

/**
 * @param {Splice[]} splices ascending and disjoint
 * @param {Text} text
 */
export const toChanges = (splices, text) => ChangeSet.of(toRanges(splices, text), text.length, '\n')
