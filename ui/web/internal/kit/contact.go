package kit

import (
	"html/template"
	"strings"
)

// ContactLink links to a customer's email address or phone number, if it looks like one.
func (Frame) ContactLink(contact string) template.HTML {
	const minDigits = 5
	dialled := strings.Map(func(r rune) rune {
		if strings.ContainsRune(" ()./-", r) {
			return -1
		}
		return r
	}, contact)
	switch {
	case len(dialled) >= minDigits && strings.Trim(strings.TrimPrefix(dialled, "+"), "0123456789") == "":
		return Link("tel:"+dialled, contact)
	case strings.Count(contact, "@") == 1 && !strings.ContainsAny(contact, " ?&%"):
		return Link("mailto:"+contact, contact)
	}
	return Isolated(contact)
}
