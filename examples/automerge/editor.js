// @ts-check
// A page that edits a co-op's drafts together with its members. See docs/reference/automerge.md.
import { automergeSyncPlugin } from "@automerge/automerge-codemirror"
import { Repo } from "@automerge/automerge-repo"
import { WebSocketClientAdapter } from "@automerge/automerge-repo-network-websocket"
import { defaultKeymap } from "@codemirror/commands"
import { EditorState, Transaction } from "@codemirror/state"
import { EditorView, keymap } from "@codemirror/view"

/**
 * @typedef {{ text: string, hint?: string }} Note
 * @typedef {{ values: { value: string, author?: { name: string } }[] }} Conflict
 * @typedef {{
 *   title: string, text: string, conflicts: Conflict[], problems: Note[], waiting: Note | null, closed?: Note
 * }} Draft
 * @typedef {import("@automerge/automerge-repo").DocHandle<Draft>} DraftHandle
 * @typedef {import("@automerge/automerge-repo").AutomergeUrl} Url
 */

const form = /** @type {HTMLFormElement} */ (document.querySelector("form"))
const main = /** @type {HTMLElement} */ (document.querySelector("main"))
const choice = /** @type {HTMLSelectElement} */ (document.querySelector("select"))
const notes = /** @type {HTMLElement} */ (document.querySelector("#notes"))
const view = new EditorView({ parent: main })

form.onsubmit = event => {
  event.preventDefault()
  const typed = new FormData(form)
  connect(String(typed.get("address")).trim(), String(typed.get("index")).trim()).catch(error => {
    notes.textContent = `${error.message}. Check both lines, and that Coop is running.`
  })
}

/**
 * @param {string} address
 * @param {string} indexUrl
 */
async function connect(address, indexUrl) {
  const network = new WebSocketClientAdapter(address)
  const repo = new Repo({ network: [network] })
  /** @type {import("@automerge/automerge-repo").DocHandle<{ drafts: Record<string, Url> }>} */
  const index = await repo.find(/** @type {Url} */ (indexUrl))
  const urls = /** @type {Url[]} */ (Object.values(index.doc().drafts).map(String))
  /** @type {DraftHandle[]} */
  const drafts = await Promise.all(urls.map(url => repo.find(url)))
  if (drafts.length === 0) {
    notes.textContent = "There are no drafts. Start one in Coop, then connect again."
    return
  }
  let isOnline = true
  const refresh = () => showNotes(drafts[choice.selectedIndex].doc(), isOnline)
  const open = () => {
    edit(drafts[choice.selectedIndex])
    refresh()
  }
  network.on("peer-candidate", () => {
    isOnline = true
    refresh()
  })
  network.on("peer-disconnected", () => {
    isOnline = false
    refresh()
  })
  drafts.forEach(draft => draft.on("change", refresh))
  choice.replaceChildren(...drafts.map(draft => new Option(draft.doc().title)))
  choice.onchange = open
  form.hidden = true
  main.hidden = false
  open()
}

// The plugin moves the cursor behind text that arrives exactly there, which would tear the sentence being typed.
const keepCursor = EditorState.transactionFilter.of(change => {
  const onlyMovesCursor = change.selection && !change.docChanged
  return onlyMovesCursor && !change.annotation(Transaction.userEvent) ? [] : change
})

/** @param {DraftHandle} handle */
function edit(handle) {
  const extensions = [
    automergeSyncPlugin({ handle, path: ["text"] }),
    keepCursor,
    keymap.of(defaultKeymap),
    EditorState.lineSeparator.of("\n"), // or a "\r\n" would shift all later positions
    EditorView.lineWrapping,
    EditorView.contentAttributes.of({ "aria-label": "Text" }),
  ]
  view.setState(EditorState.create({ doc: handle.doc().text, extensions }))
}

/**
 * @param {Draft} draft
 * @param {boolean} isOnline
 */
function showNotes({ conflicts, problems, waiting, closed }, isOnline) {
  const lines = conflicts.map(({ values }) => {
    return "Conflict: " + values.map(v => `${v.author?.name} wrote “${v.value}”`).join(", ")
  })
  for (const note of [closed, waiting, problems.at(-1)]) {
    if (note) lines.push(`Coop says: ${note.text}.`)
  }
  if (closed) lines.push("Copy what you typed, then reload this page.")
  if (!isOnline) lines.push("Not connected to Coop. Keep this page open, or what you type now is lost.")
  notes.textContent = lines.join("\n")
}
