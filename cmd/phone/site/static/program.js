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
  // Chromium reuses compiled code only if the response comes straight from fetch.
  const {instance} = await WebAssembly.instantiateStreaming(fetch(modulePath), imports)
  const memory = new Uint8Array(/** @type {WebAssembly.Memory} */ (instance.exports.mem).buffer)
  const cache = await caches.open(cacheName)
  const responses = await Promise.all(pieces.map(({key}) => cache.match(key)))
  for (const [i, response] of responses.entries()) {
    if (!response) throw new Error('a piece of the program is missing')
    const content = await response.arrayBuffer()
    memory.set(new Uint8Array(content), pieces[i].address)
    content.transfer?.(0) // frees it without waiting for the garbage collector
  }
  return instance
}
