package home

import (
	"cmp"
	"html/template"
	"net/url"
	"path"

	"coop/node/command"
	"coop/node/edit"
	"coop/node/service"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/kit"
)

const editsPath = "/edits"

// editsSubject has the page of the edits that have not taken effect.
var editsSubject = kit.Subject{
	Name: "edits",
	Routes: []kit.Route{
		{Path: editsPath, Show: showEdits, Actions: kit.Actions{"apply": applyEdit, "discard": discardEdit}},
	},
	Tab: "/",
	EditedOn: map[string][]string{
		"invoice-settings": {"/billing/setup"}, "tax": {"/invoices/tax"}, "menu": {kit.SetupPath},
		"category": {"/books/categories"}, "storefront": {"/storefront", "/storefront/edit"},
		"shelf": {"/shop/stock"}, "description": {"/shop/stock", "/shop/details"},
	},
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		style := kit.TaskStyle{
			Heading: f.Say("Waiting changes"), Action: f.Say("Compare"), Path: kit.FixedPath(editsPath),
			MorePath: editsPath,
		}
		return map[view.TaskKind]kit.TaskStyle{edit.TaskEdit: style, edit.TaskEditWaiting: style}
	},
}

func showEdits(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	out, err := allapi.EditsRoute.Answer(pr, api.Nothing{})
	return kit.Page{Template: "edits", Title: "Waiting changes", Data: out}, err
}

func applyEdit(r *kit.Request) (string, error) {
	return settleEdit(r, service.ApplyEdit{Edit: r.Typed("edit")}, r.Say("The change is saved."))
}

func discardEdit(r *kit.Request) (string, error) {
	return settleEdit(r, service.DiscardEdit{Edit: r.Typed("edit")}, r.Say("The change was discarded."))
}

// settleEdit signs an answer, and returns to the page that asked. That is always one of this site.
func settleEdit(r *kit.Request, cmd command.Command, done template.HTML) (string, error) {
	back := url.URL{Path: path.Clean("/" + cmp.Or(r.Typed("back"), editsPath))}
	return r.SignAndConfirm(cmd, done, back.EscapedPath())
}
