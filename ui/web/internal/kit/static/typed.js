// @ts-check
// Keeps what was typed from being dropped silently. Sending a form or following a link asks first if another form has
// typing that would be lost. A live update takes away the forms that the page no longer has.
// This file stores nothing. Forms with data-keep (see unsent.js) and data-saved keep their typing in other ways.

/** @typedef {HTMLInputElement | HTMLTextAreaElement} Field */

const postForms = 'main form[method=post]'
const typeless = ['hidden', 'radio', 'checkbox', 'search', 'password']
const textFields = `textarea, input${typeless.map(type => `:not([type=${type}])`).join('')}`

/** @param {ParentNode} page */
const formsOf = page => /** @type {HTMLFormElement[]} */ ([...page.querySelectorAll(postForms)])

/**
 * Returns the first field with typing that the server has not accepted. A refused form comes back with its text.
 * @param {HTMLFormElement} form
 */
function unsavedField(form) {
  const refused = form.querySelector('[aria-invalid=true]') !== null
  return /** @type {Field[]} */ ([...form.querySelectorAll(textFields)]).find(field => {
    const typed = field.value !== field.defaultValue || (refused && field instanceof HTMLTextAreaElement)
    return typed && field.value.trim() !== '' && !field.readOnly && !field.closest('[hidden]')
  })
}

/** @param {string} id */
function copyOfTemplate(id) {
  const template = /** @type {HTMLTemplateElement} */ (document.getElementById(id))
  return /** @type {HTMLElement} */ (template.content.children[0].cloneNode(true))
}

/** Whether the user has agreed to lose what is typed now. */
let discarded = false
addEventListener('input', () => { discarded = false }, true)

/**
 * Stops an event that would lose typing, and asks what to do.
 * @param {Event} event
 * @param {HTMLFormElement | null} own the form whose typing the event sends or is meant to discard
 * @param {() => void} repeat
 */
function askFirst(event, own, repeat) {
  const atRisk = formsOf(document).filter(form => form !== own && !form.matches('[data-keep], [data-saved]'))
  const field = atRisk.map(unsavedField).find(Boolean)
  if (!field || discarded) return
  event.preventDefault()
  event.stopImmediatePropagation()
  const dialog = /** @type {HTMLDialogElement} */ (copyOfTemplate('unsaved-question'))
  dialog.querySelector('q')?.append(field instanceof HTMLInputElement && field.files ? field.files[0].name : field.value)
  for (const button of dialog.querySelectorAll('button')) {
    button.addEventListener('click', () => dialog.close(button.value))
  }
  dialog.addEventListener('close', () => {
    dialog.remove()
    discarded = dialog.returnValue === 'discard'
    if (discarded) repeat()
    else reveal(field)
  })
  document.body.append(dialog)
  dialog.showModal()
}

/** @param {Field} field */
function reveal(field) {
  for (let fold = field.closest('details'); fold; fold = fold.parentElement?.closest('details') ?? null) fold.open = true
  field.focus()
}

addEventListener('submit', event => {
  const form = /** @type {HTMLFormElement} */ (event.target)
  if (form.matches('[data-retired]')) event.preventDefault() // as by Enter in a field
  else askFirst(event, form, () => form.requestSubmit(event.submitter))
}, true)

addEventListener('click', event => {
  const link = event.target instanceof Element ? event.target.closest('a') : null
  if (!link?.protocol.startsWith('http') || link.target || link.hasAttribute('download')) return
  const opensTab = event.ctrlKey || event.metaKey || event.shiftKey
  const staysOnPage = link.hash !== '' && link.pathname === location.pathname && link.search === location.search
  // A link among a form's buttons is its Cancel.
  const cancelled = link.closest('form .actions') ? link.closest('form') : null
  if (!opensTab && !staysOnPage) askFirst(event, cancelled, () => link.click())
}, true)

/**
 * Returns what a form can do: its address with each of its actions.
 * @param {HTMLFormElement} form
 */
function actionsOf(form) {
  const address = (form.getAttribute('action') ?? '').split(/[?#]/)[0] || location.pathname
  const actions = [...form.querySelectorAll('[name=do]')].map(control => control.getAttribute('value'))
  return (actions.length > 0 ? actions : ['']).map(action => `${address} ${action}`)
}

/** @param {ParentNode} page */
const templateOf = page => page.querySelector('meta[name=page]')?.getAttribute('content')

/**
 * Hides each form that can do nothing on a fresh copy of the page, and shows it again if it comes back. One with
 * typing stays, so that the words can be copied, but it cannot be sent.
 * @param {string} html
 */
export function retireForms(html) {
  const fresh = new DOMParser().parseFromString(html, 'text/html')
  // A review or a refusal has forms that the plain page lacks.
  if ('posted' in document.body.dataset || templateOf(fresh) !== templateOf(document)) return
  const offered = new Set(formsOf(fresh).flatMap(actionsOf))
  for (const form of formsOf(document)) {
    const applies = actionsOf(form).some(action => offered.has(action))
    if (applies === form.hasAttribute('data-retired')) setRetired(form, !applies)
  }
}

/**
 * @param {HTMLFormElement} form
 * @param {boolean} retired
 */
function setRetired(form, retired) {
  const keepsWords = retired && unsavedField(form) !== undefined
  form.toggleAttribute('data-retired', retired)
  form.querySelector('.retired')?.remove()
  if (keepsWords) form.prepend(copyOfTemplate('retired-note'))
  for (const button of form.querySelectorAll('button')) button.hidden = retired
  const fold = form.closest('details')
  const whole = fold?.querySelectorAll('form, a').length === 1 ? fold : form
  whole.hidden = retired && !keepsWords
}

document.body.dataset.guarded = ''
