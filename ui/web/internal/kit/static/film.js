// Shows a sequence of QR codes in one place, fewer than three a second: faster flashing can cause seizures (WCAG 2.3.1).
const film = [...document.querySelector('#film').children], still = document.querySelector('#still')
let round = []

const next = () => {
  // Each round uses another order. Otherwise a camera that catches every second code would always miss the same ones.
  if (!round.length) round = [...film]
  const [now] = round.splice(Math.floor(Math.random() * round.length), 1)
  for (const picture of film) picture.hidden = picture !== now && still.getAttribute('aria-pressed') === 'false'
}

still.hidden = false
still.addEventListener('click', () => still.setAttribute('aria-pressed', still.getAttribute('aria-pressed') === 'false'))
next()
setInterval(next, 350)
