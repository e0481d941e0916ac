package outbox

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/view"
)

// An Entry is a basket or a vote that has not been signed. Later versions of the program read its JSON.
type Entry struct {
	About   record.ID `json:"about"`            // the order or the proposal
	Account record.ID `json:"account"`          // whose basket or vote it is
	Helped  bool      `json:"helped,omitempty"` // whether that is someone whom the user helps

	// Exactly one of the two commands is set.
	Basket *orders.FillBasket `json:"basket,omitempty"`
	Vote   *decide.CastBallot `json:"vote,omitempty"`

	Form string `json:"form,omitempty"` // what a page needs to fill in the ballot again

	// What the user saw. These texts are only compared.
	Terms    string            `json:"terms"`              // the poll's question, or the margin of a basket's maximum
	Articles map[string]string `json:"articles,omitempty"` // the name, measure and price of each article, by code
	Previous string            `json:"previous"`           // the vote or the basket that the account had

	Refusal *reason.Reason `json:"refusal,omitempty"` // why it will not be signed, or nil while it waits
}

// Waits reports whether the entry is still to be signed.
func (e Entry) Waits() bool { return e.Refusal == nil }

// Owner returns the ID of the person whom the user helps with the entry, or "" if it is the user's own.
func (e Entry) Owner() string {
	if e.Helped {
		return e.Account.String()
	}
	return ""
}

// TooLate reports whether the order or the vote has ended, so that there is no point in sending the entry again.
func (e Entry) TooLate(v *view.View) bool {
	if e.Basket != nil {
		return !takesBasket(v, e.About)
	}
	return !takesVote(v, e.About, e.Account)
}

func (e Entry) concerns(about, account record.ID) bool {
	return e.About == about && e.Account == account
}

func (e Entry) command() command.Command {
	if e.Basket != nil {
		return command.OnBehalfOf(e.Owner(), *e.Basket)
	}
	return command.OnBehalfOf(e.Owner(), *e.Vote)
}

// newEntry returns an entry for the account that v shows.
func newEntry(v *view.View, about record.ID) Entry {
	return Entry{About: about, Account: v.Me.ID, Helped: v.Me.ID != v.Own().Me.ID}
}

// whileUnchanged returns the entry's command, which is refused if the user might not give it now.
func (e Entry) whileUnchanged() command.Upkeep {
	return func(a *command.Author) ([]command.Unsigned, error) {
		check := e.checkVote
		if e.Basket != nil {
			check = e.checkBasket
		}
		if err := check(a.View); err != nil {
			return nil, err
		}
		return e.command().Records(a)
	}
}
