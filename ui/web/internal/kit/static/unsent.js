// Keeps what was typed into a form with the attribute data-keep until it is signed, or discarded with a link that has
// data-discard. Forms with the same value of data-keep share it, in this tab's session storage.
// Forms for private texts, ballots and secrets must not be marked.

/**
 * @typedef {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} Field
 * @typedef {{fields: Record<string, {typed: string | boolean, over?: string}>, token?: string}} Draft
 */

/** @returns {Record<string, Draft>} */
const load = () => JSON.parse(sessionStorage.unsent ?? '{}')

/** @param {string} key @param {Draft} [draft] */
function store(key, draft) {
  const all = JSON.stringify({...load(), [key]: draft})
  if (all === '{}') delete sessionStorage.unsent
  else sessionStorage.unsent = all
}

/** @param {HTMLFormElement} form */
const keyOf = form => `${document.querySelector('.me')?.getAttribute('href')} ${form.dataset.keep}`

/** @param {Field} field */
const propertyOf = field => ['radio', 'checkbox'].includes(field.type) ? 'checked' : 'value'

/**
 * Returns the fields that a user can change, each with a key that is unique in the form.
 * @param {HTMLFormElement} form
 * @returns {[string, Field][]}
 */
function fieldsOf(form) {
  /** @type {Record<string, number>} */
  const seen = {}
  return [...form.querySelectorAll('textarea, select, input:not([type=hidden], [type=file], [type=password])')]
    .map(field => {
      seen[field.name] = (seen[field.name] ?? 0) + 1
      return [`${field.name} ${propertyOf(field) === 'checked' ? field.value : seen[field.name]}`, field]
    })
}

/** @param {Field} field */
function isEdited(field) {
  if (field instanceof HTMLSelectElement) {
    return field.selectedIndex !== Math.max(0, [...field.options].findIndex(option => option.defaultSelected))
  }
  return propertyOf(field) === 'checked' ? field.checked !== field.defaultChecked : field.value !== field.defaultValue
}

/** @param {HTMLFormElement} form */
function save(form) {
  const fields = load()[keyOf(form)]?.fields ?? {}
  for (const [key, field] of fieldsOf(form)) {
    if (key in fields || isEdited(field)) fields[key] = {typed: field[propertyOf(field)], over: field.defaultValue}
  }
  store(keyOf(form), {fields, token: form.elements.once?.value})
}

/** @param {HTMLFormElement} form */
function restore(form) {
  const fields = load()[keyOf(form)]?.fields ?? {}
  for (const [key, field] of fieldsOf(form)) {
    const kept = fields[key]
    if (!kept || isEdited(field) || field[propertyOf(field)] === kept.typed) continue
    const prefilled = field.defaultValue && field.defaultValue !== kept.over ||
      new URLSearchParams(location.search).has(field.name)
    if (prefilled || field.options && ![...field.options].some(option => option.value === kept.typed)) continue
    field[propertyOf(field)] = kept.typed
    for (let fold = field.closest('details'); fold; fold = fold.parentElement.closest('details')) fold.open = true
  }
}

// A form keeps its token through reviews and refusals, so the server can tell whether it was signed in the end.
await Promise.all(Object.entries(load()).map(async ([key, {token}]) => {
  const response = token && await fetch('/sent?once=' + encodeURIComponent(token)).catch(() => null)
  if (response?.ok && await response.text()) store(key)
}))
document.querySelectorAll('form[data-keep]').forEach(restore)

for (const kind of ['input', 'submit', 'click']) {
  addEventListener(kind, ({target}) => {
    const form = target.closest('form[data-keep]')
    if (form && kind !== 'click') save(form)
    else if (form && target.closest('[data-discard]')) store(keyOf(form))
  })
}
document.body.dataset.keeping = ''
