package wish

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/sealed"
	"coop/crdt/text"
	"coop/node/desk"
)

// SendMessage sends a private message. The helpers of a member without a device read it for them, and a message about
// a payment or a deal is also read by the helpers of both parties.
type SendMessage struct {
	To    string `json:"to"`              // a name or an ID prefix
	Text  string `json:"text"`            // up to 4,000 characters
	About string `json:"about,omitempty"` // the ID of a listing, a deal or a payment
}

func (cmd SendMessage) Records(a *Author) ([]Unsigned, error) {
	to, nobody := desk.FindRecipient(a.State, cmd.To)
	about, err := desk.FindMessageSubject(a.State, cmd.About)
	if err := cmp.Or(nobody, err); err != nil {
		return nil, err
	}
	return a.sealMessage(to, about, a.State.TradeParties(about), cmd.Text)
}

func (a *Author) sealMessage(to, about record.ID, parties []record.ID, typed string) ([]Unsigned, error) {
	readers, err := a.MessageReaders(to, parties)
	if err != nil {
		return nil, err
	}
	if typed = strings.TrimSpace(text.Lines(typed)); typed == "" {
		return nil, reason.New("message/empty")
	}
	roles := a.MessageRoles(to, parties)
	return a.seal(sealed.Address{Purpose: sealed.Message, To: to, About: about, People: readers, Roles: roles}, typed)
}

// EraseMessage permanently erases one of the user's messages from all computers.
type EraseMessage struct {
	ID string `json:"id"`
}

func (cmd EraseMessage) Records(a *Author) ([]Unsigned, error) {
	id, err := desk.FindMessage(a.State, cmd.ID)
	t, _ := a.State.Sealed.Get(id)
	if err == nil {
		if author, _ := a.State.People.Person(t.Owner); author.ID != a.Me.ID {
			err = reason.New("message/of-another")
		}
	}
	return singleRecord(coop.KindErase, coop.EraseBody{Doc: id}), err
}

// A PrivateNote is the message that goes with a step in a payment or a deal.
type PrivateNote struct {
	Text string

	// One of these names the other party, as typed.
	Account, Listing, Payment, Deal string

	Answers bool // whether it is about that payment or deal, and not about the one that the command starts
}

// resolve returns the parties, and the payment or deal that n names. The command has checked what was typed.
func (n PrivateNote) resolve(a *Author) (parties []record.ID, named record.ID) {
	switch {
	case n.Payment != "":
		p, _ := desk.FindPayment(a.State, n.Payment)
		return []record.ID{p.To, p.From}, p.ID
	case n.Deal != "":
		d, _ := desk.FindDeal(a.State, n.Deal)
		return a.State.TradeParties(d.ID), d.ID
	case n.Listing != "":
		l, _ := desk.FindListing(a.State, n.Listing)
		return []record.ID{desk.OwnerOf(a.State, l), a.Me.ID}, named
	}
	other, _ := desk.FindRecipient(a.State, n.Account)
	return []record.ID{other, a.Me.ID}, named
}

// Seal returns the sealed message, or nothing if n has no text.
func (n PrivateNote) Seal(a *Author) ([]Unsigned, error) {
	if strings.TrimSpace(n.Text) == "" {
		return nil, nil
	}
	parties, about := n.resolve(a)
	to := parties[max(0, slices.IndexFunc(parties, func(id record.ID) bool { return id != a.Me.ID }))]
	write := func(trade record.ID) ([]Unsigned, error) { return a.sealMessage(to, trade, parties, n.Text) }
	if n.Answers {
		return write(about)
	}
	return aboutPrevious(write)
}

// aboutPrevious returns a message about the record that is signed just before it.
func aboutPrevious(write func(about record.ID) ([]Unsigned, error)) ([]Unsigned, error) {
	note, err := write(record.ID{})
	if err != nil {
		return nil, err
	}
	unlinked := note[0].Body
	note[0].Naming = func(previous record.ID) []byte {
		if linked, err := write(previous); err == nil {
			return linked[0].Body
		}
		return unlinked
	}
	return note, nil
}
