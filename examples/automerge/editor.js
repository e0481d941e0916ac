// A page that edits a co-op's drafts together with its members. See docs/reference/automerge.md.
import { Repo, updateText } from "@automerge/automerge-repo"
import { WebSocketClientAdapter } from "@automerge/automerge-repo-network-websocket"

const $ = selector => document.querySelector(selector)
const field = $("textarea")

$("form").onsubmit = event => {
  event.preventDefault()
  connect().catch(error => ($("#notes").textContent = `${error.message}. Check both lines, and that Coop is serving.`))
}

async function connect() {
  const repo = new Repo({ network: [new WebSocketClientAdapter($("#address").value.trim())] })
  const index = await repo.find($("#index").value.trim())
  const drafts = await Promise.all(Object.values(index.doc().drafts).map(url => repo.find(String(url))))
  if (drafts.length === 0) {
    $("#notes").textContent = "There are no drafts. Start one in Coop, then connect again."
    return
  }
  const selected = () => drafts[$("select").selectedIndex]
  const refresh = () => show(selected().doc())
  $("select").replaceChildren(...drafts.map(draft => new Option(draft.doc().title)))
  $("select").onchange = refresh
  drafts.forEach(draft => draft.on("change", refresh))
  field.oninput = () => selected().change(doc => updateText(doc, ["text"], field.value))
  $("form").hidden = true
  $("main").hidden = false
  refresh()
}

function show({ text, conflicts, problems, waiting, closed }) {
  // Replace only the part that differs, so that the cursor stays in place.
  const old = field.value, common = Math.min(old.length, text.length)
  let start = 0, end = 0
  while (start < common && old[start] === text[start]) start++
  while (start + end < common && old.at(-1 - end) === text.at(-1 - end)) end++
  if (old !== text) field.setRangeText(text.slice(start, text.length - end), start, old.length - end)

  field.readOnly = Boolean(closed)
  $("#notes").textContent = [
    ...conflicts.map(c => "Conflict: " + c.values.map(v => `${v.author?.name} wrote “${v.value}”`).join(", ")),
    ...[closed, waiting, problems.at(-1)].filter(Boolean).map(note => note.text),
  ].join("\n")
}
