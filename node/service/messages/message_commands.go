package messages

import (
	"cmp"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/sealed"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/view"
)

// SendMessage sends a private message. The helpers of a member without a device read it for them, and a message about
// a payment or a deal is also read by the helpers of both parties.
type SendMessage struct {
	To    string `json:"to"`              // a name or an ID prefix
	Text  string `json:"text"`            // up to 4,000 characters
	About string `json:"about,omitempty"` // the ID of a listing, a deal or a payment
}

func (cmd SendMessage) Records(a *command.Author) ([]command.Unsigned, error) {
	to, nobody := view.FindRecipient(a.State, cmd.To)
	about, err := FindAbout(a.State, cmd.About)
	if err := cmp.Or(nobody, err); err != nil {
		return nil, err
	}
	return sealMessage(a, to, about, a.State.TradeParties(about), cmd.Text)
}

// FindAbout returns the listing, deal or payment that has an ID prefix, or zero if typed is empty.
func FindAbout(s *coop.State, typed string) (record.ID, error) {
	if typed == "" {
		return record.ID{}, nil
	}
	l, _ := view.FindListing(s, typed)
	x, _ := view.FindDeal(s, typed)
	p, _ := view.FindPayment(s, typed)
	switch found := record.SortIDs([]record.ID{{}, l.ID, x.ID, p.ID})[1:]; len(found) {
	case 0:
		return record.ID{}, reason.New("message/no-subject", typed)
	case 1:
		return found[0], nil
	default:
		return record.ID{}, reason.New("id/several", typed, len(found))
	}
}

func sealMessage(
	a *command.Author, to, about record.ID, parties []record.ID, typed string,
) ([]command.Unsigned, error) {
	readers, err := Readers(a.View, to, parties)
	if err != nil {
		return nil, err
	}
	if typed = strings.TrimSpace(text.Lines(typed)); typed == "" {
		return nil, reason.New("message/empty")
	}
	roles := Roles(a.View, to, parties)
	return a.Seal(sealed.Address{Purpose: sealed.Message, To: to, About: about, People: readers, Roles: roles}, typed)
}

// EraseMessage permanently erases one of the user's messages from all computers.
type EraseMessage struct {
	ID string `json:"id"`
}

func (cmd EraseMessage) Records(a *command.Author) ([]command.Unsigned, error) {
	id, err := view.FindMessage(a.State, cmd.ID)
	t, _ := a.State.Sealed.Get(id)
	if err == nil {
		if author, _ := a.State.People.Person(t.Owner); author.ID != a.Me.ID {
			err = reason.New("message/of-another")
		}
	}
	return command.SingleRecord(coop.KindErase, coop.EraseBody{Doc: id}), err
}

func (EraseMessage) WorksBeforeUpgrade() bool { return true }
