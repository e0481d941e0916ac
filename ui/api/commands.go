package api

import (
	"reflect"

	"coop/crdt/record"
	"coop/node/wish"
)

// Wanted is the table of wishes: what each is called in its path, and in the reference.
var Wanted = []Wish{
	want[wish.Pay]("pay", "pay somebody, or the treasury"),
	want[wish.Request]("request", "ask somebody for a payment"),
	want[wish.Accept]("accept", "accept a payment, or pay what a request asks for"),
	want[wish.Decline]("decline", "decline a payment or a request"),
	want[wish.Cancel]("cancel", "take back a payment or a request that nobody answered"),
	want[wish.Reverse]("reverse", "give back a payment, or part of it"),
	want[wish.AcceptAlways]("accept-always", "accept payments up to an amount by themselves"),
	want[wish.AcceptByHand]("accept-by-hand", "end what is accepted by itself"),
	want[wish.PayInstalment]("pay-instalment", "pay the next part of a budget line"),

	want[wish.OpenProposal]("open-proposal", "open a proposal"),
	want[wish.WithdrawProposal]("withdraw-proposal", "take back one's own proposal"),
	want[wish.CloseProposal]("close-proposal", "say, as a teller, that a proposal's time is over"),
	want[wish.Vote]("vote", "vote, or change one's vote"),
	want[wish.DraftProposal]("draft-proposal", "begin a text that all may write along"),
	want[wish.EditText]("edit-text", "change a draft, or the text of a proposal"),

	want[wish.AddListing]("add-listing", "offer or need something"),
	want[wish.EditListing]("edit-listing", "change one's own listing"),
	want[wish.CloseListing]("close-listing", "close one's own listing"),
	want[wish.ReopenListing]("reopen-listing", "open it again"),
	want[wish.BringListings]("bring-listings", "make those listings that one does not have already"),
	want[wish.Comment]("comment", "say something about a listing or a proposal"),
	want[wish.EditComment]("edit-comment", "change one's own comment"),
	want[wish.WithdrawComment]("withdraw-comment", "take it back: its place stays, without the text"),

	want[wish.Erase]("erase", "erase a listing or a comment of yours from all computers, for good"),
	want[wish.Hide]("hide", "hide a listing or a comment from all, as a moderator"),
	want[wish.Show]("show", "show it again"),

	want[wish.Admit]("admit", "let in who waits at the door"),
	want[wish.Rename]("rename", "take another name"),
	want[wish.Leave]("leave", "leave the co-op"),
	want[wish.TakeBackInvite]("take-back-invite", "take back an invite"),
	want[wish.RevokeDevice]("revoke-device", "take one of one's own computers out"),
	want[wish.NameSpare]("name-spare", "say which 24 words follow one's own, should those be stolen"),
	want[wish.PassSeat]("pass-seat", "let another computer of one's own keep the minutes"),
}

// Wish is a row of that table.
type Wish struct {
	Name, Does string
	Type       reflect.Type
	read       func([]byte) (wish.Wish, error)
}

type (
	// Made answers every wish.
	Made struct {
		ID      record.ID   `json:"id"`                // of the record that does it
		IDs     []record.ID `json:"ids,omitempty"`     // of all records that came of it
		Minuted bool        `json:"minuted"`           // it is final already
		Waits   *Said       `json:"waits,omitempty"`   // what it waits for if it is not
		Payment *Payment    `json:"payment,omitempty"` // which it made or answered
		// whom it let in: who comes back is still who they were, whatever their card is called
		Admitted *Who `json:"admitted,omitempty"`
		// who closed the door on this node: nobody may come to hold what was written
		ShutOut *Said `json:"shut_out,omitempty"`
	}
)

func want[W wish.Wish](name, does string) Wish {
	return Wish{Name: name, Does: does, Type: reflect.TypeFor[W](), read: func(b []byte) (wish.Wish, error) {
		var w W
		err := strictly(b, &w)
		return WithLanguageChecks(w), err
	}}
}

// pathOf is where a wish is said.
func pathOf(w wish.Wish) string {
	for _, row := range Wanted {
		if row.Type == reflect.TypeOf(w) {
			return Base + "do/" + row.Name
		}
	}
	panic("api: a wish is not in the table: " + reflect.TypeOf(w).String())
}
