// The stock automerge-repo client under a test's control. Each line of input is a JSON array with the name of an
// action and its arguments, and each line of output is a result.
import { createInterface } from "node:readline"
import * as Automerge from "@automerge/automerge"
import { Repo, splice } from "@automerge/automerge-repo"
import { WebSocketClientAdapter } from "@automerge/automerge-repo-network-websocket"

// Under Node, the adapter throws if a connection breaks at certain moments. It reconnects all the same.
process.on("uncaughtException", error => console.error(error.message))

const repo = new Repo()
let adapter
const change = async (url, edit) => (await repo.find(url)).change(edit)

// replace changes only the characters that differ, as typing does.
function replace(doc, from, to) {
  const at = doc.text.indexOf(from)
  if (at < 0) throw new Error(`${doc.text} lacks ${from}`)
  let same = ""
  for (const char of from) {
    if (!to.startsWith(same + char)) break
    same += char
  }
  splice(doc, ["text"], at + same.length, from.length - same.length, to.slice(same.length))
}

const actions = {
  async connect(address) {
    adapter = new WebSocketClientAdapter(address, 1000)
    const joined = new Promise(resolve => repo.networkSubsystem.once("peer", resolve))
    repo.networkSubsystem.addNetworkAdapter(adapter)
    await joined
  },
  disconnect: () => repo.networkSubsystem.removeNetworkAdapter(adapter),
  read: async url => (await repo.find(url)).doc(),
  set: (url, field, value) => change(url, doc => { doc[field] = value }),
  push: (url, field, item) => change(url, doc => { doc[field].push(item) }),
  replace: (url, from, to) => change(url, doc => replace(doc, from, to)),
  async lastChange(url) {
    const { time, message } = Automerge.getHistory(await actions.read(url)).at(-1).change
    return { ...JSON.parse(message), time }
  },
  editFile(base64, from, to) {
    const doc = Automerge.change(Automerge.load(Buffer.from(base64, "base64")), doc => replace(doc, from, to))
    return Buffer.from(Automerge.save(doc)).toString("base64")
  },
}

for await (const line of createInterface({ input: process.stdin })) {
  const [name, ...args] = JSON.parse(line)
  try {
    console.log(JSON.stringify({ result: await actions[name](...args) }))
  } catch (error) {
    console.log(JSON.stringify({ error: error.stack }))
  }
}
process.exit()
