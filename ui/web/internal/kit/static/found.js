// Fills the form for a new co-op with what the browser knows: its time zone, and the names of currencies.
const form = document.getElementById('zone').form
const {zone, iso, template, own} = form.elements

zone.value ||= Intl.DateTimeFormat().resolvedOptions().timeZone ?? ''
document.getElementById('zones').append(...(Intl.supportedValuesOf?.('timeZone') ?? []).map(name => new Option(name)))

const names = new Intl.DisplayNames(document.documentElement.lang, {type: 'currency', fallback: 'none'})
for (const option of iso.options) {
  const name = /^[A-Z]{3}$/.test(option.value) && names.of(option.value)
  if (name) option.text = `${option.value} · ${name}`
}

// The currency follows the kind of co-op, unless the user has chosen another.
const suited = () => template.selectedOptions[0].dataset.unit === 'hour' ? 'hour' : iso.dataset.local
let chosen = iso.value !== 'auto' && iso.value !== suited()
const suggest = () => { if (!chosen) iso.value = suited() }
suggest()
iso.querySelector('[value=auto]').remove()
template.addEventListener('change', suggest)
iso.addEventListener('change', () => {
  chosen = true
  if (iso.value === 'own') own.closest('details').open = true
})
