// @ts-check
// Keeps typing in the browser until the node has signed it. Each tab has its own entry, and holds a lock with the
// entry's name, so an entry without a lock was left by a tab that has been closed, reloaded or killed.

/** @typedef {{typing: import('./typing.js').Snapshot, pastes: import('./paste.js').Paste[]}} Stored */

const maxLockWait = 700 // milliseconds; after a reload, the previous page may not have let go yet

/** @param {string} doc */
const prefixOf = doc => `typing ${doc} `

export class Slot {
  /** @param {string} doc @param {string} client the name under which the node knows this typing */
  constructor(doc, client) {
    this.client = client
    this.key = prefixOf(doc) + client
  }

  /**
   * Reports whether this tab now has the slot, until it is closed.
   * @returns {Promise<boolean>}
   */
  async lock() {
    // On a busy computer the wait can end before the browser has answered, so the last word is the browser's.
    return await this.#request({signal: AbortSignal.timeout(maxLockWait)}) || this.#request({ifAvailable: true})
  }

  /**
   * Reports whether the browser has granted the lock.
   * @param {LockOptions} options
   * @returns {Promise<boolean>}
   */
  #request(options) {
    return new Promise(resolve => {
      navigator.locks.request(this.key, options, lock => {
        resolve(!!lock)
        return lock && new Promise(() => {})
      }).catch(() => resolve(false))
    })
  }

  /** @returns {Stored | null} */
  read() { return JSON.parse(localStorage.getItem(this.key) ?? 'null') }

  /**
   * Reports whether the browser had room.
   * @param {Stored | null} stored
   */
  write(stored) {
    try {
      if (stored) localStorage.setItem(this.key, JSON.stringify(stored))
      else localStorage.removeItem(this.key)
      return true
    } catch {
      return false
    }
  }
}

/**
 * Returns the slots that any tab has written for a document.
 * @param {string} doc
 */
export function listSlots(doc) {
  const prefix = prefixOf(doc)
  return Object.keys(localStorage).filter(key => key.startsWith(prefix))
    .map(key => new Slot(doc, key.slice(prefix.length)))
}

/**
 * Takes over the slots that other tabs have left for a document, or a new one if there are none.
 * @param {string} doc
 */
export async function takeSlots(doc) {
  const slots = listSlots(doc)
  const locked = await Promise.all(slots.map(slot => slot.lock()))
  const left = slots.filter((slot, i) => locked[i] && slot.read())
  if (left.length) return left
  const fresh = new Slot(doc, crypto.randomUUID())
  await fresh.lock()
  return [fresh]
}
