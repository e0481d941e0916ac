// Shows a desktop notification while no tab of Coop is visible, if the user has turned that on. It gives only the
// number of new items. One tab, the holder of a lock, listens for all of them, so they share a single connection.
const settings = document.getElementById('notices')
const supported = self.Notification && navigator.locks
const wanted = () => Notification.permission === 'granted' && localStorage.getItem('notices') === 'on'
let listening // an AbortController while notifications are on

const notify = async event => {
  const {held} = await navigator.locks.query()
  const visible = !document.hidden || held.some(lock => lock.name === 'events') // see stream.js
  if (!visible) new Notification('Coop', {body: event.data, tag: 'coop'})
}

const listen = () => {
  listening?.abort()
  if (!wanted()) return
  const {signal} = listening = new AbortController()
  navigator.locks.request('notices', {signal}, () => signal.aborted || new Promise(release => {
    const source = new EventSource('/notices')
    source.addEventListener('notice', notify)
    source.addEventListener('error', () => {
      if (source.readyState === EventSource.CLOSED) setTimeout(() => signal.aborted || listen(), 30000)
    })
    signal.addEventListener('abort', () => release(source.close()))
  })).catch(() => {}) // notifications were turned off while this tab waited
}

const showSettings = () => {
  for (const button of settings.querySelectorAll('button')) button.hidden = (button.value === 'on') === wanted()
  settings.querySelector('.faint').hidden = Notification.permission !== 'denied'
}

if (supported) {
  listen()
  addEventListener('storage', event => { if (event.key === 'notices') listen() })
  addEventListener('pagehide', () => listening?.abort())
  addEventListener('pageshow', event => { if (event.persisted) listen() })
}
if (supported && settings) {
  settings.hidden = false
  showSettings()
  settings.addEventListener('click', async event => {
    const choice = event.target.closest('button')?.value
    if (!choice) return
    if (choice === 'on') await Notification.requestPermission()
    localStorage.setItem('notices', choice)
    listen()
    showSettings()
  })
}
