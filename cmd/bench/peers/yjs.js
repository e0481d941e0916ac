// A peer on Yjs, with y-leveldb for storage and its sync protocol over a WebSocket. All listings are in one document.
import { once } from "node:events"
import * as decoding from "lib0/decoding"
import * as encoding from "lib0/encoding"
import { WebSocket } from "ws"
import { LeveldbPersistence } from "y-leveldb"
import * as protocol from "y-protocols/sync"
import * as Y from "yjs"

export async function open(dir, onChange) {
  const storage = new LeveldbPersistence(`${dir}/store`)
  const doc = await storage.getYDoc("listings")
  const all = doc.getMap()
  let stored // the storage writes in order, so the last write stands for all
  doc.on("update", update => {
    stored = storage.storeUpdate("listings", update)
    onChange()
  })

  function syncWith(socket) {
    const send = write => {
      const message = encoding.encode(write)
      if (message.length > 0) socket.send(message)
    }
    socket.on("message", data => send(out => protocol.readSyncMessage(decoding.createDecoder(data), out, doc, socket)))
    socket.on("error", () => {}) // the other process was stopped
    doc.on("update", (update, origin) => origin === socket || send(out => protocol.writeUpdate(out, update)))
    send(out => protocol.writeSyncStep1(out, doc))
  }

  return {
    create() {},
    load() {},
    serve: server => void server.on("connection", syncWith),
    async join(address) {
      const socket = new WebSocket(address)
      socket.on("open", () => syncWith(socket))
      await once(socket, "open")
    },
    write: listings => doc.transact(() => {
      for (const [key, fields] of listings) all.set(key, new Y.Map(Object.entries(fields)))
    }),
    title: key => all.get(key)?.get("title"),
    flush: () => stored,
  }
}
