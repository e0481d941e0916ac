package api

import (
	"reflect"
	"slices"

	"coop/crdt/record"
	"coop/node/command"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/service/people"
)

// Commands lists the commands, each with its name in the path and its summary in the API reference.
var Commands = slices.Concat(
	coreCommands, sealedCommands,
	dealCommands, orderCommands, supplierCommands, correctionCommands, invoiceCommands, shelfCommands, shiftCommands,
	pollCommands, meetingCommands, joiningCommands, bankCommands, fundCommands, booksCommands, allowanceCommands,
	tellerCommands, wageCommands,
	clientCommands, networkCommands,
	categoryCommands, yearCommands, hoursCommands, billingCommands, attachmentCommands, saleCommands,
	helperCommands, menuCommands, hostingCommands, roomCommands, classCommands, slipCommands,
)

var coreCommands = []CommandSpec{
	declareCommand[payments.Pay]("pay", "pay a person or the treasury"),
	declareCommand[payments.Request]("request", "request a payment"),
	declareCommand[payments.Accept]("accept", "accept a payment, or pay a request"),
	declareCommand[payments.Decline]("decline", "decline a payment or a request"),
	declareCommand[payments.Cancel]("cancel", "cancel an unanswered payment or request"),
	declareCommand[payments.Reverse]("reverse", "refund a payment in whole or in part"),
	declareCommand[payments.AcceptAlways]("accept-always", "accept payments up to an amount automatically"),
	declareCommand[payments.AcceptByHand]("accept-by-hand", "turn off auto-accept"),
	declareCommand[payments.PayInstalment]("pay-instalment", "pay the next instalment of an approved expense"),

	declareCommand[decide.OpenProposal]("open-proposal", "open a proposal"),
	declareCommand[decide.WithdrawProposal]("withdraw-proposal", "withdraw the user's own proposal"),
	declareCommand[decide.CloseProposal]("close-proposal", "close a proposal whose voting period is over, as a teller"),
	declareCommand[decide.DraftProposal]("draft-proposal", "create a draft that everyone can edit"),
	declareCommand[decide.EditText]("edit-text", "edit a draft or the text of a proposal"),

	declareCommand[market.AddListing]("add-listing", "post an offer or a need"),
	declareCommand[market.EditListing]("edit-listing", "edit the user's own listing"),
	declareCommand[market.CloseListing]("close-listing", "close the user's own listing"),
	declareCommand[market.ReopenListing]("reopen-listing", "reopen a closed listing"),
	declareCommand[market.BringListings]("bring-listings",
		"create those of the given listings that the user does not have"),
	declareCommand[market.Comment]("comment", "comment on a listing or a proposal"),
	declareCommand[market.EditComment]("edit-comment", "edit the user's own comment"),
	declareCommand[market.WithdrawComment]("withdraw-comment", "withdraw a comment, leaving a placeholder"),

	declareCommand[market.Erase]("erase", "permanently erase the user's own listing or comment from all computers"),
	declareCommand[market.Hide]("hide", "hide a listing or a comment for everyone, as a moderator"),
	declareCommand[market.Show]("show", "show a hidden listing or comment again, as a moderator"),

	declareCommand[people.Admit]("admit", "approve or forward a join request"),
	declareCommand[people.Rename]("rename", "change the user's name"),
	declareCommand[people.Leave]("leave", "leave the co-op"),
	declareCommand[people.TakeBackInvite]("take-back-invite", "revoke an invitation"),
	declareCommand[computer.RevokeDevice]("revoke-device", "revoke one of the user's computers"),
	declareCommand[computer.NameSpare]("name-spare",
		"register a spare recovery phrase in case the current one is stolen"),
	declareCommand[computer.PassSeat]("pass-seat", "move the user's teller seat to another of their computers"),
}

// CommandSpec describes the endpoint of one command. See [Commands].
type CommandSpec struct {
	Name, Does string
	Type       reflect.Type
	read       func([]byte) (command.Command, error)
}

type (
	// CommandResult is the response to every command.
	CommandResult struct {
		ID        record.ID   `json:"id"`                // the record that carries out the command
		IDs       []record.ID `json:"ids,omitempty"`     // all records that the command created
		Committed bool        `json:"minuted"`           // whether it is already committed
		Waits     *Localized  `json:"waits,omitempty"`   // what it waits for, if it is not committed
		Payment   *Payment    `json:"payment,omitempty"` // the payment that it made or answered
		// the person admitted; a returning member keeps their earlier identity
		Admitted *Who `json:"admitted,omitempty"`
		// set if a peer rejected this node, so the record may reach nobody
		ShutOut *Localized `json:"shut_out,omitempty"`

		// what is doubtful or unfinished although the command succeeded, such as a dividend above the surplus
		Warnings []*Localized `json:"warnings,omitempty"`
		// whether the period that it ended stays open until a second member ends it too
		NeedsWitness bool `json:"needs_witness,omitempty"`
		// how many of the records are private notes that go with the others
		PrivateNotes int `json:"private_notes,omitempty"`
	}
)

func declareCommand[W command.Command](name, does string) CommandSpec {
	return CommandSpec{Name: name, Does: does, Type: reflect.TypeFor[W](),
		read: func(b []byte) (command.Command, error) {
			var cmd W
			err := decodeStrict(b, &cmd)
			return WithLanguageChecks(cmd), err
		}}
}

// pathOf returns the path to which a command is posted. It panics if the command is not in [Commands].
func pathOf(cmd command.Command) string {
	if vote, ok := cmd.(decide.Vote); ok {
		cmd = vote.Ballot()
	}
	for _, row := range Commands {
		if row.Type == reflect.TypeOf(cmd) {
			return Base + "do/" + row.Name
		}
	}
	panic("api: a wish is not in the table: " + reflect.TypeOf(cmd).String())
}
