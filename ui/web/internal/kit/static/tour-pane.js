// Prepares a sample's page for a frame of the tour. It runs before the page is drawn, so that nothing flickers.
if (self !== top) {
  document.documentElement.dataset.pane = self.name // see tour-pane.css
  addEventListener('DOMContentLoaded', () => {
    const ballot = document.querySelector('form.vote:not(:has(:checked))')
    const yes = ballot?.querySelector('[value=yes]')
    if (yes) yes.checked = true
  })
}
