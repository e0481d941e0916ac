// Switches the tour's plug without reloading the page, so that the frames show the changes as they arrive.
const plug = document.getElementById('plug')

plug.addEventListener('submit', async event => {
  event.preventDefault()
  const online = event.submitter.value === 'online'
  const body = new URLSearchParams({do: event.submitter.value})
  const response = await fetch('/sample', {method: 'POST', body, redirect: 'manual'}).catch(() => null)
  if (response?.type !== 'opaqueredirect') return location.reload() // which shows what is wrong
  document.body.toggleAttribute('data-plugged', online)
  const next = online ? document.getElementById('next') : plug.querySelector('[value=online]')
  next.focus({preventScroll: true}) // the button that had the focus is hidden now
})

// The way on appears where the plug's button was, so a double click would skip the merge.
document.getElementById('next').addEventListener('click', event => {
  if (event.detail > 1) event.preventDefault()
})
