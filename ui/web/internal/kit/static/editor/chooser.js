// @ts-check
// Offers the wordings of the clash at the caret, or in the selection. It follows the editor in the page, so Tab
// reaches it.
import {EditorView} from '../codemirror.min.js'
import {clashesIn} from './others.js'
import {listNames, part, say} from './page.js'

/**
 * @import {Link} from './link.js'
 * @import {Clash} from './typing.js'
 */

const maxWordingLength = 160 // characters on a button
const gap = 8 // pixels

const chooser = part('chooser')
let shownWordings = ''

/** @param {EditorView} view */
function clashAtCaret({state}) {
  const selected = state.selection.main
  return clashesIn(state).find(({from, to}) => from <= selected.to && selected.from <= to)
}

/**
 * Shortens a wording in the middle, because wordings of one passage can differ at either end.
 * @param {string} wording
 */
function shorten(wording) {
  const characters = [...wording.trim()]
  if (characters.length > maxWordingLength) {
    characters.splice(maxWordingLength / 2, characters.length - maxWordingLength, ' … ')
  }
  return characters.join('') || say('empty')
}

/** @param {Clash['wordings'][0]} wording @param {() => void} choose */
function drawButton({text, by}, choose) {
  const button = Object.assign(document.createElement('button'), {type: 'button', className: 'btn second'})
  button.append(Object.assign(document.createElement('bdi'), {className: 'words', textContent: shorten(text)}))
  if (by?.length) button.append(' · ' + listNames(by))
  button.addEventListener('click', choose)
  return button
}

/** @param {EditorView} view @param {Link} link */
export function refreshChooser(view, link) {
  const found = clashAtCaret(view)
  const wordings = JSON.stringify(found?.clash.wordings ?? [])
  if (wordings !== shownWordings) {
    if (chooser.contains(document.activeElement)) view.focus()
    shownWordings = wordings
    part('wordings').replaceChildren(...(found?.clash.wordings ?? []).map(wording => drawButton(wording, () => {
      const now = clashAtCaret(view) // it may have moved
      if (now) link.choose(now.clash, wording.text)
    })))
  }
  chooser.hidden = !found
  if (found) view.requestMeasure({key: chooser, read: measure, write: place})
}

/** @param {EditorView} view */
function measure(view) {
  const end = view.coordsAtPos(clashAtCaret(view)?.to ?? 0, -1)
  const card = chooser.offsetParent?.getBoundingClientRect()
  if (!end || !card) return null
  const centred = end.left - card.left - chooser.offsetWidth / 2
  const left = Math.max(gap, Math.min(centred, card.width - chooser.offsetWidth - gap))
  return {left, top: end.bottom - card.top + gap}
}

/** @param {ReturnType<typeof measure>} at */
function place(at) {
  if (at) Object.assign(chooser.style, {left: at.left + 'px', top: at.top + 'px'})
}

/**
 * Moves the caret to the next clash, and the focus to its first wording.
 * @param {EditorView} view
 */
export function goToNextClash(view) {
  const all = clashesIn(view.state)
  const next = all.find(({to}) => to > view.state.selection.main.head) ?? all[0]
  if (!next) return
  view.dispatch({selection: {anchor: next.to}, effects: EditorView.scrollIntoView(next.to, {y: 'center'})})
  chooser.querySelector('button')?.focus({preventScroll: true})
}
