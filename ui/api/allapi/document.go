package allapi

import (
	"context"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/node/view"
	"coop/ui/api"
)

// DocumentRoute is the endpoint for exports to Automerge.
var DocumentRoute = api.DeclareCall(getDocument, api.Route[api.IDRequest, DocumentResponse]{
	Path: "document",
	Does: "export a listing, a draft or (with the ID \"ledger\") the committed ledger to Automerge",
})

type (
	// DocumentResponse holds a listing, a draft or the ledger as a standard Automerge file.
	DocumentResponse struct {
		ID        record.ID `json:"id"` // the document's ID, or the co-op's for the ledger
		Automerge []byte    `json:"automerge"`
	}
)

// ledgerDocument is the ID argument that selects the ledger for export.
const ledgerDocument = "ledger"

// getDocument exports the ledger, or a listing or a draft with its whole history. A draft can be named by its proposal.
// Automerge runs in a child process.
func getDocument(ctx context.Context, s *api.Server, q api.IDRequest) (out DocumentResponse, err error) {
	var steps document.Steps
	var ledger *coop.State
	err = s.ReadKnown(ctx, func(v *view.View) (err error) {
		if q.ID == ledgerDocument {
			ledger = v.State
		} else {
			steps, err = stepsOf(v, q.ID)
		}
		return err
	})
	switch {
	case err != nil:
		return out, err
	case ledger != nil:
		page := ledger.Page() // this reads every payment, so it stays out of the event loop
		out.ID = page[0].Names
		out.Automerge, err = s.Node.Checker.ExportPage(ctx, page)
	default:
		out.ID = steps.Doc
		out.Automerge, err = s.Node.Checker.Export(ctx, steps)
	}
	return out, err
}

func stepsOf(v *view.View, typed string) (steps document.Steps, err error) {
	var id record.ID
	if id, err = view.FindDocument(v.State, typed); err == nil {
		steps, err = v.Coop.Library().Steps(id)
	}
	return steps, err
}
