package webtest

import (
	"context"
	"testing"
)

// typeAndSendAnother is a script that types into each form of the page in turn, and sends another one. It returns the
// names of the fields whose typing would have been lost without a question. It leaves the page as it was.
const typeAndSendAnother = `(async () => {
	const findForms = () => [...document.querySelectorAll('main form[method=post]')]
	if (findForms().length < 2 || !document.getElementById('unsaved-question')) return []
	for (let i = 0; !('guarded' in document.body.dataset); i++) {
		if (i == 6000) throw new Error('typing does not load its guard')
		dispatchEvent(new Event('input')) // again, in case the page's script was not listening yet
		await new Promise(go => setTimeout(go, 10))
	}
	const forms = findForms() // a live update may have replaced one during the wait
	if (forms.length < 2) return []
	const lost = []
	for (const form of forms.filter(form => !form.matches('[data-keep], [data-saved]'))) {
		const field = [...form.querySelectorAll('textarea, input')]
			.find(field => ['text', 'textarea'].includes(field.type) && !field.readOnly && !field.closest('[hidden]'))
		if (!field) continue
		const before = field.value
		field.value += '7'
		const sent = forms.find(other => other !== form).dispatchEvent(new SubmitEvent('submit', {cancelable: true}))
		const question = document.querySelector('dialog[open]')
		if (sent || !question) lost.push(field.name)
		question?.remove()
		field.value = before
	}
	return lost
})()`

// checkTypingIsGuarded checks that sending one form of the open page does not silently drop the typing in another.
func checkTypingIsGuarded(t testing.TB, ctx context.Context, page string) {
	t.Helper()
	if lost := Evaluate[[]string](t, ctx, typeAndSendAnother); len(lost) > 0 {
		t.Errorf("%s drops what was typed into %q when another form is sent", page, lost)
	}
}
