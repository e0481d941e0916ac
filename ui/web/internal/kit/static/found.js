// Fills the form for a new co-op with what the browser knows: its time zone, and the names of currencies.
const form = document.getElementById('zone').form
const {zone, iso} = form.elements

zone.value ||= Intl.DateTimeFormat().resolvedOptions().timeZone ?? ''
document.getElementById('zones').append(...(Intl.supportedValuesOf?.('timeZone') ?? []).map(name => new Option(name)))

const names = new Intl.DisplayNames(document.documentElement.lang, {type: 'currency', fallback: 'none'})
for (const option of iso.options) {
  const name = option.value && names.of(option.value)
  if (name) option.text = `${option.value} · ${name}`
}

// Euros are only a suggestion, which another currency replaces.
iso.addEventListener('change', () => {
  const euros = form.querySelector('[name=unit][value=euro]')
  if (iso.value && euros.defaultChecked) euros.checked = false
})
