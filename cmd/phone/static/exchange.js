// @ts-check
// Does for the node what a browser's network layer does for a server: it adds cookies and languages to requests, and
// takes cookies and downloads from responses. A service worker sees none of these.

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
 * @property {Record<string, string>} cookies the cookies that the response sets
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

export class Exchange {
  /** @type {Map<string, () => void>} cancels the event stream of each path */
  #streams = new Map()
  #cookies
  #languages

  /**
   * @param {Record<string, string>} cookies
   * @param {string[]} languages
   */
  constructor(cookies, languages) {
    this.#cookies = cookies
    this.#languages = languages.join(',')
  }

  clearCookies() {
    this.#cookies = {}
  }

  /**
   * Answers a request with parts on a port. Any message on the port cancels it.
   * @param {Serve} serve
   * @param {NodeRequest} request
   * @param {MessagePort} port
   */
  answer(serve, request, port) {
    const cookies = Object.entries(this.#cookies).map(pair => pair.join('=')).join('; ')
    request.headers.push(['Cookie', cookies], ['Accept-Language', this.#languages])
    /** @type {{name: string, chunks: BlobPart[]} | undefined} */
    let download
    const cancel = serve(request, part => {
      if (part.head) this.#keepCookies(part.head.cookies)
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
      this.#streams.get(path)?.()
      this.#streams.set(path, cancel)
    }
  }

  /** @param {Record<string, string>} cookies */
  #keepCookies(cookies) {
    if (Object.keys(cookies).length === 0) return
    postMessage({type: 'cookies', cookies: Object.assign(this.#cookies, cookies)})
  }
}
