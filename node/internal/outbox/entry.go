package outbox

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/service/work"
	"coop/node/view"
)

// A Topic identifies the order, proposal or visit of an [Entry].
type Topic struct {
	About record.ID `json:"about"`         // the order, the proposal or the job
	Day   string    `json:"day,omitempty"` // the date of the job's visit
}

// An Entry is a basket, a vote or the hours of a visit, which have not been signed. Later versions of the program read
// its JSON.
type Entry struct {
	Topic
	Account record.ID `json:"account"`          // whose basket, vote or hours it has
	Helped  bool      `json:"helped,omitempty"` // whether that is someone whom the user helps

	// Exactly one of the commands is set.
	Basket *orders.FillBasket `json:"basket,omitempty"`
	Vote   *decide.CastBallot `json:"vote,omitempty"`
	Visit  *work.RecordVisit  `json:"visit,omitempty"`

	Form string `json:"form,omitempty"` // what a page needs to fill in the ballot or the hours again

	// What the user saw. These texts are only compared.
	Terms    string            `json:"terms"`              // the poll's question, a basket's margin, or a visit's time
	Articles map[string]string `json:"articles,omitempty"` // the name, measure and price of each article, by code
	Previous string            `json:"previous"`           // the vote, basket or hours that the account had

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
	switch {
	case e.Basket != nil:
		return !takesBasket(v, e.About)
	case e.Visit != nil:
		return false // hours have no deadline
	}
	return !takesVote(v, e.About, e.Account)
}

func (e Entry) concerns(about Topic, account record.ID) bool {
	return e.Topic == about && e.Account == account
}

func (e Entry) command() command.Command {
	switch {
	case e.Basket != nil:
		return command.OnBehalfOf(e.Owner(), *e.Basket)
	case e.Visit != nil:
		return command.OnBehalfOf(e.Owner(), *e.Visit)
	}
	return command.OnBehalfOf(e.Owner(), *e.Vote)
}

// check returns the reason why the entry must not be signed without asking, or nil.
func (e Entry) check(v *view.View) error {
	switch {
	case e.Basket != nil:
		return e.checkBasket(v)
	case e.Visit != nil:
		return e.checkVisit(v)
	}
	return e.checkVote(v)
}

// newEntry returns an entry for the account that v shows.
func newEntry(v *view.View, about record.ID) Entry {
	return Entry{Topic: Topic{About: about}, Account: v.Me.ID, Helped: v.Me.ID != v.Own().Me.ID}
}

// whileUnchanged returns the entry's command, which is refused if the user might not give it now.
func (e Entry) whileUnchanged() command.Upkeep {
	return func(a *command.Author) ([]command.Unsigned, error) {
		if err := e.check(a.View); err != nil {
			return nil, err
		}
		return e.command().Records(a)
	}
}
