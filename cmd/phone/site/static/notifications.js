// @ts-check
// The part of the service worker that shows reminders. It never starts the node.

worker.addEventListener('push', event => {
  const {title, body, lang, path, quiet} = event.data?.json() ?? {title: 'Coop'}
  event.waitUntil(worker.registration.showNotification(title,
    {body, lang, icon: '/icon-192.png', data: path, silent: isQuiet(quiet) || undefined}))
})

/**
 * Reports whether it is now within the member's quiet hours, which a delayed message can be.
 * @param {{from: number, until: number}} [hours] in minutes after midnight
 */
function isQuiet(hours) {
  if (!hours) return false
  const now = new Date(), day = 24 * 60
  return (now.getHours() * 60 + now.getMinutes() - hours.from + day) % day < (hours.until - hours.from + day) % day
}

// A reminder carries no action. It only opens a page, and leaves an open app where it is, since a form may be unsaved.
worker.addEventListener('notificationclick', event => {
  event.notification.close()
  const path = /^\/news\?about=\w+$/.test(event.notification.data) ? event.notification.data : '/'
  event.waitUntil(worker.clients.matchAll({type: 'window'}).then(all =>
    all.find(client => client.frameType === 'top-level')?.focus() ?? worker.clients.openWindow(path)))
})

/**
 * Reports whether a tab has followed a link in an email reminder. The always-on node answers those, and it may have
 * the app's origin.
 * @param {Request} request
 */
function isMailLink(request) {
  return request.destination === 'document' && new URL(request.url).pathname.startsWith('/reminders/')
}
