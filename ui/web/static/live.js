// A page follows what others do: it asks for itself again when there is news, and takes over its live
// regions. What somebody uses at that moment stays as it is: a region that holds the focus or an open
// <details>, and every form with something typed into it. While a pointer moves, all stays where it is: a button that
// moves under it could let in or pay somebody else. Once it rests, the page asks again.
const rest = 1000
let moved = -rest, later
for (const move of ['pointermove', 'pointerdown', 'pointerup']) {
  addEventListener(move, () => { moved = performance.now() }, {passive: true})
}
addEventListener('htmx:before:swap', event => {
  const tasks = event.detail.tasks
  if (!tasks) return
  if (event.target.id === 'fresh' && performance.now() - moved < rest) {
    tasks.length = 0
    clearTimeout(later)
    later = setTimeout(() => document.getElementById('live').dispatchEvent(new Event('news')), rest)
    return
  }
  const used = region => region && (region.contains(document.activeElement) ||
    region.querySelector('details[open]') ||
    [...region.querySelectorAll('input, textarea')].some(field => field.value !== field.defaultValue))
  for (let i = tasks.length - 1; i >= 0; i--) {
    const target = typeof tasks[i].target === 'string' ? document.querySelector(tasks[i].target) : tasks[i].target
    if (used(target)) tasks.splice(i, 1)
  }
  noteButtons()
})

// A pointer that rests, or a finger on its way, says nothing before it presses. So a press does nothing where a button
// for something else stood less than a second ago.
let stood = []
const lately = () => stood.filter(was => performance.now() - was.until < rest)
const meaning = button => [button.value, ...[...button.form.querySelectorAll('[type=hidden]:not([name=once])')]
  .map(field => field.value)].join()
function noteButtons() {
  const shown = document.querySelectorAll('form[method=post] button:not(details:not([open]) *)')
  stood = lately().concat([...shown].map(button =>
    ({box: button.getBoundingClientRect(), scrollY, means: meaning(button), until: performance.now()})))
}
addEventListener('click', event => {
  const button = event.target.closest('form[method=post] button'), {x, pageY: y} = event
  if (button && event.detail > 0 && lately().some(({box, scrollY, means}) => means !== meaning(button) &&
    box.left <= x && x <= box.right && box.top <= y - scrollY && y - scrollY <= box.bottom)) event.preventDefault()
}, true)

// A page that is good on paper has a button that prints it. Without scripts the browser's own does.
for (const button of document.querySelectorAll('[data-print]')) {
  button.hidden = false
  button.addEventListener('click', () => print())
}

// Something comes every 15 seconds at the latest. Where nothing does, the stream broke unseen, and the page looks by
// itself.
const live = document.getElementById('live')
if (live) {
  let last = Date.now()
  live.addEventListener('news', () => { last = Date.now() })
  setInterval(() => {
    if (!document.hidden && Date.now() - last > 20000) live.dispatchEvent(new Event('news'))
  }, 5000)
}
