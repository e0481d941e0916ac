// @ts-check
// The dedicated worker that runs the node. It holds the lock itself, so the lock is released exactly when the node can
// no longer write. Two nodes on one data directory would sign conflicting records.
import './wasm_exec.js'
import {answer} from './exchange.js'
import {deleteCopy, keepCopyIn} from './last-home.js'
import {findProgram, loadProgram} from './program.js'

/**
 * @typedef {object} Node the functions that the Go program provides
 * @property {import('./exchange.js').Serve} serve
 * @property {(invite: string) => string} entry returns the page that an invitation leads to
 */

const scope = /** @type {any} */ (self)
const maxDeletionWait = 5000 // milliseconds; the node must go on even if the browser's cache does not answer

/** @type {(node: Node) => void} */
let onReady
/** @type {Promise<Node>} */
const ready = new Promise(resolve => { onReady = resolve })

/** @param {unknown} why */
const fail = why => postMessage({type: 'failed', why: String(why)})
addEventListener('unhandledrejection', event => fail(event.reason))

// The functions that the Go program calls.
scope.shell = {
  progress: (/** @type {number} */ done, /** @type {number} */ all) => postMessage({type: 'progress', done, all}),
  opened: () => postMessage({type: 'opened'}),
  erasing() {
    postMessage({type: 'erasing'})
    return Promise.race([deleteCopy(), new Promise(resolve => setTimeout(resolve, maxDeletionWait))])
  },
  erased: () => postMessage({type: 'erased'}),
  ready(/** @type {Node} */ node) {
    onReady(node)
    postMessage({type: 'ready'})
  },
  failed: fail,
}

async function runProgram() {
  // Package syscall reads these when it starts. The files themselves are in package kvfs.
  scope.fs.constants = {
    O_WRONLY: 1, O_RDWR: 2, O_CREAT: 64, O_EXCL: 128, O_TRUNC: 512, O_APPEND: 1024, O_DIRECTORY: 65536,
  }
  const go = new scope.Go()
  go.env = {GOGC: 'off'} // until the program has been initialized
  go.exit = (/** @type {number} */ status) => fail(`the node exited with status ${status}`)
  const program = await findProgram()
  keepCopyIn(program.cacheName)
  await go.run(await loadProgram(program, go.importObject))
}

onmessage = async ({data, ports}) => {
  switch (data.type) {
    case 'start':
      scope.coopPipes = data.pipes
      return runProgram()
    case 'request':
      return answer((await ready).serve, data.request, ports[0])
    case 'enter':
      return postMessage({type: 'entered', path: (await ready).entry(data.invite)})
  }
}

/** The timer that tells the shell about a lock that stays taken. */
let waiting = 0

function holdLock() {
  clearTimeout(waiting)
  postMessage({type: 'locked'})
  return new Promise(() => {})
}

// A busy browser is slow to grant even a free lock, so time alone does not show that another worker has it.
navigator.locks.request('node', {ifAvailable: true}, lock => {
  if (lock) return holdLock()
  waiting = setTimeout(() => postMessage({type: 'waiting'}), 500) // a tab that is closing is not worth a message
  return navigator.locks.request('node', holdLock)
})
