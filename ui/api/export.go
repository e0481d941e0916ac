package api

import (
	"context"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/node/desk"
)

type (
	// DocumentA is a listing, a text or the ledger as a standard Automerge file.
	DocumentA struct {
		ID        record.ID `json:"id"` // that of the co-op for the ledger
		Automerge []byte    `json:"automerge"`
	}
)

// theLedger is what is typed in place of the id of a document.
const ledgerDocument = "ledger"

// document exports a listing, or a text by its own id or its proposal's, with its whole history; or the ledger. What
// Automerge does it does in another process.
func (s *Server) document(ctx context.Context, q IDQ) (out DocumentA, err error) {
	var steps document.Steps
	var page document.Page
	asked := s.node.Read(ctx, func(d *desk.Desk) {
		switch {
		case d.State == nil || !d.Known:
			err = d.NotIn
		case q.ID == ledgerDocument:
			page = d.State.Page()
		default:
			steps, err = stepsOf(d, q.ID)
		}
	})
	switch {
	case asked != nil:
		return out, asked
	case err != nil:
		return out, err
	case page != nil:
		out.ID = page[0].Names
		out.Automerge, err = s.node.Oracle.ExportPage(ctx, page)
	default:
		out.ID = steps.Doc
		out.Automerge, err = s.node.Oracle.Export(ctx, steps)
	}
	return out, err
}

func stepsOf(d *desk.Desk, typed string) (steps document.Steps, err error) {
	var id record.ID
	if id, err = desk.FindDocument(d.State, typed); err == nil {
		steps, err = d.Coop.Library().Steps(id)
	}
	return steps, err
}
