// @ts-check
// Has the browser ask before the plain form is left with text that is not saved.
const text = /** @type {HTMLTextAreaElement} */ (document.getElementById('text'))
const form = /** @type {HTMLFormElement} */ (text.form)
let isDecided = false // whether the user has just saved or cancelled

form.addEventListener('submit', () => { isDecided = true })
form.querySelector('[data-cancel]')?.addEventListener('click', () => { isDecided = true })
text.addEventListener('input', () => { isDecided = false })
addEventListener('beforeunload', event => {
  const isUnsaved = text.value !== text.defaultValue || 'refused' in form.dataset
  if (isUnsaved && !isDecided) event.preventDefault()
})
