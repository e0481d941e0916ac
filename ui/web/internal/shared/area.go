// Package shared has what the pages of several areas show: comments, edit histories, prices, payments, statements,
// imports and QR codes. It has no routes. Code belongs here only once a second area needs it.
package shared

import (
	"embed"
	"html/template"

	"coop/ui/web/internal/kit"
)

//go:embed pages
var templates embed.FS

// Area holds the package's part of the site.
var Area = &kit.Area{
	Templates: templates,
	Funcs:     templateFuncs,
}

// templateFuncs returns the functions that this package adds to templates.
func templateFuncs(v kit.Translator) template.FuncMap {
	return template.FuncMap{
		"discussion": func(f kit.Frame) discussionHelpers { return discussionHelpers{f} },
		"payments":   func(f kit.Frame) paymentHelpers { return paymentHelpers{f} },
		"goods":      func(f kit.Frame) goodsHelpers { return goodsHelpers{f} },
		"tables":     func(f kit.Frame) tableHelpers { return tableHelpers{f} },
		"price":      func(stored string) string { return displayPrice(v, stored) },
		"field":      func(name, value string) string { return FormatListingField(v, name, value) },
		"fieldLabel": func(name string) string { return listingFieldLabel(v, name) },
		"clause":     func(name string) template.HTML { return clauseLabel(v, name) },
		"worth":      func(name, value string) template.HTML { return clauseValue(v, name, value) },
		"office":     func(name string) template.HTML { return roleName(v, name) },
		"fileSize":   func(bytes int) string { return fileSize(v, bytes) },
	}
}
