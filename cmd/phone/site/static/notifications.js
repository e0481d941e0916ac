// @ts-check
// The part of the service worker that shows reminders. It never starts the node.

worker.addEventListener('push', event => {
  const {title, body, lang} = event.data?.json() ?? {title: 'Coop'}
  event.waitUntil(worker.registration.showNotification(title, {body, lang, icon: '/icon-192.png'}))
})

// A reminder carries no action. It only opens the app.
worker.addEventListener('notificationclick', event => {
  event.notification.close()
  event.waitUntil(worker.clients.matchAll({type: 'window'}).then(all =>
    all.find(client => client.frameType === 'top-level')?.focus() ?? worker.clients.openWindow('/')))
})

/**
 * Reports whether a tab has followed a link in an email reminder. The always-on node answers those, and it may have
 * the app's origin.
 * @param {Request} request
 */
function isMailLink(request) {
  return request.destination === 'document' && new URL(request.url).pathname.startsWith('/reminders/')
}
