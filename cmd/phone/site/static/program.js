// @ts-check
// Loads the program from the pieces that the service worker has stored.

/**
 * @typedef {object} Piece see Piece in the Go package site/pack
 * @property {string} sha256
 * @property {number} size
 * @property {number} packed
 * @property {number} [address]
 */

/**
 * Compiles the module, and fills its memory.
 * @param {WebAssembly.Imports} imports
 */
export async function loadProgram(imports) {
  /** @type {{cacheName: string, pieces: (Piece & {key: string})[]}} */
  const {cacheName, pieces} = await (await fetch('/coop.pack')).json()
  const cache = await caches.open(cacheName)
  const stored = await Promise.all(pieces.map(async ({key, address}) => {
    const response = await cache.match(key)
    if (!response) throw new Error('a piece of the program is missing')
    return {address, response}
  }))
  const code = stored.filter(piece => piece.address === undefined).map(piece => piece.response.blob())
  const module = new Response(new Blob(await Promise.all(code)), {headers: {'Content-Type': 'application/wasm'}})
  const {instance} = await WebAssembly.instantiateStreaming(module, imports)
  const memory = new Uint8Array(/** @type {WebAssembly.Memory} */ (instance.exports.mem).buffer)
  for (const {address, response} of stored) {
    if (address === undefined) continue
    const content = await response.arrayBuffer()
    memory.set(new Uint8Array(content), address)
    content.transfer?.(0) // frees it without waiting for the garbage collector
  }
  return instance
}
