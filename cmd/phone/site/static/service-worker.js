// @ts-check
// The service worker keeps one whole version of the app for use without internet, and passes the frame's requests to
// the node. It also takes the place of the web UI's access control: see route.
// The build appends download.js, unpack.js and notifications.js.

const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self))

// Installation fails unless every file arrives intact. Until then, the previous version stays in use.
async function install() {
  try {
    await Promise.all([...Object.keys(version.files).map(appFile), describeProgram()])
  } catch (error) {
    await reportFailure(String(error))
    throw error
  }
}

const maxReportWait = 10_000 // milliseconds
let onHeard = () => {}

/**
 * Tells the shells why the installation failed, and waits for an answer. Otherwise they could see this worker give up
 * before they get the message.
 * @param {string} why
 */
function reportFailure(why) {
  return new Promise(resolve => {
    onHeard = () => resolve(undefined)
    setTimeout(resolve, maxReportWait)
    tellShells({type: 'failed', why})
  })
}

async function deleteOtherVersions() {
  for (const name of await caches.keys()) if (name !== cacheName) await caches.delete(name)
}

worker.addEventListener('install', event => event.waitUntil(install()))
worker.addEventListener('activate', event => event.waitUntil(deleteOtherVersions()))
worker.addEventListener('fetch', event => { if (!isMailLink(event.request)) event.respondWith(route(event.request)) })
worker.addEventListener('message', ({data, source}) => {
  if (data.type === 'activate') worker.skipWaiting()
  if (data.type === 'heard') onHeard()
  if (data.type === 'claim' && source instanceof Client) claim(source.id)
})

/**
 * Decides who may reach the node. Any site can send a tab or a frame here, with a link or a form.
 * @param {Request} request
 */
async function route(request) {
  const url = new URL(request.url)
  if (url.origin !== location.origin) return Response.error()
  if (request.destination === 'document') { // a tab only ever gets the shell
    if (request.method !== 'GET') return refuse()
    return url.pathname === '/' ? appFile('/') : Response.redirect('/')
  }
  if (request.mode !== 'navigate' && url.pathname !== '/' && Object.hasOwn(version.files, url.pathname)) {
    return appFile(url.pathname)
  }
  if (request.mode !== 'navigate' && url.pathname === programPath) return describeProgram()
  if (request.mode !== 'navigate' && url.pathname === modulePath) return stored(modulePath)
  if (!request.referrer.startsWith(location.origin + '/')) return refuse()
  if (url.pathname === copyPath) return stored(copyPath)
  return url.pathname.startsWith('/static/') ? pageAsset(request) : askNode(request)
}

const copyPath = '/last-home' // see last-home.js

/** @param {string} path */
async function stored(path) {
  return await caches.match(path, {cacheName}) ?? new Response('', {status: 404})
}

function refuse() {
  return new Response('This request did not come from Coop, so nothing was changed.', {status: 403})
}

/** @param {object} message */
async function tellShells(message) {
  for (const client of await worker.clients.matchAll({includeUncontrolled: true})) {
    if (client.frameType === 'top-level') client.postMessage(message)
  }
}

// The node's pages.

const maxClaimWait = 10_000 // milliseconds

/** The id of the tab that runs the node. The browser may restart this worker at any time, which forgets it. */
let shellID = ''
/** @type {(() => void)[]} */
const awaitingClaim = []

/** @param {string} id */
function claim(id) {
  shellID = id
  for (const resume of awaitingClaim.splice(0)) resume()
}

async function findShell() {
  const known = shellID && await worker.clients.get(shellID)
  if (known) return known
  await new Promise(resolve => {
    awaitingClaim.push(() => resolve(undefined))
    setTimeout(resolve, maxClaimWait)
    tellShells({type: 'who'})
  })
  return worker.clients.get(shellID)
}

/**
 * Returns a style sheet, script or font of the pages. These never change, so a busy node need not be asked twice.
 * @param {Request} request
 */
async function pageAsset(request) {
  const cache = await caches.open(cacheName)
  const cached = await cache.match(request.url, {ignoreVary: true})
  if (cached) return cached
  const response = await askNode(request)
  if (response.status === 200) cache.put(request.url, response.clone()).catch(() => {}) // the quota may be used up
  return response
}

/**
 * @param {Request} request
 * @returns {Promise<Response>}
 */
async function askNode(request) {
  const [shell, body] = await Promise.all([findShell(), request.arrayBuffer()])
  if (!shell) return new Response('Coop is not running.', {status: 503})
  const url = new URL(request.url), {port1, port2} = new MessageChannel()
  shell.postMessage({
    type: 'request',
    request: {
      method: request.method, path: url.pathname + url.search, headers: [...request.headers],
      body: new Uint8Array(body),
    },
  }, [port2, body])

  return new Promise(resolve => {
    const stream = new ReadableStream({
      start(controller) {
        port1.onmessage = ({data: {head, chunk, done, error}}) => {
          if (head) resolve(toResponse(head, stream, url))
          if (chunk) controller.enqueue(chunk)
          if (done) controller.close()
          if (error) {
            resolve(new Response('This page could not be shown. Go back and try again.', {status: 500}))
            controller.error(new Error(error))
          }
          if (done || error) port1.close()
        }
      },
      cancel() {
        port1.postMessage('cancel')
        port1.close()
      },
    })
  })
}

/**
 * @param {{status: number, headers: [string, string][]}} head
 * @param {ReadableStream} body
 * @param {URL} url
 */
function toResponse({status, headers}, body, url) {
  const target = new Headers(headers).get('Location')
  if (target) return Response.redirect(new URL(target, url), status)
  return new Response([204, 205, 304].includes(status) ? null : body, {status, headers})
}
