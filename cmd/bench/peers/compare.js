// Runs the workloads W1, W2 and W5 on Coop, automerge-repo and Yjs, and prints a table of medians.
// docs/internals/performance.md has the method. Usage: node compare.js BENCH [-small], with cmd/bench built as BENCH.
import { execFileSync, fork } from "node:child_process"
import { once } from "node:events"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { setTimeout as sleep } from "node:timers/promises"

const [bench, ...flags] = process.argv.slice(2)
const small = flags.includes("-small")
const listings = small ? 20 : 10_000, perChange = small ? 10 : 1000, runs = small ? 1 : 3
const pauseMillis = 150 // between writes, which is longer than automerge-repo's throttle
const writes = small ? 4 : 500, writesWithPauses = small ? 4 : 40
const maxRepeatMillis = 15_000 // after which a workload is not run again
const maxStepMillis = 300_000

const root = mkdtempSync(`${tmpdir()}/peers-`)
process.on("exit", () => rmSync(root, { recursive: true, force: true }))

async function start(library, dir = mkdtempSync(`${root}/`)) {
  const child = fork(new URL("peer.js", import.meta.url), [library, dir])
  const exited = once(child, "exit")
  child.on("exit", status => status && process.exit(status))
  const reply = async () => (await once(child, "message", { signal: AbortSignal.timeout(maxStepMillis) }))[0].result
  await reply()
  return { dir, do: (...action) => (child.send(action), reply()), stop: () => (child.kill(), exited) }
}

async function median(count, measure) {
  const values = [], end = performance.now() + maxRepeatMillis
  for (let i = 0; i < count && performance.now() < end; i++) values.push(await measure(i))
  return values.sort((a, b) => a - b)[(values.length - 1) >> 1]
}

// initialSync measures W1.
async function initialSync(library, address) {
  const newcomer = await start(library), began = performance.now()
  await newcomer.do("join", ...address)
  await newcomer.do("see", 0, listings)
  await newcomer.do("flush")
  const took = performance.now() - began
  await newcomer.stop()
  return took
}

// latency measures W2, with a pause before each write or without.
async function latency(library, pauses) {
  const writer = await start(library), reader = await start(library)
  await writer.do("create")
  await reader.do("join", ...await writer.do("serve"))
  const took = await median(pauses ? writesWithPauses : writes, async i => {
    const seen = reader.do("see", i, 1)
    if (pauses) await sleep(pauseMillis)
    const began = await writer.do("write", i, 1)
    return await seen - began
  })
  await reader.stop()
  await writer.stop()
  return took
}

// startUp measures W5.
async function startUp(library, dir) {
  const began = performance.now(), peer = await start(library, dir)
  await peer.do("load")
  await peer.do("see", listings - 20, 20)
  await peer.stop()
  return performance.now() - began
}

async function measureLibrary(library) {
  const full = await start(library)
  await full.do("create")
  for (let i = 0; i < listings; i += perChange) await full.do("write", i, perChange)
  await full.do("flush")
  const address = await full.do("serve")
  const w1 = await median(runs, () => initialSync(library, address))
  await full.stop()
  const w2 = [await latency(library, true), await latency(library, false)]
  return [w1, ...w2, await median(runs, () => startUp(library, full.dir))]
}

// measureCoop returns the first figure of a workload, in milliseconds.
function measureCoop(work) {
  const out = execFileSync(bench, ["-only", work, "-runs", runs, ...flags], { encoding: "utf8" })
  const { value, unit } = JSON.parse(out.split("\n")[0])
  return unit === "s" ? 1000 * value : value
}

const round = n => Number(n.toPrecision(2))
const format = millis => (millis < 200 ? `${round(millis)} ms` : `${round(millis / 1000)} s`)

const names = [
  `A new device receives ${listings.toLocaleString("en")} listings`,
  "A write reaches a peer, after a pause",
  "The same, without pauses",
  `Starting with ${listings.toLocaleString("en")} listings`,
]
const columns = [["W1", "W2 with pauses", "W2", "W5"].map(measureCoop)]
for (const library of ["automerge-repo", "yjs"]) columns.push(await measureLibrary(library))
console.log("| Work | Coop | automerge-repo 2.5 | Yjs 13 |\n|---|---|---|---|")
names.forEach((name, row) => console.log(`| ${name} | ${columns.map(column => format(column[row])).join(" | ")} |`))
