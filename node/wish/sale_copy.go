package wish

import (
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/sealed"
)

// CopyRequest returns the command by which a node passes a customer's request to the other sellers.
func CopyRequest(to sealed.Address, text string) Command { return copyRequest{to, text} }

type copyRequest struct {
	to   sealed.Address
	text string
}

func (cmd copyRequest) Records(a *Author) ([]Unsigned, error) { return a.seal(cmd.to, cmd.text) }

// EraseRequest returns the command that erases the result of [CopyRequest].
func EraseRequest(doc record.ID) Command { return eraseRequest{doc} }

type eraseRequest struct{ doc record.ID }

func (cmd eraseRequest) Records(*Author) ([]Unsigned, error) {
	return singleRecord(coop.KindErase, coop.EraseBody{Doc: cmd.doc}), nil
}
