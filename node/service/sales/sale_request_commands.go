package sales

import (
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/sealed"
	"coop/node/command"
)

// CopyRequest returns the command by which a node passes a customer's request to the other sellers.
func CopyRequest(to sealed.Address, text string) command.Command { return copyRequest{to, text} }

type copyRequest struct {
	to   sealed.Address
	text string
}

func (cmd copyRequest) Records(a *command.Author) ([]command.Unsigned, error) {
	return a.Seal(cmd.to, cmd.text)
}

// EraseRequest returns the command that erases the result of [CopyRequest].
func EraseRequest(doc record.ID) command.Command { return eraseRequest{doc} }

type eraseRequest struct{ doc record.ID }

func (cmd eraseRequest) Records(*command.Author) ([]command.Unsigned, error) {
	return command.SingleRecord(coop.KindErase, coop.EraseBody{Doc: cmd.doc}), nil
}

// These commands are no new business, so they work in a co-op that must upgrade.

func (copyRequest) WorksBeforeUpgrade() bool  { return true }
func (eraseRequest) WorksBeforeUpgrade() bool { return true }
