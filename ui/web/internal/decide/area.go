// Package decide has the pages for proposals, polls, meetings, boards, bylaws and secret ballots.
package decide

import (
	"embed"
	"html/template"

	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

//go:embed pages
var templates embed.FS

// Area holds the package's part of the site.
var Area = &kit.Area{
	Subjects: []kit.Subject{
		decisionSubject, pollSubject, meetingSubject, proxySubject, roomSubject, boardSubject, rulesSubject,
		writingSubject,
	},
	Uses:      []*kit.Area{shared.Area},
	Templates: templates,
	Funcs:     templateFuncs,
}

// templateFuncs returns the functions that this package adds to templates.
func templateFuncs(v kit.Translator) template.FuncMap {
	return template.FuncMap{
		"meetings":  func(f kit.Frame) meetingHelpers { return meetingHelpers{f} },
		"band":      func(p decideapi.Proposal) template.HTML { return resultBar(v, p) },
		"largeBand": func(p decideapi.Proposal) template.HTML { return largeResultBar(v, p) },
		"rule":      func(r decideapi.Result) string { return r.Summary.Text },
	}
}
