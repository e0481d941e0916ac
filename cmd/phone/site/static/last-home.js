// @ts-check
// The part of the node's worker that keeps a copy of the last Home page, which preview.js shows at the next start.
// The copy is among the files of this version, whose styles it needs, and so an update deletes it.

export const copyPath = '/last-home'
export const savedHeader = 'Coop-Saved' // when the node made the page, in Unix milliseconds

const copyHeaders = {
  'Content-Type': 'text/html; charset=utf-8',
  'Content-Security-Policy': "default-src 'none'; style-src 'self'; img-src 'self' data:; font-src 'self'; " +
    "form-action 'none'; base-uri 'none'; frame-ancestors 'self'",
}

/** The cache of this version. */
let cacheName = ''
/** How often the copy was deleted. A page that was requested before that may show what has been erased. */
let deletions = 0
/** @type {Promise<unknown>} the latest change to the cache; each waits for the one before it */
let latestChange = Promise.resolve()

/** @param {string} name */
export function keepCopyIn(name) {
  cacheName = name
}

/** @param {(cache: Cache) => Promise<unknown>} change */
function changeCache(change) {
  latestChange = latestChange.then(() => caches.open(cacheName)).then(change).catch(() => {}) // the quota may be used up
  return latestChange
}

export function deleteCopy() {
  deletions++
  return changeCache(cache => cache.delete(copyPath))
}

/**
 * Returns a function that takes the parts of the response to a request for Home, or undefined for any other request.
 * @param {import('./exchange.js').NodeRequest} request
 * @returns {((part: import('./exchange.js').Part) => void) | undefined}
 */
export function watchHome({method, path, api}) {
  if (api || method !== 'GET' || path !== '/') return undefined
  const deletionsBefore = deletions, decoder = new TextDecoder()
  let page = ''
  return ({chunk, done}) => {
    page += decoder.decode(chunk, {stream: true})
    if (!done || deletions !== deletionsBefore) return
    if (page.includes('<meta name="page" content="home">')) storeCopy(page)
    else deleteCopy() // the user may no longer be in the co-op
  }
}

/**
 * Stores a page without its scripts, and without its photos, which only a running node can serve.
 * @param {string} page in which user text is escaped
 */
function storeCopy(page) {
  const still = page.replace(/<script\b.*?<\/script>|<img\b[^>]*>/gs, '')
  const headers = {...copyHeaders, [savedHeader]: String(Date.now())}
  changeCache(cache => cache.put(copyPath, new Response(still, {headers})))
}
