// @ts-check
// Subscribes a phone to Web Push, and hands the subscription to the node in the form of the Reminders page.

// Browsers ask for permission only on behalf of the top page, which is the app's shell.
const shell = /** @type {typeof window} */ (top)

/** Ends any subscription. That stops reminders even while the always-on node is out of reach. */
async function unsubscribe() {
  const {pushManager} = await shell.navigator.serviceWorker.ready
  await (await pushManager.getSubscription())?.unsubscribe()
}

/** @param {string} applicationServerKey */
async function subscribe(applicationServerKey) {
  await shell.Notification.requestPermission() // first, because Safari allows it only right after a tap
  await unsubscribe() // the browser may still hold one that its push service has ended
  const {pushManager} = await shell.navigator.serviceWorker.ready
  const {endpoint, keys} = (await pushManager.subscribe({userVisibleOnly: true, applicationServerKey})).toJSON()
  return {endpoint, p256dh: keys?.p256dh, auth: keys?.auth}
}

/** Finds the form anew each time, because a live update may replace it while the browser asks. */
const pushForm = () => /** @type {HTMLFormElement} */ (document.querySelector('[data-push-key], [data-push-off]'))

addEventListener('click', async ({target}) => {
  const button = /** @type {Element} */ (target).closest('button')
  if (!button?.form || button.form !== pushForm()) return
  const key = pushForm().dataset.pushKey
  button.disabled = true
  try {
    const fields = key ? await subscribe(key) : await unsubscribe().catch(() => {})
    for (const [name, value] of Object.entries(fields ?? {})) pushForm()[name].value = value
    pushForm().requestSubmit()
  } catch {
    const problem = shell.Notification?.permission === 'denied' ? 'blocked' : 'failed'
    for (const p of document.querySelectorAll('p[data-problem]')) {
      p.toggleAttribute('hidden', p.getAttribute('data-problem') !== problem)
    }
    button.disabled = false
  }
})
