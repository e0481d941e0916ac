// @ts-check
// Access to the elements and sentences that the partial "writing-editor" provides.

/** @param {string} name */
export const part = name => /** @type {HTMLElement} */ (document.getElementById('editor-' + name))

/**
 * Returns a sentence in the page's language.
 * @param {string} key
 * @param {string | number} [argument]
 */
export function say(key, argument = '') {
  const sentence = part('sentences').querySelector(`[data-key="${key}"]`)?.textContent ?? ''
  return sentence.replace('{0}', () => String(argument))
}

/** @param {import('./typing.js').Person[]} people */
export function listNames(people) {
  return new Intl.ListFormat(document.documentElement.lang).format(people.map(({name}) => `\u2068${name}\u2069`))
}

/**
 * Sets an element's text. Replacing equal text would make a screen reader repeat it.
 * @param {HTMLElement} element
 * @param {string} text
 */
export function setText(element, text) {
  if (element.textContent !== text) element.textContent = text
}
