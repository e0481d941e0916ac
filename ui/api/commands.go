package api

import (
	"reflect"
	"slices"

	"coop/crdt/record"
	"coop/node/wish"
)

// Wanted lists the commands, each with its name in the path and its summary in the API reference.
var Wanted = slices.Concat(
	coreCommands,
	dealCommands, orderCommands, shelfCommands, shiftCommands, pollCommands,
	meetingCommands, joiningCommands, bankCommands, fundCommands, booksCommands,
	moveinCommands,
)

var coreCommands = []Wish{
	want[wish.Pay]("pay", "pay a person or the treasury"),
	want[wish.Request]("request", "request a payment"),
	want[wish.Accept]("accept", "accept a payment, or pay a request"),
	want[wish.Decline]("decline", "decline a payment or a request"),
	want[wish.Cancel]("cancel", "cancel an unanswered payment or request"),
	want[wish.Reverse]("reverse", "refund a payment in whole or in part"),
	want[wish.AcceptAlways]("accept-always", "accept payments up to an amount automatically"),
	want[wish.AcceptByHand]("accept-by-hand", "turn off auto-accept"),
	want[wish.PayInstalment]("pay-instalment", "pay the next instalment of an approved expense"),

	want[wish.OpenProposal]("open-proposal", "open a proposal"),
	want[wish.WithdrawProposal]("withdraw-proposal", "withdraw the user's own proposal"),
	want[wish.CloseProposal]("close-proposal", "close a proposal whose voting period is over, as a teller"),
	want[wish.Vote]("vote", "cast or change a vote"),
	want[wish.DraftProposal]("draft-proposal", "create a draft that everyone can edit"),
	want[wish.EditText]("edit-text", "edit a draft or the text of a proposal"),

	want[wish.AddListing]("add-listing", "post an offer or a need"),
	want[wish.EditListing]("edit-listing", "edit the user's own listing"),
	want[wish.CloseListing]("close-listing", "close the user's own listing"),
	want[wish.ReopenListing]("reopen-listing", "reopen a closed listing"),
	want[wish.BringListings]("bring-listings", "create those of the given listings that the user does not have"),
	want[wish.Comment]("comment", "comment on a listing or a proposal"),
	want[wish.EditComment]("edit-comment", "edit the user's own comment"),
	want[wish.WithdrawComment]("withdraw-comment", "withdraw a comment, leaving a placeholder"),

	want[wish.Erase]("erase", "permanently erase the user's own listing or comment from all computers"),
	want[wish.Hide]("hide", "hide a listing or a comment for everyone, as a moderator"),
	want[wish.Show]("show", "show a hidden listing or comment again, as a moderator"),

	want[wish.Admit]("admit", "approve or forward a join request"),
	want[wish.Rename]("rename", "change the user's name"),
	want[wish.Leave]("leave", "leave the co-op"),
	want[wish.TakeBackInvite]("take-back-invite", "revoke an invitation"),
	want[wish.RevokeDevice]("revoke-device", "revoke one of the user's computers"),
	want[wish.NameSpare]("name-spare", "register a spare recovery phrase in case the current one is stolen"),
	want[wish.PassSeat]("pass-seat", "move the user's teller seat to another of their computers"),
}

// Wish describes the endpoint of one command. See [Wanted].
type Wish struct {
	Name, Does string
	Type       reflect.Type
	read       func([]byte) (wish.Wish, error)
}

type (
	// Made is the response to every command.
	Made struct {
		ID      record.ID   `json:"id"`                // the record that carries out the command
		IDs     []record.ID `json:"ids,omitempty"`     // all records that the command created
		Minuted bool        `json:"minuted"`           // whether it is already committed
		Waits   *Said       `json:"waits,omitempty"`   // what it waits for, if it is not committed
		Payment *Payment    `json:"payment,omitempty"` // the payment that it made or answered
		// the person admitted; a returning member keeps their earlier identity
		Admitted *Who  `json:"admitted,omitempty"`
		ShutOut  *Said `json:"shut_out,omitempty"` // set if a peer rejected this node, so the record may reach nobody
	}
)

func want[W wish.Wish](name, does string) Wish {
	return Wish{Name: name, Does: does, Type: reflect.TypeFor[W](), read: func(b []byte) (wish.Wish, error) {
		var w W
		err := strictly(b, &w)
		return WithLanguageChecks(w), err
	}}
}

// pathOf returns the path to which a command is posted. It panics if the command is not in [Wanted].
func pathOf(w wish.Wish) string {
	for _, row := range Wanted {
		if row.Type == reflect.TypeOf(w) {
			return Base + "do/" + row.Name
		}
	}
	panic("api: a wish is not in the table: " + reflect.TypeOf(w).String())
}
