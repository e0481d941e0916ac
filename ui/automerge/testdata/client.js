// The stock automerge-repo client under a test's control. Each line of input is a JSON array with the name of an
// action and its arguments, and each line of output is a result.
import { randomBytes } from "node:crypto"
import { createInterface } from "node:readline"
import * as Automerge from "@automerge/automerge"
import { Repo, splice } from "@automerge/automerge-repo"
import { WebSocketClientAdapter } from "@automerge/automerge-repo-network-websocket"

// Under Node, the adapter throws if a connection breaks at certain moments. It reconnects all the same.
process.on("uncaughtException", error => console.error(error.message))

// The library logs with console.log, which would put its lines among the results.
const reply = console.log
console.log = console.error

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

function split(doc, before, type) {
  const block = { type: new Automerge.ImmutableString(type), parents: [], attrs: {} }
  Automerge.splitBlock(doc, ["text"], doc.text.indexOf(before), block)
}

function link(doc, words, address) {
  const start = doc.text.indexOf(words)
  Automerge.mark(doc, ["text"], { start, end: start + words.length, expand: "none" }, "link", address)
}

function changeFile(base64, edit) {
  const doc = Automerge.change(Automerge.load(Buffer.from(base64, "base64")), edit)
  return Buffer.from(Automerge.save(doc)).toString("base64")
}

// A typist's cursor follows the others' changes, as an editor's does.
let typist
function newTypist(handle) {
  const typist = { handle, at: 0, isTyping: false }
  handle.on("change", ({ patches }) => {
    for (const { action, path, value, length = 1 } of typist.isTyping ? [] : patches) {
      if (path[0] !== "text" || !(path[1] < typist.at)) continue
      if (action === "splice") typist.at += value.length
      if (action === "del") typist.at -= Math.min(length, typist.at - path[1])
    }
  })
  return typist
}

function press(deleted, typed) {
  typist.at -= deleted.length
  typist.isTyping = true
  typist.handle.change(doc => splice(doc, ["text"], typist.at, deleted.length, typed))
  typist.isTyping = false
  typist.at += typed.length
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
  get: async (url, field) => (await actions.read(url))[field],
  set: (url, field, value) => change(url, doc => { doc[field] = value }),
  push: (url, field, item) => change(url, doc => { doc[field].push(item) }),
  replace: (url, from, to) => change(url, doc => replace(doc, from, to)),
  split: (url, before, type) => change(url, doc => split(doc, before, type)),
  link: (url, words, address) => change(url, doc => link(doc, words, address)),
  attach: (url, size) => change(url, doc => { doc.attachment = new Uint8Array(randomBytes(size)) }),
  // click puts the cursor behind some words, or at the end.
  async click(url, words) {
    if (typist?.handle.url !== url) typist = newTypist(await repo.find(url))
    const { text } = typist.handle.doc()
    typist.at = words ? text.indexOf(words) + words.length : text.length
  },
  type: key => press("", key),
  // backspace deletes the given character if it is before the cursor, and reports whether it was.
  backspace(key) {
    const isThere = typist.handle.doc().text.slice(0, typist.at).endsWith(key)
    if (isThere) press(key, "")
    return isThere
  },
  async lastChange(url) {
    const { time, message } = Automerge.getHistory(await actions.read(url)).at(-1).change
    return { ...JSON.parse(message), time }
  },
  editFile: (base64, from, to) => changeFile(base64, doc => replace(doc, from, to)),
  formatFile: (base64, words, address, before) => changeFile(base64, doc => {
    link(doc, words, address)
    split(doc, before, "paragraph")
  }),
}

for await (const line of createInterface({ input: process.stdin })) {
  const [name, ...args] = JSON.parse(line)
  try {
    reply(JSON.stringify({ result: await actions[name](...args) }))
  } catch (error) {
    reply(JSON.stringify({ error: error.stack }))
  }
}
process.exit()
