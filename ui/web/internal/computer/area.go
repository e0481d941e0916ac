// Package computer has the pages for starting, keys, syncing, backups and hosting. Invitations and join requests also
// concern devices, so it uses package people.
package computer

import (
	"embed"
	"html/template"

	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/people"
	"coop/ui/web/internal/shared"
)

//go:embed pages
var templates embed.FS

// Area holds the package's part of the site.
var Area = &kit.Area{
	Subjects: []kit.Subject{
		settingsSubject, deviceSubject, hostingSubject, reminderSubject, startSubject, accountSubject,
	},
	Uses:      []*kit.Area{shared.Area, people.Area},
	Templates: templates,
	Funcs:     templateFuncs,
}

// templateFuncs returns the functions that this package adds to templates.
func templateFuncs(kit.Translator) template.FuncMap {
	return template.FuncMap{
		"syncing": func(f kit.Frame) syncHelpers { return syncHelpers{f} },
	}
}
