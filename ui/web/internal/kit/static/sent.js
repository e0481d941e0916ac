// When the user goes back to a form that was sent, the page says so and links to the result. This is only a notice:
// the server refuses repeats by itself.

// The token is kept in the history entry. Replacing the entry also turns a review, which answers a POST, into a GET,
// so that Back does not end at the browser's resubmission prompt. A page that shows a result only once is left alone.
addEventListener('submit', event => {
  const token = event.target.elements.once?.value
  if (token && !('result' in document.body.dataset)) history.replaceState({sent: token}, '')
})

// A refused secret ballot must not stay in the history as a POST.
if (location.pathname.endsWith('/secret-ballot')) history.replaceState(history.state, '')

addEventListener('pageshow', async () => {
  const token = history.state?.sent
  if (!token || document.getElementById('already-sent')) return
  const response = await fetch('/sent?once=' + encodeURIComponent(token)).catch(() => null)
  const result = response?.ok && await response.text()
  if (!result) return
  const note = document.getElementById('sent-note').content.cloneNode(true)
  note.querySelector('a').href = result
  document.getElementById('main').prepend(note)
  document.getElementById('already-sent').focus()
})
