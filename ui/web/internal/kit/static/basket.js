// Makes the ordering page respond without reloading. The server still does all the sums: after each change, this posts
// the form without signing it, and copies the totals from the answer.
const form = document.getElementById('articles')
const typingPause = 150 // milliseconds
const shownSelection = ['q', 'category'].map(name => [name, form.elements[name]?.value ?? ''])
let timer, latest

async function refreshTotals() {
  timer = undefined
  const body = new URLSearchParams(new FormData(form))
  for (const [name, value] of shownSelection) body.set(name, value) // a search may be typed but not sent
  const request = latest = fetch(form.getAttribute('action'), {method: 'POST', body, headers: {'Coop-Totals': '1'}})
  const page = await request.then(response => response.text()).catch(() => null)
  if (page === null || request !== latest) return
  const key = sum => sum.id || 'line ' + sum.dataset.sum
  const fresh = new Map([...new DOMParser().parseFromString(page, 'text/html').querySelectorAll('[data-sum]')]
    .map(sum => [key(sum), sum]))
  for (const shown of form.querySelectorAll('[data-sum]')) {
    const sum = fresh.get(key(shown))
    // Replacing equal text would make a screen reader repeat it.
    if (sum?.textContent !== shown.textContent && (sum || !shown.id)) shown.replaceChildren(...sum?.childNodes ?? [])
  }
}

form.addEventListener('input', ({target}) => {
  const row = target.closest('li')
  if (!row) return
  const cases = row.querySelector('[data-cases]')
  if (cases && !row.dataset.offered) cases.open = row.dataset.offered = true // offers the field for an extra quantity
  clearTimeout(timer)
  timer = setTimeout(refreshTotals, typingPause)
})

form.addEventListener('click', event => {
  const button = event.target.closest('.stepper button')
  if (!button || event.defaultPrevented) return
  const field = button.parentNode.querySelector('[name^="n:"]')
  if (!/^\d*([.,]\d*)?$/.test(field.value)) return // the server reads forms such as "500 g"
  event.preventDefault()
  const thousandths = text => Math.round(Number('0' + text.replace(',', '.')) * 1000)
  const step = thousandths(button.parentNode.dataset.step), steps = thousandths(field.value) / step
  const n = step * (button.name === 'more' ? Math.floor(steps) + 1 : Math.max(0, Math.ceil(steps) - 1))
  // A fourth decimal keeps 1,125 from being read as a thousand and more.
  field.value = n ? (n / 1000).toLocaleString(document.documentElement.lang,
    {useGrouping: false, minimumFractionDigits: n % 10 ? 4 : 0, maximumFractionDigits: 4}) : ''
  const extra = button.closest('li').querySelector('[name^="t:"]')
  if (extra && !n) extra.value = ''
  field.dispatchEvent(new Event('input', {bubbles: true}))
})

// The server keeps what it has been sent, so a change in the last moment must still reach it.
addEventListener('pagehide', () => {
  if (timer) navigator.sendBeacon(form.getAttribute('action'), new URLSearchParams(new FormData(form)))
})
form.addEventListener('submit', () => { timer = clearTimeout(timer) })

// Enter in a quantity would press the first button of the form, which is Search.
form.addEventListener('keydown', event => {
  if (event.key === 'Enter' && event.target.matches('li input')) event.preventDefault()
})
