// Shows a form's progress bar while the server handles it, and hides it again when the user comes back to the page.
addEventListener('submit', event => event.target.querySelector('.working')?.removeAttribute('hidden'))
addEventListener('pageshow', () => document.querySelectorAll('.working').forEach(bar => { bar.hidden = true }))
