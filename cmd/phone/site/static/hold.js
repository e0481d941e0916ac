// @ts-check
// The part of the service worker that holds back an update. This version does no new business under older rules, and
// a phone cannot go back to the version that does.

const workingRules = 7 // as WorkingRules in node/view
const maxStatusWait = 120_000 // milliseconds; the installed app may have to apply all its records first
const statusInterval = 2000 // milliseconds

/**
 * @typedef {{frameType: string, postMessage(message: object, transfer: Transferable[]): void}} ShellClient
 * @typedef {{matchAll(options: {includeUncontrolled: boolean}): Promise<readonly ShellClient[]>}} ShellClients
 */

/**
 * Throws if the installed app must stay for now. The browser tries again at its next check for updates.
 * @param {{registration: ServiceWorkerRegistration, clients: ShellClients}} scope that of the new service worker
 */
// eslint-disable-next-line no-unused-vars -- service-worker.js calls it, and the build joins the two files
async function checkMayReplace(scope) {
  if (!scope.registration.active) return
  const answers = [] // a slow node's answer to an earlier question counts too
  for (const end = Date.now() + maxStatusWait; Date.now() < end;) {
    const clients = await scope.clients.matchAll({includeUncontrolled: true})
    const shells = clients.filter(client => client.frameType === 'top-level')
    if (shells.length === 0) throw new Error('the installed app was closed before it named its rules')
    /** @type {Promise<undefined>} */
    const silence = new Promise(resolve => setTimeout(resolve, statusInterval, undefined))
    answers.push(...shells.map(askStatus))
    const status = await Promise.race([silence, ...answers])
    if (!status) continue
    if (status.me && (status.rules ?? 1) < workingRules) throw new Error('the co-op has not upgraded its rules')
    return
  }
  // An app that stays open without answering is broken, and only an update can help it.
}

/**
 * Asks the node in a tab for its status. It never resolves if the node does not run there.
 * @param {ShellClient} shell
 * @returns {Promise<{me?: object, rules?: number}>}
 */
function askStatus(shell) {
  const {port1, port2} = new MessageChannel(), decoder = new TextDecoder()
  const request = {api: true, method: 'GET', path: '/v2/status', headers: [], body: new Uint8Array()}
  shell.postMessage({type: 'request', request}, [port2])
  return new Promise(resolve => {
    let body = ''
    port1.onmessage = ({data: {chunk, done}}) => {
      body += decoder.decode(chunk, {stream: true})
      if (done) resolve(JSON.parse(body))
    }
  })
}
