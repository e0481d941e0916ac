// One process of a library under comparison, which compare.js controls: node peer.js LIBRARY FOLDER
import { EventEmitter, once } from "node:events"
import { WebSocketServer } from "ws"

const events = new EventEmitter()
const library = await import(`./${process.argv[2]}.js`)
const peer = await library.open(process.argv[3], () => events.emit("change"))

// now returns milliseconds on a clock that all processes share.
const now = () => Number(process.hrtime.bigint()) / 1e6

// listing returns the key and the fields of the listing that cmd/bench writes.
const listing = i => [`listing-${i}`, {
  kind: "offer", title: `Brown bread number ${i}`, category: "Bakery", price: "2.20 hour", place: "House 3",
  text: "Sourdough of wheat and rye, baked on Fridays in the oven of the house. " +
    "Tell me until Thursday how many you want, and fetch them from the kitchen.",
}]

const actions = {
  ...peer,
  async serve() {
    const server = new WebSocketServer({ host: "127.0.0.1", port: 0 })
    await once(server, "listening")
    return [`ws://127.0.0.1:${server.address().port}`, peer.serve(server)]
  },
  // write adds listings in one change, and returns when it began.
  write(first, count) {
    const began = now()
    peer.write(Array.from({ length: count }, (_, i) => listing(first + i)))
    return began
  },
  // see waits for listings, and returns when it had them all.
  async see(first, count) {
    for (let i = first; i < first + count; i++) {
      const [key, { title }] = listing(i)
      while (peer.title(key) !== title) await once(events, "change")
    }
    return now()
  },
}

process.on("message", async ([name, ...args]) => process.send({ result: await actions[name](...args) }))
process.on("disconnect", () => process.exit())
process.send({})
