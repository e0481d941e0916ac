// Keyboard shortcuts, as listed in Settings. They only navigate and move the focus, and never sign anything. They are
// off while the user types in a field.
const places = {h: '/', o: '/offers', d: '/decisions', m: '/money', p: '/people', s: '/sync', c: '/settings'}
const sequenceTimeout = 1500 // milliseconds to wait for the letter after "g"
let sequenceStart = -sequenceTimeout

const visible = element => element.checkVisibility?.() ?? element.offsetParent !== null

// A page can stop a link, as the editor does while typing is not saved.
const go = href => {
  const link = document.body.appendChild(Object.assign(document.createElement('a'), {href}))
  link.click()
  link.remove()
}

const step = by => {
  const items = [...document.querySelectorAll('main :is(li h2, li h3, li, .rows li > div, td) > a, main li .name')]
    .filter(link => visible(link) && !link.closest('nav'))
  const at = items.indexOf(document.activeElement)
  items[at < 0 ? (by > 0 ? 0 : items.length - 1) : at + by]?.focus()
}

const keys = {
  '/': () => {
    const field = [...document.querySelectorAll('main input[type=search], #q')].find(visible)
    field ? field.focus() : go('/find')
  },
  '?': () => go('/settings#keys'),
  g: event => { sequenceStart = event.timeStamp },
  j: () => step(1),
  k: () => step(-1),
  n: () => document.querySelector('main a[href$="/new"], main a[href="/invites"]')?.click(),
}

addEventListener('keydown', event => {
  if (event.ctrlKey || event.metaKey || event.altKey || event.isComposing ||
    event.composedPath()[0].closest?.('input, textarea, select, [contenteditable]')) return
  const place = event.timeStamp - sequenceStart < sequenceTimeout && places[event.key]
  sequenceStart = -sequenceTimeout
  if (place) go(place)
  else if (keys[event.key]) keys[event.key](event)
  else return
  event.preventDefault()
})
