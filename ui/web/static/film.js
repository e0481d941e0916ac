// Pictures follow each other in one place, fewer than three a second: faster ones can cause seizures (WCAG 2.3.1).
const film = [...document.querySelector('#film').children], still = document.querySelector('#still')
let round = []

const next = () => {
  // Each round has another order, or a camera that catches every second picture would miss the same ones for ever.
  if (!round.length) round = [...film]
  const [now] = round.splice(Math.floor(Math.random() * round.length), 1)
  for (const picture of film) picture.hidden = picture !== now && still.getAttribute('aria-pressed') === 'false'
}

still.hidden = false
still.addEventListener('click', () => still.setAttribute('aria-pressed', still.getAttribute('aria-pressed') === 'false'))
next()
setInterval(next, 350)
