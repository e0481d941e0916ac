package kit

import (
	"slices"

	"coop/crdt/record"
	"coop/node/service"
	"coop/ui/api"
	"coop/ui/api/allapi"
)

// maxEditsOnPage is how many edits the page of a thing shows. Home leads to all of them.
const maxEditsOnPage = 3

// readWaitingEdits finds the edits of what a page shows that have not taken effect. They belong to the page with their
// item's {id}, or to those in [Subject.EditedOn].
func (r *Request) readWaitingEdits(pr *api.Presenter, p Route) {
	r.edits = nil
	for _, o := range service.Edits.Open(pr.View) {
		isHere := r.PathValue("id") == o.In.String()
		if o.In == (record.ID{}) {
			isHere = slices.Contains(r.Server.Site.merged.EditedOn[o.Type], p.Path)
		}
		if isHere && len(r.edits) < maxEditsOnPage {
			r.edits = append(r.edits, allapi.PresentEdit(pr, o))
		}
	}
}

// WaitingEdits returns the edits of what the page shows that have not taken effect.
func (f Frame) WaitingEdits() []allapi.Edit { return f.edits }
