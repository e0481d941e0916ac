// Prints a co-op's documents, and each again when it changes: node follow.js ADDRESS INDEX
import { Repo } from "@automerge/automerge-repo"
import { WebSocketClientAdapter } from "@automerge/automerge-repo-network-websocket"

const repo = new Repo({ network: [new WebSocketClientAdapter(process.argv[2])] })
const followed = new Set()

async function follow(url, show) {
  if (followed.has(url)) return
  followed.add(url)
  const handle = await repo.find(url)
  handle.on("change", ({ doc }) => show(doc))
  show(handle.doc())
}

follow(process.argv[3], ({ listings, drafts, proposals, ledger }) => {
  for (const url of Object.values({ ...listings, ...drafts, ...proposals, ...ledger })) {
    follow(String(url), doc => console.log(JSON.stringify(doc)))
  }
})
