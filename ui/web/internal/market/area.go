// Package market has the pages for listings and deals.
package market

import (
	"embed"
	"html/template"

	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

//go:embed pages
var templates embed.FS

// Area holds the package's part of the site.
var Area = &kit.Area{
	Subjects: []kit.Subject{
		listingSubject, dealSubject, uploadSubject,
	},
	Uses:      []*kit.Area{shared.Area},
	Templates: templates,
	Funcs:     templateFuncs,
}

// templateFuncs returns the functions that this package adds to templates.
func templateFuncs(v kit.Translator) template.FuncMap {
	return template.FuncMap{
		"deals":      func(f kit.Frame) dealHelpers { return dealHelpers{f} },
		"listings":   func(f kit.Frame) listingHelpers { return listingHelpers{f} },
		"priceInput": func(kept string) string { return shared.PriceInput(v, kept) },
	}
}
