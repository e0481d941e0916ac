// @ts-check
// Saves the typing before the user leaves the editor, and asks first if something is in the way.
import {part} from './page.js'

/** @import {Link} from './link.js' */

export const maxSaveWait = 10_000 // milliseconds

/**
 * Reports whether a click on a link replaces this page.
 * @param {MouseEvent} event
 * @param {HTMLAnchorElement} target
 */
function leavesPage({ctrlKey, metaKey, shiftKey}, target) {
  const staysInPage = target.hash && target.pathname === location.pathname && target.search === location.search
  return target.origin === location.origin && !staysInPage && !ctrlKey && !metaKey && !shiftKey
}

/** @param {Link} link @param {AbortSignal} signal ends the guard */
export function guardLeaving(link, signal) {
  let isAllowed = false // whether the step that is under way has been through the guard
  let interrupted = () => {}

  /** @param {() => void} step */
  function leave(step) {
    isAllowed = true
    step()
  }

  /** @param {Event} event @param {() => void} step does what the event would have done */
  async function saveFirst(event, step) {
    event.preventDefault()
    event.stopImmediatePropagation()
    if (await link.save(maxSaveWait)) return leave(step)
    interrupted = step
    part('leaving').hidden = false
    part('notes').focus()
  }

  addEventListener('click', event => {
    isAllowed = false
    const target = /** @type {Element} */ (event.target).closest('a')
    if (!target || !leavesPage(event, target)) return
    // Done also has the node settle the text, even if nothing was typed.
    if (target === part('done') || !link.typing?.isSaved) saveFirst(event, () => location.assign(target.href))
  }, {signal, capture: true})

  addEventListener('submit', event => {
    const form = /** @type {HTMLFormElement} */ (event.target)
    if (isAllowed || form === part('unlock') || link.typing?.isSaved) return
    // A form ignores a request to submit it while its own event is under way.
    saveFirst(event, () => setTimeout(() => form.requestSubmit(event.submitter)))
  }, {signal, capture: true})

  // Going back, reloading and closing the tab can only be stopped with the browser's own question.
  addEventListener('beforeunload', event => {
    const isWaiting = link.isStuck && link.typing && !link.typing.isConfirmed
    if (!link.stored || (isWaiting && !isAllowed)) event.preventDefault()
  }, {signal})

  part('leave').addEventListener('click', () => leave(interrupted))
}
