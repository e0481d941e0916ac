// A peer on automerge-repo, with its file storage and WebSocket adapters. All listings are in one document, and their
// strings are not collaborative text.
import { readFileSync, writeFileSync } from "node:fs"
import { ImmutableString, Repo } from "@automerge/automerge-repo"
import { WebSocketClientAdapter, WebSocketServerAdapter } from "@automerge/automerge-repo-network-websocket"
import { NodeFSStorageAdapter } from "@automerge/automerge-repo-storage-nodefs"

const patience = 3_600_000 // the default timeouts drop a peer that is busy

export async function open(dir, onChange) {
  const repo = new Repo({ storage: new NodeFSStorageAdapter(`${dir}/store`) })
  let handle
  const use = found => {
    handle = found
    handle.on("change", onChange)
  }
  return {
    create() {
      use(repo.create({}))
      writeFileSync(`${dir}/url`, handle.url)
    },
    load: async () => use(await repo.find(readFileSync(`${dir}/url`, "utf8"))),
    serve(server) {
      repo.networkSubsystem.addNetworkAdapter(new WebSocketServerAdapter(server, patience))
      return handle.url
    },
    async join(address, url) {
      const joined = new Promise(resolve => repo.networkSubsystem.once("peer", resolve))
      repo.networkSubsystem.addNetworkAdapter(new WebSocketClientAdapter(address, patience))
      await joined
      use(await repo.find(url))
    },
    write: listings => handle.change(doc => {
      for (const [key, fields] of listings) {
        doc[key] = Object.fromEntries(Object.entries(fields).map(([name, text]) => [name, new ImmutableString(text)]))
      }
    }),
    title: key => handle.doc()[key]?.title.toString(),
    flush: () => repo.flush(),
  }
}
