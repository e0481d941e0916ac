package movein

import (
	"maps"
	"slices"
	"strings"

	"coop/node/format/sheet"
)

// Contact has the private details of a [Holder]. It is read only with [Options.Details].
type Contact struct{ LegalName, Address, Phone, Email, Notes string }

// The fields of a [Contact] that files have.
const (
	contactName = iota
	contactAddress
	contactPhone
	contactEmail
)

var contactHeadings = [...][]string{
	contactName: {"legal name", "full name", "vollständiger Name", "nombre completo"},
	contactAddress: {
		"address", "street", "postcode", "city", "Adresse", "Anschrift", "Straße", "PLZ", "Ort", "dirección",
		"código postal", "ciudad",
	},
	contactPhone: {"phone", "telephone", "mobile", "alternative phone", "Telefon", "Handy", "teléfono", "móvil"},
	contactEmail: {"email", "e-mail", "email address", "correo", "correo electrónico"},
}

// contactColumns maps columns to the fields of a [Contact].
type contactColumns map[int]int

// contactColumns finds them by heading, and by position in a program's own layout, which may be in any language.
func (t *table) contactColumns(balance int) contactColumns {
	columns := contactColumns{}
	switch {
	case !t.Details:
		return nil
	case t.Source == Foodsoft && len(t.header) >= 12 && balance == 3:
		columns = contactColumns{5: contactName, 6: contactPhone, 7: contactAddress}
	case t.Source == TimeOverflow && len(t.header) == 9 && balance == 8:
		columns = contactColumns{2: contactEmail, 3: contactPhone, 4: contactPhone}
	}
	for column, heading := range t.header {
		for field, headings := range contactHeadings {
			if isOneOf(heading, headings...) {
				columns[column] = field
			}
		}
	}
	return columns
}

func (c contactColumns) used() []int { return slices.Sorted(maps.Keys(c)) }

func (c contactColumns) read(row sheet.Row) Contact {
	var parts [len(contactHeadings)][]string
	for _, column := range c.used() {
		if value := cell(row, column); value != "" {
			parts[c[column]] = append(parts[c[column]], value)
		}
	}
	join := func(field int) string { return strings.Join(parts[field], ", ") }
	return Contact{
		LegalName: join(contactName), Address: join(contactAddress), Phone: join(contactPhone),
		Email: join(contactEmail),
	}
}
