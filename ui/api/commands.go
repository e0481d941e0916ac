package api

import (
	"context"
	"net/http"
	"reflect"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node"
	"coop/node/command"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/ui/words"
)

// Commands lists the commands, each with its name in the path and its summary in the API reference.
var Commands = slices.Concat(
	paymentCommands, proposalCommands, listingCommands, memberCommands, deviceCommands,
	sealedCommands,
	dealCommands, orderCommands, supplierCommands, correctionCommands, invoiceCommands, shelfCommands, shiftCommands,
	pollCommands, meetingCommands, joiningCommands, bankCommands, fundCommands, booksCommands, allowanceCommands,
	tellerCommands, wageCommands,
	clientCommands, networkCommands,
	categoryCommands, yearCommands, hoursCommands, billingCommands, attachmentCommands, saleCommands,
	helperCommands, menuCommands, hostingCommands, roomCommands, classCommands, slipCommands,
)

var paymentCommands = []CommandSpec{
	declareCommand[payments.Pay]("pay", "pay a person or the treasury"),
	declareCommand[payments.Request]("request", "request a payment"),
	declareCommand[payments.Accept]("accept", "accept a payment, or pay a request"),
	declareCommand[payments.Decline]("decline", "decline a payment or a request"),
	declareCommand[payments.Cancel]("cancel", "cancel an unanswered payment or request"),
	declareCommand[payments.Reverse]("reverse", "refund a payment in whole or in part"),
	declareCommand[payments.AcceptAlways]("accept-always", "accept payments up to an amount automatically"),
	declareCommand[payments.AcceptByHand]("accept-by-hand", "turn off auto-accept"),
	declareCommand[payments.PayInstalment]("pay-instalment", "pay the next instalment of an approved expense"),
}

var proposalCommands = []CommandSpec{
	declareCommand[decide.OpenProposal]("open-proposal", "open a proposal").
		PreparedBy(withLanguageChecks),
	declareCommand[decide.WithdrawProposal]("withdraw-proposal", "withdraw the user's own proposal"),
	declareCommand[decide.CloseProposal]("close-proposal", "close a proposal whose voting period is over, as a teller"),
	declareCommand[decide.DraftProposal]("draft-proposal", "create a draft that everyone can edit"),
	declareCommand[decide.EditText]("edit-text", "edit a draft or the text of a proposal"),
}

var listingCommands = []CommandSpec{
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
}

var memberCommands = []CommandSpec{
	declareCommand[people.Admit]("admit", "approve or forward a join request"),
	declareCommand[people.Rename]("rename", "change the user's name"),
	declareCommand[people.Leave]("leave", "leave the co-op"),
	declareCommand[people.TakeBackInvite]("take-back-invite", "revoke an invitation"),
}

var deviceCommands = []CommandSpec{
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
	prepare    func(*Server, context.Context, command.Command) (command.Command, error) // may be nil
}

// PreparedBy returns c with a step that completes or checks the decoded command before the node gets it. That is for
// what the command cannot do itself, such as reading another data folder or a translation.
func (c CommandSpec) PreparedBy(
	prepare func(*Server, context.Context, command.Command) (command.Command, error),
) CommandSpec {
	c.prepare = prepare
	return c
}

// A Catalog has what a server needs to know of all areas, apart from their routes.
type Catalog struct {
	Commands []CommandSpec

	// DoubtsBefore returns the doubts about a command that only the state before it shows.
	DoubtsBefore func(*Server, context.Context, command.Command) []*reason.Reason

	// Warn completes the result of a command that succeeded.
	Warn func(pr *Presenter, cmd command.Command, doubts []*reason.Reason, out *CommandResult)
}

var catalog = &Catalog{Commands: Commands, DoubtsBefore: (*Server).doubtsBefore, Warn: warn}

// New returns the handler for a node's whole API. See [Catalog.Handler].
func New(n *node.Node, language *words.Language, process Process) http.Handler {
	return catalog.Handler(n, language, process)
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

// commandNames has the name of each declared type of command, for clients.
var commandNames = map[reflect.Type]string{}

// declareCommand declares the endpoint of the command C. It is called only to initialize package variables.
func declareCommand[C command.Command](name, does string) CommandSpec {
	commandNames[reflect.TypeFor[C]()] = name
	read := func(b []byte) (command.Command, error) {
		var cmd C
		err := decodeStrict(b, &cmd)
		return cmd, err
	}
	return CommandSpec{Name: name, Does: does, Type: reflect.TypeFor[C](), read: read}
}

// pathOf returns the path to which a command is posted. It panics if the command has no endpoint.
func pathOf(cmd command.Command) string {
	if short, ok := cmd.(interface{ SentAs() command.Command }); ok {
		cmd = short.SentAs()
	}
	name, declared := commandNames[reflect.TypeOf(cmd)]
	if !declared {
		panic("api: the command has no endpoint: " + reflect.TypeOf(cmd).String())
	}
	return Base + "do/" + name
}
