package wish

import (
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/sealed"
)

// CopyRequest returns the command by which a node passes a customer's request to the other sellers.
func CopyRequest(to sealed.Address, text string) Wish { return copyRequest{to, text} }

type copyRequest struct {
	to   sealed.Address
	text string
}

func (w copyRequest) Statements(a *Author) ([]Statement, error) { return a.seal(w.to, w.text) }

// EraseRequest returns the command that erases the result of [CopyRequest].
func EraseRequest(doc record.ID) Wish { return eraseRequest{doc} }

type eraseRequest struct{ doc record.ID }

func (w eraseRequest) Statements(*Author) ([]Statement, error) {
	return singleStatement(coop.KindErase, coop.EraseBody{Doc: w.doc}), nil
}
