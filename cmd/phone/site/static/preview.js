// @ts-check
// Shows the copy of the last Home page while the node starts. It runs no scripts and sends no forms.
import {copyPath, savedHeader} from './last-home.js'
import {describeAge, explainStart, say} from './screen.js'

/** @type {HTMLIFrameElement | undefined} */
let frame
/** Whether it is too late to show the copy. */
let ended = false

/**
 * Shows the copy, if there is one.
 * @param {(path: string) => void} onChoice is called when the user taps a link in it
 */
export async function showPreview(onChoice) {
  const copy = await caches.match(copyPath)
  if (!copy || ended) return
  frame = Object.assign(document.createElement('iframe'), {src: copyPath, title: 'Coop', id: 'preview'})
  frame.onload = () => {
    const page = frame?.contentDocument
    if (!frame || !page?.querySelector('main')) return // it was deleted meanwhile
    // What the header said about syncing, and the confirmation of a form, were true only then.
    for (const status of page.querySelectorAll('[role=status]')) status.remove()
    for (const button of page.querySelectorAll('button')) button.disabled = true
    page.addEventListener('click', event => choose(event, onChoice))
    document.documentElement.dataset.theme = page.documentElement.dataset.theme ?? ''
    explainStart(describeAge(Number(copy.headers.get(savedHeader))))
    frame.className = 'loaded'
  }
  document.body.append(frame)
}

/**
 * @param {MouseEvent} event
 * @param {(path: string) => void} onChoice
 */
function choose(event, onChoice) {
  const link = /** @type {Element} */ (event.target).closest('a')
  if (!link) return
  event.preventDefault()
  if (link.origin !== location.origin || link.pathname === copyPath) return
  explainStart(say('openingText'))
  onChoice(link.pathname + link.search + link.hash)
}

/** Returns how far the user has scrolled the copy, in pixels. */
export const previewScroll = () => frame?.contentWindow?.scrollY ?? 0

export function removePreview() {
  if (frame && document.body.dataset.state === 'starting') explainStart('')
  ended = true
  frame?.remove()
  frame = undefined
}
