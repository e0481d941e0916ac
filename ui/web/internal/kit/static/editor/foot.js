// @ts-check
// Says below the text where it is, who else is here, and what needs the user's attention.
import {colourOf} from './others.js'
import {listNames, part, say, setText} from './page.js'

/**
 * @import {Link} from './link.js'
 * @import {Person, Said} from './typing.js'
 */

const maxNames = 3
const maxFaces = 5

/** @param {Link} link */
const problemOf = link => link.refusal ?? link.update?.problem

/**
 * Returns the key of the sentence that says where the typing is.
 * @param {Link} link
 */
function findStatus(link) {
  const {typing, update} = link
  if (typing && !typing.isSaved) {
    if (!link.isStuck && !update?.problem) return 'saving'
    return link.stored ? 'kept' : 'unkept'
  }
  if (!update || link.lost) return 'connecting'
  const {reached, delivery} = update.status
  if (reached?.length) return reached.length > maxNames ? 'reached-many' : 'reached'
  if (delivery === 'reached') return 'reached-others'
  return delivery ? 'saved-here' : 'idle'
}

/** @param {string} name @param {Said} [said] */
function showNote(name, said) {
  part(name).hidden = !said
  setText(part(name + '-text'), said?.text ?? '')
  setText(part(name + '-hint'), said?.hint ?? '')
}

/** @param {string} name */
const initialsOf = name => name.split(' ', 2).map(word => [...word][0] ?? '').join('').toUpperCase()

/** @param {Person[]} people */
function showFaces(people) {
  const faces = part('faces')
  const label = people.length ? say('here', listNames(people)) : ''
  if (label === faces.title && faces.children.length === Math.min(people.length, maxFaces)) return
  faces.title = label
  faces.setAttribute('role', 'img')
  faces.setAttribute('aria-label', label)
  faces.replaceChildren(...people.slice(0, maxFaces).map(person => {
    const face = document.createElement('span')
    face.className = 'mono'
    face.textContent = initialsOf(person.name)
    face.style.cssText = colourOf(person)
    return face
  }))
}

/** @param {Link} link */
export function refreshFoot(link) {
  const status = findStatus(link)
  const reached = link.update?.status.reached ?? []
  part('status').dataset.status = status
  setText(part('status-text'), say(status, status === 'reached' ? listNames(reached) : reached.length))

  const conflicts = link.update?.clashes?.length ?? 0
  part('conflicts').hidden = !conflicts
  setText(part('conflicts'), say(conflicts === 1 ? 'conflict' : 'conflicts', conflicts))

  const problem = problemOf(link)
  showNote('problem', problem)
  showNote('warning', link.update?.warning)
  part('unlock').hidden = problem?.code !== 'keys/locked'
  part('unsynced').hidden = problem?.code !== 'teller/unsynced'
  part('paste').hidden = !link.screen.pastes().length
  if (link.typing?.isSaved) part('leaving').hidden = true

  const here = link.connected ? link.update?.people ?? [] : []
  showFaces([...new Map(here.map(({person}) => [person.id, person])).values()])
}
