// @ts-check
// Passes requests to the node and responses back, and does the rest of a browser's network layer: it adds the user's
// languages, and turns attachments into downloads.
import {watchHome} from './last-home.js'

/**
 * @typedef {object} NodeRequest
 * @property {string} method
 * @property {string} path the path and query
 * @property {[string, string][]} headers
 * @property {Uint8Array} body
 * @property {boolean} [api] whether the request is for the JSON API instead of the pages
 *
 * @typedef {object} Head
 * @property {number} status
 * @property {[string, string][]} headers
 * @property {string} filename the name of a download, or ""
 *
 * @typedef {object} Part a piece of a response; the first has a head, and the last has done or error
 * @property {Head} [head]
 * @property {Uint8Array<ArrayBuffer>} [chunk]
 * @property {boolean} [done]
 * @property {string} [error]
 *
 * @typedef {(request: NodeRequest, onPart: (part: Part) => void) => () => void} Serve returns a function that cancels
 */

/** @type {Map<string, () => void>} cancels the event stream of each path */
const streams = new Map()

/**
 * Answers a request with parts on a port. Any message on the port cancels it.
 * @param {Serve} serve
 * @param {NodeRequest} request
 * @param {MessagePort} port
 */
export function answer(serve, request, port) {
  request.headers.push(['Accept-Language', navigator.languages.join(',')])
  /** @type {{name: string, chunks: BlobPart[]} | undefined} */
  let download
  const copyHome = watchHome(request)
  const cancel = serve(request, part => {
    copyHome?.(part)
    if (part.head?.filename) download = {name: part.head.filename, chunks: []}
    if (!download) return port.postMessage(part, part.chunk ? [part.chunk.buffer] : [])
    // Not every browser saves a response from a service worker, so the shell saves it, and only if it is complete.
    if (part.chunk) download.chunks.push(new Blob([part.chunk]))
    if (part.error) port.postMessage(part)
    if (!part.done) return
    const file = new File(download.chunks, download.name, {type: 'application/octet-stream'})
    postMessage({type: 'download', file})
    port.postMessage({head: {status: 204, headers: []}, done: true})
  })
  port.onmessage = cancel

  // Browsers do not always report that a page has left its stream. There is one page, so a new stream ends the old.
  if (new Headers(request.headers).get('Accept') === 'text/event-stream') {
    const [path] = request.path.split('?')
    streams.get(path)?.()
    streams.set(path, cancel)
  }
}
