// Lets a voter rank options by dragging. The menus remain the ballot, so it also works with a keyboard or without this
// script. Pointer events are used because touch screens have no HTML drag and drop.
const hint = document.getElementById('drag-hint'), ballot = hint.parentElement
const rows = () => [...ballot.querySelectorAll('.mark')]
const menu = row => row.querySelector('select')
const rank = row => Number(menu(row).value) || Number.MAX_SAFE_INTEGER

// Ranks the dragged row, those above it, and those that had a rank. The others stay off the ballot.
function renumber(dragged) {
  const all = rows(), at = all.indexOf(dragged)
  all.filter((row, i) => i <= at || menu(row).value).forEach((row, i) => { menu(row).value = i + 1 })
}

// Moves the other rows, because moving the dragged one would release the pointer.
function drag(row, y) {
  const others = rows().filter(other => other !== row)
  const above = others.filter(other => other.getBoundingClientRect().top + other.offsetHeight / 2 < y)
  if (above.length === rows().indexOf(row)) return
  row.before(...above)
  row.after(...others.slice(above.length))
  renumber(row)
}

hint.hidden = false
for (const row of rows().sort((a, b) => rank(a) - rank(b))) {
  const grip = Object.assign(document.createElement('span'), {className: 'grip'})
  grip.addEventListener('pointerdown', event => {
    event.preventDefault()
    grip.setPointerCapture(event.pointerId)
  })
  grip.addEventListener('pointermove', event => grip.hasPointerCapture(event.pointerId) && drag(row, event.clientY))
  row.classList.add('draggable')
  row.prepend(grip)
  ballot.append(row)
}
