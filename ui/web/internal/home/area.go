// Package home has Home, the search, the notifications, Help and the pages that list other pages. They gather things
// from all areas, so this package may use any of them.
package home

import (
	"embed"
	"html/template"

	"coop/ui/api"
	"coop/ui/web/internal/books"
	"coop/ui/web/internal/computer"
	"coop/ui/web/internal/decide"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/market"
	"coop/ui/web/internal/orders"
	"coop/ui/web/internal/people"
	"coop/ui/web/internal/shared"
)

//go:embed pages
var templates embed.FS

// Area holds the package's part of the site.
var Area = &kit.Area{
	Subjects: []kit.Subject{
		homeSubject, editsSubject, menuSubject, helpSubject,
	},
	Uses:      []*kit.Area{shared.Area, market.Area, orders.Area, decide.Area, books.Area, people.Area, computer.Area},
	Templates: templates,
	Funcs:     templateFuncs,
}

// templateFuncs returns the functions that this package adds to templates.
func templateFuncs(v kit.Translator) template.FuncMap {
	return template.FuncMap{
		"home": func(f kit.Frame) homeHelpers { return homeHelpers{f} },
		"ways": func(a api.Apart) []string { return conflictingValues(v, a) },
	}
}
