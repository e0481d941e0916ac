package people

import (
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// ProgramPath is the page that explains updating, and hands the program on.
const ProgramPath = "/program"

// programSubject has the page at [ProgramPath].
var programSubject = kit.Subject{
	Name: "program",
	Routes: []kit.Route{{Path: ProgramPath, Show: showProgram, Actions: kit.Actions{
		"drive": writeDrive, "serve": openDownloads, "stop": closeDownloads,
	}}},
	Tab:           kit.SettingsMenu,
	NeedsComputer: []string{ProgramPath},
}

// programPage is the data of the page at [ProgramPath].
type programPage struct {
	handOn
	Code *invitationCode // always nil; the forms are shared with the page of an invitation
}

func showProgram(*api.Presenter, *kit.Request) (kit.Page, error) {
	return kit.Page{Template: "program", Title: "Update Coop", Data: programPage{}, Style: "invites"}, nil
}
