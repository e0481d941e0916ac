// @ts-check
// Draws what the shell itself shows: a full screen while there are no pages, and notices above the pages.
import {languages, sentences} from './sentences.js'

/**
 * @typedef {keyof typeof sentences} Sentence
 * @typedef {[label: Sentence, onClick: () => unknown]} Action
 */

/** @param {string} selector */
const element = selector => /** @type {HTMLElement} */ (document.querySelector(selector))

/**
 * Returns a sentence in the language of the latest page, or else in the phone's language.
 * @param {Sentence} key
 */
export function say(key) {
  const wanted = [localStorage.getItem('language') ?? '', ...navigator.languages].map(tag => tag.split('-')[0])
  const language = wanted.find(tag => languages.includes(tag)) ?? languages[0]
  document.documentElement.lang = language
  return sentences[key][languages.indexOf(language)]
}

/** @type {[Intl.RelativeTimeFormatUnit, number][]} in milliseconds, the largest first */
const timeUnits = [['day', 86_400_000], ['hour', 3_600_000], ['minute', 60_000]]

/**
 * Returns a sentence such as "Last updated 2 hours ago".
 * @param {number} time in Unix milliseconds
 */
export function describeAge(time) {
  const age = Date.now() - time, sentence = say('updatedText')
  const [unit, length] = timeUnits.find(([, length]) => age >= length) ?? []
  if (!unit || !length) return say('justUpdatedText')
  const format = new Intl.RelativeTimeFormat(document.documentElement.lang)
  return sentence.replace('{0}', format.format(-Math.floor(age / length), unit))
}

/** @param {Action} action */
function button([label, onClick]) {
  return Object.assign(document.createElement('button'), {textContent: say(label), onclick: onClick})
}

/**
 * Shows a full screen.
 * @param {Sentence} title
 * @param {{text?: Sentence, busy?: boolean, actions?: Action[], details?: string}} [content]
 */
export function showScreen(title, {text, busy, actions = [], details = ''} = {}) {
  document.body.dataset.state = title
  element('#screen').hidden = false
  element('h1').textContent = say(title)
  element('#explanation').textContent = text ? say(text) : ''
  element('progress').hidden = !busy
  element('progress').ariaLabel = say(title)
  element('progress').removeAttribute('value')
  element('#actions').replaceChildren(...actions.map(button))
  element('details').hidden = !details
  element('summary').textContent = say('details')
  element('details p').textContent = details
}

/**
 * Sets the text below the title while the node starts.
 * @param {string} text
 */
export function explainStart(text) {
  element('#explanation').textContent = text
}

export function hideScreen() {
  document.body.dataset.state = 'running'
  element('#screen').hidden = true
}

/** @param {number} fraction between 0 and 1 */
export function showProgress(fraction) {
  element('progress').setAttribute('value', String(fraction))
}

/**
 * Shows a notice until one of its buttons is pressed.
 * @param {Sentence} text
 * @param {...Action} actions
 */
export function showNotice(text, ...actions) {
  hideNotice(text)
  const notice = Object.assign(document.createElement('div'), {id: text, className: 'notice'})
  const buttons = document.createElement('div')
  buttons.append(...actions.map(button))
  notice.append(Object.assign(document.createElement('p'), {textContent: say(text)}), buttons)
  notice.onclick = event => { if (event.target instanceof HTMLButtonElement) notice.remove() }
  element('#notices').append(notice)
}

/** @param {Sentence} text */
export function hideNotice(text) {
  document.getElementById(text)?.remove()
}
