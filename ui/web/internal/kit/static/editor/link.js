// @ts-check
// Connects a tab's typing with the node: pushes go by POST, and updates come as server-sent events. Whatever goes wrong
// with either, the link opens the document again with what the tab has kept.
//
// It does the same if someone changes a line in which typing has to wait, as behind a paste. The tab then stays on its
// version, without a connection, until it can hand that typing in. The node signs it on that version.
import {Typing} from './typing.js'

/**
 * @import {Arrival, Clash, Said, Update} from './typing.js'
 * @import {Paste} from './paste.js'
 * @import {Slot} from './storage.js'
 *
 * @typedef {object} Screen what shows the text
 * @property {(arrivals: Arrival[], update: Update) => void} receive
 * @property {() => void} refresh is called when the link's state has changed
 * @property {() => number} caret its offset, or -1
 * @property {() => Paste[]} pastes those that the user has yet to keep
 */

const retryDelay = 1000 // milliseconds
const minPushGap = 30 // milliseconds
const maxSilence = 40_000 // milliseconds; a running node sends an event at least every 15 seconds

/** The refusals that are about what a push contains. */
const tooLong = ['writing/full', 'writing/paste-too-long', 'writing/too-many-changes']

/** @param {number} milliseconds */
const sleep = milliseconds => new Promise(done => setTimeout(done, milliseconds))

/**
 * Posts to the node, and throws if the outcome is unknown.
 * @param {string} action
 * @param {object} body
 * @returns {Promise<{refusal?: Said, writer?: string, update?: Update, applied?: number}>}
 */
export async function post(action, body) {
  const response = await fetch('/writing/' + action, {
    method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify(body),
    keepalive: action === 'close', signal: AbortSignal.timeout(maxSilence),
  })
  if (!response.ok) throw new Error(response.statusText)
  return response.json()
}

export class Link {
  /** @type {Typing | undefined} nothing until the text is known */
  typing
  /** @type {Update | undefined} the latest */
  update
  /** @type {Said | undefined} why the node refused the latest request */
  refusal
  /** Whether the node has failed to answer. */
  lost = false
  /** Whether the browser holds all that is not saved. */
  stored = true

  /** @type {{writer: string, events: EventSource} | undefined} */
  #connection
  #wanted = false
  #opening = false
  #pushing = false
  #awaitsPaint = false
  #isBehind = false // whether an update was put off, so that the typing must be handed in by opening
  #signedEarly = 0 // the latest push that was signed because a paste waits
  #staleRev = -1
  #sentCaret = -1
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #reopen

  /** @param {string} doc @param {Slot} slot @param {Screen} screen */
  constructor(doc, slot, screen) {
    this.doc = doc
    this.slot = slot
    this.screen = screen
    const stored = slot.read()
    if (stored) this.typing = Typing.restore(stored.typing)
  }

  get connected() { return !!this.#connection }

  /** Whether typing has to wait for the user or the node. */
  get isStuck() { return this.lost || !!this.refusal || this.screen.pastes().length > 0 }

  start() {
    this.#wanted = true
    if (!this.#connection) this.#open()
  }

  /** Leaves the document. The node signs what it has. */
  stop() {
    this.#wanted = false
    const writer = this.#connection?.writer
    this.#disconnect()
    if (writer) post('close', {writer}).catch(() => {}) // the node also notices that the stream has ended
  }

  /** Must be called after each change of the text, the caret or the pastes. */
  changed() {
    this.#store()
    this.screen.refresh()
    if (this.#isBehind && !this.refusal && !this.lost) this.#open()
    else this.#push()
  }

  /** Is like changed, but lets the browser paint a key before it stores and sends the typing. */
  typed() {
    if (this.#awaitsPaint) return
    this.screen.refresh()
    this.#awaitsPaint = true
    requestAnimationFrame(() => setTimeout(() => this.catchUp()))
  }

  /** Does now what typed has put off. It must be called when the page is hidden, which then paints nothing. */
  catchUp() {
    if (!this.#awaitsPaint) return
    this.#awaitsPaint = false
    this.changed()
  }

  /**
   * Has the node sign now, and reports whether all typing was saved in time.
   * @param {number} patience in milliseconds
   */
  async save(patience) {
    const deadline = performance.now() + patience
    let flushed = -1 // the latest push that a flush has covered
    while (this.typing) {
      const {isSaved, isConfirmed, seq} = this.typing
      if (this.isStuck || performance.now() > deadline || (isSaved && flushed === seq)) return isSaved
      if (isConfirmed && this.connected && flushed !== seq) {
        flushed = seq
        await Promise.race([this.#request('flush', {doc: this.doc}), sleep(patience)])
      } else {
        await sleep(minPushGap)
      }
    }
    return true
  }

  /** @param {Clash} clash from the latest update @param {string} text the wording to keep */
  choose({from, to}, text) {
    return this.#request('choose', {choice: {rev: this.typing?.rev, from, to, text}})
  }

  #store() {
    if (!this.typing) return
    const stored = this.typing.isSaved ? null : {typing: this.typing.snapshot(), pastes: this.screen.pastes()}
    this.stored = this.slot.write(stored)
  }

  #disconnect() {
    clearTimeout(this.#reopen)
    this.#connection?.events.close()
    this.#connection = undefined
  }

  /** @param {number} delay */
  #reopenAfter(delay) {
    clearTimeout(this.#reopen)
    this.#reopen = setTimeout(() => this.#open(), delay)
  }

  #fail() {
    this.#disconnect()
    this.#reopenAfter(retryDelay / 4)
    this.screen.refresh()
  }

  async #open() {
    if (this.#opening || !this.#wanted) return
    if (this.#isBehind && this.screen.pastes().length) return this.#reopenAfter(retryDelay)
    this.#disconnect()
    if (this.#isBehind && this.typing && !this.typing.sent) {
      this.typing.nextPush(-1)
      this.#store()
    }
    this.#opening = true
    const answer = await post('open', {doc: this.doc, client: this.slot.client, kept: this.typing?.snapshot().kept})
      .catch(() => null)
    this.#opening = false
    this.lost = !answer
    this.refusal = answer?.refusal
    if (!answer?.writer || !answer.update) {
      if (tooLong.includes(this.refusal?.code ?? '')) this.typing?.takeBack()
      this.#reopenAfter(retryDelay)
      this.screen.refresh()
      return
    }
    this.#listen(answer.writer)
    this.typing ??= new Typing(answer.update.text ?? '')
    this.#isBehind = false
    if (this.typing.collides(answer.update)) {
      this.typing.acknowledge(answer.update)
      this.#stayBehind()
      return
    }
    this.#show(this.typing.reopen(answer.update), answer.update)
    if (!this.#wanted) this.stop()
  }

  /** @param {string} writer */
  #listen(writer) {
    const events = new EventSource('/writing/events?writer=' + encodeURIComponent(writer))
    this.#connection = {writer, events}
    this.#staleRev = -1
    this.#sentCaret = -1
    this.#reopenAfter(maxSilence)
    events.onerror = () => this.#fail()
    events.onmessage = ({data}) => {
      this.#reopenAfter(maxSilence)
      /** @type {Update | null} */
      const update = JSON.parse(data)
      if (!update || !this.typing) return
      if (this.#mayCollide(this.typing) && this.typing.collides(update)) this.#stayBehind()
      else this.#show(this.typing.receive(update), update)
    }
  }

  /**
   * Reports whether typing must not be moved onto a change in its line. A key that crosses one on its way may be.
   * @param {Typing} typing
   */
  #mayCollide(typing) { return this.isStuck || typing.hasLongReplacement }

  #stayBehind() {
    const wanted = this.#wanted
    this.stop()
    this.#wanted = wanted
    this.#isBehind = true
    this.refusal = undefined
    this.changed()
  }

  /**
   * Has the node sign what it got before a paste. A later record would include others' changes to the pasted lines, and
   * every further edit of this device would then count as having seen them.
   * @param {Typing} typing
   */
  #signBeforePaste(typing) {
    if (this.#signedEarly === typing.seq || !typing.steps.some(step => step.seq)) return
    this.#signedEarly = typing.seq
    this.#request('flush', {doc: this.doc})
  }

  /** @param {Arrival[]} arrivals @param {Update} update */
  #show(arrivals, update) {
    this.update = update
    this.screen.receive(arrivals, update)
    this.changed()
  }

  async #push() {
    const typing = this.typing
    if (!typing || !this.#connection || this.#pushing || typing.sent || typing.rev === this.#staleRev) return
    if (this.screen.pastes().length) return this.#signBeforePaste(typing)
    const caret = this.screen.caret()
    if (typing.unsent.empty && caret === this.#sentCaret) return

    this.#pushing = true
    this.#sentCaret = caret
    const push = typing.nextPush(caret)
    this.#store()
    const refusal = await this.#request('push', {push})
    if (refusal && push.seq) typing.takeBack()
    if (refusal) this.#sentCaret = NaN // push again even if the user takes the typing back, which clears the message
    if (refusal?.code === 'writing/stale') this.#staleRev = push.rev
    await sleep(this.refusal ? retryDelay : minPushGap)
    this.#pushing = false
    this.changed()
  }

  /**
   * Returns the node's refusal, if it is certain that the request had no effect.
   * @param {string} action
   * @param {object} body
   */
  async #request(action, body) {
    const connection = this.#connection
    if (!connection) return
    const answer = await post(action, {writer: connection.writer, ...body}).catch(() => null)
    if (connection !== this.#connection) return // opening again settles it
    if (!answer || answer.refusal?.code === 'writing/closed') {
      this.#fail()
      return
    }
    if (answer.refusal?.code !== 'writing/stale') this.refusal = answer.refusal
    this.screen.refresh()
    return answer.refusal
  }
}
