// @ts-check
// Shows the typing that this browser keeps for a text and the node lacks, in the partial "unsaved-typing". A form that
// would fix the text without it asks for consent.
import {listSlots} from './storage.js'

/** @import {Slot} from './storage.js' */

const settleTime = 1000 // milliseconds; a tab that is being typed in writes its slot with each key

const note = /** @type {HTMLElement} */ (document.getElementById('unsaved'))
const consent = document.getElementById('unsaved-consent')
const doc = note.dataset.doc ?? ''

const words = document.createElement('textarea')
Object.assign(words, {className: 'whole words', readOnly: true, rows: 4, cols: 100})
words.setAttribute('aria-labelledby', 'unsaved-h')
document.getElementById('unsaved-words')?.append(words)

/** @param {Slot} slot */
async function findUnsavedLines(slot) {
  const [{post}, {listLinesAfter}] = await Promise.all([import('./link.js'), import('./typing.js')])
  const answer = await post('applied', {doc, client: slot.client}).catch(() => null)
  const stored = slot.read()
  return stored ? listLinesAfter(stored.typing, answer?.applied ?? 0) : []
}

async function refresh() {
  const lines = (await Promise.all(listSlots(doc).map(findUnsavedLines))).flat()
  words.value = lines.join('\n')
  note.hidden = !lines.length
  if (!consent) return
  consent.hidden = note.hidden
  for (const box of consent.querySelectorAll('input')) box.disabled = note.hidden
}

document.getElementById('unsaved-discard')?.addEventListener('click', () => {
  for (const slot of listSlots(doc)) slot.write(null)
  refresh()
})

/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer
addEventListener('storage', () => {
  clearTimeout(timer)
  timer = setTimeout(refresh, settleTime)
})
addEventListener('pageshow', ({persisted}) => { if (persisted) refresh() })
refresh()
