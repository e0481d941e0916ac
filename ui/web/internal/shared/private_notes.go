package shared

import (
	"slices"

	"coop/crdt/record"
	"coop/node/service/messages"
	"coop/ui/api"
	"coop/ui/api/peopleapi"
	"coop/ui/web/internal/kit"
)

// TradeTalk holds the private messages shown on the page of a payment or a deal.
type TradeTalk struct {
	About   record.ID
	Notes   []peopleapi.Message
	With    *api.Who  // the other party, if the user can write to them
	Readers []api.Who // who would read a message, apart from the user
	Later   bool      // whether it would follow a member without a device
	Private bool      // whether the note of the page's forms is sent as a message
}

// NewTradeTalk describes a trade that the user is about to start with an account, which is zero until it is chosen.
// A note that was posted as private stays so, even if the bylaws have changed since.
func NewTradeTalk(pr *api.Presenter, r *kit.Request, other record.ID) (t TradeTalk) {
	people := pr.State.People
	if other == people.Coop || pr.State.Ledger.Owners.Has(other) {
		return t
	}
	t.Private = people.Bylaws.Discreet() || r.Typed("message") != ""
	readers, err := messages.Readers(pr.View, other, []record.ID{pr.Me.ID, other})
	if err == nil && other != pr.Own().Me.ID {
		t.With, t.Readers = &pr.Whos([]record.ID{other})[0], pr.Whos(readers)
		t.Later = len(messages.Roles(pr.View, other, []record.ID{pr.Me.ID, other})) > 0
	}
	return t
}

// FindTradeTalk describes a payment or a deal that exists.
func FindTradeTalk(pr *api.Presenter, r *kit.Request, trade record.ID) (t TradeTalk) {
	parties := pr.State.TradeParties(trade)
	if mine := slices.Index(parties, pr.Me.ID); mine >= 0 {
		t = NewTradeTalk(pr, r, parties[1-mine])
	}
	t.About, t.Notes = trade, peopleapi.PrivateNotes(pr, trade)
	return t
}

// Field returns the name of the note's input, given its name as a public note. The name alone decides how a posted note
// is sent, so one that was typed as private never becomes public.
func (t TradeTalk) Field(public string) string {
	if t.Private {
		return "message"
	}
	return public
}
