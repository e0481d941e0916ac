package payments

import (
	"cmp"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/network"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/outside"
	"coop/node/view"
)

// isAddress reports whether a typed payee is in another co-op. No person's name has a slash.
func isAddress(a *command.Author, typed string) bool {
	if !outside.InUse(&a.State.Acts) {
		return false
	}
	id, err := view.FindAccount(a.State, typed)
	return (err != nil && strings.Contains(typed, "/")) || a.State.Ledger.KindOf(id) == ledger.OwnerNetwork
}

// readAddressed resolves a payment to an address. Its payee is the outside account or, in a network, the other co-op.
func readAddressed(a *command.Author, address, typed, code string) (p payment, err error) {
	peers := outside.Peers(&a.State.Acts)
	to, err := peers.Parse(address)
	if err != nil {
		return p, err
	}
	link, _ := a.State.Network.Link()
	peer, _ := peers.Find(to)
	if peer.ID == cmp.Or(link.Terms.ID, a.Me.ID) {
		return p, reason.New("outside/own-coop")
	}
	if err := outside.CheckUnit(&a.State.Acts, outside.UnagreedUnit(&a.State.Acts)); err != nil {
		return p, err
	}
	u, n, err := readPositivePayment(a.State, typed, cmp.Or(code, command.NamedUnit(a.State, typed), link.Terms.Unit))
	if _, exact := outside.Rescale(n, uint32(u.Scale), peer.Scale); err == nil && !exact {
		err = reason.New("outside/decimals", peer.Name, peer.Scale)
	}
	return payment{who: cmp.Or(link.Account, peer.ID), unit: u.Code, amount: n, about: record.ID(to)}, err
}

// payByHand signs the second step for a group that keeps its own books with other software.
func payByHand(a *command.Author, p payment) ([]command.Unsigned, error) {
	if a.State.Network.Homes.Has(a.Me.ID) {
		return nil, reason.New("outside/automatic")
	}
	key := ledger.PartyOf(a.Device, a.State.Frontier)
	all := command.FieldRecord(network.KindOnce, network.OnceBody{
		Key: key, From: a.Me.ID, To: p.who, Unit: p.unit, Amount: p.amount, For: p.about,
	})
	trial := a.Coop.Trial(a.Device)
	err := trial.Apply(trial.NextID(), all[0].Kind, all[0].Body)
	if o, _ := trial.Acts().Network.Outcomes.Get(network.Key(a.Me.ID, key)); o.Refusal != "" {
		err = outside.Explain(o.Refusal)
	}
	return all, err
}

// toAddress is [Pay.Records] for a payee in another co-op.
func (cmd Pay) toAddress(a *command.Author) ([]command.Unsigned, error) {
	if cmd.For == view.Gift { // the payment's subject holds the address
		cmd.Note = parse.MarkGiftNote("Gift", cmd.Note)
	}
	p, err := readAddressed(a, cmd.Who, cmd.Amount, cmd.Unit)
	if err == nil {
		cost := costOf(a, ledger.Payment{From: a.Me.ID, To: p.who, Unit: p.unit, Amount: p.amount})
		err = OfflineLimitError(a.View, p.unit, cost)
	}
	switch {
	case err != nil:
		return nil, err
	case strings.TrimSpace(cmd.Message) != "":
		return nil, reason.New("outside/private-note")
	case a.State.People.IsNetwork():
		return payByHand(a, p)
	case cmd.Day != "":
		return datePayment(a, p, a.Me.ID, p.who, cmd.Note, cmd.Day)
	}
	return command.SingleRecord(ledger.KindTransfer, ledger.TransferBody{
		To: p.who, Unit: p.unit, Amount: p.amount, Note: text.Line(cmd.Note), For: p.about,
	}), nil
}

// sendBack is [Reverse.Records] for a payment from another co-op, whose return address is at.
func (cmd Reverse) sendBack(a *command.Author, p ledger.Payment, at outside.Address) ([]command.Unsigned, error) {
	returns := outside.FindReturns(&a.State.Acts)
	left := returns.Left(&a.State.Acts, p)
	if _, isReturn := returns.Of[p.ID]; isReturn || left <= 0 {
		return nil, reason.New("outside/sent-back")
	}
	unit, _ := a.State.People.Unit(p.Unit)
	typed := cmp.Or(cmd.Amount, ledger.FormatAmount(left, unit))
	if _, n, err := readPositivePayment(a.State, typed, p.Unit); err == nil && n > left {
		return nil, reason.New("outside/send-back-less", reason.Amount{N: left, Unit: p.Unit})
	}
	address := outside.Peers(&a.State.Acts).Format(at)
	return Pay{Who: address, Amount: typed, Unit: p.Unit, Note: cmd.Note, Message: cmd.Message}.toAddress(a)
}
