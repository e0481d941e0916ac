// On a narrow screen, the menu of a section is one row that scrolls sideways. This brings the open page into view.
const menu = document.querySelector('.menu'), current = menu?.querySelector('[aria-current]')
if (menu && current instanceof HTMLElement) {
  menu.scrollLeft = current.offsetLeft - (menu.clientWidth - current.offsetWidth) / 2
}

// A menu of actions closes on Escape, and when the user goes elsewhere.
for (const kind of ['click', 'focusin', 'keydown']) {
  addEventListener(kind, event => {
    for (const open of document.querySelectorAll('.more[open]')) {
      if (event.key === 'Escape') open.firstElementChild.focus()
      if (event.key === 'Escape' || !open.contains(event.target) && event.target.id !== 'main') open.open = false
    }
  })
}

// An address such as /settings#backup opens the folded section that it names.
const reveal = () => {
  const fold = document.getElementById(location.hash.slice(1))?.closest('.rows > details')
  if (!fold) return
  fold.open = true
  fold.scrollIntoView()
}
reveal()
addEventListener('hashchange', reveal)

// A slow page, form or download shows a notice until the server has finished. Some forms have their own.
let watching
const watchServer = async () => {
  const notice = document.querySelector('#busy p')
  const timer = setTimeout(() => { notice.hidden = false }, 300)
  await fetch('/idle').catch(() => {})
  clearTimeout(timer)
  notice.hidden = true
  watching = undefined
}
const watchSoon = event => {
  if (!event.defaultPrevented) watching ??= setTimeout(watchServer, 700)
}
addEventListener('click', event => event.target.closest('a') && watchSoon(event))
addEventListener('submit', event => event.target.querySelector('.working, [aria-busy]') || watchSoon(event))

if (document.querySelector('[data-keep]') || sessionStorage.unsent) import('./unsent.js')

// A page is guarded from the first key on, and the answer to a form at once.
// The guard can arrive just after a form was sent, and must not question that.
const guardTyping = () => {
  delete document.body.dataset.sent
  import('./typed.js')
}
addEventListener('submit', event => document.body.toggleAttribute('data-sent', !event.defaultPrevented))
addEventListener('input', guardTyping, {once: true, capture: true})
if ('posted' in document.body.dataset) guardTyping()
