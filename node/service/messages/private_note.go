package messages

import (
	"slices"
	"strings"

	"coop/crdt/record"
	"coop/node/command"
	"coop/node/view"
)

// A PrivateNote is the message that goes with a step in a payment or a deal.
type PrivateNote struct {
	Text string

	// One of these names the other party, as typed.
	Account, Listing, Payment, Deal string

	Answers bool // whether it is about that payment or deal, and not about the one that the command starts
}

// resolve returns the parties, and the payment or deal that n names. The command has checked what was typed.
func (n PrivateNote) resolve(a *command.Author) (parties []record.ID, named record.ID) {
	switch {
	case n.Payment != "":
		p, _ := view.FindPayment(a.State, n.Payment)
		return []record.ID{p.To, p.From}, p.ID
	case n.Deal != "":
		d, _ := view.FindDeal(a.State, n.Deal)
		return a.State.TradeParties(d.ID), d.ID
	case n.Listing != "":
		l, _ := view.FindListing(a.State, n.Listing)
		return []record.ID{view.OwnerOf(a.State, l), a.Me.ID}, named
	}
	other, _ := view.FindRecipient(a.State, n.Account)
	return []record.ID{other, a.Me.ID}, named
}

// Seal returns the sealed message, or nothing if n has no text.
func (n PrivateNote) Seal(a *command.Author) ([]command.Unsigned, error) {
	if strings.TrimSpace(n.Text) == "" {
		return nil, nil
	}
	parties, about := n.resolve(a)
	to := parties[max(0, slices.IndexFunc(parties, func(id record.ID) bool { return id != a.Me.ID }))]
	write := func(trade record.ID) ([]command.Unsigned, error) { return sealMessage(a, to, trade, parties, n.Text) }
	if n.Answers {
		return write(about)
	}
	return AboutPrevious(write)
}

// AboutPrevious returns a message about the record that is signed just before it.
func AboutPrevious(write func(about record.ID) ([]command.Unsigned, error)) ([]command.Unsigned, error) {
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
