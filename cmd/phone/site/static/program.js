// @ts-check
// Loads the program that the service worker has stored.

/**
 * @typedef {object} Piece see Piece in the Go package site/pack
 * @property {string} sha256
 * @property {number} size
 * @property {number} packed
 * @property {number} [address]
 *
 * @typedef {object} Program
 * @property {string} cacheName the cache of this version
 * @property {string} modulePath
 * @property {{key: string, address: number}[]} memory the pieces of the memory with which the program starts
 */

/**
 * Asks the service worker where the program is.
 * @returns {Promise<Program>}
 */
export const findProgram = async () => (await fetch('/coop.pack')).json()

/**
 * Compiles the module, and fills its memory.
 * @param {Program} program
 * @param {WebAssembly.Imports} imports
 */
export async function loadProgram({cacheName, modulePath, memory: pieces}, imports) {
  const [{instance}, responses] = await Promise.all([
    // Chromium reuses compiled code only if the response comes straight from fetch.
    WebAssembly.instantiateStreaming(fetch(modulePath), imports),
    caches.open(cacheName).then(cache => Promise.all(pieces.map(({key}) => cache.match(key)))),
  ])
  const memory = new Uint8Array(/** @type {WebAssembly.Memory} */ (instance.exports.mem).buffer)
  await Promise.all(responses.map(async (response, i) => {
    if (!response) throw new Error('a piece of the program is missing')
    const content = await response.arrayBuffer()
    memory.set(new Uint8Array(content), pieces[i].address)
    content.transfer?.(0) // frees it without waiting for the garbage collector
  }))
  return instance
}
