// @ts-check
// The part of the service worker that downloads, verifies and keeps the files of one version.

/**
 * @typedef {object} AppFile
 * @property {string} sha256 the hash of the content, in hex
 * @property {string} type its media type
 *
 * @typedef {import('./program.js').Piece} Piece
 */

/** @type {{id: string, files: Record<string, AppFile>, pieces: Piece[], br: boolean}} The build fills this in. */
const version = JSON.parse('{{FILES}}')

const cacheName = 'coop-' + version.id
const programPath = '/coop.pack' // the host has NAME.gz, and NAME.br if version.br is set
const modulePath = '/coop.wasm' // only the cache has it

const appHeaders = {
  'Content-Security-Policy':
    "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; connect-src 'self' wss:; frame-ancestors 'none'",
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Cross-Origin-Resource-Policy': 'same-origin',
  'Referrer-Policy': 'same-origin',
  'X-Content-Type-Options': 'nosniff',
}

/**
 * Returns a file of this version. If the cache lacks it, it is copied from another version or downloaded. The hash is
 * part of the key, so a file of one version never passes for another's.
 * @param {string} path
 * @returns {Promise<Response>}
 */
async function appFile(path) {
  const file = version.files[path], key = `${path}?${file.sha256}`
  const cache = await caches.open(cacheName)
  const cached = await cache.match(key)
  if (cached) return cached
  const headers = {...appHeaders, 'Content-Type': file.type}
  await cache.put(key, await caches.match(key) ?? new Response(await download(path, file), {headers}))
  return await cache.match(key) ?? Response.error()
}

/**
 * @param {string} path
 * @param {AppFile} file
 */
async function download(path, file) {
  const content = await (await get(path)).arrayBuffer()
  await verify(path, content, file.sha256)
  return content
}

/**
 * @param {string} path
 * @param {BufferSource} content
 * @param {string} sha256
 */
async function verify(path, content, sha256) {
  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', content))
  if (Array.from(hash, byte => byte.toString(16).padStart(2, '0')).join('') !== sha256) {
    throw new Error(`${path} does not belong to this version`)
  }
}

/** @param {Piece} piece */
const pieceKey = piece => `${programPath}/${piece.sha256}`

/** Tells the node's worker where the program is, after downloading it if the cache lacks any part. */
async function describeProgram() {
  const cache = await caches.open(cacheName)
  const held = new Set((await cache.keys()).map(request => new URL(request.url).pathname))
  const pieces = version.pieces.map(piece => ({key: pieceKey(piece), address: piece.address}))
  const code = pieces.filter(piece => piece.address === undefined).map(piece => piece.key)
  const memory = pieces.filter(piece => piece.address !== undefined)
  const isWhole = held.has(modulePath) && memory.every(piece => held.has(piece.key))
  if (!isWhole) {
    await downloadProgram(cache)
    await joinModule(cache, code)
  }
  if (!isWhole || code.some(key => held.has(key))) await Promise.all(code.map(key => cache.delete(key)))
  return new Response(JSON.stringify({cacheName, modulePath, memory}), {headers: appHeaders})
}

/**
 * Stores the verified pieces of the module as one response. Chromium keeps compiled code only beside such a response.
 * @param {Cache} cache
 * @param {string[]} keys
 */
async function joinModule(cache, keys) {
  const code = await Promise.all(keys.map(async key => /** @type {Response} */ (await cache.match(key)).blob()))
  await cache.put(modulePath, new Response(new Blob(code), {headers: {'Content-Type': 'application/wasm'}}))
}

/**
 * Unpacks, verifies and stores one piece after another, so that the program is never in memory as a whole.
 * @param {Cache} cache
 */
async function downloadProgram(cache) {
  const reader = (await openProgram()).getReader(), fill = filler(reader)
  const longest = Math.max(...version.pieces.flatMap(piece => [piece.size, piece.packed]))
  const input = new Uint8Array(longest), output = new Uint8Array(longest)
  try {
    for (const [i, piece] of version.pieces.entries()) {
      const packed = input.subarray(0, piece.packed), content = output.subarray(0, piece.size)
      await fill(packed)
      new Unpacker(packed, content).run()
      await verify(programPath, content, piece.sha256)
      await cache.put(pieceKey(piece), new Response(content))
      tellShells({type: 'progress', fraction: (i + 1) / version.pieces.length})
    }
  } finally {
    reader.cancel().catch(() => {}) // the stream may have failed
  }
}

/**
 * Returns a function that fills an array with the next bytes of a stream.
 * @param {ReadableStreamDefaultReader<Uint8Array>} reader
 */
function filler(reader) {
  /** @type {Uint8Array | undefined} */
  let chunk
  return async (/** @type {Uint8Array} */ array) => {
    while (array.length > 0) {
      if (!chunk?.length) chunk = (await reader.read()).value
      if (!chunk) throw new Error(`${programPath} is incomplete`)
      const length = Math.min(array.length, chunk.length)
      array.set(chunk.subarray(0, length))
      array = array.subarray(length)
      chunk = chunk.subarray(length)
    }
  }
}

/**
 * Opens the smallest copy of the program that can be decoded. A host may declare a copy's encoding, and the browser
 * then decodes it. Most hosts do not, and only some browsers let a script decode Brotli.
 * @returns {Promise<ReadableStream<Uint8Array>>}
 */
async function openProgram() {
  const declares = (/** @type {Response} */ response, /** @type {string} */ encoding) =>
    response.headers.get('Content-Encoding') === encoding
  const brotli = version.br && (decoder('brotli') || declares(await fetch(programPath + '.br', {method: 'HEAD'}), 'br'))
  const response = await get(programPath + (brotli ? '.br' : '.gz'))
  const body = /** @type {ReadableStream} */ (response.body)
  if (declares(response, brotli ? 'br' : 'gzip')) return body
  return body.pipeThrough(/** @type {DecompressionStream} */ (decoder(brotli ? 'brotli' : 'gzip')))
}

/** @param {string} format */
function decoder(format) {
  try {
    return new DecompressionStream(/** @type {CompressionFormat} */ (format))
  } catch {
    return undefined
  }
}

/** @param {string} path */
async function get(path) {
  const response = await fetch(path, {cache: 'no-store'})
  if (!response.ok) throw new Error(`${path}: HTTP status ${response.status}`)
  return response
}
